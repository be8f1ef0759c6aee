#include "sim/programs/tracer/ptrace/watchdog.h"

#include <sys/resource.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cerrno>
#include <csignal>

#include "sim/base/assert.h"
#include "sim/base/os/platform.h"
#include "sim/programs/tracer/ptrace/counter_trap.h"
#include "sim/programs/tracer/ptrace/process_files.h"

namespace seedbed::tracer {

namespace {

thread_local std::weak_ptr<Watchdog> watchdog_of_thread;

os::Nanoseconds read_cpu_clock(clockid_t clock) {
  timespec time = {};
  syscall(SYS_clock_gettime, clock, &time);
  return os::nanoseconds(time);
}

/// Returns Linux's CPUCLOCK_VIRT of a process. The user time in /proc is an estimate instead, which
/// also grows during a long system call.
clockid_t user_mode_clock(pid_t process) { return ~process * 8 + 1; }

}  // namespace

std::shared_ptr<Watchdog> Watchdog::of_this_thread() {
  std::shared_ptr<Watchdog> watchdog = watchdog_of_thread.lock();
  if (watchdog != nullptr) return watchdog;
  watchdog.reset(new Watchdog(std::chrono::milliseconds(1000 / kTicksPerSecond)));
  install(watchdog);
  return watchdog;
}

void Watchdog::install(const std::shared_ptr<Watchdog>& watchdog) {
  SEEDBED_ASSERT(watchdog_of_thread.expired(), "a thread has only one watchdog");
  watchdog_of_thread = watchdog;
}

Watchdog::Watchdog(std::chrono::microseconds period) {
  CounterTrap::prepare();
  struct sigaction action = {};
  action.sa_handler = [](int) {};
  sigaction(SIGALRM, &action, nullptr);  // Without SA_RESTART.
  ticks_ = std::thread([this, period] { tick(period); });
}

Watchdog::~Watchdog() {
  {
    const std::lock_guard lock(mutex_);
    ends_ = true;
  }
  end_.notify_one();
  ticks_.join();
}

std::optional<Watchdog::Report> Watchdog::wait(pid_t thread) {
  int status = 0;
  rusage usage = {};
  set_waiting(true);
  const pid_t got = wait4(thread, &status, __WALL, &usage);
  const int error = errno;
  set_waiting(false);
  errno = error;
  // This maximum also covers the process's children, and what it was before its last exec.
  if (got == thread) return Report{status, static_cast<std::uint64_t>(usage.ru_maxrss) << 10};
  if (errno != EINTR) os::fail("wait4");
  return std::nullopt;
}

os::Nanoseconds Watchdog::cpu_time(CpuClock clock, pid_t process) {
  if (clock == CpuClock::kProcess) return os::cpu_time_of(process);
  if (clock == CpuClock::kFamily) return family_cpu_time(process);
  if (clock == CpuClock::kUserMode) return read_cpu_clock(user_mode_clock(process));
  return read_cpu_clock(CLOCK_THREAD_CPUTIME_ID);
}

void Watchdog::set_waiting(bool waits) {
  const std::lock_guard lock(mutex_);
  waits_ = waits;
}

/// The signal is sent only during `wait`, so it interrupts no other system call.
void Watchdog::tick(std::chrono::microseconds period) {
  std::unique_lock lock(mutex_);
  while (!end_.wait_for(lock, period, [this] { return ends_; })) {
    ++count_;
    if (waits_) pthread_kill(waiter_, SIGALRM);
  }
}

}  // namespace seedbed::tracer
