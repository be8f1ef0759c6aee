// A signalfd. The kernel reads it, but only its own process could poll it.
#pragma once

#include <functional>
#include <utility>

#include "sim/programs/os/pollable.h"
#include "sim/programs/tracer/kernel/syscall_result.h"

namespace seedbed::tracer {

struct SignalFile final : os::Pollable {
  os::Events events() override { return (pending() & mask) != 0 ? POLLIN : 0; }

  SignalSet mask = 0;
  /// Returns the pending signals of the thread that has last used the file.
  std::function<SignalSet()> pending;
};

}  // namespace seedbed::tracer
