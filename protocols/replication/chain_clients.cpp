// What a chain does for clients. Whoever is asked hands a request on to the head or the tail, and
// once more when that is another one.
#include "protocols/replication/chain.h"

namespace seedbed::replication {

/// Where reads may be old, whoever is in the chain can answer them.
bool ChainServer::answers_itself(const kv::Request& m) const {
  return m.command.function == kv::Function::kRead && parameters_.reads != Reads::kLeader &&
         is_member();
}

void ChainServer::on(Context& ctx, const kv::Request& m) {
  if (!answers_itself(m)) return serve(ctx, m);
  const auto& servers = chain_.servers;
  const bool draws = parameters_.reads == Reads::kAny;
  const NodeId replica = draws ? servers[ctx.rng().below(servers.size())] : self_;
  if (replica == self_) return answer(ctx, m);
  ctx.send_unsynced(replica, Forward{m});
}

/// If the sender has another chain, the request waits for the next one. Forwarding it again could
/// send it in a circle.
void ChainServer::on(Context& ctx, const Forward& m) {
  if (answers_itself(m.request)) return answer(ctx, m.request);
  const bool reads = m.request.command.function == kv::Function::kRead;
  const bool is_responsible = reads ? is_tail() : place() == Place::kHead;
  is_responsible ? serve(ctx, m.request) : remember(m.request);
}

void ChainServer::answer(Context& ctx, const kv::Request& m) {
  ctx.send_unsynced(m.id.client, kv::Reply{m.id, kv::Outcome::kDone, store_.read(m.command.key)});
}

void ChainServer::serve(Context& ctx, const kv::Request& m) {
  if (chain_.servers.empty()) return;  // the client will ask again
  const bool reads = m.command.function == kv::Function::kRead;
  const NodeId who = reads ? chain_.servers.back() : chain_.servers.front();
  if (who != self_) return hand_on(ctx, m, who);
  reads ? read(ctx, m) : write(ctx, m);
}

void ChainServer::hand_on(Context& ctx, const kv::Request& m, NodeId to) {
  remember(m);
  ctx.send_unsynced(to, Forward{m});
}

void ChainServer::remember(const kv::Request& m) {
  std::erase_if(handed_on_, [&](const auto& old) {
    return old.first.client == m.id.client && old.first.sequence < m.lowest_open;
  });
  handed_on_[m.id] = m;
}

void ChainServer::write(Context& ctx, const kv::Request& m) {
  if (const auto known = store_.answer_to(m)) return ctx.send_unsynced(m.id.client, *known);
  for (Index i = log_.last_index(); i > commit_; --i) {
    if (log_[i].request.id == m.id) return;  // it is on its way
  }
  log_.append({chain_.epoch, m});
  ctx.append(log_, log_.last_index());
  ctx.when_synced(Written{last()});
  if (linked_) pass_on(ctx, position(sent_));
}

void ChainServer::read(Context& ctx, const kv::Request& m) {
  questions_.push({++round_, m});
  if (!asks_whether_it_is_tail()) return answer_reads(ctx);
  ctx.send_unsynced(NodeId{1}, StillTail{chain_.epoch, round_, life_});
}

void ChainServer::on(Context& ctx, const YouAre& m) {
  if (m.epoch == chain_.epoch && m.life == life_) confirmed_ = std::max(confirmed_, m.round);
  advance(ctx);
}

void ChainServer::answer_reads(Context& ctx) {
  while (!questions_.empty() &&
         (questions_.front().round <= confirmed_ || !asks_whether_it_is_tail())) {
    answer(ctx, questions_.pop().request);
  }
}

}  // namespace seedbed::replication
