#include "sim/run/check_selection.h"

#include <fmt/format.h>

#include <algorithm>

#include "sim/run/own_names.h"
#include "sim/workload/workload.h"

namespace seedbed {

bool is_selected(const Scenario& scenario, std::string_view check) {
  if (!scenario.checks) return true;
  return std::find(scenario.checks->begin(), scenario.checks->end(), check) !=
         scenario.checks->end();
}

std::optional<std::string_view> detail::promised_checks(const Scenario& scenario) {
  const Workload& workload = *scenario.workload->kind;
  if (scenario.protocol->promises == nullptr) return std::nullopt;
  const std::string_view promised = scenario.protocol->promises(scenario.parameters);
  const auto is_promised = [&](const WorkloadCheck& c) { return list_contains(promised, c.name); };
  // A protocol that offers both may speak only of `kv`.
  const bool applies =
      &workload == &kKvWorkload ||
      (&workload == &kTxnWorkload && std::ranges::any_of(workload.checks, is_promised));
  return applies ? std::optional(promised) : std::nullopt;
}

bool judges_clients_by(const Scenario& scenario, std::string_view check) {
  const Workload& workload = *scenario.workload->kind;
  if (const auto promised = detail::promised_checks(scenario); promised && !scenario.checks)
    return list_contains(*promised, check);
  const auto known = std::find_if(workload.checks.begin(), workload.checks.end(),
                                  [&](const WorkloadCheck& c) { return c.name == check; });
  return known != workload.checks.end() && is_selected(scenario, check) &&
         (!known->only_if_listed || scenario.checks);
}

std::string detail::reason_not_to_watch(const Scenario& scenario, const InvariantInfo& invariant) {
  if (detail::has_property(scenario, invariant.name)) return "a property replaces it";
  if (invariant.kind == InvariantKind::kTheorem) return "";
  if (invariant.kind == InvariantKind::kLiveness && scenario.calm == Duration{}) {
    return "the scenario has no recovery phase (`calm`)";
  }
  if (scenario.names(invariant.name) || scenario.expects_violation_of(invariant.name)) return "";
  if (invariant.kind == InvariantKind::kRule && !scenario.rules) return "`rules: true` is not set";
  if (invariant.kind == InvariantKind::kRule && !scenario.expects_pass()) {
    return "the scenario expects a different violation";
  }
  if (invariant.kind == InvariantKind::kRule && !scenario.other_parameters.empty()) {
    return "the servers have different parameters";
  }
  const Protocol& protocol = *scenario.protocol;
  for (const ChaosEntry& entry : scenario.chaos) {
    for (const Fault& fault : entry.one_of) {
      const bool is_within = fault.info == &faults::kBetray ? protocol.expects_traitors()
                                                            : protocol.tolerates(*fault.info) ||
                                                                  fault.info->harm == Harm::kGone;
      if (!is_within) return fmt::format("`{}` is outside the fault model", fault.info->name);
    }
  }
  return "";
}

std::string reason_to_omit(const Scenario& scenario, const InvariantInfo& invariant) {
  const std::string reason = detail::reason_not_to_watch(scenario, invariant);
  const bool is_unexpected = invariant.kind == InvariantKind::kLiveness &&
                             !scenario.expects_pass() && !scenario.names(invariant.name) &&
                             !scenario.expects_violation_of(invariant.name);
  return reason.empty() && is_unexpected ? "the scenario expects a different violation" : reason;
}

}  // namespace seedbed
