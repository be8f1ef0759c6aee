#include "protocols/event_log/invariants.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

namespace seedbed::event_log {

void CommittedLogs::follow(const Node& leader, std::uint32_t p) {
  follow(leader, p, leader.broker()->replicas()[p].partition.watermark());
}

void CommittedLogs::follow(const Node& leader, std::uint32_t p, Offset end) {
  if (p >= logs_.size()) logs_.resize(p + 1);
  const Partition& partition = leader.broker()->replicas()[p].partition;
  while (logs_[p].last_index() < end) {
    logs_[p].append(partition.log()[logs_[p].last_index() + 1]);
  }
}

void AcknowledgedIsKept::after(const Servers<Node>&, NodeId n, const Node& node, Report& report) {
  for (std::uint32_t p = 0; p < node.broker()->replicas().size(); ++p) {
    const Broker::Replica& r = node.broker()->replicas()[p];
    if (!r.leads || r.epoch < newest_[p]) continue;
    if (r.epoch > newest_[p]) {
      newest_[p] = r.epoch;
      const SharedLog<Record>& log = acknowledged_[p];
      for (Offset i = 1; i <= log.last_index(); ++i) {
        if (i <= r.partition.end() && r.partition.log()[i] == log[i]) continue;
        report.fail("a new leader has not what was written", {n},
                    fmt::format("{} becomes the leader of partition {} in epoch {}, but its log "
                                "lacks message {}, which was acknowledged at offset {}",
                                to_text(n), p, r.epoch, log[i].message, i));
        return;
      }
    }
    acknowledged_.follow(node, p,
                         node.parameters().acks_all() ? r.partition.watermark() : r.synced);
    if (!acknowledged_[p].empty()) report.examined();
  }
}

void SameBelowWatermark::after(const Servers<Node>&, NodeId n, const Node& node, Report& report) {
  std::vector<Offset>& seen = seen_[n];
  seen.resize(node.broker()->replicas().size());
  for (std::uint32_t p = 0; p < node.broker()->replicas().size(); ++p) {
    const Broker::Replica& r = node.broker()->replicas()[p];
    if (r.leads) committed_.follow(node, p);
    seen[p] = std::min(seen[p], r.partition.watermark());
    while (seen[p] < r.partition.watermark()) {
      report.examined();
      const Offset at = ++seen[p];
      const SharedLog<Record>& log = committed_[p];
      if (at <= log.last_index() && r.partition.log()[at] == log[at]) continue;
      report.fail("a replica takes for written what is not", {n},
                  fmt::format("{} stores message {} at offset {} of partition {}, below its high "
                              "watermark, but that record was never committed",
                              to_text(n), r.partition.log()[at].message, at, p));
      return;
    }
  }
}

void InOrder::after(const Servers<Node>&, NodeId n, const Node& node, Report& report) {
  for (std::uint32_t p = 0; p < node.broker()->replicas().size(); ++p) {
    if (!node.broker()->replicas()[p].leads) continue;
    committed_.follow(node, p);
    Offset& seen = seen_[p];
    while (seen < committed_[p].last_index()) {
      report.examined();
      const Record& record = committed_[p][++seen];
      std::uint64_t& last = last_[{p, record.producer}];
      const bool may_be_lost = !node.parameters().acks_all();
      if (may_be_lost ? record.sequence <= last : record.sequence != last + 1) {
        report.fail("records of a producer are not in its order", {n},
                    fmt::format("the record at offset {} of partition {} has sequence number {}, "
                                "but its producer's previous record has sequence number {}",
                                seen, p, record.sequence, last));
      }
      last = record.sequence;
    }
  }
}

void OneReader::after(const Servers<Node>&, NodeId n, const Node& node, Report& report) {
  const Coordinator::AcceptedCommit& commit = node.coordinator()->last_commit();
  seen_ = commit.count;
  for (const auto& advance : commit.partitions) {
    report.examined();
    const Group& group = node.coordinator()->group_of(commit.consumer);
    const NodeId owner = group.owner(advance.partition);
    if (commit.generation == group.generation() && owner == commit.consumer) continue;
    return report.fail("who has not the partition commits", {n, commit.consumer},
                       fmt::format("{} commits an offset for partition {} in generation {}, but "
                                   "the group is in generation {} and the partition's owner is {}",
                                   to_text(commit.consumer), advance.partition, commit.generation,
                                   group.generation(), to_text(owner)));
  }
}

void WorkedOn::after(const Servers<Node>&, NodeId n, const Node& node, Report& report) {
  if (const Consumer* consumer = node.consumer()) {
    const SharedLog<MessageId>& done = consumer->done();
    std::uint64_t& seen = seen_[n];
    seen = std::min(seen, done.last_index());  // A crash may have undone some.
    while (seen < done.last_index()) processed_[node.parameters().group_of(n)].insert(done[++seen]);
    return;
  }
  for (std::uint32_t p = 0; p < node.broker()->replicas().size(); ++p) {
    if (node.broker()->replicas()[p].leads) committed_.follow(node, p);
  }
  if (node.coordinator() == nullptr || node.coordinator()->last_commit().count == commits_) return;
  const Coordinator::AcceptedCommit& commit = node.coordinator()->last_commit();
  commits_ = commit.count;
  for (const auto& [p, before, after] : commit.partitions) {
    const std::set<MessageId>& processed = processed_[node.parameters().group_of(commit.consumer)];
    const SharedLog<Record>& log = committed_[p];
    for (Offset i = before + 1; i <= std::min(after, log.last_index()); ++i) {
      report.examined();
      if (processed.contains(log[i].message)) continue;
      return report.fail("a group commits what it has not worked on", {n, commit.consumer},
                         fmt::format("{} commits offset {} of partition {}, but its group has not "
                                     "processed message {} at offset {}",
                                     to_text(commit.consumer), after, p, log[i].message, i));
    }
  }
}

void CleanHandover::after(const Servers<Node>& servers, NodeId, const Node& node, Report& report) {
  std::erase_if(members_, [&](const auto& entry) {
    return !node.coordinator()->group_of(entry.first).members().contains(entry.first);
  });
  for (const Group& group : node.coordinator()->groups()) {
    for (const auto& [n, member] : group.members()) {
      const Group::Member before = std::exchange(members_[n], member);
      const bool remains = before.session == member.session && before.generation > 0;
      if (!remains || member.generation <= before.generation) continue;
      const Consumer* consumer = servers[n] != nullptr ? servers[n]->consumer() : nullptr;
      if (consumer != nullptr && consumer->session_ == member.session) {
        check(group, n, *consumer, report);
      }
    }
  }
}

void CleanHandover::check(const Group& group, NodeId n, const Consumer& consumer, Report& report) {
  report.examined();
  if (consumer.membership_ != Consumer::Membership::kJoining || !consumer.batch_.empty()) {
    return report.fail(
        "partitions are reassigned before they are revoked", {kController, n},
        fmt::format("generation {} starts while {} is still consuming its partitions",
                    group.generation(), to_text(n)));
  }
  for (const auto& [p, cursor] : consumer.cursors_) {
    if (cursor.done <= group.committed()[p]) continue;
    return report.fail(
        "a partition is revoked without a commit", {kController, n},
        fmt::format("generation {} resumes partition {} after offset {}, but {} has processed that "
                    "partition up to offset {}",
                    group.generation(), p, group.committed()[p].end, to_text(n), cursor.done.end));
  }
}

void CanBeRead::after(const Servers<Node>&, NodeId n, const Node& node, Report& report) const {
  report.examined();
  const std::optional<Consumer::Unreadable>& record = node.consumer()->unreadable();
  if (!record) return;
  report.fail(
      "a consumer cannot read a record", {n},
      fmt::format(
          "{} uses schema version {} and cannot decode a record written with version {}: {}",
          to_text(n), record->reader, record->writer, record->error));
}

}  // namespace seedbed::event_log
