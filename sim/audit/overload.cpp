#include "sim/audit/overload.h"

#include <algorithm>
#include <memory>
#include <utility>

#include "sim/audit/auditor.h"
#include "sim/base/text.h"
#include "sim/run/evaluation/disturbances.h"
#include "sim/run/evaluation/evidence.h"
#include "sim/run/evaluation/recovery.h"
#include "sim/run/figures/measured.h"
#include "sim/run/ping_pong.h"
#include "sim/workload/retry_policy.h"
#include "sim/workload/workload.h"

namespace seedbed {

namespace {

/// Returns the scenario without its faults, its peaks of load and its checks.
Scenario undisturbed(Scenario twin) {
  twin.chaos.clear();
  twin.adversary.reset();
  twin.triggers.clear();
  twin.properties.clear();
  twin.checks.emplace();
  twin.promise.recovers = false;
  twin.published.reset();
  twin.breakdown.reset();
  std::vector<RateStep>& rates = twin.workload->rates;
  for (RateStep& step : rates) step.millihertz = std::min(step.millihertz, rates.back().millihertz);
  return twin;
}

/// Says how the run shows that the servers work, but too slowly for their load; or returns "".
std::string evidence_of_overload(const Run& run, Time since) {
  const World& world = run.world();
  const Duration long_wait = run.scenario().workload->timeout / 20;
  const std::set<NodeId> impaired = detail::disturbances_of(run).persistent.impaired;
  for (NodeId n{1}; n.value <= world.servers(); ++n.value) {
    if (!world.is_up(n) || impaired.contains(n)) continue;
    const detail::Backlog backlog = world.backlog(n);
    for (const auto& [resource, wait] :
         {std::pair{"disk", backlog.disk}, {"CPU", backlog.cpu}, {"uplink", backlog.uplink}}) {
      if (wait < long_wait) continue;
      return fmt::format("the {} of {} had a backlog of {}", resource, world.names()(n),
                         to_text(1_ms * (wait.count() / (1_ms).count())));
    }
  }
  const SharedLog<Time>& late = world.history().late_responses();
  // At the end of a drain, responses are only slightly late, so those just before it count too.
  const Duration timeout = run.scenario().workload->timeout;
  const Time recently =
      std::min(since, std::max(since - timeout * 2, end_of_faults(run) + timeout));
  if (!late.empty() && late[late.last_index()] >= recently) {
    return "responses arrived after their timeouts";
  }
  const auto* const ping_pong = run.monitors().find<detail::PingPong>();
  if (const auto pair = ping_pong != nullptr ? ping_pong->long_exchange(since) : std::nullopt) {
    return fmt::format("{} and {} were still transferring state", world.names()(pair->first),
                       world.names()(pair->second));
  }
  return "";
}

/// How long the final load would take to send the requests that the scenario's peaks add to it.
Duration surplus_of_peaks(const Scenario& scenario) {
  constexpr std::uint64_t kHighestPeak = 10;  // It limits the cost of a run of that length.
  const std::vector<RateStep>& rates = scenario.workload->rates;
  Duration surplus;
  for (std::size_t i = 0; i + 1 < rates.size(); ++i) {
    const std::uint64_t times =
        rates[i].millihertz / std::max<std::uint64_t>(rates.back().millihertz, 1);
    const auto more =
        static_cast<std::int64_t>(std::clamp<std::uint64_t>(times, 1, kHighestPeak) - 1);
    surplus += (rates[i + 1].from - rates[i].from) * more;
  }
  return surplus;
}

/// A model that serves nothing at all is broken, and not slow.
bool is_slow_in_model(const Run& twin, const Operation& op) {
  return takes_long(twin, op) && twin.world().history().count(Completion::kOk) > 0;
}

}  // namespace

bool takes_long(const Run& run, const Operation& op) {
  const Time ended = std::min(op.returned_at, run.world().now());
  return ended - op.invoked_at > run.scenario().workload->timeout / 2;
}

bool lacks_capacity(const Run& run, bool at_all_retries, IsSlow is_slow) {
  Scenario twin = undisturbed(run.as_planned().scenario());
  WorkloadConfig& workload = *twin.workload;
  twin.world = calmed(twin.world);
  // A system may slow down as its state grows, so the twin gets as many requests as the run had.
  twin.duration += twin.calm + surplus_of_peaks(run.as_planned().scenario());
  if (!run.extension().overload.empty()) twin.duration += run.extension().calm;
  twin.calm = workload.timeout * 4;
  if (at_all_retries && workload.rate_millihertz && !workload.kind->asks_once) {
    constexpr std::uint32_t kMostAttempts = 10;
    const std::uint64_t attempts = detail::attempts_until_timeout(workload, kMostAttempts);
    const std::uint64_t usual =
        workload.rates.empty() ? *workload.rate_millihertz : workload.rates.back().millihertz;
    workload.rates = {{{}, usual}, {twin.duration, usual * attempts}};
    workload.rate_millihertz = usual * attempts;
  }
  Run loaded(std::make_shared<const Scenario>(twin));
  const auto shows_it = [&](const Operation& op) {
    return op.invoked_at >= Time{} + twin.duration && is_slow(loaded, op);
  };
  // An overloaded twin gets ever more expensive, so it ends as soon as a request is slow.
  for (Time until = Time{} + twin.duration; until < twin.clients_stop();) {
    until = std::min(until + workload.timeout / 4 + 1_ns, twin.clients_stop());
    run.advance_other(loaded, until);
    if (std::ranges::any_of(workload_operations(loaded), shows_it)) return true;
  }
  return false;
}

verdict::Overload detail::Auditor::diagnose_overload(const Run& run, const verdict::Case& c) const {
  const std::string sign = evidence_of_overload(run, c.due);
  const bool has_shrunk = !c.promise.retry_after && c.evidence.faults.lost_a_node &&
                          std::ranges::count(c.late, Completion::kOk, &Operation::completion) > 0;
  // A swarm turns `progress` off, and draws hardware on which any protocol has retry storms.
  const bool is_bounded = c.promise.is_recovery_time_own;
  const bool may_storm = !run.scenario().progress && !is_bounded;
  // A scenario's own recovery time holds for its own load.
  if (is_bounded && run.scenario().progress && !has_shrunk) return {};
  // A second, longer twin may run into a storm by itself, which must not excuse that of a fault.
  if (!may_storm && !run.extension().overload.empty()) return {};
  if (!has_shrunk && !lacks_capacity(run, may_storm, is_slow_in_model))
    return {is_bounded ? "" : sign};
  if (!sign.empty()) return {sign, true};
  return {has_shrunk ? "fewer servers were left for the same load"
                     : "requests time out even without faults",
          true};
}

Duration longest_drain(const Run& run) {
  const WorldConfig& world = run.world().config();
  const Duration round_trip =
      world.network.latency.quantile(Probability::percent(90)) * 2 + world.disk.sync.max;
  const Time clients_stop = run.scenario().clients_stop();
  const Time planned =
      std::clamp(end_of_faults(run), clients_stop - run.extension().calm, clients_stop);
  const Int128 operations = Int128{run.world().history().invocations()} * planned.count() /
                            std::max<std::int64_t>(clients_stop.count(), 1);
  return verdict::kWaitForSuccess + round_trip * 2 * static_cast<std::int64_t>(operations);
}

std::size_t undisturbed_successes(const Run& run, Time due) {
  const std::vector<RateStep>& rates = run.scenario().workload->rates;
  const auto is_peak = [&](const RateStep& s) { return s.millihertz > rates.back().millihertz; };
  if (!run.scenario().has_faults() && std::ranges::none_of(rates, is_peak)) return 0;
  Run twin(std::make_shared<const Scenario>(undisturbed(run.scenario())));
  run.advance_other(twin, run.world().now());
  const auto counts = [&](const Operation& op) {
    return op.invoked_at > due && metrics::succeeded(op);
  };
  return static_cast<std::size_t>(
      std::ranges::count_if(twin.world().history().operations(), counts));
}

/// Rules out a collapse without a copy of the history, if every success was owed.
static bool has_mostly_succeeded(const History& history, const Workload& workload, Time since) {
  if (!workload.of_one_server.empty() || workload.addressee != nullptr) return false;
  std::size_t successes = 0, operations = history.invocations() - history.completions();
  for (std::size_t i = 0; i < history.completions(); ++i) {
    const History::Completed op = history.completed(i);
    if (op.invoked_at <= since) continue;
    ++operations;
    if (op.completion == Completion::kOk) ++successes;
  }
  return 2 * successes >= operations;
}

std::optional<std::size_t> baseline_for_collapse(const Run& run) {
  const Scenario& scenario = run.scenario();
  if (!scenario.protocol->promise.sheds_load || !checks_recovery(run.as_planned().scenario()) ||
      !ending_of(run).is_complete())
    return std::nullopt;
  const verdict::Promise promise = promise_of(run);
  const Time due = verdict::Case(promise, evidence_of(run, {})).due;
  if (has_mostly_succeeded(run.world().history(), *promise.workload, due)) return std::nullopt;
  const std::vector<Operation> operations = workload_operations(run);
  const verdict::Evidence evidence = evidence_of(run, operations);
  const verdict::Case c(promise, evidence);
  if (no_recovery_promised(c) || !collapse(c)) return std::nullopt;
  return undisturbed_successes(run, c.due);
}

}  // namespace seedbed
