// Clocks and sleeps. Programs reach the clocks here only if they bypass the vDSO.
#include <sys/resource.h>
#include <sys/sysinfo.h>
#include <sys/times.h>
#include <sys/timex.h>

#include <algorithm>

#include "sim/base/hash.h"
#include "sim/programs/tracer/kernel/system_info.h"
#include "sim/programs/tracer/syscalls/go_runtime.h"
#include "sim/programs/tracer/syscalls/syscall.h"

namespace seedbed::tracer {

namespace {

Blocked with_remaining_time(Task& task, Blocked blocked, Deadline asked, UserPtr<timespec> left) {
  if (!left) return blocked;
  blocked.on_end = [&task, asked, left] {
    const os::Nanoseconds rest = task.clocks().left_until(asked);
    if (rest != 0) task.write(left, os::to_timespec(rest));
  };
  return blocked;
}

/// Lengthens the short sleeps of a thread that has made very many, in an otherwise idle program.
Blocked sleep_until(Task& task, Deadline deadline) {
  constexpr os::Nanoseconds kShort = 100 * os::kMicrosecond;
  constexpr int kExactSleeps = 10'000;
  const os::Nanoseconds duration = task.clocks().left_until(deadline);
  if (duration >= kShort) {
    task.idle_sleeps = task.short_sleeps = 0;
    return {.deadline = with_slack(task, deadline)};
  }
  if (task.short_sleeps < kExactSleeps) {
    ++task.short_sleeps;
    return {.deadline = duration > 0 ? with_slack(task, deadline) : task.clocks().after(1)};
  }
  const bool is_alone = task.kernel.generation() == task.seen_generation + 1;
  task.idle_sleeps = is_alone ? std::min(task.idle_sleeps + 1, 10) : 0;
  if (is_alone)
    task.record_gap(external::Gap::Kind::kIgnoredOption, "the length of very frequent sleeps");
  const os::Nanoseconds longer =
      std::clamp<os::Nanoseconds>(duration << task.idle_sleeps, 1, 10 * kShort);
  return {.deadline = with_slack(task, task.clocks().after(longer))};
}

}  // namespace

Deadline with_slack(const Task& task, Deadline deadline) {
  constexpr os::Nanoseconds kSlack = 50 * os::kMicrosecond;
  const std::uint64_t bits =
      hash_of(task.kernel.options().seed, static_cast<std::uint64_t>(deadline.time));
  deadline.time = os::later(deadline.time, kSlack + static_cast<os::Nanoseconds>(bits % kSlack));
  return deadline;
}

SyscallResult sys_clock_gettime(Task& task, int clock, UserPtr<timespec> out) {
  const ClockKind kind = kind_of_clock(clock);
  if (kind == ClockKind::kInvalid) return Errno{EINVAL};
  NodeClocks& clocks = task.clocks();
  clocks.count_read(kind == ClockKind::kWall);
  task.write(out, os::to_timespec(time_of(clocks.page(), kind)));
  return 0;
}

SyscallResult sys_gettimeofday(Task& task, UserPtr<timeval> out, UserPtr<struct timezone> zone) {
  task.clocks().count_read(/*is_wall=*/true);
  task.write_if_set(out, os::to_timeval(task.clocks().wall()));
  task.write_if_set(zone, {});
  return 0;
}

SyscallResult sys_time(Task& task, UserPtr<time_t> out) {
  task.clocks().count_read();
  const time_t now = task.clocks().wall() / os::kSecond;
  task.write_if_set(out, now);
  return now;
}

SyscallResult sys_times(Task& task, UserPtr<tms> out) {
  constexpr std::int64_t kManyReads = 100;
  NodeClocks& clocks = task.clocks();
  clocks.count_read();
  task.write_if_set(out, {});
  const std::int64_t ticks = clocks.monotonic() / (10 * os::kMillisecond);
  if (clocks.page().reads < kManyReads) return ticks;
  // It may be waiting for the next tick, as MySQL does when it calibrates its timers.
  return Blocked{.deadline = clocks.after(os::kMillisecond),
                 .result = ticks,
                 .on_signal = Blocked::OnSignal::kKeepWaiting};
}

SyscallResult sys_getrusage(Task& task, int who, UserPtr<rusage> out) {
  if (who != RUSAGE_SELF && who != RUSAGE_CHILDREN && who != RUSAGE_THREAD) return Errno{EINVAL};
  task.write(out, {});
  return 0;
}

SyscallResult sys_sysinfo(Task& task, UserPtr<struct sysinfo> out) {
  task.clocks().count_read();
  struct sysinfo info = {};
  info.uptime = task.clocks().monotonic() / os::kSecond;
  describe_memory(info);
  task.write(out, info);
  return 0;
}

SyscallResult sys_adjtimex(Task& task, UserPtr<timex> state) {
  if (task.read(state).modes != 0) return Errno{EPERM};
  task.clocks().count_read();
  timex now = {};
  now.time = os::to_timeval(task.clocks().wall());
  task.write(state, now);
  return TIME_OK;
}

SyscallResult sys_clock_adjtime(Task& task, int clock, UserPtr<timex> state) {
  if (kind_of_clock(clock) == ClockKind::kInvalid) return Errno{EINVAL};
  return clock == CLOCK_REALTIME ? sys_adjtimex(task, state) : Errno{EOPNOTSUPP};
}

SyscallResult sys_nanosleep(Task& task, UserPtr<timespec> asked, UserPtr<timespec> left) {
  const os::Nanoseconds duration = read_time(task, asked);
  const Deadline deadline = task.clocks().after(duration);
  std::optional<Blocked> blocked = go::postpone_monitor(task, duration);
  return with_remaining_time(task, blocked ? *blocked : sleep_until(task, deadline), deadline,
                             left);
}

SyscallResult sys_clock_nanosleep(Task& task, int clock, Flags flags, UserPtr<timespec> asked,
                                  UserPtr<timespec> left) {
  const ClockKind kind = kind_of_clock(clock);
  if (kind == ClockKind::kInvalid) return Errno{EINVAL};
  if (clock == CLOCK_THREAD_CPUTIME_ID || clock == CLOCK_MONOTONIC_RAW ||
      clock == CLOCK_REALTIME_COARSE || clock == CLOCK_MONOTONIC_COARSE) {
    return Errno{EOPNOTSUPP};
  }
  const os::Nanoseconds time = read_time(task, asked);
  if (kind == ClockKind::kCpu) not_simulated("a sleep on a CPU clock");
  if ((flags & TIMER_ABSTIME) != 0) return sleep_until(task, {time, kind == ClockKind::kWall});
  const Deadline deadline = task.clocks().after(time);
  return with_remaining_time(task, sleep_until(task, deadline), deadline, left);
}

SyscallResult sys_sched_yield(Task& task) {
  constexpr os::Nanoseconds kShortest = 100;
  if (task.kernel.has_runnable_task()) return Yield{};
  // No other thread can run, so it must be waiting for time to pass.
  return Blocked{.deadline = task.clocks().after(std::max(kShortest, task.polling_delay())),
                 .on_signal = Blocked::OnSignal::kKeepWaiting};
}

}  // namespace seedbed::tracer
