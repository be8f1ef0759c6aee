// The half of a node that keeps the queues.
#include <algorithm>
#include <utility>

#include "protocols/message_queue/node.h"

namespace seedbed::message_queue {

using Kind = Command::Kind;

void Node::start_broker(Context& ctx, const Recovered& durable) {
  raft_.founded_by(ServerSet::first(parameters().brokers));
  raft_.keep_log();
  raft_.start(ctx, durable);
  ctx.after(kTend, Tend{});
}

void Node::on(Context& ctx, const Envelope& from, const messages::Publish& m) {
  if (!speaks()) {
    const NodeId hint = is_broker_ ? raft_.leader() : broker_;
    return ctx.reply(from, messages::Published{m.id, messages::Outcome::kRedirected,
                                               hint == ctx.self() ? kNobody : hint});
  }
  if (!asked_.insert(m.id).second) return;
  last_accepted_ = m.message;
  const std::uint64_t proposal =
      propose(ctx, {.kind = Kind::kPublish, .who = m.key, .number = m.message});
  unconfirmed_[proposal] = {from.from, m.id, m.message};
  if (!waits_for_the_others()) confirm(ctx, proposal);
  catch_up(ctx);
}

/// To our own Raft server, which leads. Its state machine has no use for the command: as a request
/// that its client has given up it only stands in the log.
std::uint64_t Node::propose(Context& ctx, const Command& command) {
  Command stamped = command;
  stamped.at = ctx.now();
  const std::uint64_t sequence = ++proposed_;
  const Envelope ourselves{{ctx.self(), ctx.service()}};
  raft_.on(ctx, ourselves,
           kv::Request{{ctx.self(), sequence}, kv::kNoSession, sequence + 1, to_kv(stamped)});
  return sequence;
}

/// Whatever may have happened in the group. What is sent is durable there, whatever our own disk is
/// still writing.
void Node::catch_up(Context& ctx) {
  const bool leads = raft_.raft_role() == raft::Role::kLeader;
  std::vector<Delivery> deliveries;
  while (replayed_ < raft_.last_applied()) {
    const raft::Entry& entry = raft_.log()[++replayed_];
    if (entry.kind != raft::EntryKind::kCommand) continue;
    apply(from_kv(entry.request.command), deliveries);
    const bool ours = leads && entry.term == raft_.current_term();
    if (ours) confirm(ctx, entry.request.id.sequence);
  }
  if (!leads) {
    unconfirmed_ = {};
    asked_ = {};
    heard_ = {};
    connecting_ = {};
    tended_ = 0;
    return;
  }
  for (const Delivery& d : deliveries) {
    const Message& m = d.held.message;
    ctx.send_unsynced(d.held.consumer, Deliver{d.session, d.number, m.id, m.published});
  }
}

void Node::confirm(Context& ctx, std::uint64_t proposal) {
  const auto found = unconfirmed_.find(proposal);
  if (found == unconfirmed_.end()) return;
  const Publisher publisher = found->second;
  unconfirmed_.erase(found);
  asked_.erase(publisher.id);
  confirmed_.append(publisher.message);
  ctx.send_unsynced(publisher.client,
                    messages::Published{publisher.id, messages::Outcome::kConfirmed, kNobody});
}

/// A delivery is lost, or the answer to it, if its consumer has not got it after a while.
void Node::on(Context& ctx, const Envelope& from, const Beat& m) {
  if (!speaks()) return ctx.reply(from, BeatReply{m.session, raft_.leader()});
  const NodeId consumer = from.from.node;
  const Time now = ctx.now();
  heard_[consumer.value] = now;
  ctx.reply(from, BeatReply{m.session, ctx.self()});
  const auto known = consumers().find(consumer);
  const bool connected =
      known != consumers().end() && known->second.connected && known->second.session == m.session;
  if (!connected) {
    if (std::exchange(connecting_[consumer.value], m.session) == m.session) return;
    propose(ctx, {.kind = Kind::kConnect, .who = consumer.value, .number = m.session});
    return catch_up(ctx);
  }
  if (!requeues_lost_deliveries()) return;
  std::vector<std::uint64_t> lost;
  for (const auto& [number, held] : held()) {
    if (now - held.at < parameters().silence / 2) break;
    const bool has = std::binary_search(m.holds.begin(), m.holds.end(), number);
    if (held.consumer == consumer && !has) lost.push_back(number);
  }
  for (const std::uint64_t number : lost) propose(ctx, {.kind = Kind::kReturn, .number = number});
  catch_up(ctx);
}

void Node::on(Context& ctx, const Settle& m) {
  if (!speaks()) return;
  const Kind kind = m.verdict == Verdict::kDone       ? Kind::kAcknowledge
                    : m.verdict == Verdict::kRejected ? Kind::kReject
                                                      : Kind::kReturn;
  propose(ctx, {.kind = kind, .number = m.number});
  catch_up(ctx);
}

void Node::on(Context& ctx, const Tend&) {
  ctx.after(kTend, Tend{});
  // Until the last commands are applied, the same ones would be due again and flood the log.
  if (!speaks() || replayed_ < tended_) return;
  const Time now = ctx.now();
  std::vector<Command> due;
  for (const auto& [consumer, c] : consumers()) {
    if (!c.connected) continue;
    const auto heard = heard_.find(consumer.value);
    if (heard == heard_.end()) {
      heard_[consumer.value] = now;
    } else if (now - heard->second > parameters().silence) {
      due.push_back({.kind = Kind::kDisconnect, .who = consumer.value});
      connecting_[consumer.value] = 0;
    }
  }
  for (const auto& [number, held] : held()) {
    if (now - held.at < parameters().ack_timeout) break;
    due.push_back({.kind = Kind::kReturn, .number = number});
  }
  for (std::uint32_t q = 0; q < parameters().queues && parameters().expires > Duration{}; ++q) {
    for (const auto& [place, message] : waiting(q)) {
      if (now - message.published < parameters().expires) break;
      due.push_back({.kind = Kind::kExpire, .number = place});
    }
  }
  for (const Command& command : due) propose(ctx, command);
  if (!due.empty()) tended_ = raft_.log().last_index();
  catch_up(ctx);
}

}  // namespace seedbed::message_queue
