// Decides which thread runs, and carries out what the handlers of its system calls return.
//
// A turn (`run`) begins with new clocks and inputs, and ends when no thread can go on. Between two
// turns, every thread is in a ptrace stop. Within one, only the thread of the current slice runs,
// so programs have no races, and the order of the slices is the whole schedule. A thread is:
//
//   runnable  It is in `queue_`, exactly once, and `next` says how it goes on.
//   running   It is neither queued nor blocked.
//   blocked   `blocked` says what ends the wait: a deadline, `wake`, a signal, or `is_ready`. In
//             the last case it keeps `blocked` while it is queued, and its handler decides again.
//
// A slice ends when its thread blocks, or after some calls if another thread is runnable. It counts
// calls and never real time, so it ends at the same place in every run. Conditions are tested only
// when the queue is empty, and only if `generation_` has grown since their last test. So whatever
// may end a wait must increase that number.
//
// The seed may also hold a thread at any of its stops (holds.cpp). It then moves from `queue_` to
// `held_` until its time is over.
//
// Simulated time passes between turns. A thread that never blocks would stop it, so such a thread
// is paused after many calls (pacing.h) or reads of the clock, or in a spin (spins.cpp).
#include <fmt/format.h>
#include <sys/syscall.h>

#include <cerrno>

#include "sim/base/assert.h"
#include "sim/base/hash.h"
#include "sim/programs/os/costs.h"
#include "sim/programs/tracer/kernel/kernel.h"
#include "sim/programs/tracer/kernel/shortcut_patches.h"
#include "sim/programs/tracer/ptrace/counter_trap.h"

namespace seedbed::tracer {

namespace {

/// The number of calls after which a thread is preempted.
constexpr std::uint64_t kSlice = 16;
/// After this much output in one turn, a non-blocking writer may be waiting for room.
constexpr std::size_t kMuchOutput = 32 << 10;

bool returns_to_its_caller(const Call& call) {
  return call.number != SYS_execve && call.number != SYS_exit && call.number != SYS_exit_group;
}

void note_outcome(Task& task, const SyscallResult& result) {
  const std::int64_t* const value = std::get_if<std::int64_t>(&result);
  if ((value == nullptr || *value >= 0) && !std::holds_alternative<Yield>(result)) {
    return task.pacing.on_progress();
  }
  const std::uint64_t subject = task.strings_read != 0 ? task.strings_read
                                : value != nullptr     ? task.call.arguments[0]
                                                       : 0;
  task.pacing.on_failure(hash_of(static_cast<std::uint64_t>(task.call.number), subject));
}

}  // namespace

void Kernel::run(Clocks now) {
  turn_ = {watchdog_->seconds()};
  const CounterTrap trap;
  Network& network = machine().network();
  expire_timers(clocks_.set(now));
  // Another machine may have changed a shared volume, or released a lock in it.
  if (network.advance(now.monotonic) || machine().shared() != nullptr) ++generation_;
  release_held_tasks();
  expire_waits();
  if (holding_ && clocks_.has_passed(holding_->ends)) holding_.reset(), remove_breakpoints();
  for (bool has_run = false;; ++generation_) {
    do {
      while (!queue_.empty()) {
        const int number = take_next_task();
        if (!tasks_.contains(number)) continue;
        if (is_held(*tasks_.at(number))) {
          held_.push_back(number);
          continue;
        }
        has_run = true;
        run_slice(*tasks_.at(number));
      }
    } while (enqueue_ready_tasks() || ends_short_hold());
    const bool made_room =
        has_run && !options_.output_to_log && streams_.drain_output() >= kMuchOutput;
    if (!network.collect() && !made_room) break;
  }
  network.flush();
  if (machine().may_have_output) limit_output();
  for (const auto& [number, task] : tasks_) {
    SEEDBED_ASSERT(
        task->is_queued ? std::ranges::count(held_, number) == 1 : task->blocked || task->has_left,
        "thread {} can still run at the end of a turn", number);
    if (task->blocked && !task->waits_for<Blocked::Paused>()) task->pacing.on_idle();
  }
  incidents_.deadlock = deadlocks_.take_confirmed(*this);
  has_been_idle_ |= held_.empty();
}

// --- Waits

void Kernel::enqueue(Task& task) {
  if (!std::exchange(task.is_queued, true)) queue_.push_back(task.number);
}

void Kernel::resume_with(Task& task, Task::Next next, std::uint64_t value) {
  task.blocked.reset();
  task.next = next;
  task.next_value = value;
  enqueue(task);
}

void Kernel::wake(Task& task, std::int64_t result) {
  if (result == 0) deadlocks_.on_wake(task);
  resume_with(task, task.waits_for<Blocked::Paused>() ? Task::Next::kRun : Task::Next::kReturn,
              static_cast<std::uint64_t>(result));
}

/// Ends a wait at its deadline or for a signal.
void Kernel::end_wait(Task& task, std::int64_t result) {
  SEEDBED_ASSERT(task.blocked, "the tracer ended a wait of thread {}, which runs", task.number);
  try {
    if (task.blocked->on_end) task.blocked->on_end();
  } catch (const Errno& error) {
    result = -error.number;
  }
  const std::size_t transferred = task.progress.transferred;
  wake(task, transferred != 0 ? static_cast<std::int64_t>(transferred) : result);
}

bool Kernel::enqueue_ready_tasks() {
  if (streams_.refill_input()) ++generation_;
  send_death_signals();
  notice_closes();
  for (const auto& [number, task] : tasks_) {
    if (task->is_queued || !task->blocked || !task->blocked->is_ready) continue;
    if (std::exchange(task->seen_generation, generation_) == generation_) continue;
    if (!task->blocked->is_ready()) continue;
    if (task->waits_for<Blocked::Paused>()) wake(*task, 0);
    else task->next = Task::Next::kRetry, enqueue(*task);
  }
  return !queue_.empty();
}

void Kernel::block(Task& task, Blocked blocked) {
  SEEDBED_ASSERT(!task.blocked && !task.is_queued, "thread {} blocks without running", task.number);
  if (!task.progress.is_retry) log_call(task, std::nullopt, " <blocked>");
  if (options_.pauses_at_points && blocked.is_io && blocked.deadline.time != os::kNever) {
    if (const os::Nanoseconds timeout = clocks_.left_until(blocked.deadline);
        timeout <= 60 * os::kSecond)
      incidents_.longest_timeout = std::max(incidents_.longest_timeout, timeout);
  }
  task.blocked = std::move(blocked), task.is_returning = true;
  task.seen_generation = generation_;
  deadlocks_.on_wait(task);
  // A signal may have arrived while the task was runnable, or the new mask may unblock one.
  if (pending_signals(task) != 0) interrupt_if_signalled(task);
}

/// Holds a thread that is not waiting in a system call.
void Kernel::pause(Task& task, Deadline deadline, std::function<bool()> is_ready) {
  task.blocked = {.deadline = deadline,
                  .is_ready = std::move(is_ready),
                  .on_signal = Blocked::OnSignal::kKeepWaiting,
                  .kind = Blocked::Paused{}};
  task.seen_generation = generation_;
}

void Kernel::notice_closes() {
  if (std::exchange(has_closed_, false) && machine().network().collect()) ++generation_;
}

// --- Running a thread

void Kernel::run_slice(Task& task) {
  SEEDBED_ASSERT(task.is_queued, "the tracer has queued thread {} twice", task.number);
  task.is_queued = false;
  try {
    run_until_blocked(task);
    SEEDBED_ASSERT(task.blocked || task.is_queued, "the tracer has lost thread {}", task.number);
    measure_cost(task.process);
  } catch (const ThreadExited& exited) {
    forbid_shortcuts();
    reap(task, exited.status);
  } catch (const TaskGone&) {
    return;
  }
}

/// A thread is only ever held before a stop is handled, so no other thread runs between a handler's
/// decision and the call that it lets through.
void Kernel::run_until_blocked(Task& task) {
  // A thread that has been woken may be late, like a new one.
  if (std::exchange(task.is_returning, false) &&
      is_late_at_call(task, task.next == Task::Next::kRetry ? "during" : "after"))
    return;
  if (!prepare(task)) return;
  if (task.deferred && !on_stop(task, *std::exchange(task.deferred, std::nullopt))) return;
  CounterTrap::set();  // Many turns only handle a call that blocks again, and need none.
  for (std::uint64_t stops = 0;;) {
    if (task.process.is_stopped) return enqueue(task);
    if (std::exchange(task.is_returning, false) && holds_at_call(task, "after")) return;
    if (watchdog_->seconds() != turn_.checked_at) limit_turn();
    stall_ = {};
    if (std::exchange(task.next, Task::Next::kRun) == Task::Next::kFinishFork) {
      task.tracee.finish_fork(static_cast<std::int64_t>(task.next_value));
    }
    SEEDBED_ASSERT(!task.blocked && !task.deferred, "thread {} resumes during a wait", task.number);
    if (task.stretch && preempts(task)) return;
    allow_shortcuts(task, kSlice - std::min(stops, kSlice));
    if (!task.deferred) run_to_stop(task);
    stops += complete_shortcuts(task);
    if (task.blocked) return;
    if (task.deferred->signal == SIGSEGV && syscalls_.absorbs_fault(task)) {
      task.deferred.reset();
      continue;  // It must not change the schedule, so it does not count as a stop.
    }
    const Stop::Kind kind = task.deferred->kind;
    if (kind == Stop::kSyscall) task.spin_time = 0;
    const bool is_at_lock = holding_ && task.deferred->signal == SIGTRAP;
    const bool is_call = kind == Stop::kSyscall && !task.deferred->is_reported;
    if (is_call || (kind == Stop::kSignal && !is_at_lock)) {
      // A thread that has read the clock for a while waits until the world has caught up.
      const bool is_ahead = clocks_.is_far_ahead();
      const os::Nanoseconds delay = is_ahead                 ? 1
                                    : kind == Stop::kSyscall ? task.pacing.before_call()
                                                             : 0;
      if (delay != 0) {
        const os::Nanoseconds charged = is_ahead ? clocks_.page().cpu_time : task.pacing.charged();
        incidents_.charged = std::max(incidents_.charged, charged);
        return pause(task, clocks_.after(delay));
      }
      // One that never blocks may be polling for another runnable thread.
      if (++stops > kSlice && has_runnable_task()) return enqueue(task);
    }
    if (!on_stop(task, *std::exchange(task.deferred, std::nullopt))) return;
  }
}

/// Afterwards, the thread is paused in a spin, or `deferred` has a stop that no tick has affected.
void Kernel::run_to_stop(Task& task) {
  has_interrupted_ = task.has_passed_call = false;
  do {
    task.tracee.resume(std::exchange(task.signal, 0));
    may_interrupt_ = true;
    task.deferred = task.tracee.wait();
  } while (task.deferred->kind == Stop::kInterrupt && on_interrupt(task));
  if (has_interrupted_ && task.deferred->kind == Stop::kSyscall) task.tracee.cancel_interrupt();
  if (task.deferred && task.deferred->kind == Stop::kSyscall && options_.holds.needs_all_calls())
    task.deferred->is_reported = task.tracee.is_reported_call();
  limit_memory(task);
}

/// Completes the call in which the task has waited. Returns false if it must wait again.
bool Kernel::prepare(Task& task) {
  reconsider_interruption(task);
  switch (task.next) {
    case Task::Next::kRun:
    case Task::Next::kFinishFork: ++generation_; return true;
    case Task::Next::kRetry: {
      task.next = Task::Next::kRun;
      task.blocked.reset();
      task.progress.is_retry = true;
      if (!handle_call(task)) return false;
      break;
    }
    case Task::Next::kReturn: finish_call(task, static_cast<std::int64_t>(task.next_value)); break;
    case Task::Next::kUnmask:
      // The kernel runs the handler under this mask, and restores the thread's own afterwards.
      task.lent = 0;
      finish_call(task, task.execute(SYS_rt_sigsuspend, task.lend(task.next_value), 8));
      break;
  }
  task.next = Task::Next::kRun;
  ++generation_;
  return true;
}

/// Returns whether the task can continue.
bool Kernel::on_stop(Task& task, Stop stop) {
  const bool was_held = std::exchange(task.was_held, false);
  const auto defer = [&] { return task.was_held = true, task.deferred = stop, false; };
  if (stop.signal == SIGTRAP) {
    if (!was_held && holds_at_go_stop(task)) return defer();
    const auto hit = task.process.locks.breakpoints.step_over(task.tracee);
    if (hit) return on_breakpoint(task, *hit);
  }
  switch (stop.kind) {
    case Stop::kSyscall:
      task.call = task.tracee.begin_call(), task.has_called = true;
      if (!was_held &&
          (stop.is_reported ? holds_at_call(task, "before") : is_late_at_call(task, "before")))
        return defer();
      if (was_held && !task.has_reported_point && lets_signal_overtake(task)) return true;
      if (stop.is_reported) return pass_reported_call(task);
      return pauses_at_point(task) ? defer() : handle_call(task);
    case Stop::kNewThread:
    case Stop::kFork:
    case Stop::kVfork:
      on_clone(task, stop.kind);
      task.is_returning = task.has_cloned = holds_everywhere();
      break;
    case Stop::kExec: on_exec(task); break;
    case Stop::kSignal: on_signal(task, stop.signal); break;
    case Stop::kInterrupt:
    case Stop::kOther: break;
  }
  return !task.blocked;
}

/// Such a call is a stop only for holds, and is otherwise as if the filter had allowed it.
bool Kernel::pass_reported_call(Task& task) {
  const long call = task.call.number;
  task.is_returning = task.has_passed_call =
      call != SYS_clone && call != SYS_fork && call != SYS_vfork;  // These have their own stop.
  return true;
}

bool Kernel::handle_call(Task& task) {
  const bool returns = returns_to_its_caller(task.call);
  if (!returns) log_call(task, std::nullopt), measure_cost(task.process);
  if (!task.progress.is_retry) {
    if (os::Costs* const costs = os::Costs::of_this_thread()) ++costs->stops[task.call.number];
    if (holding_) note_call(task);
    if (!options_.holds.needs_all_calls()) shortcuts::patch_if_frequent(task);
  }
  notice_closes();
  task.lent = task.strings_read = 0;
  const std::size_t transferred = task.progress.transferred;
  SyscallResult result = 0;
  try {
    result = syscalls_.handle(task);
  } catch (const Errno& error) {
    result = transferred != 0 ? SyscallResult(transferred) : error;
  } catch (const os::NotSimulated&) {
    log_call(task, std::nullopt, " <not simulated>");
    throw;
  }
  note_outcome(task, result);
  if (Blocked* const blocked = std::get_if<Blocked>(&result)) {
    block(task, std::move(*blocked));
    if (machine().network().deliver_local() || task.progress.transferred != transferred)
      ++generation_;
    return false;
  }
  machine().network().deliver_local();
  task.is_returning = returns && holds_everywhere();
  if (std::holds_alternative<Yield>(result)) return wake(task, 0), false;
  if (const std::int64_t* const value = std::get_if<std::int64_t>(&result)) {
    finish_call(task, *value);
  } else if (options_.logs_syscalls && returns) {
    finish_call(task, task.execute());
  } else {
    task.tracee.pass(std::get<Native>(result).instead.value_or(task.call));
    task.progress = {}, task.has_passed_call = task.is_returning;
  }
  return true;
}

void Kernel::finish_call(Task& task, std::int64_t result) {
  log_call(task, result);
  task.tracee.finish(result);
  task.progress = {};
}

void Kernel::log_call(const Task& task, std::optional<std::int64_t> result, std::string_view note) {
  if (!options_.logs_syscalls) return;
  log_.push_back(
      fmt::format("{} {}{}", visible_id(task.number), syscalls_.describe(task, result), note));
}

int Kernel::await(Task& task) {
  std::optional<Watchdog::Report> report;
  while (!(report = watchdog_->wait(task.id()))) {
    reap_siblings(task);
    watch_over(task);
  }
  may_interrupt_ = false;
  memory_bound_ = report->memory_bound;
  // How much of a blocked write is still in the pipe depends on the host, so none may remain.
  if (std::exchange(has_filled_output_, false)) streams_.drain_output();
  return report->status;
}

}  // namespace seedbed::tracer
