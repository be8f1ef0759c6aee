#include "sim/programs/tracer/ptrace/pinning.h"

#include <fmt/format.h>
#include <sys/socket.h>
#include <unistd.h>

#include <algorithm>

#include "sim/programs/tracer/net/network.h"

namespace seedbed::tracer {

Pinning::Pinning() : thread_(gettid()) {
  constexpr int kMostPerCpu = 64;
  if (sched_getaffinity(0, sizeof allowed_, &allowed_) != 0) return;
  // The search begins where the kernel has placed the thread, which is likely to be an idle CPU.
  const auto first = static_cast<unsigned>(std::max(sched_getcpu(), 0));
  for (int turn = 0; turn < kMostPerCpu; ++turn) {
    for (unsigned i = 0; i < CPU_SETSIZE; ++i) {
      const unsigned cpu = (first + i) % CPU_SETSIZE;
      if (!CPU_ISSET(cpu, &allowed_) || !claim(cpu, turn)) continue;
      cpu_set_t one = {};
      CPU_SET(cpu, &one);
      sched_setaffinity(0, sizeof one, &one);
      return;
    }
  }
}

Pinning::~Pinning() {
  if (claim_) sched_setaffinity(thread_, sizeof allowed_, &allowed_);
}

/// A claim is an abstract socket name, because the kernel releases that however a process ends.
bool Pinning::claim(unsigned cpu, int turn) {
  os::Descriptor name(socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0));
  sockaddr_un at = os::unix_address(fmt::format("@seedbed-cpu-{}-{}", cpu, turn));
  at.sun_path[0] = '\0';
  if (bind(*name, reinterpret_cast<const sockaddr*>(&at), sizeof at) != 0) return false;
  claim_ = std::move(name);
  return true;
}

}  // namespace seedbed::tracer
