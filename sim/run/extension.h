// Extends a run until its liveness checks can be decided.
//
// A recovery phase can be too short for two reasons. The scenario may have none, as is usual for
// plugins and real programs. Or the servers may be overloaded, so that they need longer than the
// protocol's recovery time. In both cases the clients continue, and the checks apply afterwards.
// Overload thus lengthens the bound, but never removes it.
#pragma once

#include <optional>
#include <string>

#include "sim/base/time.h"

namespace seedbed {

class Run;
struct Scenario;

/// How a run was extended so far.
struct Extension {
  Duration calm;    // Added to the scenario's recovery phase.
  Duration settle;  // Added to its settling phase.
  /// If set, `recovery` examines the operations that begin from then on, whatever the protocol's
  /// recovery time is.
  std::optional<Time> recovered_at = {};
  std::string overload = {};  // The evidence of overload, or "".
  /// When the load was reduced, because it exceeds the servers' capacity even without faults.
  std::optional<Time> relieved_at = {};
};

/// Whether the run decides, when its clients are due to stop, if they should continue.
bool may_extend_recovery(const Scenario& scenario);
/// Call this when the clients are due to stop. They continue if `calm` has grown in the result.
Extension extend_recovery(const Run& run);
/// Returns how much longer to wait for liveness invariants that do not hold yet, which may be zero.
Duration extra_settling(const Run& run);

}  // namespace seedbed
