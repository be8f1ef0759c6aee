#include "sim/run/evaluation/durability.h"

#include <algorithm>
#include <set>

#include "sim/run/evaluation/evidence.h"
#include "sim/run/evaluation/fault_history.h"
#include "sim/run/evaluation/lost_servers.h"
#include "sim/run/evaluation/write_audit.h"
#include "sim/run/own_names.h"
#include "sim/verdict/durability.h"
#include "sim/workload/service_graph.h"
#include "sim/workload/workload.h"

namespace seedbed {

namespace {

bool asks_for_durability(const Scenario& scenario) {
  return detail::asks_for_built_in(scenario, verdict::kDurability);
}

std::string why_writes_may_be_lost(const Run& run) {
  const Scenario& scenario = run.scenario();
  const Protocol& protocol = *scenario.protocol;
  const verdict::Disturbances record = detail::disturbances_of(run);
  detail::LostServers gone = {.members = {},
                              .vacancies = detail::lost_servers(run, record).vacancies};
  for (const verdict::Disturbance& fault : record.faults) {
    if (!fault.counts()) continue;
    if (fault.kind->harm == Harm::kGone) {
      gone.members.insert(fault.nodes.begin(), fault.nodes.end());
    } else if (!detail::runtime_of(protocol).is_within_fault_model(protocol, *fault.kind)) {
      return fmt::format("`{}` is outside the fault model", fault.name);
    }
  }
  std::erase_if(gone.members, [&](NodeId n) { return record.removed_servers.contains(n); });
  if (gone.against_promise() > scenario.promise.survives.value_or(scenario.servers())) {
    return "more servers were lost than the system promises to survive";
  }
  const auto& services = scenario.workload->calls.services;
  for (std::uint32_t i = 0; services && i < services->size(); ++i) {
    if ((*services)[i].optional) return fmt::format("'{}' is optional", (*services)[i].name);
  }
  return "";
}

/// Returns why the protocol's tolerance excuses every loss. Otherwise the audit's example becomes a
/// write that it does not excuse.
verdict::Exemption exemption_of_losses(const Run& run, const std::vector<Operation>& operations,
                                       AuditedWrites& audit) {
  if (audit.counts.lost == 0) return {};
  const faults::Tolerance tolerance = detail::tolerance_of(run);
  const verdict::FaultHistory faults =
      detail::fault_history(run, detail::disturbances_of(run), tolerance);
  verdict::Exemption weakest = exemption_from_durability(tolerance, faults, std::nullopt);
  for (const auto& [read, write, text] : audit.losses) {
    const Operation& lost = operations.at(write);
    const auto own =
        exemption_from_durability(tolerance, faults, {{lost.invoked_at, lost.returned_at}});
    if (!own.is_certain) weakest = own;
    if (!own.why.empty()) continue;
    audit.example = {read, write};
    audit.example_text = text;
    return {};
  }
  return weakest;
}

}  // namespace

bool has_durability(const Scenario& scenario) {
  return std::ranges::any_of(scenario.workload->kind->functions, is_write_function) ||
         scenario.protocol->count_writes != nullptr || asks_for_durability(scenario);
}

bool expects_other_than_durability(const Scenario& scenario) {
  return !scenario.expects_pass() && !asks_for_durability(scenario);
}

bool checks_durability_of_schedules(const Scenario& scenario) {
  return scenario.workload && can_audit_schedules(scenario) && !scenario.allows_lost_writes &&
         !expects_other_than_durability(scenario);
}

void add_writes(const Run& run, const std::vector<Operation>& operations, verdict::Promise& promise,
                verdict::Evidence& evidence) {
  const Scenario& scenario = run.scenario();
  const bool forbids = scenario.promise.keeps_writes || asks_for_durability(scenario);
  AuditedWrites audit = write_evidence(run);
  verdict::Exemption excuse = {why_writes_may_be_lost(run)};
  if (excuse.why.empty()) excuse = exemption_of_losses(run, operations, audit);
  const bool is_open = !excuse.is_certain && !forbids && !detail::has_drawn_faults(scenario);
  evidence.possible_exemption =
      is_open ? excuse.why + ". If it must keep them, set `lost_writes: forbid`" : "";
  verdict::Promise of_runtime{.writes = {is_open ? "" : excuse.why, forbids}};
  detail::runtime_of(scenario).complete_promise(run, of_runtime);
  promise.writes = std::move(of_runtime.writes);
  evidence.writes = static_cast<const verdict::WriteEvidence&>(audit);
  if (audit.example.empty()) return;
  const Operation& read = operations.at(audit.example.front());
  evidence.loss.example = {read.returned_at, read.client, audit.example_text, audit.example};
}

CheckOutcome check_durability(const Run& run, const std::vector<Operation>& operations) {
  verdict::Promise promise;
  verdict::Evidence evidence{.now = run.world().now(), .events = run.world().events()};
  add_writes(run, operations, promise, evidence);
  return outcome_of_rules(verdict::kDurability, {promise, evidence});
}

}  // namespace seedbed
