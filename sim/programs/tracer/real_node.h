// A machine and the program on it, as a copyable value. The node records everything that is done
// to it. A copy has no processes or files of its own until it is used; it then replays that record
// from the first boot, so that it never shares state with the original.
//
//   RealNode node({.name = "n1", .ip = 0x7f000101});
//   node.start({.command = {"./server"}, .seed = 7}, now);
//   node.deliver(packet);
//   node.run(now);
//   for (ip::Packet& packet : node.take_packets()) send(packet);
//
// Protocols reach it through sim/programs/nodes/program_node.h, which adds the simulated disk.
#pragma once

#include <algorithm>
#include <cstdint>
#include <deque>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "sim/interfaces/packets.h"
#include "sim/programs/tracer/machine/crash_loss.h"
#include "sim/programs/tracer/machine/file_damage.h"
#include "sim/programs/tracer/machine/options.h"
#include "sim/programs/tracer/running_program.h"
#include "sim/programs/tracer/turn_cache.h"

namespace seedbed::tracer {

struct DiskImage;

class RealNode {
 public:
  /// The node's circumstances during one turn.
  struct Moment {
    Clocks clocks;
    std::int64_t time = 0;  // By which unsynced data ages: the true time, less a skipped warm-up.
    bool disk_full = false;
  };
  using Sync = BegunSync;
  /// Consecutive bytes of one output stream.
  struct Written {
    bool is_error = false;
    std::string bytes;
  };

  explicit RealNode(MachineOptions options);
  RealNode(const RealNode& other);
  RealNode& operator=(const RealNode&) = delete;
  ~RealNode();

  // --- The program. `start` and `run` throw ProgramFailed or NotSimulated.

  /// Starts a program and runs it until it is idle. An earlier one is terminated first. The node
  /// sets `log`, `machine` and `on_sync`, and translates `directory`, which is /data if empty.
  void start(const ProgramOptions& options, const Moment& now);
  /// Queues bytes for its standard input.
  void write_stdin(std::string_view bytes);
  /// Runs it until it is idle. Without a program, only the sockets make progress.
  void run(const Moment& now);
  /// Kills all processes, as `kill -9` does. The page cache survives, and connections are closed.
  void terminate();
  /// See RunningProgram. The node sets the job's `log` and translates its `directory`. All of
  /// them take effect in the next `run`.
  void send_signal(int signal);
  void start_job(const JobOptions& job);
  void kill_job(int number);
  void stall();
  void end_stall();
  void switch_threads(const SwitchOptions& options);
  /// Adds the usage to the incidents of the next `run`.
  void count_usage();

  /// Whether any of its processes is alive.
  bool alive() const { return state_.alive; }
  /// The waitpid status of its first process, once that has exited by itself.
  std::optional<int> ended() const { return state_.ended; }
  /// Describes `ended`, such as "ended by itself with exit code 1".
  std::string end() const;
  /// The next wake-up of the program, or of the program and TCP, on the monotonic clock, or kNever.
  std::int64_t program_wakes() const { return state_.program_wakes; }
  std::int64_t wakes() const { return std::min(state_.program_wakes, state_.network_wakes); }
  /// Return the complete lines written to standard output and to standard error since the last
  /// call.
  std::vector<std::string> take_lines();
  std::vector<std::string> take_log() { return std::exchange(state_.log, {}); }
  /// Return what jobs have done, and what programs have written to the file of machine/sdk_files.h,
  /// since the last call.
  std::vector<JobReport> take_jobs() { return std::exchange(state_.jobs, {}); }
  std::string take_sdk_output() { return std::exchange(state_.sdk_output, {}); }
  /// Returns the lines that ProgramOptions::logs_syscalls has produced since the last call, also
  /// after `start` or `run` has thrown.
  std::vector<std::string> take_syscalls();
  /// With ProgramOptions::keeps_output, this is all that the programs have written.
  const std::vector<Written>& transcript() const { return state_.transcript; }
  /// The last 32 lines of standard error since the program started.
  const std::deque<std::string>& log_tail() const { return state_.log_tail; }
  /// See RunningProgram.
  const std::string& nondeterminism() const { return state_.nondeterminism; }
  const std::string& refused() const { return state_.refused; }
  /// The incidents of the last call to `start` or `run`. Like the log, they are there even if that
  /// has thrown.
  const Incidents& incidents() const { return state_.incidents; }

  // --- For a debugger (sim/programs/nodes/inspection.h).

  /// The reports of the job with this number bypass `take_jobs`, so the node's host never sees it.
  static constexpr int kDebuggerJob = -1;
  std::vector<JobReport> take_debugger_job() { return std::exchange(state_.debugger_job, {}); }
  const MachineOptions& options() const { return options_; }
  /// The options of the latest `start`, or null, and the moment of the latest turn.
  const ProgramOptions* last_program() const { return last_program_.get(); }
  const Moment& last_moment() const { return last_moment_; }
  /// See RunningProgram.
  std::vector<ProcessInfo> list_processes() const;
  CoreFile write_core(int process, const std::string& path) const;
  /// Whether the programs have logged or sent something else when the record was replayed.
  bool has_diverged() const { return has_diverged_; }
  /// Whether a copy could replay the record.
  bool can_be_copied() const;

  // --- The network. Traffic between the node's own sockets never leaves it.

  /// Queues a packet for the next `run`.
  void deliver(const ip::Packet& packet);
  std::vector<ip::Packet> take_packets() { return std::exchange(state_.packets, {}); }

  // --- The disk.

  /// Returns the syncs that began since the last call.
  std::vector<Sync> take_syncs() { return std::exchange(state_.syncs, {}); }
  /// Makes the data of this sync durable. A disk that lies does so after `synced`, or never.
  void persist(int sync);
  /// Like `persist`, but one sector keeps its old contents. Returns the bytes that were not
  /// written.
  std::string misdirect(int sync, std::uint64_t bits);
  /// Lets the thread that waits for this sync continue in the next turn.
  void synced(int sync);
  /// Ends all syncs in progress with this errno. Their pages become clean but not durable.
  void fail_syncs(int error);
  /// Undoes the changes to an image outside its mounts, and returns the files that are lost. No
  /// program may be running.
  std::vector<std::string> recreate_container();
  /// Kills all processes without telling their peers, and discards unsynced data: all of it, or a
  /// part if `torn`. `skipped` is the part of the true `time` that Moment::time does not count.
  void lose_power(std::int64_t time, std::uint64_t bits, bool torn, std::int64_t skipped = 0);
  const std::vector<CrashLoss>& crash_losses() const;
  /// The number of sectors that hold data, and two ways to damage one of them.
  std::uint64_t sectors() const;
  void flip_bit(std::uint64_t sector, std::uint64_t bits);
  void overwrite(std::uint64_t sector, std::string_view bytes);
  /// See machine/file_damage.h.
  std::vector<std::string> find_files(const std::string& pattern) const;
  void damage_file(const std::string& path, const FileDamage& damage);
  /// The real folder that the program sees as /data. It is removed with this object.
  const std::string& data() const;
  /// The real folder that holds those of MachineOptions::disk, and var/tmp.
  const std::string& further_data() const;
  /// Copy the files of the disk, and replace them with durable ones. No program may be running.
  std::shared_ptr<const DiskImage> save_disk() const;
  void load_disk(std::shared_ptr<const DiskImage> image);

 private:
  struct Body;
  using Action = std::function<void(Body&)>;
  /// All that can be read without the processes and files.
  struct State {
    bool alive = false;
    std::optional<int> ended;
    std::int64_t program_wakes = os::kNever, network_wakes = os::kNever;
    std::string output, error_output;  // What is not yet part of a line that was taken.
    std::vector<std::string> log;
    std::deque<std::string> log_tail;
    std::vector<Written> transcript;
    std::vector<ip::Packet> packets;
    std::vector<Sync> syncs;
    std::string nondeterminism, refused;
    Incidents incidents;
    std::string sdk_output;
    std::vector<JobReport> jobs, debugger_job;
    std::uint64_t output_checksum = 0;  // Of all turns.
  };

  Body& body() const;
  void add_input(std::string_view kind, std::uint64_t hash);
  void record(Action action, std::size_t bytes);
  void perform(Action action, std::size_t bytes = 0);
  void take_turn(Action action);
  void apply(TurnResult result);
  void log_lines(std::string& text);

  MachineOptions options_;
  std::vector<Action> record_;
  std::size_t recorded_bytes_ = 0;
  std::uint64_t inputs_;  // A hash of the options and of all actions.
  State state_;
  std::shared_ptr<const ProgramOptions> last_program_;
  Moment last_moment_;
  mutable bool has_diverged_ = false;
  mutable std::unique_ptr<Body> body_;  // Null in a copy that has not been used.
};

}  // namespace seedbed::tracer
