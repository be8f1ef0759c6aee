// Extends a run until its liveness checks can be decided.
//
// A recovery phase can be too short for two reasons. The scenario may have none, as is usual for
// plugins and real programs. Or the servers may be overloaded, so that they need longer than the
// protocol's recovery time. In both cases the clients continue, and the checks apply afterwards.
// Overload thus lengthens the bound, but never removes it.
#pragma once

#include <string>
#include <vector>

#include "sim/base/ids.h"
#include "sim/base/time.h"

namespace seedbed {

class Run;
struct Scenario;

/// How a run was extended so far.
struct Extension {
  Duration calm;    // Added to the scenario's recovery phase.
  Duration settle;  // Added to its settling phase.
  /// `recovery` examines no operation that began earlier, whatever the protocol's recovery time is.
  Time examined_from = {};
  /// The service was seen to work again before its recovery time had passed.
  bool recovered_early = false;
  std::string overload = {};  // The first evidence of overload, or "".
  bool is_relieved = false;   // The load was reduced, because it exceeds the servers' capacity.
  /// The servers that had sent nothing since their boot, and that a client was then told to try.
  std::vector<NodeId> tried = {};
};

/// Whether the run decides, when its clients are due to stop, if they should continue.
bool may_extend_recovery(const Scenario& scenario);
/// Whether the latest operations show that the service works again, and every server takes part.
bool is_seen_to_have_recovered(const Run& run);
/// Call this when the clients are due to stop. They continue if `calm` has grown in the result.
Extension extend_recovery(const Run& run);
/// Call this when the run is due to end. Returns how much longer it would wait for an invariant
/// about the final state that does not hold yet, which may be zero.
Duration extra_settling(const Run& run);

}  // namespace seedbed
