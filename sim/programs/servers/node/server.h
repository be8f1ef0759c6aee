// A node that runs a real server. Like a supervisor, it starts the server again when that exits.
// supervision.cpp starts and stops the server, health_check.cpp runs its health check, and
// administration.cpp runs actions and damages files. cluster_commands.cpp runs the commands that
// concern its cluster.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "sim/programs/servers/node/host.h"
#include "sim/programs/servers/node/job_output.h"

namespace seedbed::servers {

inline constexpr RoleInfo kRoles[] = {{"leader", "leaders", "primary", "primaries"},
                                      {"follower", "followers", "replica", "replicas"},
                                      {"candidate", "candidates"}};

/// Returns the role of this name or its alias, or null.
const RoleInfo* find_role(std::string_view name);

/// Marks in a trace that the fault `sigkill` has killed the server.
struct Terminated {};

/// The server must be available by now.
struct WarmupEnded {};
/// The next attempt of the health check is due, or the present one has taken too long.
struct HealthCheckDue {};
/// A server that is stopping must have exited by now.
struct GracePeriodEnded {};
/// The job of a RunClusterCommand has taken too long.
struct ClusterCommandDue {
  int job = 0;
};
/// A stall of a slow start is over, unless it may go on and other services may call the server.
struct SlowPointEnded {
  bool may_go_on = false;
};

class Server final
    : public HostProcess<Server, Terminate, Terminated, Relaunch, WarmupEnded, HealthCheckDue,
                         GracePeriodEnded, StopGracefully, Upgrade, CheckHealthAgain, StallThread,
                         EndOfStall, RunAction, DamageFile, CountUsage, SlowPointEnded,
                         races::SwitchThreads, RunClusterCommand, ClusterCommandDue>,
      public Host,
      public ObservedProgram {
 public:
  void configure(const Parameters& parameters);
  void deploy(const Deployment& deployment);

  void start(Context& ctx, const Recovered&);
  void leave(Context& ctx) override { kill(ctx); }
  using Host::on;
  void on(Context& ctx, const Terminate&);
  void on(Context&, const Terminated&) {}
  void on(Context& ctx, const Relaunch&);
  void on(Context& ctx, const WarmupEnded&);
  void on(Context& ctx, const HealthCheckDue&);
  void on(Context& ctx, const StopGracefully& m);
  void on(Context& ctx, const GracePeriodEnded&);
  void on(Context& ctx, const Upgrade& m);
  void on(Context& ctx, const CheckHealthAgain&);
  void on(Context& ctx, const StallThread&);
  void on(Context& ctx, const EndOfStall&);
  void on(Context& ctx, const RunAction& m);
  void on(Context& ctx, const DamageFile& m);
  void on(Context& ctx, const RunClusterCommand& m);
  void on(Context& ctx, const ClusterCommandDue& m);
  void on(Context& ctx, const CountUsage&);
  void on(Context& ctx, const SlowPointEnded& m);

  std::vector<std::string> find_files(const World& world, NodeId self,
                                      const std::string& pattern) const override;
  bool is_available(Time now, Duration margin) const override;
  std::string_view role() const override { return is_running() ? role_ : kDown; }
  /// Among several leaders, the one that announced it last counts.
  std::uint64_t epoch() const override { return announced_at_; }
  Observations observations_in(const World& world) const override;
  void describe(auto& d) const { d("running", is_running()); }

 private:
  void on_new_machine(Context& ctx) override;
  bool awaits_dependencies(Context& ctx) const;
  bool delays_start(Context& ctx);
  void slow_boot(Context& ctx, const tracer::Incidents& incidents);
  void record_threads(Context& ctx, const tracer::Incidents& incidents) const;
  void recreate_container(Context& ctx);
  void finish_stop(Context& ctx);
  void on_ready(Context& ctx);
  void begin_health_checks(Context& ctx, const Launch& how);
  void check_health(Context& ctx, const Launch& how);
  void await_next_check(Context& ctx);
  void count_failed_check(Context& ctx);
  void fail_boot(Context& ctx, BootState::Failure failure) const;
  std::string workdir_remark(Context& ctx) const;
  void on_job(Context& ctx, const tracer::JobReport& report) override;
  void on_action(Context& ctx, const tracer::JobReport& report);
  void on_cluster_command(Context& ctx, const tracer::JobReport& report);
  /// Returns how the server would start now. Its jobs get the same variables.
  Launch present_launch(Context& ctx, std::uint64_t seed = 0) const;
  void exit_outside_cluster(Context& ctx, int status) const;
  void on_log(Context& ctx, std::string_view line) override;
  void on_incidents(Context& ctx, const tracer::Incidents& incidents) override;
  void on_packet(Context& ctx, const ip::Packet& packet) override;
  void on_request(Context& ctx, const ip::Segment& segment) override;
  void on_exit(Context& ctx, int status) override;
  void end_test(Context& ctx, int status);
  bool is_job(const ServerRecord& record) const;
  /// Describes an end at the present time.
  ServerExit exit_now(Context& ctx, std::string how) const;
  bool cannot_start(Context& ctx) const;

  /// Each is a part of a log line, and the role that it announces.
  std::vector<std::pair<std::string, std::string_view>> announcements_;
  std::string_view role_;
  std::uint64_t announced_at_ = 0;  // In milliseconds of true time.

  ServiceSpec service_;
  Time must_be_available_at_;
  Time started_at_;
  bool has_completed_ = false;
  bool was_stopped_ = false;  // A graceful stop has ended since the latest start.
  bool is_checked_ = false;   // The latest start has a health check.

  /// It exists from each start of the server, and from the audit, until the check passes.
  struct PendingHealthCheck {
    tracer::JobOptions job;
    Duration pause = {};            // Before the latest attempt.
    bool follows_schedule = false;  // Then the next three apply, on the boot's clock.
    Time began_at = {}, attempted_at = {};
    std::uint32_t failures = 0;
    bool is_running = false, has_timed_out = false;
    JobOutput output = {};
  };
  std::optional<PendingHealthCheck> health_check_;
  TimerId health_timer_;
  int last_job_ = 0;

  struct PendingAction {
    std::string name;
    JobOutput output = {};
  };
  std::map<int, PendingAction> actions_;  // By the number of their job, since the latest start.

  struct PendingCommand {
    RunClusterCommand command;
    JobOutput output = {};
    std::string view = {};  // All that it has printed, unless that exceeds the limit.
    bool has_timed_out = false;
  };
  std::map<int, PendingCommand> commands_;  // Likewise.

  /// It exists from the stop signal until the exit.
  struct PendingStop {
    Time signalled_at;
    TimerId grace_period;
    bool is_followed_by_start = false;
  };
  std::optional<PendingStop> stop_;

  /// See slow_start.cpp.
  struct SlowStart {
    Duration left;  // For long stalls.
    std::set<std::string> seen = {};
    std::string point = {};  // The one at which a thread is stalled, or "".
  };
  std::optional<SlowStart> slow_start_;
};

}  // namespace seedbed::servers
