// What happened to each real server during a run. The servers and adapters write it, and the checks
// read it. It is part of the world, so it survives a lost disk, and a copy of a run has its own.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "sim/programs/servers/faults/supervisor.h"
#include "sim/programs/servers/node/calendar.h"
#include "sim/programs/servers/node/cluster_record.h"
#include "sim/programs/servers/node/leak_record.h"
#include "sim/programs/servers/node/test_record.h"
#include "sim/programs/servers/races/race_record.h"
#include "sim/programs/servers/traffic/traffic.h"
#include "sim/protocol/observations.h"
#include "sim/world/context.h"

namespace seedbed {

/// The end of a server, or of one of its processes, that no fault caused.
struct ServerExit {
  Time at;
  Time started_at;
  std::uint64_t start = 0;         // The number of the server's start that it followed, from 1.
  bool is_abort = false;           // The signal was SIGABRT, with which a program stops itself.
  std::string how;                 // "died of SIGSEGV".
  std::vector<std::string> log;    // An excerpt from the end of the log.
  std::set<std::string> problems;  // See LogExcerpt::problems.
};

struct ServerRecord {
  std::uint64_t starts = 0;
  Time started_at;
  Time stopped_at;                // When its latest graceful stop was over.
  bool is_start_delayed = false;  // By `with.slow_start`. For the others, it has then started.
  Time boot_deadline;             // On the boot's clock. It is set at the first start.
  Duration start_period;          // That of its health check.
  bool is_ready = false;          // Its health check has passed since the latest start.
  Time unready_at;                // When the latest check began that failed before that.
  std::vector<ServerExit> exits;
  std::vector<ServerExit> fatal_signals;  // A signal that ends the server is an exit, too.
  std::vector<Time> disk_errors;          // When a call has met a fault of the disk, in order.
  Duration longest_timeout;               // See tracer::Incidents.
  std::uint64_t requests = 0;
  std::uint64_t served = 0;
  std::optional<Time> first_served, last_served;
  std::optional<Time> last_response;  // When it last sent any data to a client.
  std::optional<Time> last_accept;    // When it last took a client's connection or datagram.
  /// By connection, when a test command first sent data to which it has not responded.
  std::map<std::uint64_t, Time> unanswered;
  std::map<std::uint16_t, Time> first_listen;  // By port.
  bool has_accepted = false;                   // It has accepted a connection from another node.
  bool has_called_peers = false;               // It has tried to reach another node.
  bool has_been_ready = false;                 // Its health check has passed after some start.
  bool has_completed = false;                  // It is a job that has exited with code 0.
  bool has_given_up = false;                   // It has failed, and its policy rules out a restart.
  std::uint64_t forced_stops = 0;    // How often it was killed at the end of a grace period.
  bool dies_of_stop_signal = false;  // It has had no handler for that signal.
  /// Describes its health check from each start or audit until that passes, and is otherwise empty.
  std::string pending_health_check;
  std::vector<servers::Upgrade> upgrades;  // The later ones take precedence.
  bool is_being_deployed = false;          // Its next start is part of a rolling restart.
  std::string lost_in_deployment;          // The files of its container that one has discarded.
  std::string image, image_id;
  /// What it held at the latest CountUsage. Descriptors are listed by the other end, or by nobody.
  std::map<NodeId, std::int64_t> descriptors;
  std::int64_t threads = 0;
  Duration charged;  // The most simulated time that one of its programs has spent on computing.
  bool has_threads = false;  // See tracer::Incidents.

  /// Whether the latest start has ended in an exit.
  bool has_exited() const { return !exits.empty() && exits.back().start == starts; }
};

/// sim/programs/servers/audit/boot.h describes how the boot of an application ends.
struct BootState {
  struct Failure {
    NodeId node;
    std::string shape, message;
    bool is_final = false;  // Waiting cannot help.
  };
  std::optional<Failure> failure;  // The run has yet to learn of it.
  std::optional<Time> fails_at;    // It is set once the services have started with another seed.
  Duration setup_timeout;          // It is zero unless the boot waits for `setup_complete`.
  bool has_long_waits = false;     // A health check has a schedule, or there is a `setup_timeout`.
  Duration gained;                 // How far the programs' clocks have been moved ahead.
  /// After a slow start, the other services get this long to retry. Until then, on the boot's
  /// clock, the boot does not end, and no deadline or limit of a health check applies.
  static constexpr Duration kTimeAfterSlowStart = 20_s;
  Time slow_until;

  bool is_slow(Time now) const { return clock(now) < slow_until; }
  /// Converts a true time to the boot's clock, which includes the time that was gained.
  Time clock(Time now) const { return now + gained; }
};

/// sim/programs/servers/audit/episodes.h describes it.
struct EpisodeState {
  enum class Stage : std::uint8_t { kNotBegun, kStriking, kEnding, kWaiting, kAudit, kOver };
  Stage stage = Stage::kNotBegun;
  std::uint32_t number = 0;
  std::size_t step = 0;          // The entry of the plan that may fire.
  std::size_t first_record = 0;  // Of the episode's faults.
  Time since, wakes_at;          // The first is when the step or the recovery began.
  std::size_t completions = 0;   // How many of the history's it has looked at.
  std::uint32_t successes = 0;   // During the recovery.
  std::vector<NodeId> subjects;  // Those of the last step, if the latest episode got that far.
  Time least_end;  // The load of a written scenario goes on until then, after its last episode.
  std::uint32_t passed = 0;  // The latest episode that has passed an audit of its own.
  std::uint32_t last = 0;    // If it is set, this is a control run, which omits the later episodes.
  /// See sim/programs/servers/audit/early_audit.h.
  struct EarlyAudit {
    std::optional<Time> reads_at = {};
    bool is_over = false;
  } early;
  bool is_brief = false;  // See sim/programs/servers/audit/episode_audits.h.
};

/// Only the owner of the phases changes this.
struct PhaseState {
  servers::Phase phase = {}, told = {};  // The second is what the test commands know.
  Time wakes_at = {};
  Time drivers_stop = Time::never();           // It is `never` again once they have.
  Time faults_began_at;                        // The end of the set-up.
  Time resumed_at;                             // When that phase last began again after an audit.
  std::optional<Time> health_checked_at = {};  // When the health checks began to run again.
  /// When the servers were available after the faults, or the wait for that was over.
  std::optional<Time> back_at = {};
  std::uint64_t digest_at_audit = 0;
  bool is_control = false;  // The run is one of sim/programs/servers/audit/control_runs.h.
};

struct ServerJournal {
  std::vector<ServerRecord> servers;  // The initial servers and the spares, in order.
  bool is_single_test = false;        // See `with.test`.
  bool has_brief_audits = false;
  bool ends_early = false, audits_episodes = false, is_audit_repeatable = true;
  bool is_audit_harmless = false;  // The scenario says so, so no pilot run has to try it.
  std::optional<Time> ready_at;    // When all health checks had passed.
  std::map<std::string, std::uint64_t> adapter_errors;  // How often each of the first few occurred.
  Observations observations;                            // They include those of the adapters.
  servers::TestRecord tests;
  PhaseState phases;
  BootState boot;
  EpisodeState episodes;
  servers::ClusterRecord cluster;
  servers::LeakRecord leaks;
  races::RaceRecord races;
  servers::Calendar calendar;
  std::optional<Time> available_at;                // When the boot was over.
  std::optional<Time> setup_completed_at;          // When a server first said so through an SDK.
  Time stops_ended_at;                             // When the latest graceful stop was over.
  Time request_struck_at;                          // When a fault last met its request.
  std::set<std::pair<NodeId, NodeId>> links;       // The first has sent a packet to the second.
  std::string shared_volumes;                      // Their real folder.
  std::optional<std::uint64_t> authority;          // The seed of the run's certificate authority.
  std::map<std::string, NodeId> unresolved_names;  // The first few, each with a node that asked.
  std::set<std::pair<NodeId, NodeId>> failed_handshakes;  // The caller and the stub.

  /// Copies of a journal share it until one of them changes it.
  std::shared_ptr<traffic::Traffic> shared_traffic = std::make_shared<traffic::Traffic>();

  traffic::Traffic& own_traffic() {
    if (shared_traffic.use_count() > 1)
      shared_traffic = std::make_shared<traffic::Traffic>(*shared_traffic);
    return *shared_traffic;
  }
  ServerRecord& of(NodeId server) { return servers.at(server.value - 1); }
  const ServerRecord& of(NodeId server) const { return servers.at(server.value - 1); }
};

namespace servers {
/// Tells a server to run its health check until it passes once more.
struct CheckHealthAgain {};
}  // namespace servers

/// Both require a run of real servers.
inline ServerJournal& server_journal(Context& ctx) {
  auto& journal = ctx.history().shared<ServerJournal>();
  journal.servers.resize(ctx.most_servers());
  return journal;
}
inline ServerJournal server_journal(const World& world) {
  History history = world.history();
  auto journal = std::move(history.shared<ServerJournal>());
  journal.servers.resize(world.servers());
  return journal;
}

/// Returns "; its log ends with:" and one indented line for each of `log`, or "" if that is empty.
inline std::string quoted_log(const std::vector<std::string>& log) {
  std::string text = log.empty() ? "" : "; its log ends with:";
  for (const std::string& line : log) text += "\n    " + line;
  return text;
}

}  // namespace seedbed
