#include "sim/programs/tracer/kernel/resource_limits.h"

namespace seedbed::tracer {

rlimit resource_limit(const TracedProcess& process, int resource) {
  if (const auto set = process.limits.find(resource); set != process.limits.end()) {
    return set->second;
  }
  const auto both = [](rlim_t value) { return rlimit{value, value}; };
  switch (resource) {
    case RLIMIT_STACK: return {8 << 20, RLIM_INFINITY};
    case RLIMIT_NOFILE: return both(kMostFiles);
    case RLIMIT_MEMLOCK: return both(8 << 20);
    case RLIMIT_NPROC:
    case RLIMIT_SIGPENDING: return both(65'536);
    case RLIMIT_MSGQUEUE: return both(819'200);
    case RLIMIT_CORE:
    case RLIMIT_NICE:
    case RLIMIT_RTPRIO: return both(0);
    default: return both(RLIM_INFINITY);
  }
}

}  // namespace seedbed::tracer
