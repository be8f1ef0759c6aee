// Continues a copy of a run before a failure of liveness is reported, to see whether the system
// would still recover. The run itself does not change, and so neither does its digest.
#pragma once

#include <optional>
#include <vector>

#include "sim/run/result.h"
#include "sim/run/run.h"
#include "sim/verdict/findings.h"

namespace seedbed::detail {

class Continuation {
 public:
  static bool is_possible(const Run& run);
  /// Call this when the audit would let the clients stop. Returns the run's extension with a
  /// diagnosis of its failure, if it has one. The extension has grown if the service recovers by
  /// itself and has broken no promise.
  static Extension diagnose(const Run& run, const verdict::Promise& promise,
                            verdict::Evidence evidence);
  /// Call this at the end of the run, with the findings of its liveness invariants. Returns those
  /// that are violations.
  static std::vector<Report::Finding> diagnose(Run& run, std::vector<Report::Finding> findings);

 private:
  enum class Conditions : std::uint8_t { kUnchanged, kPerfect };
  Continuation(const Run& run, Conditions conditions);

  Time now() const { return copy_.world().now(); }
  bool has_waited() const { return now() >= began_ + patience_; }
  /// Runs for a step, which grows with the time. Returns false if the copy cannot go on.
  /// A step ends at the deadline instead of passing it.
  bool advance(Time deadline = Time::never());
  /// Lets the clients go on, and returns `kSlow` if the service works again or else `kStuck`.
  /// `failed` is the case of the original run.
  Diagnosis await_service(const verdict::Case& failed);

  const Run& original_;
  Run copy_;
  Conditions conditions_;
  Time began_;
  Duration patience_;
  std::uint64_t last_event_;  // It limits the cost of a system that is busy without any progress.
};

}  // namespace seedbed::detail
