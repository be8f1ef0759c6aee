// Faults and actions with `persists: true`, which continue through the recovery phase. The servers
// that such a fault impairs count as lost, if the promise covers the fault at all.
#pragma once

#include <optional>
#include <set>
#include <string>

#include "sim/run/run.h"

namespace seedbed::detail {

/// Whether the fault persists and has not ended. An action ends when it is done.
inline bool still_persists(const FaultRecord& fault) {
  return !fault.until && !fault.on.empty() && fault.exact->persists;
}

/// Servers without which the remaining ones would notice no persistent fault.
std::set<NodeId> impaired_servers(const Run& run);

/// How much longer than its recovery time the service may need while a fault of this kind persists.
/// Returns nothing if it does not promise to serve then.
std::optional<Duration> time_to_notice(const Scenario& scenario, const FaultInfo& kind);
/// The longest such time among the run's persistent faults.
Duration time_to_notice(const Run& run);
/// Names a persistent fault that the promise does not cover, or returns "".
std::string why_not_served(const Run& run);

/// Describes the run's persistent faults, or else its actions that are not done: "`isolate` of n2".
std::string describe_persistent_faults(const Run& run);
std::string describe_open_actions(const Run& run);

}  // namespace seedbed::detail
