// The client of the workload `commands`. All test commands run on its machine, so they share files
// as the processes of one container do. The run tells it when each phase begins. To set up, it runs
// one `first_` command. Under faults, it starts drivers and `anytime_` commands until their time is
// over, and lets them end. In the audit, it runs the final commands.
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <memory>
#include <optional>
#include <vector>

#include "sim/programs/servers/node/host.h"
#include "sim/programs/servers/node/job_output.h"
#include "sim/programs/servers/spec/http_workload.h"
#include "sim/programs/servers/traffic/traffic.h"
#include "sim/workload/client_timers.h"

namespace seedbed::servers {

/// A command may be due to start or to be killed.
struct NextCommand {};

class CommandRunner final
    : public HostProcess<CommandRunner, NextCommand, BeginPhase, detail::Extend, races::StartDriver,
                         races::SendPairs, races::SwitchThreads>,
      public Host {
 public:
  void deploy(const Deployment& deployment);

  void start(Context& ctx, const Recovered&);
  using Host::on;
  void on(Context& ctx, const NextCommand&);
  void on(Context& ctx, const BeginPhase& m);
  /// The drivers go on. With the workload `http`, only its rounds do.
  void on(Context& ctx, const detail::Extend& m);
  void on(Context& ctx, const races::StartDriver&);
  void on(Context& ctx, const races::SendPairs&);

 private:
  using Command = TestCommand;
  using Kind = Command::Kind;
  using Phase = servers::Phase;

  /// A closed loop that starts one of its commands after each pause.
  struct Loop {
    std::vector<const Command*> commands;
    Time due;  // It is `never` while a command of this loop is queued or runs.
    std::uint64_t count = 0;
  };
  struct Invocation {
    const Command* command = nullptr;
    std::optional<std::size_t> loop = {};
    Time planned_at = Time::never();  // If it is set, it stands for the start in random draws.
    OperationId operation = 0;
    Time deadline = {};
    bool is_killed = false;
    JobOutput output = {};
    traffic::Attempt attempt = {};          // The latest one of a round.
    std::optional<std::size_t> fault = {};  // The record of the fault that has changed the round.
    std::optional<OperationId> read = {};   // The request of `verify` that is under way.
  };

  struct PairJob {
    int number = 0;
    RequestPair pair;
    std::size_t earlier_interleavings = 0;
    bool is_cut_short = false;
    JobOutput output = {};
    std::string last_line = {};
  };

  struct CommandTemplate {
    std::uint64_t invocations = 0;
    int job = 0;
    bool is_ready = false;
  };
  /// The jobs of templates are numbered downwards from here, so that they leave no gap in the log.
  static constexpr int kFirstTemplate = -100;

  std::vector<const Command*> commands_of(Kind kind) const;
  bool may_never_end(const Command& command) const;
  void advance(Context& ctx);
  void begin_driving(Context& ctx);
  void enqueue_due_commands(Context& ctx);
  bool may_start(const Command& command) const;
  void stop_own_commands(Context& ctx);
  void begin_checking(Context& ctx);
  void invoke(Context& ctx, Invocation invocation);
  void cancel(Context& ctx, int job);
  Time next_step_at() const;
  Duration pause(Context& ctx, std::size_t loop) const;

  void on_job(Context& ctx, const tracer::JobReport& report) override;
  // command_templates.cpp
  /// Returns the job that can fork for this invocation, or 0.
  int template_for(Context& ctx, const Command& command, const tracer::JobOptions& job);
  void on_template(const tracer::JobReport& report);
  // rounds.cpp
  /// Returns the words of a round, which `repeat_request` may tell to send a request twice.
  std::vector<std::string> words_of_round(Context& ctx, Invocation& round) const;
  void on_attempt(Context& ctx, Invocation& round, const std::string& line) const;
  /// Handles a line of the workload's client, and returns whether it was meant for Seedbed.
  bool on_report(Context& ctx, Invocation& invocation, const std::string& line) const;
  /// Records its server and its refusal, if any, and returns its outcome.
  Completion end_round(Context& ctx, const Invocation& round) const;
  // request_pairs.cpp
  void advance_pairs(Context& ctx);
  void on_pair_job(Context& ctx, const tracer::JobReport& report);

  void on_end(Context& ctx, const Invocation& invocation, int status);
  bool has_exited(Context&) const override { return false; }
  void on_exit(Context&, int) override {}

  std::shared_ptr<const WorkloadConfig> config_;
  Time stops_at_;
  const TestTemplate* template_ = nullptr;  // It lies in `config_`.
  Launch launch_;

  Phase phase_ = Phase::kBoot;
  std::vector<Loop> loops_;
  std::deque<Invocation> planned_;           // Those of the scenario's list, by time.
  std::deque<Invocation> queued_;            // They are due, and start in this order.
  std::map<int, Invocation> running_;        // By the number of their job.
  std::map<Time, std::uint64_t> starts_at_;  // How many commands have started at each time.
  std::map<std::string, CommandTemplate> templates_;  // By the name of the command.
  std::deque<RequestPair> pairs_;                     // They have yet to be sent.
  std::optional<PairJob> pair_job_;
  int last_job_ = 0;
  std::uint64_t drawn_ = 0;  // The starts so far, for `workload.operations`.
  bool has_killed_ = false;
  bool has_begun_audit_ = false;  // The latest command to start was a final one of the user.
  bool is_extended_ = false;
  std::int64_t slowdown_ = 1;  // It multiplies the pauses.
  TimerId timer_;
};

}  // namespace seedbed::servers
