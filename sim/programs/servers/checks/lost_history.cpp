#include "sim/programs/servers/checks/lost_history.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>

#include "sim/programs/servers/node/server_journal.h"
#include "sim/run/evaluation/disturbances.h"
#include "sim/workload/coordination.h"
#include "sim/workload/words.h"

namespace seedbed::servers {

namespace {

/// Returns a fault that separates the acknowledged changes before a compaction from the others.
std::optional<verdict::Disturbance> fault_at_compaction(const Run& run,
                                                        const std::vector<Operation>& operations) {
  std::map<std::int64_t, const Operation*> changes;  // By revision.
  std::set<std::int64_t> compactions;
  for (const Operation& op : operations) {
    Words words(op.answered);
    if (op.completion != Completion::kOk) continue;
    if (words.eat("{:compacted")) compactions.insert(words.number().value_or(0));
    else if (words.eat("[")) changes[words.number().value_or(0)] = &op;
  }
  for (const std::int64_t oldest : compactions) {
    const auto kept = changes.lower_bound(oldest);
    if (kept == changes.begin()) continue;
    const Time from = std::prev(kept)->second->invoked_at;
    const Time until = kept == changes.end() ? Time::never() : kept->second->returned_at;
    for (const verdict::Disturbance& fault : detail::disturbances_of(run).faults) {
      const auto has_restarted = [&](NodeId n) {
        return n.value <= run.world().servers() && server_journal(run.world()).of(n).starts > 1;
      };
      if (fault.until >= from && fault.from <= until &&
          std::ranges::any_of(fault.nodes, has_restarted))
        return fault;
    }
  }
  return std::nullopt;
}

}  // namespace

std::string why_history_is_lost(const Run& run) {
  const std::optional<WorkloadConfig>& workload = run.scenario().workload;
  if (!workload || workload->kind != &detail::kWatchWorkload ||
      detail::may_compact_at_restart(*workload))
    return "";
  if (!server_journal(run.world()).tests.actions.empty()) return "";  // One of them may compact.
  const auto fault = fault_at_compaction(run, run.world().history().operations());
  if (!fault) return "";
  return fmt::format(
      "the changes before the `{}` at {} are gone, and no action has compacted them; if a restart "
      "may do so, set `workload.compacts`",
      fault->name, to_text(fault->from));
}

}  // namespace seedbed::servers
