#include "sim/run/extension.h"

#include "sim/run/own_names.h"
#include "sim/run/runtime.h"
#include "sim/workload/client_timers.h"
#include "sim/workload/workload.h"

namespace seedbed {

bool expects_other_than_recovery(const Scenario& scenario) {
  return !scenario.expects_pass() && !detail::expects_built_in(scenario, "recovery") &&
         !detail::expects_built_in(scenario, "serving");
}

bool is_audited(const Scenario& scenario) {
  if (scenario.calm > Duration{} && is_selected(scenario, "recovery")) return true;
  // The scenario of a system that sheds load may be meant to show its collapse.
  return scenario.always_checks_recovery && !scenario.protocol->promise.sheds_load;
}

bool checks_recovery(const Scenario& scenario) {
  if (!scenario.workload || !scenario.promise.recovers) return false;
  const bool has_bound = scenario.protocol->recovery != nullptr || scenario.calm > Duration{};
  return is_audited(scenario) || (has_bound && is_selected(scenario, "recovery"));
}

bool detail::Runtime::may_add_recovery_phase(const Scenario& scenario) const {
  return is_audited(scenario) && !scenario.published;
}

bool may_extend_recovery(const Scenario& scenario) {
  if (!checks_recovery(scenario) || scenario.schedule) return false;
  if (!scenario.workload->listed.empty() || scenario.workload->operations) return false;
  return scenario.calm > Duration{} ||
         detail::runtime_of(scenario).may_add_recovery_phase(scenario);
}

bool can_extend(const Run& run) {
  const NodeId client{run.world().servers() + 1};
  return may_extend_recovery(run.scenario()) &&
         run.world().prototype(client).handles(kPayloadType<detail::Extend>);
}

bool needs_witnesses(const Scenario& scenario) {
  if (!scenario.workload || !scenario.workload->listed.empty() || scenario.published) return false;
  if (scenario.allows_lost_writes || scenario.protocol->count_writes != nullptr) return false;
  const Workload* const kind = scenario.workload->kind;
  return kind == &kKvWorkload || kind == &kTxnWorkload || kind == &kTablesWorkload;
}

}  // namespace seedbed
