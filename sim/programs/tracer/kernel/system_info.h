// What sysinfo(2) says on every node, apart from the time since the boot.
#pragma once

#include <sys/sysinfo.h>

namespace seedbed::tracer {

/// The other fields stay as they are.
inline void describe_memory(struct sysinfo& info) {
  info.totalram = 8UL << 30, info.freeram = 4UL << 30;
  info.mem_unit = 1, info.procs = 100;
}

}  // namespace seedbed::tracer
