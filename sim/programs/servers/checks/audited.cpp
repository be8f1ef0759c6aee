#include "sim/programs/servers/checks/audited.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "sim/programs/servers/node/parameters.h"
#include "sim/programs/servers/node/server_journal.h"
#include "sim/programs/servers/spec/commands.h"
#include "sim/run/evaluation/disturbances.h"
#include "sim/verdict/findings.h"
#include "sim/workload/workload.h"

namespace seedbed::servers {

namespace {

std::string names_of(const Run& run, std::span<const NodeId> nodes) {
  std::vector<std::string> names;
  for (const NodeId n : nodes) names.push_back(run.world().names()(n));
  return fmt::to_string(fmt::join(names, " and "));
}

}  // namespace

bool is_set_or_counter(const Scenario& s) {
  return s.workload->kind == &kSetWorkload || s.workload->kind == &kCounterWorkload;
}

bool has_replicas(const Scenario& s) {
  if (!s.workload) return false;
  const Workload* const kind = s.workload->kind;
  const std::size_t servers =
      s.workload->servers.empty() ? s.servers() : s.workload->servers.size();
  return servers > 1 && (is_set_or_counter(s) || kind == &kKvWorkload || kind == &kBankWorkload ||
                         kind == &kBroadcastWorkload);
}

bool has_view(const Scenario& s) { return bool(bind_parameters<Parameters>(s.parameters).view); }

bool can_repeat_workload(const Scenario& s) {
  if (!s.workload) return true;
  if (!s.workload->listed.empty() || s.workload->operations) return false;
  return !s.workload->suite || !s.workload->suite->has(TestCommand::Kind::kSingletonDriver);
}

std::string note_on_absent_members(const Run& run) {
  const SurvivalAudit state = server_journal(run.world()).cluster.survival;
  if (!state.away) return "";
  const verdict::Disturbance fault = detail::disturbances_of(run).faults.at(*state.away);
  return fmt::format("to test `promise.survives`, the audit took {} away at {}{}",
                     names_of(run, fault.nodes), verdict::rounded_text(fault.from - Time{}),
                     state.needed.empty()
                         ? ""
                         : fmt::format(", so that the cluster needed {}, which a fault had hit",
                                       names_of(run, state.needed)));
}

}  // namespace seedbed::servers
