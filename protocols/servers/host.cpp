#include "protocols/servers/host.h"

#include <fmt/format.h>

#include "protocols/servers/launch.h"

namespace seedbed::servers {

void Host::deploy(const Deployment& deployment) {
  cluster_ = {deployment.nodes, deployment.servers, deployment.clients,
              parameters_.addresses == Addresses::kPrivate};
}

// --- The program

void Host::launch(Context& ctx) {
  const Launch how =
      launch_of(parameters_, cluster_, ctx.self(), ctx.rng().next(), awaits_health_check(ctx));
  if (ProgramNode(ctx).power_on(how.machine)) on_new_machine(ctx);
  programs::Host::launch(ctx, how.machine, how.program);
}

SkippedTime Host::skipped_time(Context& ctx) const {
  const std::optional<Time> ready_at = server_journal(ctx).ready_at;
  if (!ready_at) return {};
  return {*ready_at, Time{} + parameters_.warmup - *ready_at};
}

bool Host::has_instant_syncs(Context& ctx) const {
  return parameters_.instant_warmup_syncs && ctx.true_now() < Time{} + parameters_.warmup;
}

bool Host::awaits_health_check(Context& ctx) const {
  return parameters_.ready && ctx.self().value <= cluster_.nodes && !server_journal(ctx).ready_at &&
         ctx.true_now() < Time{} + parameters_.warmup;
}

Observations& Host::observations(Context& ctx) const { return server_journal(ctx).observations; }

void Host::check_setup(Context& ctx, const external::ProgramFailed& failed, bool) const {
  if (dynamic_cast<const external::NotTraceable*>(&failed) != nullptr) {
    throw CannotRun(fmt::format("real servers cannot run here: {} (see `seedbed explain servers`)",
                                failed.what()));
  }
  if (ctx.true_now() != Time{}) return;
  throw CannotRun(
      fmt::format("the program {}{}{}", failed.what(), own_gaps(ctx), quoted_log(log_excerpt())));
}

/// A script that succeeds may leave a daemon behind.
bool Host::has_exited(Context& ctx) const {
  ProgramNode node(ctx);
  return !node->alive() || node->ended().value_or(0) != 0;
}

// --- The network

void Host::send_traffic(Context& ctx) {
  constexpr Duration kRefusal = 20_us;  // For a connection to an address that no machine has.
  for (ip::Packet& packet : ProgramNode(ctx)->take_packets()) {
    const ip::Segment* const segment = std::get_if<ip::Segment>(&packet);
    if (segment != nullptr && segment->is_retransmission) ctx.count("retransmissions");
    else on_packet(ctx, packet);
    if (const auto peer = cluster_.find(ip::destination_of(packet).address)) {
      std::visit([&](auto& content) { ctx.send_unsynced(*peer, std::move(content)); }, packet);
    } else if (segment != nullptr && segment->kind == ip::Segment::Kind::kOpen) {
      ctx.after(kRefusal, ip::response_to(*segment, ip::Segment::Kind::kReset));
    }
  }
}

void Host::on(Context& ctx, const Envelope&, const ip::Segment& segment) {
  ProgramNode(ctx)->deliver(segment);
  run(ctx);
}

void Host::on(Context& ctx, const Envelope&, const ip::Datagram& datagram) {
  ProgramNode(ctx)->deliver(datagram);
  run(ctx);
}

}  // namespace seedbed::servers
