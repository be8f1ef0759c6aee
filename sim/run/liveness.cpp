#include "sim/run/liveness.h"

#include <algorithm>
#include <memory>
#include <optional>
#include <set>
#include <utility>

#include "sim/base/text.h"
#include "sim/run/operation_kinds.h"
#include "sim/workload/service_graph.h"
#include "sim/workload/workload.h"

namespace seedbed {

namespace {

constexpr std::uint64_t kEnoughOnLossyNetworks = 10;
constexpr Duration kUndeclaredRecoveryTime = 10_s;
constexpr std::string_view kNoPromise =
    "the protocol guarantees no recovery time with these settings";

bool has_calm_phase(const Scenario& scenario) { return scenario.calm > Duration{}; }

std::optional<Duration> recovery_time(const Scenario& scenario, WorldConfig world, bool asked) {
  if (scenario.protocol->recovery == nullptr) return kUndeclaredRecoveryTime;
  if (scenario.protocol->recovery_under != nullptr && scenario.workload) {
    return scenario.protocol->recovery_under(scenario.parameters, *scenario.workload);
  }
  world.fault_phase = scenario.duration;
  return scenario.protocol->recovery(scenario.parameters, world, asked);
}

bool had_action(const Run& run) {
  return std::ranges::any_of(run.chaos().records(), [](const FaultRecord& fault) {
    return fault.info == &faults::kAction && !fault.on.empty();
  });
}

std::optional<Duration> recovery_time(const Run& run) {
  const Scenario& scenario = run.scenario();
  const bool is_calm = has_calm_phase(scenario);
  return recovery_time(scenario, is_calm ? calmed(scenario.world) : scenario.world,
                       had_action(run));
}

std::string entries_without_effect(const Run& run) {
  const ChaosPlan& plan = run.scenario().chaos;
  std::string text;
  for (std::size_t i = 0; i < plan.size(); ++i) {
    if (plan[i].text.starts_with("{ id: swarm-")) continue;  // The user did not ask for this one.
    if (!run.chaos().took_effect(i)) text += (text.empty() ? "" : "; ") + plan[i].text;
  }
  return text;
}

bool is_lossy(const NetworkConfig& network) {
  return network.loss || network.corrupt || !network.links.empty() || network.decisions != nullptr;
}

/// The permanent loss of a node is over at once if the protocol claims to survive it. If not, it
/// lasts as long as faults may.
Time end_of_faults(const Run& run) {
  const Time healed = Time{} + run.scenario().duration;
  const auto& excluded = run.scenario().protocol->beyond_its_model;
  Time last = run.world().backlog_until();
  if (has_calm_phase(run.scenario())) return std::max(last, healed);
  for (const FaultRecord& fault : run.chaos().records()) {
    if (fault.on.empty()) continue;
    Time end = fault.until.value_or(fault.at);
    if (fault.info->harm == Harm::kGone) {
      end = std::ranges::count(excluded, fault.info) > 0 ? healed : fault.at;
    }
    last = std::max(last, std::min(end, healed));
  }
  return last;
}

/// Those of the initial servers that are gone, or have lost what they had written.
std::set<NodeId> lost_servers(const Run& run) {
  std::set<NodeId> lost;
  for (const FaultRecord& fault : run.chaos().records()) {
    for (const NodeId n : fault.on) {
      const Harm harm = fault.info->harm;
      const bool is_lost = harm == Harm::kGone || harm == Harm::kForgets ||
                           (harm == Harm::kDamaged && !run.world().is_up(n));
      if (is_lost && n.value <= run.world().initial_servers()) lost.insert(n);
    }
  }
  return lost;
}

/// Why the remaining servers are too few to promise a recovery, or "".
std::string too_many_lost(const Run& run) {
  const Scenario& scenario = run.scenario();
  const std::uint32_t servers = run.world().initial_servers();
  const Protocol& protocol = *scenario.protocol;
  const std::set<NodeId> lost = lost_servers(run);
  if (!lost.empty() && !protocol.survives_losses()) {
    return "a server or its data is permanently lost, and the protocol needs all of them";
  }
  const bool has_services = scenario.workload && scenario.workload->kind == &kCallsWorkload;
  if (protocol.cannot_recover != nullptr) {
    std::string why = protocol.cannot_recover(run.world());
    if (!why.empty() || !has_services) return why;
  }
  if (lost.empty()) return "";
  if (protocol.members != nullptr && had_action(run) && has_calm_phase(scenario)) {
    return "a server is permanently lost, and the membership may have changed";
  }
  if (has_services) {
    const auto& own = scenario.workload->calls.services;
    const calls::ServiceGraph graph = own ? *own : calls::ServiceGraph::gateway(servers);
    std::vector<std::uint32_t> gone(graph.size());
    for (const NodeId n : lost) {
      if (n.value > graph.instances() || run.world().is_up(n)) continue;
      const std::uint32_t service = graph.service_of(n);
      if (2 * ++gone[service] < graph[service].instances) continue;
      return fmt::format("the service '{}' permanently lost at least half of its instances",
                         graph[service].name);
    }
    return "";
  }
  const auto believes = protocol.believes;  // f + 1, where servers may lie
  if (lost.size() < (believes != nullptr ? believes(servers) : (servers + 1) / 2)) return "";
  return fmt::format("{} of {} servers or their data are permanently lost", lost.size(), servers);
}

bool has_lost_a_node(const Run& run) {
  return std::ranges::any_of(run.chaos().records(), [](const FaultRecord& fault) {
    return fault.info->harm == Harm::kGone && !fault.on.empty();
  });
}

/// The operations that failed although no fault and no lost message can explain it.
std::vector<const Operation*> undisturbed_failures(const Run& run,
                                                   const std::vector<Operation>& operations) {
  if (is_lossy(run.scenario().world.network)) return {};
  Time first_fault = Time::never();
  for (const FaultRecord& fault : run.chaos().records()) {
    if (!fault.on.empty()) first_fault = std::min(first_fault, fault.at);
  }
  const Time last_fault = has_lost_a_node(run) ? run.world().now() : end_of_faults(run);
  const Time calm = last_fault + run.scenario().workload->timeout;
  std::vector<const Operation*> failed;
  for (const Operation& op : operations) {
    if (op.completion == Completion::kOk || op.returned_at == Time::never()) continue;
    if (op.returned_at < first_fault || op.invoked_at > calm) failed.push_back(&op);
  }
  return failed;
}

/// "read of key 3".
std::string text_of(const Operation& op) {
  return op.asked.empty() ? fmt::format("{} of key {}", op.function, op.command.key)
                          : std::string(op.function);
}

/// The time in which the operations that `recovery` examines begin.
struct RecoveryWindow {
  Time calm;       // the end of the faults
  Duration bound;  // the protocol's recovery time
  Time last;       // The end of the run may have cut later operations short.

  bool contains(const Operation& op) const {
    return op.invoked_at - calm > bound && op.invoked_at <= last;
  }
};

/// How many requests of the window succeed without the faults and without peaks in the load; none
/// if the run had neither.
std::optional<std::uint64_t> undisturbed_successes(const Run& run, const RecoveryWindow& window) {
  const auto twin = std::make_shared<Scenario>(run.scenario());
  bool differs = !twin->chaos.empty();
  twin->chaos.clear();
  twin->triggers.clear();
  twin->properties.clear();
  twin->checks.emplace();
  twin->published.reset();
  std::vector<RateStep>& rates = twin->workload->rates;
  for (RateStep& step : rates) {
    if (step.millihertz <= rates.back().millihertz) continue;
    step.millihertz = rates.back().millihertz;
    differs = true;
  }
  if (!differs) return std::nullopt;
  Run undisturbed(twin);
  undisturbed.to(run.world().now());
  return std::ranges::count_if(undisturbed.world().history().operations(), [&](const auto& op) {
    return window.contains(op) && op.completion == Completion::kOk;
  });
}

/// For clients that do not retry: half of the requests must succeed, or at least half as many as
/// in an undisturbed run, where a rate limit may reject most of them, too.
CheckOutcome most_succeed_again(const Run& run, const RecoveryWindow& window,
                                const std::vector<const Operation*>& late) {
  CheckResult check{"recovery", "run", Verdict::kPass, "", {}};
  const auto succeeded =
      static_cast<std::uint64_t>(std::ranges::count(late, Completion::kOk, &Operation::completion));
  if (2 * succeeded >= late.size()) return check;
  const std::uint64_t usual = undisturbed_successes(run, window).value_or(0);
  if (usual == 0) {
    return NotChecked{
        "recovery", "run",
        fmt::format("only {} of {} requests succeeded, but no fault caused the failures", succeeded,
                    late.size())};
  }
  if (2 * succeeded >= usual) return check;
  check.verdict = Verdict::kFail;
  check.violations.push_back(
      {"recovery",
       run.world().now(),
       run.world().events(),
       {},
       fmt::format("all faults ended at {} and the services had {} to recover, but of {} later "
                   "requests only {} succeeded",
                   to_text(window.calm), to_text(window.bound), late.size(), succeeded),
       "the services did not come back"});
  return check;
}

CheckResult are_answered_again(const Run& run, const RecoveryWindow& window,
                               const std::vector<const Operation*>& late, std::size_t excused) {
  CheckResult check{"recovery", "run", Verdict::kPass, "", {}};
  // "The outcome is unknown" is a response, too, as long as most requests get a better one.
  const auto is_unknown = [](const Operation* op) {
    return op->completion == Completion::kInfo && !op->timed_out &&
           op->returned_at != Time::never();
  };
  const bool excuses_unknown = has_calm_phase(run.scenario()) &&
                               2 * std::ranges::count_if(late, is_unknown) < std::ssize(late);
  const auto is_unanswered = [&](const Operation* op) {
    return !is_answered(*op) && !(excuses_unknown && is_unknown(op));
  };
  const auto unanswered = static_cast<std::size_t>(std::ranges::count_if(late, is_unanswered));
  if (unanswered <= excused) return check;
  const Operation& first = **std::ranges::find_if(late, is_unanswered);
  check.verdict = Verdict::kFail;
  check.violations.push_back(
      {"recovery",
       std::min(first.returned_at, run.world().now()),
       run.world().events(),
       {first.client},
       fmt::format(
           "all faults ended at {} and the service had {} to recover, but the {} that {} "
           "started at {} got no response{}",
           to_text(window.calm), to_text(window.bound), text_of(first),
           run.world().names()(first.client), to_text(first.invoked_at),
           unanswered == 1 ? "" : fmt::format(" ({} operations in total got none)", unanswered)),
       "the service did not come back",
       {{first.id}, {}}});
  return check;
}

/// Rejections count as responses, but a service that rejects everything has not recovered.
void require_a_success(const Run& run, const RecoveryWindow& window,
                       const std::vector<const Operation*>& late, CheckResult& check) {
  if (check.verdict == Verdict::kFail || late.size() < kEnoughOnLossyNetworks) return;
  if (std::ranges::count(late, Completion::kOk, &Operation::completion) > 0) return;
  check.verdict = Verdict::kFail;
  check.violations.push_back(
      {"recovery",
       run.world().now(),
       run.world().events(),
       {},
       fmt::format("all faults ended at {} and the service had {} to recover, but it rejected "
                   "every later request ({} in total)",
                   to_text(window.calm), to_text(window.bound), late.size()),
       "the service rejects everything"});
}

}  // namespace

CheckOutcome check_progress(const Run& run, const std::vector<Operation>& operations) {
  const Scenario& scenario = run.scenario();
  CheckResult check{"progress", "run", Verdict::kPass, "", {}};
  const auto fail = [&](Time at, std::string shape, std::string message) {
    check.verdict = Verdict::kFail;
    check.violations.push_back(
        {"progress", at, run.world().events(), {}, std::move(message), std::move(shape)});
  };
  const History& history = run.world().history();
  const auto failing = kind_without_success(run, operations);
  if (const auto malformed = kind_only_malformed(history, operations); !malformed.empty()) {
    fail(run.world().now(), fmt::format("malformed responses to {}", malformed),
         fmt::format("no `{}` request got a valid response: {}", malformed,
                     history.malformed().at(malformed).first));
  } else if (scenario.workload && history.count(Completion::kOk) == 0) {
    fail(run.world().now(), "nothing was acknowledged",
         fmt::format("no operation was acknowledged ({} attempted)", history.invocations()));
  } else if (failing && failing->is_broken) {
    fail(run.world().now(), fmt::format("no {} succeeded", failing->function),
         fmt::format("no `{}` request succeeded ({} attempted)", failing->function,
                     failing->attempts));
  } else if (scenario.workload && scenario.steady) {
    const auto [within, from] = *scenario.steady;
    const auto gap = longest_gap(run, operations, Time{} + from);
    if (gap && gap->length > within) {
      fail(gap->from + within, "the service fell silent",
           fmt::format("no operation was acknowledged for {}, starting at {}; the limit is {}",
                       to_text(gap->length), to_text(gap->from), to_text(within)));
    }
  }
  if (scenario.workload && scenario.workload->kind->always_succeeds) {
    if (const auto failed = undisturbed_failures(run, operations); !failed.empty()) {
      fail(failed[0]->returned_at, "an operation failed without a fault",
           fmt::format("{} of {} operations did not succeed, although no fault was active",
                       failed.size(), operations.size()));
      check.violations.back().nodes = {failed[0]->client};
      check.violations.back().subjects.operations = {failed[0]->id};
    }
  }
  if (const std::string idle = entries_without_effect(run); !idle.empty()) {
    fail(run.world().now(), "a fault hit nobody", "these faults affected no node: " + idle);
  }
  for (const Traitor& traitor : run.world().traitors()) {
    if (traitor.how.way != Betrayal::Way::kLies || traitor.has_lied) continue;
    fail(run.world().now(), "a traitor told no lie",
         fmt::format(
             "the Byzantine node {} never lied, because it sent no field '{}' that it could change",
             run.world().names()(traitor.node), traitor.how.field));
  }
  if (check.verdict == Verdict::kFail) return check;
  if (failing) {
    return NotChecked{
        "progress", "run",
        fmt::format("no `{}` request succeeded ({} attempted), but that may be due to chance",
                    failing->function, failing->attempts)};
  }
  if (scenario.workload) return check;
  if (scenario.chaos.empty())
    return NotChecked{"progress", "run", "the scenario has no workload and no faults"};
  check.note = "there is no workload; every fault took effect";
  return check;
}

CheckOutcome check_recovery(const Run& run, const std::vector<Operation>& operations) {
  const auto because = [](std::string why) {
    return NotChecked{"recovery", "run", std::move(why)};
  };
  const Scenario& scenario = run.scenario();
  if (std::string why = too_many_lost(run); !why.empty()) return because(std::move(why));
  const std::optional<Duration> bound = recovery_time(run);
  if (!bound) return because(std::string(kNoPromise));
  const RecoveryWindow window{end_of_faults(run), *bound,
                              run.world().now() - scenario.workload->timeout};
  std::vector<const Operation*> late;
  for (const Operation& op : operations) {
    if (op.function == scenario.workload->kind->of_one_server) continue;
    const auto addressee = scenario.workload->kind->addressee;
    const NodeId server = addressee != nullptr ? addressee(op) : kNobody;
    if (server && (server.value > scenario.servers() || !run.world().is_up(server))) continue;
    if (window.contains(op)) late.push_back(&op);
  }
  // Lost messages and dead servers can use up the attempts of any one operation, or of a few.
  const bool is_calm = has_calm_phase(scenario);
  const bool lossy = is_calm ? !lost_servers(run).empty() || has_lost_a_node(run)
                             : is_lossy(scenario.world.network) || has_lost_a_node(run);
  if (late.size() < (lossy ? kEnoughOnLossyNetworks : 1)) {
    return because(fmt::format("the run was too short: {} began {} or more after the last fault",
                               late.empty() ? "no operation" : "too few operations",
                               to_text(*bound)));
  }
  if (scenario.workload->kind->asks_once) return most_succeed_again(run, window, late);
  const std::size_t excused = !lossy ? 0 : is_calm ? late.size() / 2 : late.size() - 1;
  CheckResult check = are_answered_again(run, window, late, excused);
  if (is_calm) require_a_success(run, window, late, check);
  return check;
}

std::string why_not_settled(const Run& run) {
  if (std::string why = too_many_lost(run); !why.empty()) return why;
  const std::optional<Duration> bound = recovery_time(run);
  if (!bound) return std::string(kNoPromise);
  if (run.world().now() - end_of_faults(run) >= *bound) return "";
  return fmt::format("the run ended less than {} after the last fault", to_text(*bound));
}

Duration calm_for(const Scenario& scenario) {
  constexpr std::int64_t kRequests = 30;
  constexpr Duration kLeastTimeForRequests = 1_s;
  const WorldConfig world = calmed(scenario.world);
  const Duration recovery = std::max(recovery_time(scenario, world, false).value_or(Duration{}),
                                     recovery_time(scenario, world, true).value_or(Duration{}));
  // The backlog of a slow disk or link, and a stream's next retransmission, come after the fault.
  const auto& streams = world.network.streams;
  const Duration backlog = 1_s + (streams ? streams->reset_after / 2 : Duration{});
  Duration requests = kLeastTimeForRequests;
  if (const auto& workload = scenario.workload; workload && workload->rate_millihertz) {
    const std::uint64_t rate =
        workload->rates.empty() ? *workload->rate_millihertz : workload->rates.back().millihertz;
    const auto millihertz = static_cast<std::int64_t>(std::max<std::uint64_t>(rate, 1));
    requests = std::max(requests, 1'000_s * kRequests / millihertz);
  }
  return 100_ms * ((backlog + recovery + requests + 99_ms).count() / (100_ms).count());
}

}  // namespace seedbed
