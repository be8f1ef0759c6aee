// The check `recovery`: once the faults have ended and the protocol's recovery time has passed, the
// service works again.
//
//   faults end      window.from                 window.last    now
//       |-- bound ------|---- operations examined ----|-- timeout --|
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "sim/run/result.h"
#include "sim/run/run.h"
#include "sim/world/history.h"

namespace seedbed {

/// The time in which the operations that `recovery` examines begin.
struct RecoveryWindow {
  Time faults_end;
  Time from;
  Time last;  // The end of the run may have cut later operations short.

  bool contains(const Operation& op) const { return op.invoked_at > from && op.invoked_at <= last; }
};

/// Whether the scenario evaluates `recovery`, if its faults leave enough servers.
bool checks_recovery(const Scenario& scenario);
/// Why the protocol does not promise to recover from this run's faults at all, or "".
std::string why_no_recovery(const Run& run);
/// The recovery time that the protocol would promise with a fast network and fast disks, if any.
std::optional<Duration> recovery_time_if_relieved(const Run& run);
/// The window of the run so far. `why_no_recovery` must be empty.
RecoveryWindow recovery_window(const Run& run);

/// What the operations of a window show.
struct RecoveryEvidence {
  std::size_t operations = 0;
  std::optional<Violation> violation = {};
  /// A kind of operation or a client that has had no success in too few attempts to be sure; or "".
  std::string doubt = {};
};

/// Unlike `check_recovery`, this never runs the scenario again for a comparison.
RecoveryEvidence examine_recovery(const Run& run, const std::vector<Operation>& operations,
                                  const RecoveryWindow& window);

/// Describes a kind of operation that has failed for all or nearly all of the run.
std::optional<Violation> find_kind_without_success(const Run& run,
                                                   const std::vector<Operation>& operations);

/// Whether some fault took effect.
bool had_fault(const Run& run);
/// Whether a fault has removed some node permanently.
bool has_lost_a_node(const Run& run);
/// Whether the network loses messages outside of a recovery phase.
bool is_lossy(const NetworkConfig& network);
/// When the last fault ended, including the backlog that it left on disks and links.
Time end_of_faults(const Run& run);
/// Returns the scenario without its faults, its peaks of load and its checks.
Scenario undisturbed(const Scenario& scenario);

}  // namespace seedbed
