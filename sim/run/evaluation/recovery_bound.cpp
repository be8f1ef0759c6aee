// Decides whether a run must recover, and by when.
#include <algorithm>
#include <optional>
#include <set>

#include "sim/base/text.h"
#include "sim/run/evaluation/fault_history.h"
#include "sim/run/evaluation/lost_servers.h"
#include "sim/run/evaluation/recovery.h"
#include "sim/run/runtime.h"
#include "sim/workload/workload.h"
#include "sim/world/relief.h"

namespace seedbed {

namespace {

using detail::disturbances_of;
using verdict::Disturbance;
using verdict::Disturbances;

constexpr Duration kUndeclaredRecoveryTime = 10_s;

bool has_calm_phase(const Run& run) { return run.as_planned().scenario().calm > Duration{}; }

std::optional<Duration> recovery_time(const Scenario& scenario, WorldConfig world, bool asked) {
  if (scenario.promise.recovery_time) return scenario.promise.recovery_time;
  if (scenario.protocol->recovery == nullptr) return kUndeclaredRecoveryTime;
  world.fault_phase = scenario.duration;
  const auto time_with = [&](const std::vector<Value>& parameters) -> std::optional<Duration> {
    if (scenario.protocol->recovery_under != nullptr && scenario.workload)
      return scenario.protocol->recovery_under(parameters, *scenario.workload);
    return scenario.protocol->recovery(parameters, world, asked);
  };
  // The scenario's own parameters decide whether there is a promise, and the slowest ones its time.
  std::optional<Duration> time = time_with(scenario.parameters);
  for (const std::vector<Value>& other : scenario.other_parameters) {
    if (time) time = std::max(time, time_with(other));
  }
  return time;
}

bool had_action(const Disturbances& record) {
  return record.any([](const Disturbance& f) { return f.kind == &faults::kAction && f.counts(); });
}

/// Why the remaining servers are too few to promise a recovery. `victims` count as killed.
verdict::Exemption too_many_lost(const Run& run, const Disturbances& record,
                                 std::span<const NodeId> victims = {}) {
  const std::set<NodeId>& impaired = record.persistent.impaired;
  if (!record.persistent.why_not_served.empty()) return {record.persistent.why_not_served};
  const Scenario& scenario = run.scenario();
  const std::uint32_t servers = run.world().initial_servers();
  const Protocol& protocol = *scenario.protocol;
  const detail::LostServers losses = detail::lost_servers(run, record, victims);
  const std::set<NodeId>& lost = losses.members;
  if (const auto survives = scenario.promise.survives; survives && !lost.empty()) {
    if (losses.against_promise() > *survives) {
      return {fmt::format("more servers are permanently lost{} than `survives: {}` allows",
                          losses.vacancies > 0 ? " or removed" : "", *survives)};
    }
    // The promise is about the cluster as it is written, whose members a search may have changed.
    if (protocol.members == nullptr || !detail::has_drawn_faults(scenario)) return {};
    if (!had_action(record) && protocol.members(run.world()).size() >= servers) return {};
  }
  const bool has_tolerance = protocol.promise.tolerance != nullptr && !protocol.needs_every_server;
  if (!protocol.survives_losses() && !has_tolerance && !std::ranges::includes(impaired, lost)) {
    return {"the protocol does not promise to recover once a server or its data is lost"};
  }
  const faults::Tolerance tolerance = detail::tolerance_of(run);
  verdict::FaultHistory history = detail::fault_history(run, record, tolerance);
  for (const NodeId n : victims) {
    history.losses.push_back({history.now, n});
    history.stops.push_back({history.now, n});
  }
  return verdict::exemption_from_recovery(tolerance, history);
}

bool needs_certain_exemption(const Scenario& scenario) {
  return scenario.promise.recovers && !detail::has_drawn_faults(scenario);
}

std::string accepted_exemption(const Run& run, const Disturbances& record) {
  const verdict::Exemption exemption = too_many_lost(run, record);
  return exemption.is_certain || !needs_certain_exemption(run.scenario()) ? exemption.why : "";
}

}  // namespace

bool detail::must_recover_without(const Run& run, std::span<const NodeId> victims) {
  const Disturbances record = disturbances_of(run);
  return too_many_lost(run, record, victims).why.empty() && recovery_time_with(run, record);
}

std::string detail::possible_exemption(const Run& run, std::string_view check) {
  const Scenario& scenario = run.scenario();
  if (!needs_certain_exemption(scenario) || scenario.names(check) ||
      scenario.expects_violation_of(check))
    return "";
  const Disturbances record = disturbances_of(run);
  const verdict::Exemption exemption = too_many_lost(run, record);
  if (exemption.is_certain) return "";
  const std::size_t lost = lost_servers(run, record).against_promise();
  return fmt::format("{}. If it must recover, {}; if not, set `promise: {{ recovery: none }}`",
                     exemption.why,
                     lost > 0 ? fmt::format("set `promise: {{ survives: {} }}`", lost)
                              : fmt::format("list `{}` under `check:`", check));
}

NodeId stopped_essential_server(const Run& run) {
  const std::vector<faults::Need> needs = detail::tolerance_of(run).needs;
  if (needs.empty() || !why_no_recovery(run).empty()) return kNobody;
  for (const faults::Need& need : needs) {
    for (const NodeId n : need.servers) {
      const World& world = run.world();
      const bool has_stopped = !world.is_up(n) && !world.is_spare(n) && !world.is_gone(n);
      if (need.count >= need.servers.size() && has_stopped) return n;
    }
  }
  return kNobody;
}

std::optional<Duration> recovery_time(const Run& run) {
  const auto& promised = run.scenario().promise.recovery_time;
  return promised ? promised : detail::recovery_time_with(run, disturbances_of(run));
}

std::optional<Duration> detail::recovery_time_with(const Run& run, const Disturbances& record) {
  const Scenario& scenario = run.scenario();
  if (scenario.promise.recovery_time) return scenario.promise.recovery_time;
  const WorldConfig world =
      run.world().calm_since() || has_calm_phase(run) ? calmed(scenario.world) : scenario.world;
  std::optional<Duration> bound = recovery_time(scenario, world, had_action(record));
  if (!bound && run.extension().relieved_at) {
    bound = recovery_time(scenario, relieved(world), had_action(record));
  }
  if (bound) *bound += record.persistent.time_to_notice;
  return bound;
}

bool has_unstated_loss(const Run& run) {
  const Scenario& scenario = run.as_planned().scenario();
  const Protocol& protocol = *scenario.protocol;
  if (scenario.promise.survives || detail::runtime_of(protocol).declares_losses(protocol))
    return false;
  const Disturbances record = disturbances_of(run);
  return is_audited(scenario) && record.any([&](const Disturbance& fault) {
    const auto is_lost = [&](NodeId n) {
      return detail::is_counted_member(run, record, n) && record.has_lost(fault, n);
    };
    return fault.is_written && std::ranges::any_of(fault.nodes, is_lost) &&
           detail::runtime_of(protocol).is_within_fault_model(protocol, *fault.kind);
  });
}

/// `last_mishap` counts only if the network has become reliable since.
static Time end_of_faults(const Run& run, const Disturbances& record, Time last_mishap) {
  const Scenario& s = run.scenario();
  const Time healed = Time{} + s.duration;
  Time last = run.world().backlog_until();
  // A stream over a link that stays cut retransmits for ever.
  if (record.any(&Disturbance::persists))
    last = std::min(last, healed + detail::longest_backlog(s.world));
  const detail::Runtime& runtime = detail::runtime_of(s);
  for (const Disturbance& fault : record.faults) {
    if (runtime.postpones_recovery(s, fault)) last = std::max(last, fault.until);
  }
  // The loss of a node is over at once only if the protocol claims to survive it.
  const bool has_lasting_loss = record.any([&](const Disturbance& fault) {
    return fault.counts() && fault.kind->harm == Harm::kGone &&
           std::ranges::count(s.protocol->beyond_its_model, fault.kind) > 0;
  });
  const bool counts_from_calm =
      !s.promise.recovery_time || s.adversary || (s.workload && s.workload->rates.size() > 1);
  if (has_lasting_loss || (has_calm_phase(run) && counts_from_calm)) return std::max(last, healed);
  // An episode may calm the world before the end of its fault phase.
  const Time calm = std::min(run.world().calm_since().value_or(healed), healed);
  const bool is_calmed = run.extension().reliable_at || has_calm_phase(run) || calm < healed;
  return is_calmed ? std::max(last, std::min(last_mishap, calm)) : last;
}

Time end_of_faults(const Run& run) {
  const Disturbances record = disturbances_of(run);
  return end_of_faults(run, record, record.last_mishap());
}

Time end_of_injected_faults(const Run& run) {
  const Disturbances record = disturbances_of(run);
  return end_of_faults(
      run, record,
      record.is_network_a_fault ? record.last_mishap() : record.last_fault_point.value_or(Time{}));
}

std::string why_no_recovery(const Run& run) {
  const Disturbances record = disturbances_of(run);
  if (std::string why = accepted_exemption(run, record); !why.empty()) return why;
  return detail::recovery_time_with(run, record)
             ? ""
             : "the protocol guarantees no recovery time with these settings";
}

std::optional<Duration> recovery_time_if_relieved(const Run& run) {
  const Disturbances record = disturbances_of(run);
  if (!accepted_exemption(run, record).empty()) return std::nullopt;
  const auto bound =
      recovery_time(run.scenario(), relieved(calmed(run.scenario().world)), had_action(record));
  return bound ? std::optional(*bound + record.persistent.time_to_notice) : std::nullopt;
}

std::string why_not_settled(const Run& run) {
  if (std::string why = why_no_recovery(run); !why.empty()) return why;
  if (disturbances_of(run).persistent.exist()) return "a fault or an action persists";
  if (const NodeId n = stopped_essential_server(run))
    return fmt::format("{} has stopped", run.world().names()(n));
  const Duration bound = recovery_time(run).value_or(Duration{});
  if (run.world().now() - end_of_faults(run) >= bound) return "";
  return fmt::format("the run ended less than {} after the last fault", to_text(bound));
}

Time liveness_deadline(const Run& run) {
  const Scenario& scenario = run.scenario();
  const std::optional<Duration> bound = recovery_time(run);
  if (!bound || (!scenario.promise.recovery_time && scenario.protocol->recovery == nullptr))
    return Time::never();
  const Time last_request = scenario.workload ? scenario.clients_stop() : Time{};
  const bool is_lossy = !run.world().calm_since() && disturbances_of(run).is_lossy;
  return std::max({end_of_faults(run), last_request, is_lossy ? run.world().now() : Time{}}) +
         *bound;
}

Duration calm_for(const Scenario& scenario) {
  constexpr std::int64_t kRequests = 30;
  constexpr Duration kLeastTimeForRequests = 1_s;
  const WorldConfig world = calmed(scenario.world);
  const Duration recovery = std::max(recovery_time(scenario, world, false).value_or(Duration{}),
                                     recovery_time(scenario, world, true).value_or(Duration{}));
  const Duration backlog = detail::longest_backlog(world);
  Duration requests = kLeastTimeForRequests;
  if (const auto& workload = scenario.workload; workload && workload->rate_millihertz) {
    const std::uint64_t rate =
        workload->rates.empty() ? *workload->rate_millihertz : workload->rates.back().millihertz;
    const auto millihertz = static_cast<std::int64_t>(std::max<std::uint64_t>(rate, 1));
    requests = std::max(requests, 1'000_s * kRequests / millihertz);
  }
  return 100_ms * ((backlog + recovery + requests + 99_ms).count() / (100_ms).count());
}

/// A slight fault does not postpone a promised time.
bool detail::Runtime::postpones_recovery(const Scenario& s, const Disturbance& fault) const {
  return s.promise.recovery_time ? fault.reach == Disturbance::Reach::kService : fault.counts();
}

std::optional<Duration> detail::Runtime::time_to_converge(const Run& run) const {
  return run.scenario().protocol->recovery ? recovery_time(run) : std::nullopt;
}

}  // namespace seedbed
