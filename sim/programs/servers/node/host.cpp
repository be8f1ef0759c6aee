#include "sim/programs/servers/node/host.h"

#include <fmt/format.h>

#include "sim/base/os/scratch.h"
#include "sim/programs/servers/image/container.h"
#include "sim/workload/workload.h"

namespace seedbed::servers {

void Host::deploy(const Deployment& deployment) {
  cluster_ = {deployment.nodes, deployment.servers, deployment.clients,
              parameters_.addresses == Addresses::kPrivate};
  cluster_.runs_commands = deployment.workload && deployment.workload->kind->runs_commands;
  cluster_.watches_logs =
      deployment.watches_logs || deployment.application || cluster_.runs_commands;
  cluster_.watches_points = deployment.watches_points;
  cluster_.application =
      std::make_shared<const Application>(application_of(parameters_, deployment));
  try {
    cluster_.application = with_images(cluster_.application);
  } catch (const CannotRun& refused) {
    image_error_ = refused.what();
  }
  if (deployment.workload == nullptr || deployment.workload->kind != &kBankWorkload) return;
  cluster_.accounts = deployment.workload->keys;
  cluster_.bank = deployment.workload->bank;
}

// --- The program

void Host::power_on(Context& ctx, tracer::MachineOptions machine) {
  if (machine.root.has_shared_volume()) {
    std::string& folder = server_journal(ctx).shared_volumes;
    if (folder.empty()) folder = os::new_name("volumes");
    machine.root.shared = folder;
  }
  std::optional<std::uint64_t>& authority = server_journal(ctx).authority;
  if (!authority && !machine.tls.servers.empty()) authority = ctx.draw("authority", 0);
  machine.tls.authority = authority.value_or(0);
  if (ProgramNode(ctx).power_on(std::move(machine))) on_new_machine(ctx);
}

void Host::launch(Context& ctx, const Launch& how) {
  power_on(ctx, how.machine);
  launched_at_ = ctx.true_now();
  tracer::ProgramOptions program = how.program;
  program.holds = present_holds(ctx);
  nodes::Host::launch(ctx, how.machine, program);
}

void Host::remark(Context& ctx, std::string_view text) {
  ctx.after({}, programs::Said{"seedbed: " + nodes::printable(text, kLongestLogLine)});
}

void Host::skip_warmup(Context& ctx) const {
  ServerJournal& journal = server_journal(ctx);
  const Duration rest = Time{} + parameters_.warmup - ctx.true_now();
  if (journal.ready_at || rest <= Duration{} || parameters_.slow_start) return;
  journal.ready_at = ctx.true_now();
  journal.calendar.skipped_warmup = rest;
}

SkippedTime Host::skipped_time(Context& ctx) const {
  const ServerJournal& journal = server_journal(ctx);
  const bool is_server = ctx.self().value <= cluster_.servers;
  return {journal.ready_at.value_or(Time{}), journal.calendar.skipped_warmup,
          journal.boot.gained + (is_server ? journal.calendar.skipped : Duration{})};
}

bool Host::is_booting(Context& ctx) const {
  return ctx.true_now() < Time{} + parameters_.warmup ||
         (cluster_.application->is_awaited && !server_journal(ctx).available_at);
}

bool Host::has_instant_syncs(Context& ctx) const {
  if (is_booting(ctx)) return parameters_.instant_warmup_syncs;
  if (!parameters_.instant_recovery_syncs || ctx.self().value > cluster_.servers) return false;
  // A recovery may sync thousands of files. A member of a cluster may work without serving anyone.
  const ServerRecord& record = server_journal(ctx).of(ctx.self());
  if (record.starts <= 1 || ctx.true_now() < record.started_at + 1_s) return false;
  if (record.has_been_ready) return !record.is_ready;
  if (cluster_.servers > 1) return false;
  if (!cluster_.runs_commands) return record.last_served < record.started_at;
  return record.last_response && record.last_response < record.started_at;
}

Observations& Host::observations(Context& ctx) const { return server_journal(ctx).observations; }

void Host::check_setup(Context& ctx, const os::ProgramFailed& failed, bool) const {
  if (ctx.true_now() != Time{}) return;
  throw CannotRun(
      fmt::format("the program {}{}{}", failed.what(), own_gaps(ctx), quoted_log(log_excerpt())));
}

bool Host::has_exited(Context& ctx) const {
  ProgramNode node(ctx);
  if (!cluster_.service_of(ctx.self()).may_daemonize || parameters_.test)
    return node->ended().has_value();
  return !node->alive() || node->ended().value_or(0) != 0;
}

// --- The network

void Host::note_unreached(Context& ctx, const tracer::NetworkFailures& failures) const {
  constexpr std::size_t kMostNames = 20;
  for (const std::string& name : failures.names) {
    auto& names = server_journal(ctx).unresolved_names;
    if (names.size() < kMostNames) names.emplace(nodes::printable(name, 253), ctx.self());
  }
  for (const std::uint32_t stub : failures.handshakes)
    server_journal(ctx).failed_handshakes.emplace(ctx.self(), cluster_.find(stub).value().node);
}

void Host::send_traffic(Context& ctx) {
  constexpr Duration kRefusal = 20_us;  // For a segment that does not get far.
  using enum Connections::Action;
  for (ip::Packet& packet : ProgramNode(ctx)->take_packets()) {
    ip::Segment* const segment = std::get_if<ip::Segment>(&packet);
    if (segment != nullptr) server_journal(ctx).own_traffic().forge_reply(*segment);
    if (segment != nullptr && segment->is_retransmission) ctx.count("retransmissions");
    else on_packet(ctx, packet);
    const std::optional<Address> peer = cluster_.find(ip::destination_of(packet).address);
    if (peer && peer->node != ctx.self())
      server_journal(ctx).links.insert({ctx.self(), peer->node});
    Connections::Action action = peer ? kForward : kDiscard;
    if (segment != nullptr && peer) action = connections_.filter(*segment, peer->node, true);
    if (segment != nullptr && !peer && segment->kind == ip::Segment::Kind::kOpen) {
      action = kRespondWithReset;
    }
    if (segment != nullptr && peer && !lets_pass(ctx, *segment, *peer, true)) continue;
    if (action == kForward) {
      std::visit([&](auto& content) { ctx.send_unsynced(*peer, std::move(content)); }, packet);
    } else if (action == kRespondWithReset) {
      ctx.after(kRefusal, ip::response_to(*segment, ip::Segment::Kind::kReset));
    }
  }
}

void Host::on(Context& ctx, const Envelope&, const ip::Segment& segment) {
  using enum Connections::Action;
  const std::optional<Address> peer = cluster_.find(segment.from.address);
  const auto action = peer ? connections_.filter(segment, peer->node, false) : kForward;
  if (action == kRespondWithReset) {
    ctx.send_unsynced(*peer, ip::response_to(segment, ip::Segment::Kind::kReset));
  }
  if (action == kAcknowledge) acknowledge(ctx, segment, *peer);
  if (action == kRepeatResponse)
    send_and_close(ctx, connections_.response(segment.connection), *peer);
  if (action != kForward || (peer && !lets_pass(ctx, segment, *peer, false))) return;
  if (peer && peer->node.value > cluster_.servers && !segment.bytes.empty())
    on_request(ctx, segment);
  if (!segment.bytes.empty()) last_data_at_ = ctx.true_now();
  ProgramNode(ctx)->deliver(segment);
  process_input(ctx);
}

void Host::on(Context& ctx, const Envelope&, const ip::Datagram& datagram) {
  if (!datagram.bytes.empty()) last_data_at_ = ctx.true_now();
  ProgramNode(ctx)->deliver(datagram);
  process_input(ctx);
}

/// A busy server finds several requests waiting, so its threads handle them concurrently.
void Host::process_input(Context& ctx) {
  const bool is_serving = ctx.self().value <= cluster_.servers && !is_booting(ctx);
  if (!is_serving || parameters_.processing == Duration{}) return run(ctx);
  if (next_input_at_ && ctx.now() < *next_input_at_) return;
  next_input_at_ = ctx.now() + parameters_.processing;
  ctx.after(parameters_.processing, nodes::Wake{});
}

void Host::on(Context& ctx, const ResetConnections& m) {
  for (const ip::Segment& reset : connections_.reset(m.peers)) ProgramNode(ctx)->deliver(reset);
  run(ctx);
}

}  // namespace seedbed::servers
