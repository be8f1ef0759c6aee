#include "protocols/event_log/measures.h"

#include <fmt/format.h>

#include <algorithm>
#include <charconv>
#include <map>
#include <set>
#include <vector>

#include "protocols/event_log/rule_invariants.h"

namespace seedbed::event_log {

namespace {

const Node* any_live_node(const World& world) {
  const Servers<Node> nodes(world);
  for (NodeId n{1}; n.value <= nodes.count(); ++n.value) {
    if (nodes[n] != nullptr) return nodes[n];
  }
  return nullptr;
}

/// The lag as kafka-consumer-groups.sh reports it: high watermarks minus committed offsets.
std::uint64_t highest_group_lag(const World& world, const Node& node) {
  std::uint64_t highest = 0;
  for (const Group& group : node.coordinator()->groups()) {
    if (group.generation() == 0) continue;  // A group exists once a consumer has joined it.
    std::uint64_t lag = 0;
    for (std::uint32_t p = 0; p < group.committed().size(); ++p) {
      const Offset end = high_watermark(world, node.parameters(), p);
      lag += end - std::min(end, group.committed()[p].end);
    }
    highest = std::max(highest, lag);
  }
  return highest;
}

/// The log of each partition's current or next leader.
std::vector<Partition> leaders_logs(const World& world, const Parameters& parameters) {
  std::vector<Partition> logs;
  const auto* metadata = world.durable(kController).saved<Metadata>();
  DurableReplicas disks;
  for (std::uint32_t p = 0; metadata != nullptr && p < parameters.partitions; ++p) {
    const Placement& placement = metadata->partitions[p];
    const NodeId broker =
        placement.leader ? placement.leader : *placement.replicas_in_sync().begin();
    logs.push_back(disks.of(world, broker, parameters.partitions)[p]);
  }
  return logs;
}

/// Returns the number of copies of each message, and counts the reordered ones.
std::map<MessageId, int> copies_in(const std::vector<Partition>& logs, Tally& tally) {
  std::map<MessageId, int> copies;
  for (const Partition& partition : logs) {
    std::map<std::uint64_t, std::uint64_t> highest;  // The sequence number, by producer.
    for (Offset i = 1; i <= partition.end(); ++i) {
      const Record& record = partition.log()[i];
      std::uint64_t& sequence = highest[record.producer];
      if (++copies[record.message] == 1 && record.sequence < sequence) ++tally.reordered;
      sequence = std::max(sequence, record.sequence);
    }
  }
  return copies;
}

bool is_with_a_live_consumer(const World& world, std::uint32_t group, MessageId message) {
  const Servers<Node> nodes(world);
  for (NodeId n{1}; n.value <= nodes.count(); ++n.value) {
    const Consumer* consumer = nodes[n] == nullptr ? nullptr : nodes[n]->consumer();
    if (consumer == nullptr || nodes[n]->parameters().group_of(n) != group) continue;
    if (consumer->has_buffered(message)) return true;
    const SharedLog<MessageId>& done = consumer->done();
    for (auto i = world.durable(n).log<Done>().last_index() + 1; i <= done.last_index(); ++i) {
      if (done[i] == message) return true;
    }
  }
  return false;
}

/// The messages that a group will never process, because it has committed the offsets of all their
/// copies. After an unclean election, a committed offset counts only as far as its epoch remains.
std::set<MessageId> skipped_by(const World& world, const std::vector<Partition>& logs,
                               std::uint32_t group, const std::map<MessageId, int>& processed) {
  const auto* states = world.durable(kController).saved<GroupStates>();
  std::set<MessageId> skipped, ahead;
  for (std::size_t p = 0; states != nullptr && p < logs.size(); ++p) {
    const Position committed = states->groups[group].committed[p];
    const Offset passed = std::min(committed.end, logs[p].end_of(committed.epoch).end);
    for (Offset i = 1; i <= logs[p].end(); ++i) {
      const MessageId message = logs[p].log()[i].message;
      if (!processed.contains(message)) (i <= passed ? skipped : ahead).insert(message);
    }
  }
  std::erase_if(skipped, [&](MessageId message) {
    return ahead.contains(message) || is_with_a_live_consumer(world, group, message);
  });
  return skipped;
}

}  // namespace

Offset high_watermark(const World& world, const Parameters& parameters, std::uint32_t p) {
  const Servers<Node> nodes(world);
  const Broker::Replica* best = nullptr;
  const auto rank = [](const Broker::Replica& r) {
    return std::pair(r.epoch, r.partition.watermark());
  };
  for (NodeId n{1}; n.value <= parameters.brokers; ++n.value) {
    if (nodes[n] == nullptr || p >= nodes[n]->broker()->replicas().size()) continue;
    const Broker::Replica& r = nodes[n]->broker()->replicas()[p];
    if (best == nullptr || rank(r) > rank(*best)) best = &r;
  }
  return best == nullptr ? 0 : best->partition.watermark();
}

std::map<std::uint32_t, std::map<MessageId, int>> processed_by_group(const World& world,
                                                                     const Node& any) {
  std::map<std::uint32_t, std::map<MessageId, int>> groups;
  const Parameters& p = any.parameters();
  for (NodeId n{p.brokers + p.producers + 1}; n.value <= world.servers(); ++n.value) {
    if (world.is_spare(n)) continue;
    std::map<MessageId, int>& processed = groups[any.parameters().group_of(n)];
    const SharedLog<Done> log = world.durable(n).log<Done>();
    for (auto i = log.first_index(); i <= log.last_index(); ++i) ++processed[log[i].message];
  }
  return groups;
}

std::uint64_t Consumer::lag(const World& world) const {
  std::uint64_t behind = 0;
  for (const auto& [partition, cursor] : cursors_) {
    const Offset end = std::max(cursor.fetched.end, high_watermark(world, parameters_, partition));
    behind += end - std::min(end, cursor.done.end);
  }
  return behind;
}

void Node::measured_fields(const World& world, FieldSink& sink) const {
  FieldWriter writer(sink);
  writer("behind", consumer_ ? consumer_->lag(world) : 0)(
      "group_lag", coordinator_ ? highest_group_lag(world, *this) : 0);
}

void MaxLag::look(const World& world, NodeId touched) {
  const Node* coordinator = touched == kController ? Servers<Node>(world)[kController] : nullptr;
  if (coordinator == nullptr) return;
  highest_ = std::max(highest_, static_cast<std::int64_t>(highest_group_lag(world, *coordinator)));
}

std::optional<Tally> tally(const World& world) {
  const Node* any = any_live_node(world);
  if (any == nullptr) return std::nullopt;
  Tally result;
  const std::vector<Partition> logs = leaders_logs(world, any->parameters());
  const std::map<MessageId, int> copies = copies_in(logs, result);
  for (const auto& [message, count] : copies) result.duplicated += count - 1;
  std::set<MessageId> skipped_by_any;
  for (const auto& [group, processed] : processed_by_group(world, *any)) {
    std::set<MessageId> skipped = skipped_by(world, logs, group, processed);
    for (const auto& [message, count] : processed) result.done_again += count - 1;
    for (const auto& [message, count] : copies) {
      if (!processed.contains(message) && !skipped.contains(message)) ++result.unprocessed;
    }
    skipped_by_any.merge(skipped);
  }
  for (const Operation& op : world.history().operations()) {
    if (op.function != "enqueue" || op.completion != Completion::kOk) continue;
    MessageId message = 0;
    std::from_chars(op.asked.data(), op.asked.data() + op.asked.size(), message);
    ++result.acknowledged;
    if (!copies.contains(message) || skipped_by_any.contains(message)) ++result.lost;
  }
  return result;
}

std::vector<std::string> notes(const World& world) {
  const std::optional<Tally> t = tally(world);
  if (!t || t->unprocessed + t->done_again + t->reordered == 0) return {};
  return {fmt::format("records: {} unprocessed, {} processed again{}", t->unprocessed,
                      t->done_again,
                      t->reordered == 0 ? "" : fmt::format(", {} reordered", t->reordered))};
}

std::string unfinished(const World& world) {
  const Node* any = any_live_node(world);
  if (any == nullptr) return "";
  // This is everything that a node reports to `delivered`.
  std::set<MessageId> known;
  const Servers<Node> nodes(world);
  for (NodeId n{1}; n.value <= nodes.count(); ++n.value) {
    if (nodes[n] == nullptr) continue;
    for (const MessageId message : nodes[n]->peer().known_messages()) known.insert(message);
  }
  for (const auto& group : processed_by_group(world, *any)) {
    const auto waiting =
        std::ranges::count_if(known, [&](MessageId m) { return !group.second.contains(m); });
    if (waiting == 0) continue;
    const std::size_t lost =
        skipped_by(world, leaders_logs(world, any->parameters()), group.first, group.second).size();
    if (lost > 0) {
      return fmt::format("group {} lost {} of the {} records by committing them unprocessed",
                         group.first, lost, known.size());
    }
    return fmt::format("{} of the {} records were still unprocessed by group {} when the run ended",
                       waiting, known.size(), group.first);
  }
  return "";
}

void count_writes(const World& world, metrics::WriteCounts& counts) {
  const std::optional<Tally> t = tally(world);
  if (!t) return;
  counts = {.acknowledged = static_cast<std::uint64_t>(t->acknowledged),
            .lost = static_cast<std::uint64_t>(t->lost),
            .duplicated = static_cast<std::uint64_t>(t->duplicated)};
}

}  // namespace seedbed::event_log
