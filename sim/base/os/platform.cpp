#include "sim/base/os/platform.h"

#include <fcntl.h>
#include <sched.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <csignal>
#include <cstring>
#include <ctime>
#include <fstream>

namespace seedbed::os {

namespace {

/// Applies any stricter limits from this cgroup v1 or v2 folder. A value that is not a positive
/// number means unlimited.
void narrow(GroupLimits& limits, const std::filesystem::path& group) {
  const auto least = [](std::optional<std::uint64_t>& known, std::uint64_t value) {
    known = std::min(known.value_or(value), value);
  };
  for (const char* name : {"memory.max", "memory.limit_in_bytes"}) {
    std::uint64_t bytes = 0;
    if (std::ifstream(group / name) >> bytes) least(limits.memory, bytes);
  }
  std::int64_t quota = 0;
  std::int64_t period = 0;
  if (!(std::ifstream(group / "cpu.max") >> quota >> period)) {
    std::ifstream(group / "cpu.cfs_quota_us") >> quota;
    std::ifstream(group / "cpu.cfs_period_us") >> period;
  }
  if (quota > 0 && period > 0) {
    least(limits.processors, static_cast<std::uint64_t>(std::max<std::int64_t>(quota / period, 1)));
  }
}

}  // namespace

std::filesystem::path program_path() {
  std::error_code none;
  return std::filesystem::read_symlink(kThisProgram, none);
}

const char* invocation_name() { return program_invocation_name; }

bool open_pipe(int ends[2]) { return pipe2(ends, O_CLOEXEC) == 0; }

void die_with_parent() { prctl(PR_SET_PDEATHSIG, SIGKILL); }

const char* signal_name(int signal) { return sigabbrev_np(signal); }

std::int64_t cpu_time_of(int process) {
  clockid_t clock = 0;
  timespec t = {};
  if (clock_getcpuclockid(process, &clock) == 0) syscall(SYS_clock_gettime, clock, &t);
  return t.tv_sec * std::int64_t{1'000'000'000} + t.tv_nsec;
}

GroupLimits limits_of_control_groups(const std::filesystem::path& root) {
  GroupLimits limits;
  std::ifstream groups(root / "proc/self/cgroup");
  for (std::string line; std::getline(groups, line);) {  // "4:memory:/a/b", or "0::/a/b"
    const std::size_t controllers = line.find(':') + 1;
    const std::size_t path = line.find(':', controllers) + 1;
    if (controllers == 0 || path == 0) continue;
    const std::filesystem::path mount =
        root / "sys/fs/cgroup" / line.substr(controllers, path - 1 - controllers);
    // In a container the path may be the host's, and then only the mount point exists.
    std::filesystem::path group = std::filesystem::path(line.substr(path)).relative_path();
    for (; !group.empty(); group = group.parent_path()) narrow(limits, mount / group);
    narrow(limits, mount);
  }
  return limits;
}

unsigned usable_cpus() {
  cpu_set_t mine;
  const bool known = sched_getaffinity(0, sizeof mine, &mine) == 0;
  const long count = known ? CPU_COUNT(&mine) : sysconf(_SC_NPROCESSORS_ONLN);
  const auto cpus = static_cast<std::uint64_t>(std::max(count, 1L));
  return static_cast<unsigned>(
      std::min(cpus, limits_of_control_groups().processors.value_or(cpus)));
}

std::uint64_t usable_memory() {
  const auto pages = static_cast<std::uint64_t>(sysconf(_SC_PHYS_PAGES));
  const std::uint64_t machine = pages * static_cast<std::uint64_t>(sysconf(_SC_PAGESIZE));
  return std::min(machine, limits_of_control_groups().memory.value_or(machine));
}

std::size_t peak_memory() {
  rusage usage{};
  getrusage(RUSAGE_SELF, &usage);
  return static_cast<std::size_t>(usage.ru_maxrss) * 1024;
}

}  // namespace seedbed::os
