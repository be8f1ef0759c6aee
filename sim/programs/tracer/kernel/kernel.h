// Runs a real program in simulated time under ptrace. Only one of its threads runs at a time, until
// it blocks. When all are blocked, the program is idle until it receives a message or a timer
// expires. Its behaviour depends only on its command, its seed, and its inputs and their times.
//
// This class schedules threads and tracks processes and signals. The handlers of system calls are
// in ../syscalls, and reach it through `SyscallLayer`.
#pragma once

#include <sys/types.h>

#include <any>
#include <csignal>
#include <cstdint>
#include <deque>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "sim/programs/tracer/kernel/clocks.h"
#include "sim/programs/tracer/kernel/deadlocks.h"
#include "sim/programs/tracer/kernel/hold_rule.h"
#include "sim/programs/tracer/kernel/standard_streams.h"
#include "sim/programs/tracer/kernel/task.h"
#include "sim/programs/tracer/machine/machine.h"
#include "sim/programs/tracer/ptrace/filter.h"
#include "sim/programs/tracer/ptrace/watchdog.h"
#include "sim/programs/tracer/running_program.h"

namespace seedbed::tracer {

namespace shortcuts {
struct Page;
}

/// Ends the run with the verdict `unknown`. `what` is a noun, such as "the system call semop".
[[noreturn]] void not_simulated(const std::string& what);

/// Whether a process that dies of this signal has a bug.
inline bool indicates_bug(int signal) {
  return signal == SIGSEGV || signal == SIGABRT || signal == SIGBUS || signal == SIGILL ||
         signal == SIGFPE || signal == SIGTRAP;
}

struct SyscallLayer {
  std::vector<FilterRule> rules;  // The calls that need no stop.
  SyscallResult (*handle)(Task& task);
  /// Returns the log's line for the task's call, whose result may not be known.
  std::string (*describe)(const Task& task, std::optional<std::int64_t> result);
  std::string (*name_of)(long call);
  void (*on_exec)(Task& task);
  std::string (*point_of)(Task& task);
  void (*on_long_call)(Task& task);     // The thread will be blocked for a while.
  bool (*needs_next_call)(Task& task);  // Whether even a call with a shortcut must stop.
  bool (*absorbs_fault)(Task& task);    // If so, the program never learns of its SIGSEGV.
};

/// A System V shared memory segment. The tracer's attachment keeps it alive.
struct SharedSegment {
  key_t key = 0;
  int id = 0;
  std::shared_ptr<void> attachment;
};

class Kernel final : public RunningProgram {
 public:
  /// Thrown by a handler whose own thread is exiting.
  struct TaskGone {};

  Kernel(ProgramOptions options, SyscallLayer syscalls);
  ~Kernel() override;  // NOLINT(bugprone-exception-escape)

  // --- For the simulator.

  void start(Clocks now) override;
  void write_stdin(std::string_view bytes) override;
  void synced(int sync, int error) override;
  void run(Clocks now) override;
  void send_signal(int signal) override;
  void start_job(const JobOptions& job) override;
  void kill_job(int number) override;
  void stall() override;
  void end_stall() override;
  void switch_threads(const SwitchOptions& options) override;
  std::map<int, int> take_ended_jobs() override { return std::exchange(ended_jobs_, {}); }
  os::Nanoseconds wakes() const override;
  std::string take_output() override { return streams_.take_output(); }
  bool alive() const override { return !tasks_.empty(); }
  std::optional<int> ended() const override { return ended_; }
  const std::string& nondeterminism() const override { return nondeterminism_; }
  const std::string& refused() const override { return refused_; }
  Incidents take_incidents() override;
  std::vector<std::string> take_syscalls() override { return std::exchange(log_, {}); }
  Usage usage() const override;
  std::vector<ProcessInfo> list_processes() const override;
  CoreFile write_core(int process, const std::string& path) const override;
  /// The real id of the first process, which is also the process group that its children inherit.
  pid_t first_process() const { return first_process_; }

  // --- For the handlers of system calls.

  const ProgramOptions& options() const { return options_; }
  Machine& machine() const { return *options_.machine; }
  NodeClocks& clocks() { return clocks_; }
  const StandardStreams& streams() const { return streams_; }
  const std::map<int, std::unique_ptr<Task>>& tasks() const { return tasks_; }
  std::map<int, TracedProcess>& processes() { return processes_; }
  std::vector<SharedSegment>& shared_segments() { return shared_segments_; }
  Incidents& incidents() { return incidents_; }
  /// Keeps the first reason why a replay may differ.
  void note_nondeterminism(const std::string& reason);
  void note_refused(const std::string& address);
  void fill_with_random(const TracedProcess& reader, void* to, std::size_t size);
  /// A datagram socket to which programs send their descriptors.
  int descriptor_channel() const { return *descriptor_channel_; }
  std::string descriptor_channel_path() const { return clocks_.file() + ".channel"; }
  /// Notes that descriptors are being closed, which may release sockets.
  void note_close() { has_closed_ = true; }
  /// Whether a Go program may use sockets without stops. Any `close` then moves their bytes.
  bool has_direct_sockets() const;
  /// Lets a timerfd expire for as long as it exists.
  void add_timer(const std::shared_ptr<TimerFile>& timer) { timer_files_.push_back(timer); }
  /// Passes a sync to the disk, and returns the number for `Blocked::sync`.
  int begin_sync(const SyncScope& scope);
  /// The same for a sync that blocks no thread. `on_done` gets 0 or an errno.
  void begin_sync(const SyncScope& scope, std::function<void(int error)> on_done);
  /// Returns the program's one object of a type in which some handlers keep their state.
  template <class T>
  T& state() {
    for (const std::any& held : states_) {
      if (const auto* const found = std::any_cast<std::shared_ptr<T>>(&held)) return **found;
    }
    const auto made = std::make_shared<T>();
    states_.emplace_back(made);
    return *made;
  }

  /// Counts the events that may end a wait.
  std::uint64_t generation() const { return generation_; }
  bool has_runnable_task() const { return !queue_.empty(); }
  /// Ends a task's wait with this result of its call.
  void wake(Task& task, std::int64_t result);
  /// Blocks until the thread stops or exits, and returns the status of waitpid.
  int await(Task& task);

  /// Programs see ids that are the same in every run.
  int visible_id(int number) const {
    return number == 0 && options_.machine->options().root.is_foreign() ? 1 : first_id() + number;
  }
  /// The first process has this id, unless it is process 1 of a container.
  int first_id() const { return options_.first_id; }
  /// Returns 0 unless this is the real id of a process that the program has had.
  int visible_id_of(pid_t real) const;
  /// Finds a thread by its visible id, or by the real one that the C library keeps. Returns null
  /// for any other id, so that nothing reaches a process outside the node.
  Task* find_task(std::int64_t id) const;
  /// Returns the real id of a process, even one that has exited, or 0. It is only safe to use in
  /// calls that the kernel limits to the caller's children or session.
  pid_t former_id(std::int64_t id) const;
  /// Waits for the threads of a process that is exiting, and removes them.
  void reap_process(int number);
  /// Does what SIGSTOP and SIGCONT do.
  void set_stopped(TracedProcess& process, bool is_stopped);
  /// Lets a main thread exit before the other threads of its process.
  void retire_main_thread(Task& task);

  /// Interrupts a blocked thread of the process if a signal is now pending for it.
  void notice_signals(TracedProcess& process, pid_t only_thread = 0);
  /// Returns the signals that are pending for the thread or its process.
  SignalSet pending_signals(Task& task);
  /// Prepares the description of a signal that the process is taking. It replaces real ids and
  /// times, and adds a timer's overruns.
  void describe_signal(TracedProcess& process, siginfo_t& info) const;

 private:
  // kernel.cpp
  std::uint64_t draw();
  Task& spawn_process(const ProgramOptions& options, int number);
  void await_exec(Task& task, const ProgramOptions& options);
  void expire_waits();
  void expire_timers(bool has_jumped);

  // scheduler.cpp
  void enqueue(Task& task);
  void resume_with(Task& task, Task::Next next, std::uint64_t value);
  void end_wait(Task& task, std::int64_t result);
  bool enqueue_ready_tasks();
  void run_slice(Task& task);
  void run_until_blocked(Task& task);
  void run_to_stop(Task& task);
  void notice_closes();
  bool prepare(Task& task);
  void pause(Task& task, Deadline deadline, std::function<bool()> is_ready = {});
  bool on_stop(Task& task, Stop stop);
  bool handle_call(Task& task);
  bool pass_reported_call(Task& task);
  void finish_call(Task& task, std::int64_t result);
  void block(Task& task, Blocked blocked);
  void log_call(const Task& task, std::optional<std::int64_t> result, std::string_view note = "");

  // shortcuts.cpp
  void allow_shortcuts(Task& task, std::uint64_t rest_of_slice);
  /// Does the tracer's part of the calls that the thread has made since, and returns their number.
  std::uint64_t complete_shortcuts(Task& task);
  void forbid_shortcuts();
  std::uint64_t shortcuts_so_far() const;
  bool is_in_shortcut() const;

  // cost_records.cpp
  static void begin_costs();
  static void measure_cost(TracedProcess& process);
  void write_costs() const;

  // jobs.cpp
  static std::shared_ptr<TracedJob> job_of_child(const TracedProcess& parent, int child);

  // stalls.cpp
  bool pauses_at_point(Task& task);
  void assign_stall();

  // holds.cpp
  struct Holding {
    static constexpr std::uint64_t kMostTraps = 40'000;  // They take about a second.
    HoldRule rule;
    std::uint64_t traps = 0;
    Deadline ends = {};        // Once it is set, there are no more holds.
    Deadline inversion = {0};  // A thread waits in the middle of a lock inversion until then.
    CallCounts calls = {};
  };
  /// A shortcut does not tell its call in advance, so all calls are one site for `shuffle`.
  static constexpr const char* kAnyCall = "call";
  void set_breakpoints(Task& task);
  void remove_breakpoints();
  void on_new_thread(Task& parent);
  bool may_hold(const Task& task) const;
  bool holds_everywhere() const;
  void hold(Task& task, ThreadSwitch made, const std::function<Tracee::Frame()>& frame);
  /// These four return whether they have held the task. `side` is "before", "during"
  /// or "after".
  bool holds_at_call(Task& task, std::string_view side);
  bool holds_at_go_stop(Task& task);
  bool shuffles_at(Task& task);
  bool is_late_at_call(Task& task, std::string_view side);
  std::optional<HoldRule> rule_of_shuffle(int thread) const;
  int take_next_task();
  bool is_held(const Task& task) const;
  bool ends_short_hold();
  void release_held_tasks();
  /// Returns whether the task can continue.
  bool on_breakpoint(Task& task, const Breakpoints::Hit& hit);

  // preemption.cpp
  /// Steps through the task's stretch, and returns whether it has held the task. Otherwise it may
  /// have left a stop in `deferred`.
  bool preempts(Task& task);

  // hold_notes.cpp
  void explain_hold(Task& task, ThreadSwitch& made, const std::function<Tracee::Frame()>& frame);
  bool explains_holds() const;
  void note_creator(const Task& parent, Task& child) const;
  void measure_call(Task& task);
  void note_call(Task& task);

  // processes.cpp
  Task& add_task(TracedProcess& process, pid_t id, int number);
  void on_clone(Task& parent, Stop::Kind kind);
  void on_exec(Task& task);
  void release_vfork_parent(int child);
  void on_process_end(int number);
  void pass_on_children(const TracedProcess& ended);
  void send_death_signals();
  void wake_released_futexes(int process);
  void reap_siblings(const Task& task);
  void record_end(const Task& task, int status);
  void reap(Task& task, int status);

  // signals.cpp
  void signal_expiry(TracedProcess& process, int timer_id, std::uint64_t count);
  bool interrupt_if_signalled(Task& task);
  bool lets_signal_overtake(Task& task);
  void reconsider_interruption(Task& task);
  void on_signal(Task& task, int signal);

  // core_files.cpp
  CoreFile dump(const Task& first, const siginfo_t& signal, const std::string& path) const;
  void report_if_fatal(const Task& task, const siginfo_t& signal) const;

  // limits.cpp
  /// What the watchdog has seen of a thread since it last stopped.
  struct Stall {
    int task = -1;
    std::uint64_t shortcuts = 0;  // Each counts as a stop.
    std::optional<os::Nanoseconds> first_cpu_time = {}, first_user_time = {};  // At the first tick.
    os::Nanoseconds last_cpu_time = 0;
    int ticks_asleep = 0;  // Consecutive ticks without any progress.
    os::Nanoseconds next_probe =
        0;  // The time in user mode after which the tracer looks for a spin.
    os::Nanoseconds pausing_since = os::kNever;  // Since this `used`, each probe has met a `pause`.

    os::Nanoseconds used() const { return last_cpu_time - first_cpu_time.value_or(0); }
  };
  void watch_over(const Task& task);
  void limit_memory(const Task& task);
  void limit_output() const;
  void limit_turn();

  // spins.cpp
  void probe_if_due(const Task& task);
  bool may_be_released(const Task& task) const;
  bool on_interrupt(Task& task);
  bool preempt_if_due(Task& task, bool has_paused);

  std::unique_ptr<Machine> own_machine_;  // Set if the options name none.
  ProgramOptions options_;
  SyscallLayer syscalls_;
  NodeClocks clocks_;
  StandardStreams streams_;
  os::Descriptor descriptor_channel_;
  std::shared_ptr<Watchdog> watchdog_ = Watchdog::of_this_thread();

  std::map<int, TracedProcess> processes_;      // By number, as real ids vary between runs.
  std::map<int, std::unique_ptr<Task>> tasks_;  // By number.
  std::map<pid_t, int> numbers_;                // Of all processes so far, by real id.
  std::deque<int> queue_;                       // The runnable tasks.
  std::vector<int> held_;  // The runnable tasks that are held. They count as queued.
  std::vector<std::weak_ptr<TimerFile>> timer_files_;
  std::vector<SharedSegment> shared_segments_;
  std::vector<std::any> states_;
  std::map<int, std::function<void(int)>> background_syncs_;  // By number.
  static constexpr int kNoTask = -1;
  int at_point_ = kNoTask;  // The task that has reported the latest point.
  std::deque<int> stalls_;  // The task that each stall holds, from the oldest on.
  pid_t first_process_ = 0;
  int last_number_ = 0;
  int last_sync_ = 0;
  std::uint64_t generation_ = 0;
  std::uint64_t random_state_ = 0;
  /// One call of `run`, which lasts until the program is idle.
  struct Turn {
    std::uint64_t checked_at = 0;                  // Watchdog::seconds() at the last check.
    std::optional<os::Nanoseconds> cpu_time = {};  // At the first check.
  } turn_;
  Stall stall_;
  std::optional<Holding> holding_;
  DeadlockWatch deadlocks_;
  shortcuts::Page* shortcuts_ = nullptr;  // It is set while the running thread may use them.
  bool may_interrupt_ = false;            // Whether the running thread is executing its own code.
  bool has_interrupted_ = false;          // The running thread has yet to stop for an interrupt.
  bool has_filled_output_ = false;        // A tick has made room for the running thread's write.
  std::uint64_t memory_bound_ = 0;        // That of the latest stop.
  bool has_been_idle_ = false;
  bool has_closed_ = false;

  std::optional<int> ended_;
  std::map<int, int> ended_jobs_;
  std::string nondeterminism_, refused_;
  Incidents incidents_;
  std::vector<std::string> log_;
};

}  // namespace seedbed::tracer
