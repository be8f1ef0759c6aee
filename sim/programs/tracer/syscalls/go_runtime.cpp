#include "sim/programs/tracer/syscalls/go_runtime.h"

#include <fcntl.h>
#include <fmt/format.h>
#include <sys/syscall.h>

#include <algorithm>
#include <climits>

#include "sim/programs/tracer/ptrace/process_files.h"
#include "sim/programs/tracer/stacks/loaded_files.h"

namespace seedbed::tracer::go {

std::vector<FilterRule> filter_rules(const ProgramOptions& options) {
  if (!options.go_direct_io) return {};
  constexpr ArgumentTest kIsDirect = is_between(0, kFirstDirectDescriptor, INT_MAX);
  return {{SYS_read, {kIsDirect}},
          {SYS_readv, {kIsDirect}},
          {SYS_write, {kIsDirect}},
          {SYS_writev, {kIsDirect}},
          // Go polls without a timeout before each wait.
          {SYS_epoll_pwait, {kIsDirect, is_between(3, 0, 0)}}};
}

void on_exec(Task& task) {
  const std::string names = section_names(task.id());
  const auto is_go = [](const LoadedFile& file) { return file.symbols.is_go(); };
  task.process.is_go = names.empty() ? std::ranges::any_of(loaded_files(task.id()), is_go)
                                     : names.contains(".go.buildinfo");
}

int move_to_direct_range(Task& task, int descriptor, bool closes_on_exec) {
  if (!task.kernel.options().go_direct_io || !task.process.is_go) return descriptor;
  const std::int64_t moved = task.execute(
      SYS_fcntl, descriptor, closes_on_exec ? F_DUPFD_CLOEXEC : F_DUPFD, kFirstDirectDescriptor);
  if (moved < 0) return descriptor;
  task.execute(SYS_close, descriptor);
  return static_cast<int>(moved);
}

/// Go's poller does not take a socket for connected before it has asked, so an early event is safe.
void bridge_if_direct(Task& task, int descriptor) {
  if (!task.kernel.options().go_direct_io || descriptor < kFirstDirectDescriptor) return;
  File& file = *task.file(descriptor);
  TcpSocket* const socket = file.as<TcpSocket>();
  if (socket == nullptr) return;
  // The byte that stays unread pins up to 68 KiB, and a socket is writable only while three
  // quarters of its buffer are free. The kernel doubles this size.
  constexpr int kSendBuffer = 212'992;
  task.execute(SYS_setsockopt, descriptor, SOL_SOCKET, SO_SNDBUF, task.lend(kSendBuffer),
               sizeof(int));
  for (int writes = socket->is_connecting() ? 2 : 1; writes > 0; --writes) {
    task.execute(SYS_write, descriptor, task.lend('\0'), 1);
  }
  task.machine().network().placeholders().bridge(*socket);
  file.simulated = nullptr;
}

void check_descriptor(const Task& task, std::int64_t descriptor) {
  if (!task.kernel.options().go_direct_io || descriptor < kFirstDirectDescriptor) return;
  not_simulated(fmt::format("more than {} open files with `go_direct_io`", kFirstDirectDescriptor));
}

std::optional<Blocked> postpone_monitor(Task& task, os::Nanoseconds duration) {
  constexpr os::Nanoseconds kShortestMonitorSleep =
      20 * os::kMicrosecond;  // Other threads sleep less.
  const os::Nanoseconds longer = task.kernel.options().go_monitor_sleep;
  if (!task.process.is_go || duration < kShortestMonitorSleep || duration >= longer) return {};
  for (const auto& [number, other] : task.kernel.tasks()) {
    if (&other->process == &task.process && other->blocked && other->blocked->is_io) return {};
  }
  return Blocked{.deadline = task.clocks().after(longer),
                 .kind = Blocked::Postponed{task.clocks().after(duration).time}};
}

os::Nanoseconds poll_timeout(const Task& task, os::Nanoseconds asked) {
  const bool lengthens = task.process.is_go && task.kernel.options().go_monitor_sleep != 0;
  return lengthens && asked > os::kMillisecond ? asked + os::kMillisecond : asked;
}

void wake_monitor(Task& task) {
  if (!task.process.is_go) return;
  for (const auto& [number, other] : task.kernel.tasks()) {
    const auto* postponed = other->waits_for<Blocked::Postponed>();
    if (&other->process != &task.process || postponed == nullptr) continue;
    other->blocked->deadline.time = std::max(task.clocks().monotonic() + 1, postponed->asked);
    other->blocked->kind = {};
  }
}

}  // namespace seedbed::tracer::go
