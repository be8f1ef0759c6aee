// Keeps a thread, and the programs that it starts, on one CPU. Only one of them runs at a time, and
// waking a thread on another CPU costs more than a ptrace stop.
#pragma once

#include <sched.h>

#include "sim/base/os/descriptor.h"

namespace seedbed::tracer {

class Pinning {
 public:
  /// Pins the calling thread to the allowed CPU that the fewest other Seedbed processes use.
  Pinning();
  Pinning(const Pinning&) = delete;
  Pinning& operator=(const Pinning&) = delete;
  /// Restores the thread's affinity.
  ~Pinning();

 private:
  bool claim(unsigned cpu, int turn);

  pid_t thread_;
  cpu_set_t allowed_ = {};
  os::Descriptor claim_;
};

}  // namespace seedbed::tracer
