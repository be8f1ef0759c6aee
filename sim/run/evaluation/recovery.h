// Whether a run must recover from its faults, and by when. sim/verdict decides whether it did.
#pragma once

#include <optional>
#include <string>

#include "sim/run/extension.h"
#include "sim/run/run.h"
#include "sim/verdict/extension.h"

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
/// Returns a server that the protocol cannot do without, and that has stopped although it tolerates
/// the run's faults. Liveness invariants may rely on such a server, so they cannot be evaluated.
NodeId stopped_essential_server(const Run& run);
/// Why the protocol does not promise to have recovered from this run's faults by now, or "".
std::string why_not_settled(const Run& run);

/// When a liveness invariant must hold: the recovery time after the last fault, lost message and
/// request. It is `never` unless the scenario or the protocol states that time.
Time liveness_deadline(const Run& run);

/// Whether its network may lose messages without any fault.
bool loses_messages(const WorldConfig& world);
/// Like `end_of_faults`, but without background loss. `promise.recovery` counts from then.
Time end_of_injected_faults(const Run& run);

/// The length of `calm: auto`: enough for `recovery` to be checked in nearly every run.
Duration calm_for(const Scenario& scenario);

}  // namespace seedbed
