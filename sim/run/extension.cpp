#include "sim/run/extension.h"

#include "sim/run/own_names.h"
#include "sim/workload/client_timers.h"
#include "sim/workload/kv_client.h"
#include "sim/workload/workload.h"

namespace seedbed {

bool expects_other_than_recovery(const Scenario& scenario) {
  return !scenario.expect_violates.empty() && !detail::expects_built_in(scenario, "recovery") &&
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

bool may_extend_recovery(const Scenario& scenario) {
  if (!checks_recovery(scenario) || scenario.schedule) return false;
  if (!scenario.workload->listed.empty() || scenario.workload->operations) return false;
  if (scenario.calm > Duration{} || scenario.protocol->traits().costly_runs) return true;
  return is_audited(scenario) && !scenario.published;
}

bool can_extend(const Run& run) {
  const NodeId client{run.world().servers() + 1};
  return may_extend_recovery(run.scenario()) &&
         run.world().prototype(client).handles(kPayloadType<detail::Extend>);
}

bool needs_witnesses(const Scenario& scenario) {
  if (!scenario.workload || !scenario.workload->listed.empty() || scenario.published) return false;
  if (scenario.allows_lost_writes || scenario.protocol->count_writes != nullptr) return false;
  const WorkloadConfig& workload = *scenario.workload;
  // Rereading after errors is not enough, because a client can be idle for a whole outage.
  if (KvClient::rereads(workload)) return true;
  // These two checks notice a loss at the next read, provided that the clients read at all.
  if (workload.kind == &kKvWorkload) {
    return !judges_clients_by(scenario, "linearizable") || !(workload.mix.read || workload.mix.cas);
  }
  if (workload.kind == &kTxnWorkload) {
    return !judges_clients_by(scenario, "strict-serializable") || !workload.txn.reads;
  }
  return workload.kind == &kTablesWorkload;
}

}  // namespace seedbed
