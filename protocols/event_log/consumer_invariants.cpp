// The rule invariant about consumer groups, and the liveness invariant (rule_invariants.h).
#include <fmt/format.h>

#include <algorithm>

#include "protocols/event_log/rule_invariants.h"
#include "sim/base/text.h"

namespace seedbed::event_log {

// --- assignments_are_valid

namespace {

std::string_view flaw_in_assignment(const Assignment& m, NodeId member, const Group& group) {
  const std::size_t partitions = group.committed().size();
  const std::size_t members = group.members().size();
  std::size_t owned = 0;
  bool all_have_owners = true;
  for (std::uint32_t p = 0; p < partitions; ++p) {
    all_have_owners = all_have_owners && group.members().contains(group.owner(p));
    if (group.owner(p) == member) ++owned;
  }
  if (!group.is_rebalancing()) {  // A resent assignment may predate a change of the members.
    if (!all_have_owners) return "a partition has no consumer";
    if (owned < partitions / members || owned > (partitions + members - 1) / members) {
      return "partitions are assigned unevenly";
    }
  }
  const bool is_true = std::ranges::all_of(m.partitions, [&](const PartitionOffset& offset) {
    return group.owner(offset.partition) == member &&
           offset.position() == group.committed()[offset.partition];
  });
  return is_true && m.partitions.size() == owned ? "" : "an assignment contradicts its group";
}

void fail_in_group(const Node& node, NodeId n, std::string_view flaw, Report& report) {
  const std::uint32_t g = node.parameters().group_of(n);
  report.fail(std::string(flaw), {kController, n},
              fmt::format("{}: {} in generation {} of group {}", flaw, to_text(n),
                          node.coordinator()->groups()[g].generation(), g));
}

}  // namespace

void AssignmentsAreValid::after(const Servers<Node>& servers, NodeId n, const Node& node,
                                Report& report) {
  if (n == kController) check_controller(servers, node, report);
  if (node.consumer() != nullptr) check_consumer(servers, n, *node.consumer(), report);
}

void AssignmentsAreValid::check_controller(const Servers<Node>& servers, const Node& node,
                                           Report& report) {
  const Coordinator& coordinator = *node.coordinator();
  for (const auto& [member, m] : servers.sent<Assignment>()) {
    report.examined();
    const std::string_view flaw = flaw_in_assignment(*m, member, coordinator.group_of(member));
    if (!flaw.empty()) fail_in_group(node, member, flaw, report);
  }
  const NodeId sender = servers.sender();
  if (const auto* m = servers.handled<Commit>()) {
    const Group& group = coordinator.group_of(sender);
    if (group.holds(sender, m->generation, m->partition) &&
        group.committed()[m->partition] < m->offset().position()) {
      fail_in_group(node, sender, "a valid commit is not stored", report);
    }
  }
}

void AssignmentsAreValid::check_consumer(const Servers<Node>& servers, NodeId n,
                                         const Consumer& consumer, Report& report) {
  const auto fail = [&](std::string_view flaw) {
    report.fail(std::string(flaw), {n},
                fmt::format("{}: {} in generation {}", flaw, to_text(n), consumer.generation_));
  };
  const std::uint64_t before = std::exchange(generations_[n], consumer.generation_);
  if (const auto* m = servers.handled<Assignment>();
      m != nullptr && consumer.generation_ != before) {
    if (m->session != consumer.session_ || consumer.generation_ < before) {
      fail("a consumer accepts an outdated assignment");
    }
    const auto is_read = [&](const auto& offset) {
      return consumer.cursors_.contains(offset.partition);
    };
    if (consumer.cursors_.size() != m->partitions.size() ||
        !std::ranges::all_of(m->partitions, is_read) || !consumer.fetched_.empty() ||
        !consumer.batch_.empty()) {
      fail("a consumer reads other partitions than those assigned to it");
    }
  }
  if (consumer.batch_.empty()) return;
  if (consumer.batch_.size() > consumer.parameters_.max_poll_records)
    fail("a poll returns too many records");
  const Time now = servers.world().clock(n).monotonic(servers.world().now());
  if (servers.handled<Tick>() != nullptr && consumer.membership_ != Consumer::Membership::kLeft &&
      now - consumer.polled_at_ > consumer.parameters_.max_poll_interval) {
    fail("a consumer stays in its group without polling");
  }
  const Consumer::ConsumerRecord& next = consumer.batch_.front();
  for (const auto& [controller, m] : servers.sent<Commit>()) {
    if (m->partition == next.partition && m->offset().position() == next.position) {
      fail("a consumer commits an unprocessed record");
    }
  }
}

// --- all_processed

void AllProcessed::after(const Servers<Node>& servers, NodeId n, const Node& node, Report&) {
  if (servers.handled<Worked>() != nullptr) worked_at_ = servers.world().now();
  if (servers.handled<messages::Publish>() != nullptr) published_at_ = servers.world().now();
  if (node.consumer() == nullptr) return;
  const auto note = [&](const PartitionOffset& offset) {
    Position& highest = commits_[{node.parameters().group_of(n), offset.partition}];
    highest = std::max(highest, offset.position());
  };
  for (const auto& [controller, m] : servers.sent<Commit>()) note(m->offset());
  for (const auto& [controller, m] : servers.sent<JoinGroup>()) {
    std::ranges::for_each(m->revoked, note);
  }
  const auto* m = servers.handled<Fetched>();
  if (m != nullptr && m->aligns && m->ends.epoch != m->last_epoch && m->ends.epoch > 0 &&
      node.parameters().unclean_election) {
    ambiguous_.insert(m->partition);
  }
}

void AllProcessed::when_settled(const Servers<Node>& servers, Report& report) {
  const Parameters& p = servers[kController]->parameters();
  std::optional<Leftover> leftover;
  // A commit waits for its interval, and a rebalance for the session of a consumer that is down.
  Duration longest_timer = p.commit_every;
  for (NodeId n{1}; n.value <= servers.count(); ++n.value) {
    if (servers[n] != nullptr) {
      if (!leftover) leftover = leftover_of_node(servers, n, *servers[n]);
    } else if (p.is_consumer(n) && !servers.world().is_spare(n)) {
      longest_timer = p.commit_every + p.session + p.rebalance_time();
    }
  }
  const World& world = servers.world();
  const Time calm = world.settled_since();
  if (!leftover) {
    for (std::uint32_t g = 0; g < p.groups && !leftover; ++g) {
      leftover = leftover_of_group(servers, g, report);
    }
    if (!leftover) return;
    if (world.now() - std::max(published_at_, calm) < longest_timer) {
      return report.skip("the run ended before `commit_interval` or `session_timeout` had passed");
    }
  }
  const Duration idle = world.now() - std::max({published_at_, worked_at_, calm});
  report.fail(
      leftover->shape, {leftover->node},
      fmt::format("{}, and there has been no progress for {}", leftover->message, to_text(idle)));
}

std::optional<AllProcessed::Leftover> AllProcessed::leftover_of_node(const Servers<Node>& servers,
                                                                     NodeId n, const Node& node) {
  const Metadata& metadata = servers[kController]->metadata();
  if (node.metadata().version != metadata.version) {
    return Leftover{"a node keeps old metadata", n,
                    fmt::format("{} has metadata version {} instead of version {}", to_text(n),
                                node.metadata().version, metadata.version)};
  }
  for (std::uint32_t p = 0; p < metadata.partitions.size(); ++p) {
    const auto about = [&](std::string shape, std::string_view what) {
      return Leftover{std::move(shape), n, fmt::format("{} {} partition {}", to_text(n), what, p)};
    };
    if (node.producer() != nullptr && node.producer()->has_unacknowledged(p)) {
      return about("a record is never confirmed", "still has unacknowledged records for");
    }
    const Placement& placement = metadata.partitions[p];
    const Node* const leader = placement.leader ? servers[placement.leader] : nullptr;
    if (leader == nullptr) return about("a partition has no leader", "has no live leader for");
    const auto replicas = replicas_of(p, node.parameters().replicas, node.parameters().brokers);
    if (std::ranges::find(replicas, n) == replicas.end()) continue;
    const Partition& mine = node.broker()->replicas()[p].partition;
    const Partition& leaders = leader->broker()->replicas()[p].partition;
    if (mine.end() != leaders.watermark() || mine.last_epoch() != leaders.last_epoch()) {
      return about("a replica does not catch up",
                   "has a log that does not end at the high watermark of");
    }
    if (!placement.replicas_in_sync().contains(n)) {
      return about("a replica does not get back in sync", "is not in sync for");
    }
  }
  return std::nullopt;
}

std::optional<AllProcessed::Leftover> AllProcessed::leftover_of_group(const Servers<Node>& servers,
                                                                      std::uint32_t g,
                                                                      Report& report) {
  const Node& controller = *servers[kController];
  const Parameters& parameters = controller.parameters();
  std::set<MessageId> done;
  NodeId consumer;
  for (NodeId n{parameters.brokers + parameters.producers + 1 + g}; n.value <= servers.count();
       n.value += parameters.groups) {
    const SharedLog<Done> log = servers.world().durable(n).log<Done>();
    for (std::uint64_t i = 1; i <= log.last_index(); ++i) done.insert(log[i].message);
    if (servers[n] != nullptr) consumer = n;
  }
  if (consumer == kNobody) return std::nullopt;
  for (std::uint32_t p = 0; p < parameters.partitions; ++p) {
    const Node& leader = *servers[controller.metadata().partitions[p].leader];
    const Partition& partition = leader.broker()->replicas()[p].partition;
    const SharedLog<Record>& log = partition.log();
    if (!log.empty()) report.examined();  // At least its replicas were compared.
    if (ambiguous_.contains(p)) continue;
    for (Offset i = 1; i <= log.last_index(); ++i) {
      if (done.contains(log[i].message)) continue;
      return Leftover{"a record is never processed", consumer,
                      fmt::format("group {} has not processed message {} at offset {} of "
                                  "partition {}",
                                  g, log[i].message, i, p)};
    }
    if (commits_[{g, p}] >= Position{partition.last_epoch(), partition.end()}) continue;
    return Leftover{
        "a group never commits its last offset", consumer,
        fmt::format(
            "group {} has requested offset commits for only {} of the {} records in partition {}",
            g, commits_[{g, p}].end, log.last_index(), p)};
  }
  return std::nullopt;
}

}  // namespace seedbed::event_log
