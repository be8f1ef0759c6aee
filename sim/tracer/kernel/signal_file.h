// A signalfd. The kernel reads it, but only its own process could poll it.
#pragma once

#include <functional>
#include <utility>

#include "sim/os/pollable.h"
#include "sim/tracer/kernel/syscall_result.h"

namespace seedbed::external {

struct SignalFile final : Pollable {
  Events events() override { return (pending() & mask) != 0 ? POLLIN : 0; }

  SignalSet mask = 0;
  /// Returns the pending signals of the thread that has last used the file.
  std::function<SignalSet()> pending;
};

}  // namespace seedbed::external
