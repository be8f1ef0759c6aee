// Whether a run must recover from its faults, and by when. sim/verdict decides whether it did.
#pragma once

#include <optional>
#include <string>

#include "sim/run/run.h"
#include "sim/verdict/evidence.h"

namespace seedbed {

/// Whether the scenario evaluates `recovery`, if its faults leave enough servers.
bool checks_recovery(const Scenario& scenario);
/// Why the protocol does not promise to recover from this run's faults at all, or "".
std::string why_no_recovery(const Run& run);
/// The recovery time that the protocol would promise with a fast network and fast disks, if any.
std::optional<Duration> recovery_time_if_relieved(const Run& run);
/// The window of the run so far. If the protocol promises no recovery, its bound is zero.
verdict::Window recovery_window(const Run& run);

/// Whether some fault took effect.
bool had_fault(const Run& run);
/// Whether a fault has removed some node permanently.
bool has_lost_a_node(const Run& run);
/// When the last fault ended, including the backlog that it left on disks and links.
Time end_of_faults(const Run& run);
/// Returns the scenario without its faults, its peaks of load and its checks.
Scenario undisturbed(const Scenario& scenario);

}  // namespace seedbed
