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
  for (std::uint32_t p = 0; p < partitions; ++p) {
    if (!group.members().contains(group.owner(p))) return "a partition has no consumer";
    if (group.owner(p) == member) ++owned;
  }
  if (owned < partitions / members || owned > (partitions + members - 1) / members) {
    return "partitions are assigned unevenly";
  }
  const bool is_true = std::ranges::all_of(m.partitions, [&](const Share& share) {
    return group.owner(share.partition) == member &&
           share.done == group.committed()[share.partition];
  });
  return is_true && m.partitions.size() == owned ? "" : "an assignment contradicts its group";
}

}  // namespace

void AssignmentsAreValid::after(const Servers<Node>& servers, NodeId n, const Node& node,
                                Report& report) {
  if (n == kController) check_controller(servers, node, report);
  if (!node.is_broker() && !node.is_producer()) check_consumer(servers, n, node, report);
}

void AssignmentsAreValid::check_controller(const Servers<Node>& servers, const Node& node,
                                           Report& report) {
  const auto group_of = [&](NodeId n) -> const Group& { return node.groups()[node.group_of(n)]; };
  const auto fail = [&](NodeId n, std::string_view flaw) {
    report.fail(std::string(flaw), {kController, n},
                fmt::format("{}: {} in generation {} of group {}", flaw, to_text(n),
                            group_of(n).generation(), node.group_of(n)));
  };
  if (heartbeats_.follow(servers)) members_.clear();
  for (const auto& [member, m] : servers.sent<Assignment>()) {
    report.examined();
    members_.insert(member);
    const std::string_view flaw = flaw_in_assignment(*m, member, group_of(member));
    if (!flaw.empty()) fail(member, flaw);
  }
  if (const auto* m = servers.handled<Commit>()) {
    const Group& group = group_of(servers.sender());
    const bool is_valid =
        m->generation == group.generation() && group.owner(m->partition) == servers.sender();
    if (is_valid && group.committed()[m->partition] < m->done) {
      fail(servers.sender(), "a valid commit is not stored");
    }
  }
  if (servers.handled<Tick>() == nullptr) return;
  std::erase_if(members_, [&](NodeId member) {
    const bool stays = group_of(member).members().contains(member);
    if (stays == heartbeats_.is_silent(member, node.parameters().session)) {
      fail(member, stays ? "a silent consumer stays in its group" : "a live consumer is expelled");
    }
    return !stays;
  });
}

void AssignmentsAreValid::check_consumer(const Servers<Node>& servers, NodeId n, const Node& node,
                                         Report& report) {
  const auto fail = [&](std::string_view flaw) {
    report.fail(std::string(flaw), {n},
                fmt::format("{}: {} in generation {}", flaw, to_text(n), node.generation_));
  };
  const std::uint64_t before = std::exchange(generations_[n], node.generation_);
  if (const auto* m = servers.handled<Assignment>(); m != nullptr && node.generation_ != before) {
    if (m->session != node.session_ || node.generation_ < before) {
      fail("a consumer accepts an outdated assignment");
    }
    const auto is_read = [&](const Share& s) { return node.reading_.contains(s.partition); };
    const auto is_revoked = [&](const Node::Read& r) {
      return !node.reading_.contains(r.partition);
    };
    if (node.reading_.size() != m->partitions.size() ||
        !std::ranges::all_of(m->partitions, is_read) ||
        std::any_of(node.inbox_.begin() + (node.works_ ? 1 : 0), node.inbox_.end(), is_revoked)) {
      fail("a consumer reads other partitions than those assigned to it");
    }
  }
  if (node.inbox_.empty()) return;
  const Node::Read& next = node.inbox_.front();
  for (const auto& [controller, m] : servers.sent<Commit>()) {
    const bool is_current = m->partition == next.partition &&
                            node.reading_.at(m->partition).given_in == next.generation;
    if (is_current && m->done >= next.offset) fail("a consumer commits an unprocessed record");
  }
}

// --- all_processed

void AllProcessed::after(const Servers<Node>& servers, NodeId n, const Node& node, Report&) {
  if (servers.handled<Worked>() != nullptr || servers.handled<messages::Publish>() != nullptr) {
    progress_at_ = servers.world().now();
  }
  for (const auto& [controller, m] : servers.sent<Commit>()) {
    Offset& highest = commits_[{node.group_of(n), m->partition}];
    highest = std::max(highest, m->done);
  }
}

void AllProcessed::when_settled(const Servers<Node>& servers, Report& report) {
  const Parameters& p = servers[kController]->parameters();
  Duration longest_wait = p.commit_every + p.takes + 4_s;  // A heartbeat may take 3 s of these.
  std::optional<Leftover> leftover;
  for (NodeId n{1}; n.value <= servers.count(); ++n.value) {
    if (servers[n] == nullptr) {
      if (n.value > p.brokers)
        longest_wait = std::max(longest_wait, p.session + p.commit_every + 1_s);
    } else if (!leftover) {
      leftover = of_node(servers, n, *servers[n]);
    }
  }
  for (std::uint32_t g = 0; g < p.groups && !leftover; ++g) leftover = of_group(servers, g, report);
  if (!leftover) return;
  const World& world = servers.world();
  const Duration idle = world.now() - std::max(progress_at_, world.calm_since().value_or(Time{}));
  if (idle < longest_wait) return report.skip("consumers were still working when the run ended");
  report.fail(leftover->shape, {leftover->node},
              fmt::format("{}, and no record has moved for {}", leftover->message, to_text(idle)));
}

std::optional<AllProcessed::Leftover> AllProcessed::of_node(const Servers<Node>& servers, NodeId n,
                                                            const Node& node) {
  const Metadata& metadata = servers[kController]->metadata();
  if (node.metadata().version != metadata.version) {
    return Leftover{"a node keeps old metadata", n,
                    fmt::format("{} has version {} of the metadata instead of {}", to_text(n),
                                node.metadata().version, metadata.version)};
  }
  for (std::uint32_t p = 0; p < metadata.partitions.size(); ++p) {
    const auto about = [&](std::string shape, std::string_view what) {
      return Leftover{std::move(shape), n, fmt::format("{} {} partition {}", to_text(n), what, p)};
    };
    if (node.is_producer() && !node.outboxes_[p].records.empty()) {
      return about("a record is never confirmed", "still has unconfirmed records for");
    }
    const Placement& placement = metadata.partitions[p];
    const Node* const leader = placement.leader ? servers[placement.leader] : nullptr;
    if (leader == nullptr) return about("a partition has no leader", "knows no live leader of");
    const auto replicas = replicas_of(p, node.parameters().replicas, node.parameters().brokers);
    if (std::ranges::find(replicas, n) == replicas.end()) continue;
    const Offset end = node.replicas()[p].partition.end();
    if (end != leader->replicas()[p].partition.watermark()) {
      return about("a replica does not catch up", "does not end at the watermark of");
    }
    if (!placement.replicas_in_sync().contains(n)) {
      return about("a replica does not get back in sync", "is not in sync for");
    }
  }
  return std::nullopt;
}

std::optional<AllProcessed::Leftover> AllProcessed::of_group(const Servers<Node>& servers,
                                                             std::uint32_t g, Report& report) {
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
    const SharedLog<Record>& log = leader.replicas()[p].partition.log();
    for (Offset i = 1; i <= log.last_index(); ++i) {
      report.examined();
      if (done.contains(log[i].message)) continue;
      return Leftover{"a record is never processed", consumer,
                      fmt::format("group {} has not processed message {} at offset {} of "
                                  "partition {}",
                                  g, log[i].message, i, p)};
    }
    if (commits_[{g, p}] == log.last_index()) continue;
    return Leftover{"a group never commits its last offset", consumer,
                    fmt::format("group {} has asked to commit {} of the {} records of partition {}",
                                g, commits_[{g, p}], log.last_index(), p)};
  }
  return std::nullopt;
}

}  // namespace seedbed::event_log
