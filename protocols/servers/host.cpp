#include "protocols/servers/host.h"

#include <fmt/format.h>

#include "protocols/servers/launch.h"

namespace seedbed::servers {

void Host::deploy(const Deployment& deployment) {
  cluster_ = {deployment.nodes, deployment.servers, deployment.clients};
  tcp_ = Tcp(cluster_, parameters_.split);
}

// --- The program

void Host::launch(Context& ctx) {
  const Launch how = launch_of(parameters_, cluster_, ctx.self(), ctx.rng().next());
  programs::Host::launch(ctx, how.machine, how.program);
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
  for (external::Segment& out : ProgramNode(ctx)->take_segments()) {
    on_segment(ctx, out);
    if (out.kind != external::Segment::kDatagram) {
      tcp_.send(ctx, out);
    } else if (const auto peer = cluster_.find(out.to.ip)) {
      ctx.send_unsynced(
          *peer, ip::Datagram{
                     {out.from.ip, out.from.port}, {out.to.ip, out.to.port}, std::move(out.bytes)});
    }
  }
}

void Host::on(Context& ctx, const Envelope&, const ip::Segment& segment) {
  bool wakes = false;
  for (const external::Segment& next : tcp_.receive(ctx, segment)) {
    wakes |= ProgramNode(ctx)->deliver(next);
  }
  wakes ? run(ctx) : send_traffic(ctx);
}

void Host::on(Context& ctx, const Envelope&, const ip::Datagram& datagram) {
  const bool wakes = ProgramNode(ctx)->deliver({.kind = external::Segment::kDatagram,
                                                .from = {datagram.from.address, datagram.from.port},
                                                .to = {datagram.to.address, datagram.to.port},
                                                .bytes = datagram.bytes});
  wakes ? run(ctx) : send_traffic(ctx);
}

void Host::on(Context& ctx, const Retransmit& timer) {
  if (tcp_.retransmit(ctx, timer)) return;
  if (ProgramNode(ctx)->time_out(timer.connection, timer.is_opener)) run(ctx);
}

}  // namespace seedbed::servers
