// What the threads of a traced process share.
#pragma once

#include <sys/resource.h>
#include <sys/types.h>

#include <cstdint>
#include <map>
#include <memory>
#include <vector>

#include "sim/programs/tracer/kernel/file.h"
#include "sim/programs/tracer/kernel/lock_calls.h"
#include "sim/programs/tracer/kernel/timer.h"
#include "sim/programs/tracer/machine/root_options.h"
#include "sim/programs/tracer/stacks/unwinder.h"

namespace seedbed::tracer {

/// What the processes of a job (see JobOptions) share.
struct TracedJob {
  int number = 0;
  int first_process = 0;  // Its number.
  int status = 0;         // That of its first process, once that has exited.
  std::uint64_t random_state = 0;
  std::vector<TracedJob> requested = {};  // Those that its next children will be.
};

struct TracedProcess {
  pid_t id = 0;            // The real one, which varies between runs.
  int number = 0;          // That of its first thread.
  int parent = -1;         // Its number, or -1 for `init`.
  int parent_thread = -1;  // The number of the thread whose exit sends `death_signal`.
  int death_signal = 0;
  bool is_subreaper = false;  // Whether it adopts its orphaned descendants.
  bool is_sanitized = false;
  os::Nanoseconds started = 0;  // On the monotonic clock.
  bool is_go = false;
  std::string interpreter;  // Its name, if the process is one and has started a thread.
  os::Nanoseconds time_at_last_call = 0;  // Its CPU time, in a run that measures a test.
  bool may_probe_rseq = false;            // The C library does so once after `exec`.
  int nice = 0;
  Account account;
  /// Counts the signals that were sent to it. The tracer asks the kernel only after a change.
  std::uint64_t signals_sent = 0;
  std::uint64_t children_ended = 0;  // It also counts their stops and continuations.
  bool is_stopped = false, has_unreported_change = false;  // Its parent can wait for the latter.
  std::vector<pid_t> former_children;  // Their real ids. Some may still be zombies.
  FileTable files;
  Unwinder unwinder;
  ProcessLocks locks;
  /// See ../shortcuts.md. A child inherits this with the memory and the descriptors.
  struct Shortcuts {
    bool may_watch_reads = false;  // Whether one of its files may have `before_read`.
    bool is_installed = false;
    std::map<std::uint64_t, std::uint64_t> stops = {};  // By the address of the call.
  } shortcuts;
  os::Nanoseconds measured_time = 0;  // Its real CPU time, as far as Costs has it.
  /// A file for assertions that it has opened, until it closes that or writes to any such file.
  std::weak_ptr<File> unwritten_report;
  std::map<int, SignalTimer> timers;  // By id.
  std::map<int, rlimit> limits;       // Those that it has changed.
  std::shared_ptr<TracedJob> job;     // Null in the program's own processes.
};

}  // namespace seedbed::tracer
