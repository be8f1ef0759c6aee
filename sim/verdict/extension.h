// How a run was extended beyond its scenario, so that its liveness checks can be decided.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "sim/base/ids.h"
#include "sim/base/time.h"
#include "sim/check/verdict/liveness.h"

namespace seedbed::detail {

/// What became of a failure in the copies of the run that were continued.
struct Diagnosis {
  Liveness liveness = Liveness::kUndiagnosed;
  Time at = {};  // When a slow system recovered. Otherwise, when its copy was given up.
};

struct Extension {
  Duration calm = {};    // How much longer the clients continue.
  Duration settle = {};  // Added to the settling phase.
  /// The recovery time lasts at least until then, whatever the promise is.
  Time examined_from = {};
  /// The adversary ended the run, because the service worked again before its recovery time.
  bool recovered_early = false;
  std::string overload = {};             // The first evidence of overload, or "".
  std::optional<Time> reliable_at = {};  // When the network stopped losing messages.
  std::optional<Time> relieved_at = {};  // When the network, the disks and the CPUs became fast.
  std::optional<Time> unloaded_at = {};  // When the clients reduced their load.
  /// The servers that clients were sent to, in order and with repetitions.
  std::vector<NodeId> tried = {};
  std::vector<Time> rereads = {};  // When the final reads were repeated. The rounds come in pairs.
  Diagnosis recovery = {};
  int second_chances = 0;  // How often the clients continued because a copy had recovered.
  /// The liveness invariants that held only in a copy, but in time, and when they did.
  std::map<std::string, Time, std::less<>> held_later = {};
  /// The successes of a twin without faults, if the end of the run made one necessary.
  std::optional<std::size_t> undisturbed_successes = {};
};

}  // namespace seedbed::detail
