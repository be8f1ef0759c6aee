// Every rule of sim/verdict, on evidence that is written by hand.
#include "sim/verdict/rules.h"

#include <fmt/format.h>
#include <gtest/gtest.h>

#include <cstdlib>
#include <fstream>
#include <iterator>
#include <set>

#include "sim/programs/verdict/program_rules.h"
#include "sim/verdict/next_step.h"
#include "tests/support/paths.h"
#include "tests/verdict/report_examples.h"
#include "tests/verdict/written.h"

namespace seedbed::verdict {
namespace {

/// Each spell is two errors that leave the outcome open, and a success follows it.
void add_spells_of_errors(Written& w, int spells) {
  w.promise.retry_after.reset();
  for (int i = 0; i < spells; ++i) {
    w.add(2, 31_s + 1_s * i, "read", Reply::kRefused);
    for (Operation& op : std::span(w.operations).last(2)) op.completion = Completion::kInfo;
    w.add(1, 31_s + 1_s * i, "read", Reply::kOk);
  }
}

/// Its last request fails, and it has served the one before at this second.
void eject_second_server(Written& w, int second) {
  w.promise.serving = PromisedServers::kAll;
  w.add(1, 1_s * second, "read", Reply::kOk, kSecondClient);
  w.add(1, 1_s * second + 1_ms, "read", Reply::kRefused, kSecondClient);
  w.evidence.requests.assign(w.operations.end() - 2, w.operations.end());
  w.operations.resize(w.operations.size() - 2);
}

constexpr Example kExamples[] = {
    {kProgress, "malformed responses", 0, 1,
     [](Written& w, int n) {
       w.evidence.malformed["write"] = {1, "it has no type"};
       w.add(n, 2_s, "write", Reply::kOk);
     }},
    {kProgress, "nothing acknowledged", 0, 1,
     [](Written& w, int n) {
       w.operations.clear();
       w.add(5, 1_s, "read", Reply::kNone);
       w.add(n, 2_s, "read", Reply::kOk);
     }},
    {kProgress, "broken kind", 5, 4,
     [](Written& w, int n) {
       w.add(n, 31_s, "write", Reply::kRefused);
       w.add(1, 32_s, "read", Reply::kOk);
     },
     "unlucky kind"},
    {kProgress, "long silence", 4, 3,
     [](Written& w, int n) {
       w.promise.longest_silence = 3_s;
       w.evidence.longest_silence = {Time{} + 10_s, 1_s * n};
     }},
    {kProgress, "failure without a fault", 22, 21,
     [](Written& w, int n) {
       w.workload.always_succeeds = true;
       w.add(1, 1_s * n, "read", Reply::kNone);
     }},
    {kProgress, "idle faults", 1, 0,
     [](Written& w, int n) { w.evidence.faults.idle = n > 0 ? "a crash hit no node" : ""; }},
    {kProgress, "unlucky kind", 1, 0,
     [](Written& w, int n) { w.add(n, 35_s, "write", Reply::kNone); }},
    {kProgress, "nothing to do", 0, 1,
     [](Written& w, int n) {
       w.promise.workload = nullptr;
       w.evidence.faults.are_planned = n > 0;
     }},

    {kRecovery, "no promise", 1, 0,
     [](Written& w, int n) { w.evidence.faults.beyond_recovery = n > 0 ? "two are lost" : ""; }},
    {kRecovery, "too few operations", 9, 10,
     [](Written& w, int n) {
       w.evidence.faults.lost_a_node = true;
       w.drop_late_operations();
       w.add(n, 30_s, "read", Reply::kOk);
     }},
    {kRecovery, "unstated loss", 0, 10,
     [](Written& w, int n) {
       w.evidence.faults.lost_a_node = w.evidence.faults.loss_is_unstated = true;
       w.drop_late_operations();
       w.add(n, 30_s, "read", Reply::kOk);
     }},
    {kRecovery, "no fault to blame", 0, 60,
     [](Written& w, int n) {
       w.pin_clients();
       w.promise.sheds_load = true;
       w.add(31, 29_s, "read", Reply::kRefused);
       w.evidence.undisturbed_successes = static_cast<std::size_t>(n);
     }},
    {kRecovery, "unanswered operation", 26, 25,
     [](Written& w, int n) { w.add(1, 1_s * n, "read", Reply::kNone); }},
    {kRecovery, "possible exemption", 35, 34,
     [](Written& w, int n) {
       w.evidence.possible_exemption = "a reason";
       w.pin_clients();
       w.add(n, 29_s, "read", Reply::kRefused);
     }},
    {kRecovery, "collapse", 35, 34,
     [](Written& w, int n) {
       w.pin_clients();
       w.add(n, 29_s, "read", Reply::kRefused);
     }},
    {kRecovery, "broken duty", 30, 29,
     [](Written& w, int n) {
       w.evidence.faults = {};
       w.add(1000, 31_s, "write", Reply::kOk);
       w.add(n, 32_s, "write", Reply::kRejected);
     },
     "too few operations"},
    {kRecovery, "broken duty", 5, 4,
     [](Written& w, int n) {
       w.pin_clients();
       w.evidence.extension.calm = 40_s;
       w.fail_writes_of_a_client(n, Reply::kNone);
     },
     "doubtful duty"},
    {kRecovery, "doubtful duty", 30, 29,
     [](Written& w, int n) { w.fail_writes_of_a_client(n, Reply::kRejected); }},
    {kRecovery, "late recovery", 5, 4,
     [](Written& w, int n) {
       w.promise.is_recovery_time_own = true;
       w.add(1, 21_s, "read", Reply::kOk);
       w.add(n, 26_s, "read", Reply::kRefused);
     }},
    {kRecovery, "late recovery", 2, 1,
     [](Written& w, int n) {
       static constexpr NodeId kLost[] = {{3}};
       w.promise.is_recovery_time_own = w.evidence.faults.lost_a_node = true;
       w.evidence.disturbances = {{{&faults::kKill, Time{} + 20_s, Time{} + 20_s, kLost}}};
       w.add(n, 26_s, "read", Reply::kRefused);
     }},
    {kRecovery, "late recovery", 17, 16,
     [](Written& w, int n) {
       static constexpr NodeId kHit[] = {{1}};
       w.promise.is_recovery_time_own = w.promise.has_transport = true;
       w.evidence.disturbances = {{{&faults::kPause, Time{} + 10_s, Time{} + 11_s, kHit},
                                   {&faults::kPause, Time{} + 19_s, Time{} + 20_s, kHit}}};
       w.add(5, 1_s * n, "read", Reply::kRefused);
     }},
    {kRecovery, "long outage", 91, 89,
     [](Written& w, int n) {
       w.promise.recovery_time = 200_s, w.evidence.conditions.duration = 7_s;
       w.evidence.now = Time{} + 300_s;
       w.drop_late_operations();
       w.add(5, 20_s + 1_ms, "read", Reply::kNone);
       w.add(30, 1_s * n, "read", Reply::kOk);
       w.add(30, 230_s, "read", Reply::kOk);
     }},
    {kRecovery, "ineffective action", 40, 39,
     [](Written& w, int n) {
       w.evidence.faults.open_actions = "`remove_server` of n3";
       w.evidence.extension.calm = 1_s * n;
     },
     "open action"},
    {kRecovery, "open action", 1, 0,
     [](Written& w, int n) { w.evidence.faults.open_actions = n > 0 ? "`add_server` of n3" : ""; }},
    {kRecovery, "stopped server", 1, 0,
     [](Written& w, int n) {
       w.evidence.servers[1].is_up = false;
       if (n > 0) w.promise.serving = PromisedServers::kAll;
     },
     "passive server"},
    {kRecovery, "passive server", 0, 1,
     [](Written& w, int n) {
       w.evidence.servers[1].is_up = false;
       if (n > 0) w.promise.serving = PromisedServers::kAny;
     }},
    {kRecovery, "passive server", 10, 9,
     [](Written& w, int n) { w.traffic[2].from_clients = static_cast<std::uint64_t>(n); }},
    {kRecovery, "passive server", 0, 1,
     [](Written& w, int n) { w.traffic[2] = {.from_clients = 10, .follows_peers = n > 0}; }},

    {kDurability, "allowed loss", 2, 1,
     [](Written& w, int n) { w.evidence.writes = {{9, 2}, static_cast<std::uint64_t>(n)}; },
     "lost write"},
    {kDurability, "lost write", 1, 0,
     [](Written& w, int n) {
       w.evidence.writes = {.counts = {9, static_cast<std::uint64_t>(n)}, .has_survivor = true};
     }},
    {kDurability, "nothing verified", 0, 1,
     [](Written& w, int n) { w.evidence.writes.has_survivor = n > 0; }},

    {kServing, "unresponsive server", 25, 24,
     [](Written& w, int n) {
       w.add(1, 1_s, "read", Reply::kOk, kSecondClient);
       w.add(1, 1_s * n, "read", Reply::kNone, kSecondClient);
     },
     "idle server"},
    {kServing, "idle server", 0, 1,
     [](Written& w, int n) {
       w.add(1, 30_s, "read", Reply::kRefused, kSecondClient);
       if (n > 0) w.promise.serving = PromisedServers::kAny;
     }},
    {kServing, "no final read", 0, 1,
     [](Written& w, int n) {
       w.add(1, 49_s, "read", Reply::kOk);
       w.add(1, 51_s, "read", Reply::kRefused);
       w.add(n, 52_s, "read", Reply::kOk);
     }},
    {kServing, "no server called", 0, 1,
     [](Written& w, int n) {
       w.drop_late_operations();
       w.add(n, 21_s, "read", Reply::kOk);
     }},

    {kRunning, "exited service", 20, 19,
     [](Written& w, int n) { w.service().exit = {Time{} + 1_s * n, false, "exited"}; }},
    {kRunning, "not restarted", 0, 1,
     [](Written& w, int n) {
       w.service().is_running = false;
       w.service().has_completed = n > 0;
     }},
    {kRunning, "all lost", 1, 0,
     [](Written& w, int n) {
       w.service(1).is_removed = w.service().is_damaged = true;
       if (n > 0) w.service().exit = {Time{} + 30_s, true, "exited"};
     }},
    {kHealthy, "unhealthy service", 0, 1,
     [](Written& w, int n) {
       w.fail_health_check();
       w.service(1).is_damaged = true;
       if (n > 0) w.service(1).exit = {Time{} + 30_s, true, "exited"};
     },
     "excused service"},
    {kHealthy, "excused service", 0, 1,
     [](Written& w, int n) {
       w.fail_health_check();
       w.service(1).is_removed = true;
       application_of(w.evidence).survives_its_losses = n > 0;
     },
     "unhealthy service"},
    {kCommands, "no driver finished", 0, 1,
     [](Written& w, int n) { w.commands().has_finished_a_driver = n > 0; }},
    {kCommands, "unfinished", 0, 1, [](Written& w, int n) { w.commands().are_over = n > 0; }},
    {kCommands, "before the faults", 9, 10,
     [](Written& w, int n) {
       w.commands().first_planned_fault = Time{} + 10_s;
       w.commands().last_end = Time{} + 1_s * n;
     }},
    {kCommands, "nothing reached", 1, 0,
     [](Written& w, int n) {
       w.service(0).last_reached.reset();
       if (n > 0) w.service(1).last_reached.reset();
     }},
    {kRecoveryOfCommands, "failed service", 1, 0,
     [](Written& w, int n) {
       if (n > 0) w.fail_health_check();
     }},
    {kRecoveryOfCommands, "late recovery", 26, 25,
     [](Written& w, int n) {
       static constexpr NodeId kHit[] = {{1}};
       w.promise.is_recovery_time_own = true;
       w.evidence.disturbances = {{{&faults::kPause, Time{} + 10_s, Time{} + 20_s, kHit}}};
       w.add(5, 1_s * n, "read", Reply::kRefused);
     }},
    {kRecoveryOfCommands, "failing service", 20, 19,
     [](Written& w, int n) { w.service().unanswered = {Time{} + 1_s * n, Time{} + 40_s}; }},
    {kRecoveryOfCommands, "failing service", 5, 4,
     [](Written& w, int n) { w.add(n, 31_s, "read", Reply::kRefused); }},
    {kRecovery, "avoided server", 19, 21, eject_second_server},
    {kRecoveryOfCommands, "avoided server", 19, 21, eject_second_server},
    {kRecoveryOfCommands, "failing service", 26, 24,
     [](Written& w, int n) {
       w.add(1, 1_s, "read", Reply::kOk, kSecondClient);
       w.add(1, 1_s * n, "read", Reply::kRefused, kSecondClient);
     }},
    {kRecovery, "intermittent errors", 3, 2, add_spells_of_errors},
    {kRecoveryOfCommands, "intermittent errors", 3, 2, add_spells_of_errors},
    {kRecoveryOfCommands, "avoided server", 19, 20,
     [](Written& w, int n) {
       w.promise.serving = PromisedServers::kAll;
       w.service().last_reached = Time{} + 1_s * n;
     }},
    {kRecoveryOfCommands, "no promise", 1, 0,
     [](Written& w, int n) { w.evidence.faults.beyond_recovery = n > 0 ? "two are lost" : ""; }},
    {kRecoveryOfCommands, "nothing audited", 0, 1,
     [](Written& w, int n) {
       w.service(0).last_reached = w.service(1).last_reached = Time{} + 19_s;
       w.commands().has_passed_final_check = n > 0;
     }},
    {kActions, "planned action", 1, 0,
     [](Written& w, int n) {
       application_of(w.evidence).actions = {{"backup", "it failed", n > 0 ? "actions" : ""}};
     },
     "action of a swarm"},
    {kActions, "action of a swarm", 1, 0,
     [](Written& w, int n) {
       application_of(w.evidence).actions = {{"backup", n > 0 ? "it failed" : ""}};
     }},
    {kUpgrades, "partial upgrade", 1, 0,
     [](Written& w, int n) {
       application_of(w.evidence).upgrades = {{"v2", n > 0 ? "it ended early" : "", "upgrades"}};
     }},
};

/// The first member says 1, and the second says this, or nothing if it is 0.
MemberReadings readings_with(int second, bool must_answer = true) {
  using Facts = MemberReading::Facts;
  MemberReadings readings = {.members = {{{1}, true, Facts{{"key 0", "1"}}}, {{2}, must_answer}}};
  if (second > 0) readings.members[1].facts = Facts{{"key 0", std::to_string(second)}};
  return readings;
}

void read_replicas(Written& w, int n) { application_of(w.evidence).replicas = readings_with(n); }
void read_views(Written& w, int n) { application_of(w.evidence).views = readings_with(n); }

constexpr Example kExamplesOfClusters[] = {
    {kReplicas, "not read", 1, 0,
     [](Written& w, int n) { application_of(w.evidence).replicas.why_not_read = reason_if(n > 0); },
     "nothing compared"},
    {kReplicas, "diverged", 2, 1, read_replicas},
    {kReplicas, "unreadable member", 0, 1, read_replicas},
    {kReplicas, "nothing compared", 0, 1,
     [](Written& w, int n) { application_of(w.evidence).replicas = readings_with(n, false); }},
    {kViews, "not read", 1, 0,
     [](Written& w, int n) { application_of(w.evidence).views.why_not_read = reason_if(n > 0); }},
    {kViews, "diverged", 2, 1, read_views},
    {kViews, "diverged", 0, 1, read_views},
    {kViews, "no view", 0, 1,
     [](Written& w, int n) {
       read_views(w, n);
       if (n == 0) application_of(w.evidence).views.members[0].facts.reset();
     }},
    {kMemberChanges, "stuck change", 1, 0,
     [](Written& w, int n) {
       if (n > 0) application_of(w.evidence).stuck_change = {{2}, {}, "stuck", "it is stuck"};
     }},
    {kMemberChanges, "incomplete change", 1, 0,
     [](Written& w, int n) {
       application_of(w.evidence).member_changes = {{"added a member", n > 0 ? "it failed" : ""}};
     }},
};

std::vector<Example> all_examples() {
  std::vector<Example> all(std::begin(kExamples), std::end(kExamples));
  all.insert(all.end(), std::begin(kExamplesOfClusters), std::end(kExamplesOfClusters));
  all.insert(all.end(), std::begin(kExamplesOfReports), std::end(kExamplesOfReports));
  for (const std::string_view check : {kHistory, kAvailability, kSlo, kProgress})
    all.push_back({check, "stopped run", 1, 0, stop_early, check == kSlo ? "no fault" : "pass"});
  for (const std::string_view check : {kRecovery, kServing, kRunning, kHealthy, kCommands,
                                       kRecoveryOfCommands, kActions, kUpgrades, kMemberChanges}) {
    const std::string_view otherwise = check == kHealthy ? "excused service" : "pass";
    all.push_back({check, "incomplete run", 1, 0, stop_early, otherwise});
    all.push_back({check, "incomplete run", 1, 0, end_at_measures, otherwise});
  }
  all.insert(all.end(), std::begin(kExamplesOfErrors), std::end(kExamplesOfErrors));
  for (const Rule& model : rules_of_observers({{"any", "fails", "is unknown", "is not checked"}})) {
    for (const Rule& rule : rules()) {
      if (rule.find != model.find || rule.name != model.name) continue;
      all.push_back({rule.check, rule.name, 1 + static_cast<int>(rule.effect), 0, observe});
    }
  }
  for (const std::string_view check : {kAvailability, kSlo, kProgress})
    all.push_back({check, "missed by requests", 2, 0, observe});
  all.push_back({kHistory, "lost history", 2, 0, observe});
  const auto fail_beyond_promise = [](Written& w, int n) {
    observe(w, 1);
    w.evidence.possible_exemption = reason_if(n == 1);
  };
  all.push_back({"last-request", "possible exemption", 1, 0, fail_beyond_promise, "violation"});
  return all;
}

TEST(Rules, AHealthySystemPasses) {
  EXPECT_EQ(Written().rule(kProgress), "pass");
  EXPECT_EQ(Written().rule(kRecovery), "pass");
}

TEST(Rules, EachMatchesItsExampleButNotEvidenceThatFallsJustShort) {
  for (const Example& example : all_examples()) {
    Written matching, just_short;
    example.write(matching, example.matching);
    example.write(just_short, example.just_short);
    EXPECT_EQ(matching.rule(example.check), example.rule);
    EXPECT_EQ(just_short.rule(example.check), example.otherwise) << example.rule;
  }
}

TEST(Rules, HealthIsNotCheckedWhileAFaultPersists) {
  Written w;
  w.service().has_health_check = true;
  EXPECT_EQ(w.rule(kHealthy), "pass");
  w.evidence.faults.persistent = "`pause` of n1";
  EXPECT_EQ(w.rule(kHealthy), "excused service");
}

TEST(Rules, ErrorsThatMayHavePrecededTheFaultsAreNoDoubt) {
  Written flaky, brief;
  add_spells_of_errors(flaky, 3), add_spells_of_errors(brief, 3);
  flaky.add(1, 2_s, "read", Reply::kRefused);
  brief.operations.erase(brief.operations.begin(), brief.operations.begin() + 18);
  EXPECT_EQ(flaky.rule(kRecovery), "pass");
  EXPECT_EQ(brief.rule(kRecovery), "pass");
}

TEST(Rules, EachHasAnExample) {
  std::set<std::pair<std::string_view, std::string_view>> tested;
  for (const Example& example : all_examples()) tested.emplace(example.check, example.rule);
  for (const Rule& rule : rules())
    EXPECT_TRUE(tested.contains({rule.check, rule.name})) << rule.name;
}

TEST(Rules, AViolationNamesItsClientAndOperation) {
  Written w;
  w.add(1, 40_s, "read", Reply::kNone, kSecondClient);
  const Violation violation = w.decision(kRecovery).violations.at(0);
  EXPECT_EQ(violation.message,
            "all faults ended at 20.000000s and the service had 5s to recover, but the read that "
            "c2 started at 40.000000s got no response");
  EXPECT_EQ(violation.nodes, std::vector{kSecondClient});
  EXPECT_EQ(violation.subjects.operations, std::vector{w.operations.back().id});
}

TEST(Rules, APassNamesAServerThatHasHalted) {
  Written w;
  w.promise.serving = PromisedServers::kAny;
  w.evidence.servers[1].is_up = false;
  EXPECT_EQ(w.decision(kRecovery).note, "n2 has stopped, although no fault removed it");
}

TEST(Rules, NoResponseIsOwedToTheClientOfALostServer) {
  Written w;
  w.pin_clients();
  w.fail_writes_of_a_client(30, Reply::kNone);
  w.evidence.servers[1].is_up = false;
  EXPECT_EQ(w.rule(kRecovery), "broken duty");
  w.evidence.servers[1].is_harmed = true;
  EXPECT_EQ(w.rule(kRecovery), "pass");
}

TEST(Recovery, ARareRefusalAmongSuccessesIsNoOutage) {
  const auto is_outage = [](int count, Duration at, Reply reply) {
    Written w;
    w.promise.retry_after.reset();
    w.add(count, at, "read", reply);
    w.add(1, 32_s, "read", Reply::kOk);
    for (Operation& op : w.operations) op.asked = {};  // They are key-value operations.
    return unanswered_operation(w.as_case()).has_value();
  };
  EXPECT_FALSE(is_outage(1, 31_s, Reply::kRefused));
  EXPECT_TRUE(is_outage(2, 31_s, Reply::kRefused));
  EXPECT_TRUE(is_outage(1, 26_s, Reply::kRefused)) << "the service had not yet recovered";
  EXPECT_TRUE(is_outage(1, 31_s, Reply::kNone));
}

}  // namespace
}  // namespace seedbed::verdict
