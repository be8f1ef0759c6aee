// Whether anything happened at all, and went on happening: the checks of a run that is over.
#pragma once

#include <string>
#include <vector>

#include "sim/run/figures.h"
#include "sim/run/result.h"
#include "sim/run/run.h"
#include "sim/world/history.h"

namespace seedbed {

/// A run in which nothing happened proves nothing: each kind of operation succeeded, clients never
/// waited longer than the scenario allows, and every entry of chaos took effect on some node.
CheckOutcome check_progress(const Run& run, const std::vector<Operation>& operations);

/// Names the entries of the user's `chaos` that had no effect, or returns "".
std::string why_faults_were_idle(const Run& run);

/// Describes a Byzantine node of this entry of the user's `chaos` whose field no node has
/// falsified, or returns "".
std::string describe_unused_field(const Run& run, std::size_t entry);

/// Once all faults have ended and the protocol's recovery time has passed, every operation gets a
/// response. The scenario must have a workload.
CheckOutcome check_recovery(const Run& run, const std::vector<Operation>& operations);

/// Why the protocol does not promise to have recovered from this run's faults by now, or "".
std::string why_not_settled(const Run& run);

/// The length of `calm: auto`: enough for `recovery` to be checked in nearly every run.
Duration calm_for(const Scenario& scenario);

}  // namespace seedbed
