// Checkpoints of a failed run, from which it can be restored to just before any event.
//
//   Past past(scenario, violation.event);
//   Run other = past.before(17);                     // event 17 is next
#pragma once

#include <cstdint>
#include <map>
#include <memory>

#include "sim/run/run.h"

namespace seedbed {

class Past {
 public:
  /// Runs the scenario with its seed up to event `last`.
  Past(std::shared_ptr<const Scenario> scenario, std::uint64_t last);

  /// False if a process shares state with its copies. `before` then replays from the start, and its
  /// result must not be copied.
  bool has_independent_copies() const { return has_independent_copies_; }
  Run before(std::uint64_t event) const;
  /// Returns the number of events that `before` must replay.
  std::uint64_t distance(std::uint64_t event) const;

 private:
  std::shared_ptr<const Scenario> scenario_;
  std::map<std::uint64_t, Run> kept_;  // Keyed by event count, and denser towards the end.
  bool has_independent_copies_ = true;
};

}  // namespace seedbed
