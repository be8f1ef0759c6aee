#include "protocols/message_queue/rule_invariants.h"

#include <fmt/format.h>

#include <algorithm>
#include <string>
#include <utility>

#include "protocols/message_queue/fault_points.h"
#include "protocols/message_queue/tally.h"
#include "sim/base/text.h"

namespace seedbed::message_queue {

namespace {

/// The number of messages of this queue that are waiting or held.
std::size_t length_of(const Broker& broker, std::uint32_t queue) {
  const auto held = std::ranges::count_if(
      broker.held(), [&](const auto& delivery) { return delivery.second.message.queue == queue; });
  return broker.waiting(queue).size() + static_cast<std::size_t>(held);
}

bool has_rejected_a_message(const World& world) {
  return std::ranges::any_of(world.fault_points(), [](const FaultPointCount& point) {
    return point.name == fault_points::kReject && point.taken > 0;
  });
}

}  // namespace

void QueuesFollowCommands::after(const Servers<Broker>& servers, NodeId n, const Broker& node,
                                 Report& report) {
  const Parameters& p = node.parameters();
  open_.resize(p.queues);
  const bool is_single = node.replayed() == replayed_ + 1;
  while (replayed_ < node.replayed()) {
    const raft::Entry& entry = node.replication().log()[++replayed_];
    if (entry.kind != raft::EntryKind::kPayload) continue;
    report.examined();
    const Command command = entry.payload.get<Command>();
    follow(command, p);
    if (is_single) check_single_command(n, node, command, report);
  }
  check_ends(servers.world(), n, node, report);
  for (std::uint32_t q = 0; q < p.queues; ++q) check_queue(n, node, q, report);
  check_deliveries(n, node, report);
}

void QueuesFollowCommands::follow(const Command& command, const Parameters& parameters) {
  latest_ = std::max(latest_, command.at);
  if (command.kind == Command::Kind::kExpire) {
    expired_at_ = std::max(expired_at_.value_or(command.at), command.at);
  }
  if (command.kind != Command::Kind::kPublish) return;
  for (std::uint32_t q = 0; q < parameters.queues; ++q) {
    if (is_routed_to(q, command.who, parameters)) ++open_[q];
  }
}

/// These rules can be checked only if no later command was applied in the same event.
void QueuesFollowCommands::check_single_command(NodeId n, const Broker& node,
                                                const Command& command, Report& report) const {
  for (auto at = node.held().upper_bound(deliveries_); at != node.held().end(); ++at) {
    const Held& held = at->second;
    const auto& waiting = node.waiting(held.message.queue);
    if (waiting.empty() || waiting.begin()->first >= held.place) continue;
    report.fail("a message overtakes an older one", {n},
                fmt::format("{} delivers message {} while the older message {} is still queued",
                            to_text(n), held.message.id, waiting.begin()->second.id));
  }
  const Parameters& p = node.parameters();
  const bool has_dropped = node.ended().last_index() > ended_;
  if (command.kind != Command::Kind::kPublish || p.most == 0 || has_dropped) return;
  for (std::uint32_t q = 0; q < p.queues; ++q) {
    if (!is_routed_to(q, command.who, p) || node.waiting(q).size() <= p.most) continue;
    report.fail("a queue grows beyond its limit", {n},
                fmt::format("queue {} on {} has grown to {} messages, but the queue's limit is {}",
                            q, to_text(n), node.waiting(q).size(), p.most));
  }
}

void QueuesFollowCommands::check_ends(const World& world, NodeId n, const Broker& node,
                                      Report& report) {
  const Parameters& p = node.parameters();
  const auto is_justified = [&](const Ended& ended) {
    switch (ended.why) {
      case Ended::Why::kAcknowledged:
      case Ended::Why::kSent: break;
      case Ended::Why::kRejected: return has_rejected_a_message(world);
      case Ended::Why::kDeliveryLimit: return p.exceeds_limit(ended.message.returns);
      case Ended::Why::kMaxLength: return p.most > 0;
      case Ended::Why::kExpired:
        return p.expires > Duration{} && expired_at_ >= ended.message.published + p.expires;
    }
    return true;
  };
  while (ended_ < node.ended().last_index()) {
    const Ended& ended = node.ended()[++ended_];
    --open_[ended.message.queue];
    if (is_justified(ended)) continue;
    report.fail("a message is a dead letter without cause", {n},
                fmt::format("{} dead-letters message {} with reason `{}`, which does not apply",
                            to_text(n), ended.message.id, name_of(ended.why)));
  }
}

void QueuesFollowCommands::check_queue(NodeId n, const Broker& node, std::uint32_t queue,
                                       Report& report) const {
  for (const auto& [consumer, c] : node.consumers()) {
    if (node.parameters().queue_of(consumer) != queue) continue;
    if (!c.connected && c.holds > 0) {
      report.fail(
          "a disconnected consumer holds messages", {n, consumer},
          fmt::format(
              "{} has disconnected consumer {}, but has not requeued that consumer's {} messages",
              to_text(n), to_text(consumer), c.holds));
    }
  }
  const std::size_t length = length_of(node, queue);
  if (length == open_[queue]) return;
  report.fail("a queue has lost or gained a message", {n},
              fmt::format("queue {} on {} should contain {} messages, but contains {}", queue,
                          to_text(n), open_[queue], length));
}

void QueuesFollowCommands::check_deliveries(NodeId n, const Broker& node, Report& report) {
  for (auto at = node.held().upper_bound(deliveries_); at != node.held().end(); ++at) {
    const Held& held = at->second;
    Delivered& delivered = delivered_[held.place];
    const Duration since = latest_ - std::exchange(delivered.last, held.at);
    const std::uint32_t times = ++delivered.times;
    if (times > 1 && since < node.parameters().visibility_timeout) {
      report.fail("a message is redelivered before its visibility timeout", {n},
                  fmt::format("{} redelivers message {} after {}, but the visibility timeout is {}",
                              to_text(n), held.message.id, to_text(since),
                              to_text(node.parameters().visibility_timeout)));
    }
    if (times <= held.message.returns + 1) continue;
    report.fail(
        "a redelivery is not counted", {n},
        fmt::format(
            "{} has delivered message {} a total of {} times, but has recorded only {} requeues",
            to_text(n), held.message.id, times, held.message.returns));
  }
  deliveries_ = node.deliveries();
}

void AcknowledgedIsDurable::after(const Servers<Broker>& servers, NodeId n, const Broker& node,
                                  Report& report) {
  while (published_ < node.published().last_index()) {
    committed_.insert(node.published()[++published_]);
  }
  std::uint64_t& seen = confirmed_[n];
  seen = std::min(seen, node.confirmed().last_index());  // A restart empties the list.
  while (seen < node.confirmed().last_index()) {
    report.examined();
    const MessageId message = node.confirmed()[++seen];
    if (committed_.contains(message)) continue;
    report.fail("a message is confirmed before it is committed", {n},
                fmt::format("{} confirms message {}, which the brokers have not committed",
                            to_text(n), message));
  }
  while (ended_ < node.ended().last_index()) {
    const Ended& ended = node.ended()[++ended_];
    if (ended.is_dead_letter() || is_on_a_disk(servers.world(), node, ended)) continue;
    report.fail("a message is acknowledged before its effect is durable", {n},
                fmt::format("{} removes message {} from queue {}, but no consumer of that queue "
                            "has persisted the message's effect",
                            to_text(n), ended.message.id, ended.message.queue));
  }
}

bool AcknowledgedIsDurable::is_on_a_disk(const World& world, const Broker& broker,
                                         const Ended& ended) {
  const Parameters& p = broker.parameters();
  for (NodeId n{p.brokers + 1 + ended.message.queue}; n.value <= world.servers();
       n.value += p.queues) {
    const SharedLog<Done> log = world.durable(n).log<Done>();
    Disk& disk = disks_[n];
    while (disk.entries < log.last_index()) disk.done.insert(log[++disk.entries].message);
    if (disk.done.contains(ended.message.id) || world.durable(n).damaged()) return true;
  }
  return false;
}

void AcknowledgedIsFinal::after(const Servers<Broker>& servers, NodeId n, const Broker& node,
                                Report& report) {
  while (replayed_ < node.replayed()) {
    const raft::Entry& entry = node.replication().log()[++replayed_];
    if (entry.kind != raft::EntryKind::kPayload) continue;
    const Command command = entry.payload.get<Command>();
    if (command.kind != Command::Kind::kAcknowledge) continue;
    acknowledged_at_.try_emplace(command.number, replayed_);
  }
  for (const auto& [consumer, m] : servers.sent<Deliver>()) {
    report.examined();
    const auto found = acknowledged_at_.find(m->number);
    if (found == acknowledged_at_.end() || found->second > node.replayed()) continue;
    return report.fail("an acknowledged message is delivered again", {n, consumer},
                       fmt::format("{} sends message {} to {}, which has already acknowledged it",
                                   to_text(n), m->message, to_text(consumer)));
  }
}

namespace {

/// Something that should have finished by the end of the run.
struct Leftover {
  std::string shape;
  NodeId node;
  std::string message;
};

std::optional<Leftover> leftover_at(const World& world, NodeId n, const Broker& leader) {
  const Parameters& p = leader.parameters();
  if (n.value <= p.brokers) {
    const Broker* node = Servers<Broker>(world)[n];
    if (node == nullptr || node->ended().size() == leader.ended().size()) return std::nullopt;
    return Leftover{"a broker does not catch up", n,
                    fmt::format("{} has applied {} of {} log entries", to_text(n), node->replayed(),
                                leader.replayed())};
  }
  const Consumer* node = Servers<Consumer>(world)[n];
  const auto known = leader.consumers().find(n);
  const bool is_connected = known != leader.consumers().end() && known->second.connected;
  if (is_connected != (node != nullptr) ||
      (is_connected && known->second.session != node->session())) {
    return Leftover{
        "the broker is wrong about a consumer", n,
        fmt::format("{} is {}", to_text(n),
                    node != nullptr ? "up, but not connected" : "down, but still connected")};
  }
  if (!is_connected) return std::nullopt;
  const std::size_t open =
      std::max<std::size_t>(length_of(leader, p.queue_of(n)), known->second.holds);
  if (open == 0) return std::nullopt;
  return Leftover{"a message is never processed", n,
                  fmt::format("{} messages are still queued for {}", open, to_text(n))};
}

/// Dead letters empty a queue, too. But the last message was published long after the faults, so
/// a consumer must have received it.
std::optional<Leftover> undelivered_last_message(const Servers<Consumer>& servers,
                                                 const Broker& leader) {
  if (leader.ended().empty() || leader.parameters().poison) return std::nullopt;
  const Ended& last = leader.ended().back();
  if (last.why != Ended::Why::kDeliveryLimit || last.message.id != leader.published().back()) {
    return std::nullopt;
  }
  for (NodeId n{leader.parameters().brokers + 1}; n.value <= servers.count(); ++n.value) {
    if (servers[n] == nullptr) return std::nullopt;
    const SharedLog<MessageId>& done = servers[n]->done();
    for (std::uint64_t i = done.last_index(); i > 0; --i) {
      if (done[i] == last.message.id) return std::nullopt;
    }
  }
  return Leftover{"a message reaches no consumer", NodeId{1},
                  fmt::format("message {} was dead-lettered, and no consumer has processed it",
                              last.message.id)};
}

}  // namespace

void AllProcessed::when_settled(const Servers<Broker>& servers, Report& report) const {
  const Broker* leader = nullptr;
  for (NodeId n{1}; n.value <= servers.count(); ++n.value) {
    if (servers[n] != nullptr && servers[n]->is_active_leader()) leader = servers[n];
  }
  if (leader == nullptr)
    return report.fail("no broker leads", {}, "there is no leader at the end of the run");
  if (!leader->published().empty()) report.examined();
  std::optional<Leftover> leftover =
      undelivered_last_message(Servers<Consumer>(servers.world()), *leader);
  for (NodeId n{1}; n.value <= servers.count() && !leftover; ++n.value) {
    leftover = leftover_at(servers.world(), n, *leader);
  }
  if (!leftover) return;
  const Parameters& p = leader->parameters();
  const Duration idle = servers.world().now() - progress_at_;
  if (idle < p.silence + p.visibility_timeout + p.takes * 20 + 1_s) {
    return report.skip("consumers were still working when the run ended");
  }
  report.fail(
      leftover->shape, {leftover->node},
      fmt::format("{}, and there has been no progress for {}", leftover->message, to_text(idle)));
}

}  // namespace seedbed::message_queue
