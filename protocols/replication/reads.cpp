// Who answers a read, and when.
#include "protocols/replication/server.h"

namespace seedbed::replication {

/// As behind a load balancer: whoever is asked hands it to the replica whose turn it is.
NodeId Server::replica_of(Context& ctx, NodeId client) const {
  if (parameters_.reads == Reads::kAsked) return ctx.self();
  const bool sticks = parameters_.reads == Reads::kSame || parameters_.reads == Reads::kSession;
  const std::uint64_t draw = sticks ? ctx.draw("replica", client.value) : ctx.rng().next();
  return NodeId{static_cast<std::uint32_t>(draw % (servers_ - 1)) + 2};
}

void Server::read(Context& ctx, const kv::Request& m) {
  if (parameters_.reads == Reads::kLeader) return ask_followers(ctx, m, kNobody);
  const NodeId replica = replica_of(ctx, m.id.client);
  if (replica == ctx.self()) return on(ctx, Forward{m});
  ctx.send_unsynced(replica, Forward{m});
}

/// A client's own server answers when it has the write, so the client's reads there know of it.
void Server::write_for_client(Context& ctx, const kv::Request& m) {
  const bool is_ours = replica_of(ctx, m.id.client) == ctx.self();
  if (leads_) return write(ctx, m, is_ours ? m.id.client : kNobody);
  if (!is_ours || !leader_ || leader_ == ctx.self()) return;  // the client will ask again
  if (const auto known = store_.answer_to(m)) return ctx.send(m.id.client, *known);
  std::erase_if(handed_on_, [&](const kv::RequestId& id) {
    return id.client == m.id.client && id.sequence < m.lowest_open;
  });
  handed_on_.insert(m.id);
  ctx.send_unsynced(leader_, Forward{m});
}

/// After a crash a server has seen nothing of what it had applied, so it first catches up.
void Server::on(Context& ctx, const Forward& m) {
  if (m.request.command.function != kv::Function::kRead) return write_for_client(ctx, m.request);
  const bool may_be_old = parameters_.reads != Reads::kCaughtUp;
  has_caught_up_ |= serves();
  if (may_be_old && has_caught_up_) return answer_read(ctx, m.request);
  if (leads_) return ask_followers(ctx, m.request, kNobody);
  if (!leader_) {
    return ctx.send_unsynced(m.request.id.client,
                             kv::Reply{m.request.id, kv::Outcome::kRedirected});
  }
  const auto given_up = [&](const auto& asked) {
    return asked.first.client == m.request.id.client &&
           asked.first.sequence < m.request.lowest_open;
  };
  std::erase_if(asked_, given_up);
  std::erase_if(delayed_, given_up);
  asked_[m.request.id] = m.request;
  ctx.send_unsynced(leader_, HowFar{m.request.id, started_});
}

void Server::answer_read(Context& ctx, const kv::Request& m) {
  ctx.send_unsynced(m.id.client, kv::Reply{m.id, kv::Outcome::kDone, store_.read(m.command.key)});
}

void Server::on(Context& ctx, const Envelope& from, const HowFar& m) {
  if (leads_) ask_followers(ctx, kv::Request{.id = m.id}, from.from.node, m.started);
}

/// The answer is as of now, if we still lead: as many followers as a write wants must say so.
void Server::ask_followers(Context& ctx, const kv::Request& m, NodeId follower, Time started) {
  questions_.push({++round_, std::max(commit_, opening_), m, follower, started});
  if (followers_to_wait_for() == 0 || !asks_whether_it_leads()) return answer_questions(ctx);
  ship_to_all(ctx);
}

void Server::answer_questions(Context& ctx) {
  const std::uint32_t wanted = asks_whether_it_leads() && !alone_ ? followers_to_wait_for() : 0;
  while (!questions_.empty() && questions_.front().index <= commit_ &&
         questions_.front().round <= reached(&Follower::round, wanted)) {
    const Question q = questions_.pop();
    if (q.follower) {
      ctx.send_unsynced(q.follower, ThisFar{q.request.id, q.index, q.started});
    } else {
      answer_read(ctx, q.request);
    }
  }
}

void Server::on(Context& ctx, const ThisFar& m) {
  if (m.started != started_) return;  // Before its crash, this server may have applied more.
  const auto asked = asked_.extract(m.id);
  if (asked.empty()) return;
  delayed_[m.id] = {m.index, asked.mapped()};
  answer_delayed(ctx);
}

void Server::answer_delayed(Context& ctx) {
  std::erase_if(delayed_, [&](const auto& read) {
    const auto& [index, request] = read.second;
    if (index > commit_) return false;
    has_caught_up_ = true;
    answer_read(ctx, request);
    return true;
  });
}

}  // namespace seedbed::replication
