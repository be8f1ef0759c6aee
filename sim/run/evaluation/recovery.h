// Whether a run must recover from its faults, and by when. sim/verdict decides whether it did.
#pragma once

#include <optional>
#include <string>

#include "sim/run/extension.h"
#include "sim/run/run.h"

namespace seedbed {

/// Why the protocol does not promise to recover from this run's faults at all, or "".
std::string why_no_recovery(const Run& run);
std::optional<Duration> recovery_time(const Run& run);
/// The recovery time that the protocol would promise with a fast network and fast disks, if any.
std::optional<Duration> recovery_time_if_relieved(const Run& run);

/// Whether the fault has permanently removed this one of its nodes, or that node's data.
bool has_lost(const Run& run, const FaultRecord& fault, NodeId node);
/// Whether the scenario asks for the loss of a server, and no promise says what must follow.
bool has_unstated_loss(const Run& run);
/// When the last fault ended, including the backlog that it left on disks and links.
Time end_of_faults(const Run& run);
/// Why the protocol does not promise to have recovered from this run's faults by now, or "".
std::string why_not_settled(const Run& run);

/// The length of `calm: auto`: enough for `recovery` to be checked in nearly every run.
Duration calm_for(const Scenario& scenario);

}  // namespace seedbed
