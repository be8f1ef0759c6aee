// Every rule of sim/verdict, on evidence that is written by hand.
#include "sim/verdict/rules.h"

#include <fmt/format.h>
#include <gtest/gtest.h>

#include <cstdlib>
#include <fstream>
#include <iterator>
#include <set>

#include "tests/support/paths.h"

namespace seedbed::verdict {
namespace {

enum class Reply { kOk, kRejected, kRefused, kNone };
constexpr NodeId kFirstClient{4}, kSecondClient{5};

/// Three servers and two clients. A fault lasts from 10 s to 20 s, the bound is 5 s, and 30 reads
/// have succeeded before the fault and 30 after the bound.
struct Written {
  Written() {
    evidence.servers.assign(3, {.traffic = Traffic{true, true}});
    add(30, 1_s, "read", Reply::kOk);
    add(30, 30_s, "read", Reply::kOk);
  }

  void add(int count, Duration at, std::string_view function, Reply reply,
           NodeId client = kFirstClient) {
    for (int i = 0; i < count; ++i) {
      Operation op;
      op.id = operations.size();
      op.client = client;
      op.function = function;
      op.asked = "1";
      op.invoked_at = Time{} + at;
      op.returned_at = op.invoked_at + 1_ms;
      op.completion = reply == Reply::kOk ? Completion::kOk : Completion::kFail;
      op.refused = reply == Reply::kRefused;
      op.timed_out = reply == Reply::kNone;
      operations.push_back(op);
    }
  }
  void drop_late_operations() { operations.resize(30); }

  Decision decision(std::string_view check) {
    evidence.operations = operations;
    return decide(check, promise, evidence);
  }
  std::string_view rule(std::string_view check) {
    const Rule* const matched = decision(check).rule;
    return matched == nullptr ? "pass" : matched->name;
  }

  Workload workload{
      .name = "test", .about = "", .service = "", .functions = {}, .replies = {}, .checks = {}};
  std::vector<Operation> operations;
  Promise promise{.workload = &workload,
                  .timeout = 1_s,
                  .clients_retry = true,
                  .clients_try_other_servers = true};
  Evidence evidence{.now = Time{} + 60_s,
                    .names = {3},
                    .faults = {.are_planned = true, .first = Time{} + 10_s, .end = Time{} + 20_s},
                    .conditions = {.fault_phase_end = Time{} + 20_s, .has_recovery_phase = true},
                    .window = {Time{} + 20_s, Time{} + 25_s, Time{} + 59_s}};
};

/// With `matching` as its argument, `write` produces evidence that matches the rule. With
/// `just_short`, the evidence falls short of it, and the decision is `otherwise`.
struct Example {
  std::string_view check, rule;
  int matching, just_short;
  void (*write)(Written& w, int n);
  std::string_view otherwise = "pass";
};

void stop_servers(Written& w, int n) {
  w.evidence.servers[1].is_up = false;
  w.evidence.servers[1].is_harmed = n == 0;
}
void ignore_requests(Written& w, int n) {
  w.evidence.servers[2].traffic = Traffic{true, true, static_cast<std::uint64_t>(n)};
}
void refuse_a_client(Written& w, int n) { w.add(n, 2_s, "read", Reply::kRefused, kSecondClient); }
template <void (*kWrite)(Written&, int)>
void in_a_swarm(Written& w, int n) {
  w.promise.makes_progress = false;
  kWrite(w, n);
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
    {kProgress, "kind that stopped", 20, 19,
     [](Written& w, int n) {
       w.evidence.faults = {};
       w.add(1, 31_s, "write", Reply::kOk);
       w.add(n, 32_s, "write", Reply::kRefused);
     }},
    {kProgress, "stopped server", 1, 0, stop_servers},
    {kProgress, "idle faults", 1, 0,
     [](Written& w, int n) { w.evidence.faults.idle = n > 0 ? "a crash hit no node" : ""; }},
    {kProgress, "silent server", 10, 9, ignore_requests},
    {kProgress, "unserved client", 20, 19, refuse_a_client},
    {kProgress, "unlucky kind", 1, 0,
     [](Written& w, int n) { w.add(n, 15_s, "write", Reply::kNone); }},
    {kProgress, "nothing to do", 0, 1,
     [](Written& w, int n) {
       w.promise.workload = nullptr;
       w.evidence.faults.are_planned = n > 0;
     }},

    {kRecovery, "no promise", 1, 0,
     [](Written& w, int n) { w.evidence.faults.beyond_recovery = n > 0 ? "two are lost" : ""; }},
    {kRecovery, "too few operations", 9, 10,
     [](Written& w, int n) {
       w.evidence.faults.removed_a_node = true;
       w.drop_late_operations();
       w.add(n, 30_s, "read", Reply::kOk);
     }},
    {kRecovery, "no fault to blame", 0, 60,
     [](Written& w, int n) {
       w.promise.clients_retry = false;
       w.promise.may_shed_load = true;
       w.add(31, 31_s, "read", Reply::kRefused);
       w.evidence.undisturbed_successes = static_cast<std::size_t>(n);
     }},
    {kRecovery, "unanswered operations", 26, 25,
     [](Written& w, int n) { w.add(1, 1_s * n, "read", Reply::kNone); }},
    {kRecovery, "under half succeeded", 31, 30,
     [](Written& w, int n) {
       w.promise.clients_retry = false;
       w.promise.may_shed_load = true;
       w.add(n, 31_s, "read", Reply::kRefused);
     }},
    {kRecovery, "everything rejected", 10, 9,
     [](Written& w, int n) {
       w.drop_late_operations();
       w.add(n, 30_s, "read", Reply::kRejected);
     }},
    {kRecovery, "kind not recovered", 20, 19,
     [](Written& w, int n) { w.add(n, 31_s, "write", Reply::kRefused); }},
    {kRecovery, "client not recovered", 10, 9,
     [](Written& w, int n) {
       w.evidence.faults.removed_a_node = true;
       w.add(n, 31_s, "read", Reply::kNone, kSecondClient);
     }},
    {kRecovery, "lasting doubt", 1, 0,
     [](Written& w, int n) {
       w.evidence.conditions.extended_by = 40_s;
       w.add(n, 31_s, "write", Reply::kRefused);
     }},
    {kRecovery, "stopped server", 1, 0, in_a_swarm<stop_servers>},
    {kRecovery, "silent server", 10, 9, in_a_swarm<ignore_requests>},
    {kRecovery, "unserved client", 20, 19, in_a_swarm<refuse_a_client>},
};

TEST(Rules, AHealthySystemPasses) {
  EXPECT_EQ(Written().rule(kProgress), "pass");
  EXPECT_EQ(Written().rule(kRecovery), "pass");
}

TEST(Rules, EachMatchesItsExampleButNotEvidenceThatFallsJustShort) {
  for (const Example& example : kExamples) {
    Written matching, just_short;
    example.write(matching, example.matching);
    example.write(just_short, example.just_short);
    EXPECT_EQ(matching.rule(example.check), example.rule);
    EXPECT_EQ(just_short.rule(example.check), example.otherwise) << example.rule;
  }
}

TEST(Rules, EachHasAnExample) {
  std::set<std::pair<std::string_view, std::string_view>> tested;
  for (const Example& example : kExamples) tested.emplace(example.check, example.rule);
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

TEST(Rules, AStoppedServerIsReportedBesideAnotherFailure) {
  Written w;
  w.operations.clear();
  stop_servers(w, 1);
  EXPECT_EQ(w.rule(kProgress), "nothing acknowledged");
  EXPECT_EQ(w.decision(kProgress).violations.at(1).shape, "a server has stopped");
}

TEST(Rules, AnEarlyRecoveryDoesNotHideAStoppedServer) {
  Written w;
  w.drop_late_operations();
  w.evidence.conditions.recovered_early = w.evidence.conditions.ended_early = true;
  EXPECT_EQ(w.rule(kRecovery), "pass");
  in_a_swarm<stop_servers>(w, 1);
  EXPECT_EQ(w.rule(kRecovery), "stopped server");
}

TEST(Rules, NoResponseIsOwedToTheClientOfALostServer) {
  Written w;
  w.add(40, 31_s, "read", Reply::kNone, kSecondClient);
  EXPECT_EQ(w.rule(kRecovery), "unanswered operations");
  w.evidence.stranded_clients = {kSecondClient};
  EXPECT_EQ(w.rule(kRecovery), "pass");
}

TEST(Rules, AreListedInTheManual) {
  const std::string path = testing::source_dir() + "/sim/verdict/README.md";
  std::ifstream file(path);
  const std::string page(std::istreambuf_iterator<char>(file), {});
  std::string expected = page.substr(0, page.find("| Check |"));
  expected += "| Check | Rule | Result | Condition |\n|---|---|---|---|\n";
  for (const Rule& rule : rules()) {
    expected += fmt::format("| `{}` | {} | {} | {} |\n", rule.check, rule.name,
                            name_of(rule.effect), rule.text);
  }
  if (std::getenv("SEEDBED_REWRITE") != nullptr) std::ofstream(path) << expected;
  EXPECT_EQ(page, expected) << "set SEEDBED_REWRITE=1 to update it";
}

}  // namespace
}  // namespace seedbed::verdict
