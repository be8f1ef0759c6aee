#include "sim/programs/servers/node/server.h"

#include <fmt/format.h>
#include <sys/wait.h>

#include <algorithm>
#include <csignal>
#include <span>

#include "sim/base/hash.h"
#include "sim/programs/os/point_template.h"
#include "sim/programs/servers/node/launch.h"
#include "sim/programs/tracer/installation.h"

namespace seedbed::servers {

/// The scenario reader turns a command with shell syntax into `sh -c SCRIPT sh FILE...`.
static std::string_view shell_remark(CommandLine command) {
  const std::vector<std::string>& words = command.words();
  if (words.size() < 4 || words[1] != "-c" || words[3] != "sh") return "";
  return "; its command has shell syntax and ran in /bin/sh, which a list of words would avoid";
}

const RoleInfo* find_role(std::string_view name) {
  for (const RoleInfo& role : kRoles) {
    if (!name.empty() && (role.name == name || role.also == name)) return &role;
  }
  return nullptr;
}

void Server::configure(const Parameters& parameters) {
  constexpr std::string_view kOr = " | ";
  Host::configure(parameters);
  for (const auto& [name, alternatives] : parameters.roles.entries()) {
    for (std::string_view rest = alternatives; !rest.empty();) {
      const std::string_view text = rest.substr(0, rest.find(kOr));
      if (!text.empty()) announcements_.emplace_back(text, find_role(name)->name);
      rest.remove_prefix(std::min(text.size() + kOr.size(), rest.size()));
    }
  }
}

void Server::on_new_machine(Context& ctx) {
  if (!service_.install) return;
  const Launch how = installation_of(parameters_, cluster_, ctx.self());
  const std::string subject = "the command `install` on " + cluster_.name_of(ctx.self());
  std::shared_ptr<const tracer::Installation> done;
  try {
    done = tracer::install(ProgramNode(ctx).completed(how.machine), how.program);
  } catch (const os::NotTraceable& reason) {
    throw CannotRun(nodes::refusal_text(reason));
  } catch (const os::ProgramFailed& failed) {
    throw CannotRun(fmt::format("{} {}", subject, failed.what()));
  }
  nodes::observe(server_journal(ctx).observations, ctx.self(), done->nondeterminism,
                 done->incidents);
  for (const std::string& line : done->log) {
    ctx.after({}, programs::Said{"install: " + nodes::printable(line, kLongestLogLine)});
  }
  record_installation(ctx, done->sdk_output);
  if (done->disk != nullptr) return ProgramNode(ctx)->load_disk(done->disk);
  nodes::LogExcerpt log;
  for (const std::string& line : done->log) log.add({line});
  throw CannotRun(fmt::format("{} {}{}{}", subject, nodes::exit_text(done->status), own_gaps(ctx),
                              quoted_log(log.lines())));
}

Observations Server::observations_in(const World& world) const {
  return server_journal(world).observations;
}

/// A line that the load does not cause shows that a server has noticed something.
static void count_reaction(ClusterRecord& record, std::string_view line, Time now) {
  constexpr std::size_t kMostKinds = 2'000;
  constexpr Duration kRare = 5_s;
  if (!record.kinds_of_lines || record.kinds_of_lines->size() == kMostKinds) return;
  const auto [kind, is_new] =
      record.kinds_of_lines->try_emplace(hash_text(os::point_template(line)), now);
  record.reactions += is_new || now - std::exchange(kind->second, now) > kRare;
}

void Server::on_log(Context& ctx, std::string_view line) {
  count_reaction(server_journal(ctx).cluster, line, ctx.true_now());
  for (const std::string& symptom : parameters_.symptoms.words()) {
    if (line.contains(symptom) || nodes::shape_of_line(line) == symptom)
      server_journal(ctx).tests.symptoms.insert(symptom);
  }
  for (const auto& [text, role] : announcements_) {
    if (!line.contains(text)) continue;
    role_ = role;
    if (role == kRoles[0].name) server_journal(ctx).cluster.leaders[ctx.true_now()] = ctx.self();
    announced_at_ = static_cast<std::uint64_t>(ctx.true_now().count() / (1_ms).count());
    return;
  }
}

ServerExit Server::exit_now(Context& ctx, std::string how) const {
  const ServerRecord& record = server_journal(ctx).of(ctx.self());
  return {.at = ctx.true_now(),
          .started_at = record.started_at,
          .start = record.starts,
          .how = std::move(how),
          .log = log_excerpt(),
          .problems = latest_problems()};
}

void Server::on_incidents(Context& ctx, const tracer::Incidents& incidents) {
  Host::on_incidents(ctx, incidents);
  if (!incidents.point.empty())
    ctx.after({}, programs::Reached{{incidents.point, incidents.point + incidents.stack}});
  ServerRecord& record = server_journal(ctx).of(ctx.self());
  record.longest_timeout = std::max(record.longest_timeout, Duration(incidents.longest_timeout));
  if (incidents.has_met_disk_fault) record.disk_errors.push_back(ctx.true_now());
  for (const std::uint16_t port : incidents.listening_ports)
    record.first_listen.try_emplace(port, ctx.true_now());
  slow_boot(ctx, incidents);
  record_threads(ctx, incidents);
  if (cluster_.runs_commands &&
      incidents.datagram_senders.contains(cluster_.ip_of({cluster_.servers + 1}))) {
    ServerJournal& journal = server_journal(ctx);
    record.last_accept = ctx.true_now();
    journal.tests.has_driver_reached_a_service |= journal.phases.told == Phase::kFaults;
  }
  if (incidents.usage) {
    record.threads = incidents.usage->threads;
    record.descriptors = {{kNobody, incidents.usage->other_descriptors}};
    for (const auto& [address, count] : incidents.usage->sockets)
      record.descriptors[cluster_.find(address).value_or(Address{}).node] += count;
  }
  for (const auto& [signal, is_child] : incidents.fatal_signals) {
    const std::string how =
        signal == 0 ? "ended with a report of its sanitizer" : nodes::death_by(signal);
    record.fatal_signals.push_back(
        exit_now(ctx, (is_child ? "had a child process that " : "") + how));
    record.fatal_signals.back().is_abort = signal == SIGABRT;
  }
}

void Server::on(Context& ctx, const CountUsage&) {
  if (!is_running()) return;
  ProgramNode(ctx)->count_usage();
  run(ctx);
}

void Server::on_packet(Context& ctx, const ip::Packet& packet) {
  const auto peer = cluster_.find(ip::destination_of(packet).address);
  if (!peer) return;
  ServerRecord& record = server_journal(ctx).of(ctx.self());
  const bool has_data =
      std::visit([](const auto& content) { return !content.bytes.empty(); }, packet);
  const ip::Segment* const segment = std::get_if<ip::Segment>(&packet);
  const auto is = [&](ip::Segment::Kind kind) { return segment && segment->kind == kind; };
  record.has_accepted |= is(ip::Segment::Kind::kAccept);
  if (peer->node.value <= cluster_.servers) {
    record.has_called_peers |= has_data || is(ip::Segment::Kind::kOpen);
    return;
  }
  if (has_data) record.last_response = ctx.true_now();
  if (is(ip::Segment::Kind::kAccept)) record.last_accept = ctx.true_now();
  ServerJournal& journal = server_journal(ctx);
  journal.tests.has_driver_reached_a_service |=
      journal.phases.told == Phase::kFaults && (has_data || is(ip::Segment::Kind::kAccept));
  // A server that only collects data responds by closing the connection.
  if (has_data || is(ip::Segment::Kind::kClose)) record.unanswered.clear();
}

void Server::on_request(Context& ctx, const ip::Segment& segment) {
  if (!cluster_.runs_commands || segment.is_retransmission) return;
  server_journal(ctx).of(ctx.self()).unanswered.emplace(segment.connection, ctx.true_now());
}

/// A server may exit until a peer is up. So one that has called a peer counts only if all servers
/// fail to start, and any other one only after the warm-up.
bool Server::cannot_start(Context& ctx) const {
  constexpr std::uint64_t kEnoughStarts = 3;
  const Duration start_time = std::max(parameters_.warmup, 1_s);
  const auto has_never_started = [&](const ServerRecord& record) {
    const auto is_early = [&](const ServerExit& e) { return e.at - e.started_at <= start_time; };
    return record.starts >= kEnoughStarts && record.exits.size() == record.starts &&
           std::ranges::all_of(record.exits, is_early) && !record.last_response &&
           record.fatal_signals.empty();
  };
  const ServerJournal& journal = server_journal(ctx);
  const ServerRecord& own = journal.of(ctx.self());
  if (!has_never_started(own) || own.exits.front().at > Time{} + parameters_.warmup) return false;
  return std::ranges::all_of(std::span(journal.servers).first(cluster_.nodes), has_never_started) ||
         (!own.has_called_peers && ctx.true_now() >= Time{} + parameters_.warmup);
}

std::string Server::workdir_remark(Context& ctx) const {
  if (service_.workdir || service_.container || server_journal(ctx).of(ctx.self()).exits.empty())
    return "";
  const std::string path = relative_project_path(launch_of(parameters_, cluster_, ctx.self(), 0));
  if (path.empty()) return "";
  return fmt::format("; it runs in /data, so it may need `workdir: /project` to find {}", path);
}

/// A service that has been healthy or has served must not end, unless another one waits for that.
bool Server::is_job(const ServerRecord& record) const {
  if (service_.restart == RestartPolicy::kAlways) return false;
  if (cluster_.application->awaiting(service_.name, Dependency::Condition::kCompleted)) return true;
  return !record.has_been_ready && !record.has_accepted && !record.last_response;
}

void Server::on_exit(Context& ctx, int status) {
  health_check_.reset();
  kill(ctx);
  // A test that a fault has stopped has not ended, whatever its exit code is.
  if (parameters_.test && !stop_) return end_test(ctx, status);
  ServerRecord& record = server_journal(ctx).of(ctx.self());
  if (stop_) {
    remark(ctx, "the server " + nodes::exit_text(status));
    // Some handlers end by raising the signal again.
    record.dies_of_stop_signal |= WIFSIGNALED(status) && WTERMSIG(status) == service_.stop_signal &&
                                  ctx.true_now() == stop_->signalled_at;
    return finish_stop(ctx);
  }
  if (!ctx.has_joined(ctx.self())) return exit_outside_cluster(ctx, status);
  if (status == 0 && is_job(record)) {
    remark(ctx, "the job has completed");
    has_completed_ = record.has_completed = true;
    return on_ready(ctx);
  }
  ctx.count("server_exits");
  record.exits.push_back(exit_now(ctx, nodes::exit_text(status)));
  // These are the shell's codes for a program that is missing or not executable.
  const bool is_missing =
      WIFEXITED(status) && (WEXITSTATUS(status) == 126 || WEXITSTATUS(status) == 127);
  record.has_given_up =
      service_.restart == RestartPolicy::kNo ||
      (service_.restart == RestartPolicy::kOnFailure && status == 0) ||
      (service_.restart_limit > 0 && record.exits.size() > service_.restart_limit);
  const bool is_early = ctx.true_now() == Time{} + parameters_.warmup || is_booting(ctx);
  if (((is_missing || record.has_given_up) && is_early) || cannot_start(ctx)) {
    const ServerExit& last = record.exits.back();
    std::string message = fmt::format(
        "the server on {} cannot start: it {}{}{}{}{}{}", cluster_.name_of(ctx.self()), last.how,
        record.starts == 1 ? "" : fmt::format(" at each of {} attempts", record.starts),
        shell_remark(service_.command), workdir_remark(ctx), own_gaps(ctx), quoted_log(last.log));
    if (is_missing) throw CannotRun(message);
    fail_boot(ctx, {.shape = "a service does not start",
                    .message = std::move(message),
                    .is_final = record.has_given_up});
  }
  if (!record.has_given_up) ctx.after(parameters_.restart, Relaunch{});
}

}  // namespace seedbed::servers
