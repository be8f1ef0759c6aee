// The one object that decides when the faults and the clients of a run stop, and when the run ends.
// It is part of the run's value. sim/audit implements it, because its decisions need the verdict.
#pragma once

#include <cstdint>
#include <memory>

#include "sim/base/time.h"

namespace seedbed {

class Run;

namespace detail {

struct Extension;

class Phases {
 public:
  /// Creates the phases of the run's scenario, and schedules their actions.
  static std::unique_ptr<Phases> make(Run& run);

  virtual ~Phases() = default;
  virtual std::unique_ptr<Phases> clone() const = 0;

  /// Handles Run::kHeal, Run::kClientsStop and Run::kEnd.
  virtual void act(Run& run, std::uint32_t action) = 0;

  /// Moves the end of the fault phase, and all that follows it, forward to this time. The run's
  /// scenario then has the shorter `duration`. It requires `can_extend`.
  virtual void shorten_fault_phase(Run& run, Time end) = 0;
  /// Ends the run now if the latest operations show that the service has recovered, or if the
  /// protocol promises no recovery from this run's faults.
  virtual void end_if_recovered(Run& run) = 0;
  /// Ends the run at this time, without an extension.
  virtual void end_at(Run& run, Time at) = 0;
  /// Makes the final checks, and ends the run.
  virtual void end(Run& run) = 0;

  virtual const Extension& extension() const = 0;
  /// Returns the run without its extension, or null if it has none.
  virtual const Run* planned() const = 0;
};

}  // namespace detail
}  // namespace seedbed
