// The interface to a node's traced program. kernel/kernel.h implements it where the tracer exists.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <stdexcept>
#include <string>
#include <string_view>
#include <vector>

#include "sim/base/os/errors.h"
#include "sim/base/os/gap.h"
#include "sim/base/os/host_change.h"
#include "sim/programs/os/nanoseconds.h"
#include "sim/programs/tracer/core_file.h"
#include "sim/programs/tracer/machine/sync_scope.h"
#include "sim/programs/tracer/net/network_failures.h"
#include "sim/programs/tracer/thread_switches.h"
#include "sim/programs/tracer/usage.h"

namespace seedbed::tracer {

/// Clock readings in nanoseconds.
struct Clocks {
  std::int64_t monotonic = 0;
  std::int64_t wall = 0;
};

class Machine;

struct ProgramOptions {
  std::vector<std::string> command;
  std::vector<std::string> environment = {};  // NAME=value
  std::string directory = {};                 // The real path of the working directory.
  std::string log = {};                       // The file to which standard error is appended.
  std::uint64_t seed = 0;
  /// The first fake process id. Programs mix their id into random seeds and file names, so it must
  /// be deterministic. It exceeds all real ids, so a system call that receives it untranslated
  /// fails. A later program on the same machine continues the numbering until a reboot.
  int first_id = 5'000'000;
  int processors = 1;                             // The number of CPUs that the program sees.
  bool shuffle = false;                           // Whether the thread schedule is random.
  std::uint64_t memory = std::uint64_t{2} << 30;  // The limit per process, in bytes.
  std::size_t threads = 2'000;                    // The limit, including child processes.
  int cpu_limit = 10;                             // CPU seconds allowed without blocking.
  /// The nanoseconds for which Go's monitor thread sleeps while no thread is blocked in a system
  /// call. This saves stops; 0 lets it sleep as long as it asks.
  std::int64_t go_monitor_sleep = 0;
  /// Whether Go programs read and write their TCP sockets without stops.
  bool go_direct_io = false;
  bool output_to_log = false;  // Whether standard output goes to the log, too.
  bool logs_syscalls = false;
  /// Whether a thread waits for a microsecond after each line that it logs, so that a fault can
  /// strike before its next step.
  bool pauses_after_log_line = false;
  /// The same before each call that syscalls/points.h names.
  bool pauses_at_points = false;
  Machine* machine = nullptr;  // Its sockets, files and name. If null, it gets one of its own.
  /// Called when a thread begins a sync. It blocks until `synced` is called.
  std::function<void(const SyncScope& scope, int sync)> on_sync = {};
  SwitchOptions holds = {};  // They apply from its start.
  /// Whether reading the wall clock and mapping much memory take a time that a program can measure.
  bool charges_computing = false;
  /// Whether its RealNode logs both output streams, and keeps their bytes.
  bool keeps_output = false;
};

/// A further command that runs beside the program on its machine, such as a health check.
struct JobOptions {
  int number = 0;  // It differs from those of the program's other jobs.
  std::vector<std::string> command;
  std::vector<std::string> environment = {};
  std::string directory = {};  // As in ProgramOptions.
  std::string log = {};        // The file to which both of its output streams are appended.
  std::uint64_t seed = 0;      // Its random bytes do not depend on the other processes.
  /// If this other job is running, it gets SIGRTMIN with `number` in si_errno, and its next child
  /// is the new job. That child must open the log itself.
  int parent = 0;
};

/// What a program did that bears on the verdict.
struct Incidents {
  /// A process died of a signal that indicates a bug, such as SIGSEGV.
  struct FatalSignal {
    int signal = 0;         // It is 0 if a sanitizer has ended the process with a report.
    bool is_child = false;  // It was not the program's first process.
  };
  std::vector<FatalSignal> fatal_signals;
  std::set<external::Gap> gaps;
  /// The first few paths of each kind that it changed outside its node.
  std::map<std::string, os::HostChange> outside_paths;
  std::string point;  // With `pauses_at_points`, the one before which a thread now waits.
  std::string stack;  // That of its call, as stacks/unwinder.h writes it.
  /// With `pauses_at_points`, the longest timeout up to a minute of a wait for input or output.
  os::Nanoseconds longest_timeout = 0;
  /// Whether a process has opened a file for assertions, but may keep them in a buffer. It is empty
  /// once the program has been killed.
  std::optional<bool> has_unwritten_report;
  std::set<std::uint32_t> datagram_senders;  // The addresses whose datagrams it has read.
  std::set<std::uint16_t> listening_ports;   // The TCP ports that it has opened to other nodes.
  std::optional<Usage> usage;                // It is set only after RealNode::count_usage.
  bool has_threads = false;  // A process whose locks can be stops has started a thread.
  std::vector<ThreadSwitch> switches;
  std::vector<CallDuringHold> calls_during_holds;
  CallCounts calls;  // Those since the present holds began.
  std::optional<Deadlock> deadlock;
  NetworkFailures unreached;
  /// Once computing has taken it ahead of the simulation, the time that it has been charged in all.
  os::Nanoseconds charged = 0;
  bool has_met_disk_fault = false;  // A call has found the disk full, or a sync has failed.
};

class RunningProgram {
 public:
  virtual ~RunningProgram() = default;
  RunningProgram(const RunningProgram&) = delete;
  RunningProgram& operator=(const RunningProgram&) = delete;

  /// Starts the program and runs it until it is idle. Throws ProgramFailed or NotSimulated, as
  /// `run` does.
  virtual void start(Clocks now) = 0;
  /// Queues bytes for its standard input.
  virtual void write_stdin(std::string_view bytes) = 0;
  /// Completes a sync with 0 or an errno.
  virtual void synced(int sync, int error) = 0;
  /// Runs the program until it is idle.
  virtual void run(Clocks now) = 0;
  /// Sends a signal other than SIGKILL to the first process or, if that has exited, to the daemons
  /// that it has left.
  virtual void send_signal(int signal) = 0;
  /// Creates a job, which runs in the next turn. Throws ProgramFailed.
  virtual void start_job(const JobOptions& job) = 0;
  /// Kills all processes of a job.
  virtual void kill_job(int number) = 0;
  /// Holds the thread that waits at a point, or else the next one that reaches one.
  virtual void stall() = 0;
  /// Ends the oldest stall.
  virtual void end_stall() = 0;
  virtual void switch_threads(const SwitchOptions& options) = 0;
  /// Returns the waitpid status of each job whose first process has exited since the last call.
  virtual std::map<int, int> take_ended_jobs() = 0;
  /// Returns the next wake-up on its monotonic clock, or kNever if it waits only for messages.
  virtual std::int64_t wakes() const = 0;
  /// Returns what it wrote to standard output since the last call.
  virtual std::string take_output() = 0;

  virtual bool alive() const = 0;
  /// Returns the main process's waitpid status, if it has exited.
  virtual std::optional<int> ended() const = 0;
  /// Describes any nondeterminism that was observed, or returns "".
  virtual const std::string& nondeterminism() const = 0;
  /// Lists the addresses of refused connections, or returns "".
  virtual const std::string& refused() const = 0;
  /// Returns the incidents since the last call.
  virtual Incidents take_incidents() = 0;
  /// With `logs_syscalls`, returns a line for each system call since the last call.
  virtual std::vector<std::string> take_syscalls() = 0;
  virtual Usage usage() const = 0;
  /// Lists its processes, from the oldest on. Neither of these changes them.
  virtual std::vector<ProcessInfo> list_processes() const = 0;
  /// The process must be one of those. Throws ProgramFailed if the file cannot be written.
  virtual CoreFile write_core(int process, const std::string& path) const = 0;

 protected:
  RunningProgram() = default;
};

/// Creates a program that runs in simulated time. This or `start` may throw NotTraceable.
std::unique_ptr<RunningProgram> traced_program(const ProgramOptions& options);

}  // namespace seedbed::tracer
