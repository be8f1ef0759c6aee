// The kernel queues and delivers signals. The tracer only ends the waits that they interrupt.
#include <fmt/format.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <climits>

#include "sim/programs/tracer/kernel/kernel.h"
#include "sim/programs/tracer/kernel/signal_file.h"
#include "sim/programs/tracer/ptrace/process_files.h"

namespace seedbed::tracer {

namespace {

constexpr SignalSet bit_of(int signal) { return SignalSet{1} << (signal - 1); }
/// These have no effect without a handler.
constexpr SignalSet kIgnoredByDefault =
    bit_of(SIGCHLD) | bit_of(SIGURG) | bit_of(SIGWINCH) | bit_of(SIGCONT);

}  // namespace

SignalSet Kernel::pending_signals(Task& task) {
  if (task.signals_cleared == task.process.signals_sent) return 0;
  const SignalSet pending = signals_of(task.id()).pending;
  if (pending == 0) task.signals_cleared = task.process.signals_sent;
  return pending;
}

void Kernel::notice_signals(TracedProcess& process, pid_t only_thread) {
  ++generation_;
  ++process.signals_sent;
  for (const auto& [descriptor, file] : process.files) {
    if (file->kind == File::kEvents && file->as<SignalFile>()) file->simulated->wake_readers();
  }
  for (const auto& [number, task] : tasks_) {
    if (&task->process != &process || (only_thread != 0 && task->id() != only_thread)) continue;
    if (task->blocked && !task->is_queued && interrupt_if_signalled(*task)) return;
  }
}

bool Kernel::interrupt_if_signalled(Task& task) {
  const Blocked& blocked = *task.blocked;
  if (blocked.on_signal == Blocked::OnSignal::kKeepWaiting) return false;
  const SignalSets sets = signals_of(task.id());
  const SignalSet without_effect = sets.ignored | (kIgnoredByDefault & ~sets.caught);
  const std::optional<SignalSet> mask = blocked.mask;
  const auto* signals = blocked.as<Blocked::Signals>();
  const SignalSet awaited = signals != nullptr ? signals->awaited : 0;
  if ((sets.pending & ~mask.value_or(sets.blocked) & ~without_effect & ~awaited) == 0) return false;
  end_wait(task, blocked.on_signal == Blocked::OnSignal::kRestart ? kRestartIfAllowed : -EINTR);
  if (mask) resume_with(task, Task::Next::kUnmask, *mask);
  return true;
}

/// A thread that was held before a call has not entered it. So a signal that has arrived meanwhile
/// does not interrupt the call: its handler runs first, and the thread then makes the call again.
bool Kernel::lets_signal_overtake(Task& task) {
  const SignalSet pending = pending_signals(task);
  if (pending == 0 || (pending & ~signals_of(task.id()).blocked) == 0) return false;
  task.tracee.finish(kRestartAlways);
  return true;
}

/// Another thread may have taken a signal that was sent to the process. Without one, the kernel
/// would pass its internal result on to the program, or wait for ever in `sigsuspend`.
void Kernel::reconsider_interruption(Task& task) {
  const bool restarts = task.next == Task::Next::kReturn &&
                        task.next_value == static_cast<std::uint64_t>(kRestartIfAllowed);
  if (!restarts && task.next != Task::Next::kUnmask) return;
  const SignalSets sets = signals_of(task.id());
  if ((sets.pending & ~(restarts ? sets.blocked : task.next_value)) == 0)
    task.next = Task::Next::kRetry;
}

void Kernel::signal_expiry(TracedProcess& process, int timer_id, std::uint64_t count) {
  SignalTimer& timer = process.timers.at(timer_id);
  const pid_t receiver = timer.thread != 0 ? timer.thread : process.id;
  if (timer.pending_overruns && (signals_of(receiver).pending & bit_of(timer.signal)) != 0) {
    *timer.pending_overruns += count;
    return;
  }
  timer.pending_overruns = count - 1;
  siginfo_t info = {};
  info.si_signo = timer.signal, info.si_code = SI_TIMER;
  info.si_timerid = timer_id, info.si_value = timer.value;
  if (timer.thread == 0) syscall(SYS_rt_sigqueueinfo, process.id, timer.signal, &info);
  else syscall(SYS_rt_tgsigqueueinfo, process.id, timer.thread, timer.signal, &info);
  notice_signals(process, timer.thread);
}

void Kernel::describe_signal(TracedProcess& process, siginfo_t& info) const {
  if (info.si_code == SI_TIMER && process.timers.contains(info.si_timerid)) {
    SignalTimer& timer = process.timers[info.si_timerid];
    const std::uint64_t overruns = std::exchange(timer.pending_overruns, std::nullopt).value_or(0);
    info.si_overrun = timer.overrun = static_cast<int>(std::min<std::uint64_t>(overruns, INT_MAX));
  }
  const bool is_child = info.si_signo == SIGCHLD && info.si_code > 0;
  if (!is_child && info.si_code != SI_USER && info.si_code != SI_TKILL) return;
  info.si_pid = visible_id_of(info.si_pid);
  info.si_uid = kUser;
  if (is_child) info.si_utime = info.si_stime = 0;
}

/// Handles a signal that is about to be delivered.
void Kernel::on_signal(Task& task, int signal) {
  task.stretch.reset();
  const auto ticks = [this] {
    clocks_.count_read();
    return static_cast<std::uint64_t>(clocks_.monotonic());
  };
  if (task.tracee.emulate_counter(signal, ticks)) return;
  siginfo_t info = task.tracee.signal_info();
  describe_signal(task.process, info);
  task.tracee.set_signal_info(info);
  task.signal = signal;
  report_if_fatal(task, info);
  if (signal == SIGTSTP || signal == SIGTTIN || signal == SIGTTOU) {
    const SignalSets sets = signals_of(task.id());
    if (((sets.caught | sets.ignored) & bit_of(signal)) == 0)
      task.record_gap(external::Gap::Kind::kIgnoredOption, "a stop by a signal of job control");
  }
  if (options_.logs_syscalls) {
    log_.push_back(fmt::format("{} --- signal {} ---", visible_id(task.number), signal));
  }
}

}  // namespace seedbed::tracer
