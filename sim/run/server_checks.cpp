#include "sim/run/server_checks.h"

#include <algorithm>
#include <string>

namespace seedbed {

namespace {

/// Why a run of real servers must not pass although no check has failed, or "". A server that does
/// not start again after a crash hides what it has lost.
std::string why_unproven(const Run& run, const std::vector<Operation>& operations) {
  const Scenario& scenario = run.scenario();
  const NetworkServers* const servers = scenario.protocol->network_servers;
  if (servers == nullptr || run.stopped_early()) return "";
  if (!scenario.workload) return servers->idle(run.world());
  if (run.world().history().count(Completion::kOk) == 0) return "no operation was acknowledged";
  const auto is_permanent = [](const FaultRecord& fault) {
    return fault.info->harm != Harm::kNone && !fault.on.empty();
  };
  if (std::ranges::any_of(run.chaos().records(), is_permanent)) return "";
  std::size_t final_reads = 0;
  for (const Operation& op : operations) {
    if (op.invoked_at < scenario.final_reads_at()) continue;
    if (op.completion == Completion::kOk) return "";
    ++final_reads;
  }
  if (final_reads == 0 || !scenario.workload->listed.empty()) return "";
  return "no final read succeeded: the servers did not recover, or need a longer `settle`";
}

}  // namespace

void add_server_outcomes(const Run& run, const std::vector<Operation>& operations,
                         std::vector<CheckOutcome>& outcomes) {
  const std::string why = why_unproven(run, operations);
  if (why.empty()) return;
  for (CheckOutcome& outcome : outcomes) {
    if (std::visit([](const auto& o) { return o.name; }, outcome) != "progress") continue;
    const CheckResult* const progress = std::get_if<CheckResult>(&outcome);
    if (progress != nullptr && progress->verdict != Verdict::kPass) return;
    outcome = CheckResult{"progress", "run", Verdict::kUnknown, why, {}};
  }
}

}  // namespace seedbed
