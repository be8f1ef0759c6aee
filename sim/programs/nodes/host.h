// The base of every process that runs a real program. It gives the program its turns, and after
// each one handles its traffic, its log, its next wake-up and its exit. The process models the
// kernel, so it lives on when the program is killed or exits.
//
// A derived process lists Wake, WallClockJumped, ProgramSynced, SyncFailed and Said, and has
// `using Host::on`.
#pragma once

#include <cstddef>
#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/programs/nodes/log.h"
#include "sim/programs/nodes/program_node.h"
#include "sim/protocol/observations.h"
#include "sim/world/clock_jump.h"

namespace seedbed::nodes {

/// The program's next timer is due.
struct Wake {};

class Host {
 public:
  void on(Context& ctx, const Wake&) { run(ctx); }
  void on(Context& ctx, const WallClockJumped&) { run(ctx); }
  void on(Context& ctx, const ProgramSynced& synced);
  void on(Context& ctx, const SyncFailed& failed);
  void on(Context&, const programs::Said&) {}

  /// Returns the lines of the latest program's log that best explain a failure.
  std::vector<std::string> log_excerpt() const { return log_.lines(); }
  const std::set<std::string>& latest_problems() const { return log_.problems(); }

 protected:
  /// Longer lines of the log are truncated to this number of bytes.
  explicit Host(std::size_t longest_log_line) : longest_log_line_(longest_log_line) {}
  Host(const Host&) = default;
  Host& operator=(const Host&) = default;
  ~Host() = default;

  /// Starts the program, after killing the one that is running.
  void launch(Context& ctx, const tracer::MachineOptions& machine,
              const tracer::ProgramOptions& program);
  /// Kills the program. Its peers see its connections close.
  void kill(Context& ctx);
  /// Lets the program run until it is idle.
  void run(Context& ctx);
  /// Each of these runs the program afterwards. See tracer::RunningProgram.
  void send_signal(Context& ctx, int signal);
  void start_job(Context& ctx, const tracer::JobOptions& job);
  void kill_job(Context& ctx, int number);

  /// Whether the program was launched, and has not been killed since.
  bool is_running() const { return is_running_; }
  /// Returns `gaps_remark` for this node.
  std::string own_gaps(Context& ctx) const;

  /// Returns the record that all hosts of the run share.
  virtual Observations& observations(Context& ctx) const = 0;
  virtual SkippedTime skipped_time(Context&) const { return {}; }
  /// Whether syncs complete at once, without the simulated disk.
  virtual bool has_instant_syncs(Context&) const { return false; }
  /// Throws CannotRun if the failure lies in the scenario or this machine. Any other failure is a
  /// violation.
  virtual void check_setup(Context& ctx, const os::ProgramFailed& failed, bool is_launch) const = 0;

  // These are called after a turn, in this order. After a turn that throws, only `on_log`,
  // `on_sdk_output` and `on_incidents` are.

  virtual void on_launch(Context&) {}
  /// Sends what the program has for other nodes.
  virtual void send_traffic(Context& ctx) = 0;
  virtual void on_log(Context&, std::string_view /*line*/) {}
  virtual void on_sdk_output(Context&, std::string_view /*bytes*/) {}
  virtual void on_incidents(Context&, const tracer::Incidents&) {}
  /// It must not give the program another turn.
  virtual void on_job(Context&, const tracer::JobReport&) {}
  /// Receives each line of standard output that `send_traffic` has not taken.
  virtual void on_output(Context&, const std::string& /*line*/) {}
  virtual bool has_exited(Context& ctx) const { return !ProgramNode(ctx)->alive(); }
  /// The program has ended by itself with this waitpid status. This must throw or call `kill`.
  virtual void on_exit(Context& ctx, int status) = 0;

 private:
  void take_turn(Context& ctx, const std::function<void(ProgramNode)>& step,
                 bool is_launch = false);
  void record_turn(Context& ctx);
  void handle_output(Context& ctx);

  std::size_t longest_log_line_;
  bool is_running_ = false;
  ProgramTimer wake_;
  LogExcerpt log_;
  Time logged_at_;
};

/// Records a node's gaps and changes to the host, and a reason why its replay may differ unless
/// that is empty.
void observe(Observations& seen, NodeId node, const std::string& nondeterminism,
             const tracer::Incidents& incidents);

/// Returns a run's notes on whether it can be replayed, and on refused connections. `reachable`
/// says what the programs of this protocol can connect to.
std::vector<std::string> notes_on(const Observations& observations, std::string_view reachable);

/// Says why this machine runs no program. Without the tracer, nothing would protect the host.
std::string refusal_text(const os::NotTraceable& reason);

/// "SIGSEGV", or "signal 40".
std::string signal_name(int signal);
/// "died of SIGSEGV".
std::string death_by(int signal);
/// Describes a waitpid status: "exited with code 1".
std::string exit_text(int status);

}  // namespace seedbed::nodes
