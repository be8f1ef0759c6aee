// A node that runs a real server. Like a supervisor, it starts the server again when that exits.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "protocols/servers/host.h"

namespace seedbed::servers {

inline constexpr RoleInfo kRoles[] = {{"leader", "leaders", "primary", "primaries"},
                                      {"follower", "followers", "replica", "replicas"},
                                      {"candidate", "candidates"}};

/// Returns the role of this name or its alias, or null.
const RoleInfo* find_role(std::string_view name);

/// Marks in a trace that the fault `terminate` has killed the server.
struct Terminated {};

/// The server's health check must have passed by now.
struct WarmupEnded {};

class Server final : public HostProcess<Server, Terminate, Terminated, Relaunch, WarmupEnded>,
                     public Host,
                     public ObservedProgram {
 public:
  void configure(const Parameters& parameters);

  void start(Context& ctx, const Recovered&);
  void leave(Context& ctx) override { kill(ctx); }
  using Host::on;
  void on(Context& ctx, const Terminate&);
  void on(Context&, const Terminated&) {}
  void on(Context& ctx, const Relaunch&);
  void on(Context& ctx, const WarmupEnded&);

  std::string_view role() const override { return is_running() ? role_ : kDown; }
  /// Among several leaders, the one that announced it last counts.
  std::uint64_t epoch() const override { return announced_at_; }
  Observations observations_in(const World& world) const override;
  void describe(auto& d) const { d("running", is_running()); }

 private:
  void on_new_machine(Context& ctx) override;
  void on_ready(Context& ctx);
  void note_health_check(std::string_view line);
  std::string health_check_text() const;
  void on_log(Context& ctx, std::string_view line) override;
  void on_incidents(Context& ctx, const external::Incidents& incidents) override;
  void on_packet(Context& ctx, const ip::Packet& packet) override;
  void on_exit(Context& ctx, int status) override;
  /// Describes an end at the present time.
  ServerExit exit_now(Context& ctx, std::string how) const;
  bool cannot_start(Context& ctx) const;

  /// Each is a part of a log line, and the role that it announces.
  std::vector<std::pair<std::string, std::string_view>> announcements_;
  std::string_view role_;
  std::uint64_t announced_at_ = 0;  // In milliseconds of true time.
  std::string health_code_;         // Of the last health check that failed, if any.
  programs::LogExcerpt health_output_;
};

}  // namespace seedbed::servers
