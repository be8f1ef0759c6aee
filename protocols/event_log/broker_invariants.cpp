// The rule invariants about disks, replicas and leaders (rule_invariants.h).
#include <fmt/format.h>

#include <algorithm>

#include "protocols/event_log/rule_invariants.h"

namespace seedbed::event_log {

namespace {

bool has_booted(const Servers<Node>& servers) { return !servers.exchange().handled; }

/// The in-sync replicas that the controller has on its disk, which any broker may have learned.
ServerSet published_in_sync(const World& world, std::uint32_t p, Epoch epoch) {
  const auto* metadata = world.durable(kController).saved<Metadata>();
  if (metadata == nullptr || metadata->partitions[p].epoch != epoch) return {};
  return metadata->partitions[p].replicas_in_sync();
}

std::string_view difference_at_controller(const Recovered& disk, const Node& node) {
  const auto* metadata = disk.saved<Metadata>();
  if (metadata == nullptr || metadata->version != node.metadata().version ||
      metadata->partitions != node.metadata().partitions) {
    return "the metadata";
  }
  const auto* states = disk.saved<GroupStates>();
  for (std::size_t g = 0; g < node.coordinator()->groups().size(); ++g) {
    const Group& group = node.coordinator()->groups()[g];
    const bool is_saved = states == nullptr ? group.generation() == 0 && group.members().empty()
                                            : states->groups[g] == group.state();
    if (!is_saved) return "a consumer group";
  }
  return "";
}

/// A follower that fetches records claims that its log is a prefix of its leader's.
void check_prefix(const Fetch& m, NodeId follower, NodeId n, const Node& node, Report& report) {
  const Broker::Replica& r = node.broker()->replicas()[m.partition];
  if (!r.leads || m.reads || m.aligns || m.epoch != r.epoch || m.next == 1) return;
  const Offset last = m.next - 1;
  if (last <= r.partition.end() && r.partition.log()[last].epoch == m.last_epoch) return;
  report.fail("a follower's log diverges from its leader's", {follower, n},
              fmt::format("{} fetches partition {} after offset {} in epoch {}, but the log of the "
                          "leader {} contains no such record",
                          to_text(follower), m.partition, last, m.last_epoch, to_text(n)));
}

}  // namespace

const std::vector<Partition>& DurableReplicas::of(const World& world, NodeId broker,
                                                  std::uint32_t partitions) {
  Disk& disk = disks_[broker];
  disk.partitions.resize(partitions);
  const SharedLog<Step> log = world.durable(broker).log<Step>();
  while (disk.steps < log.last_index()) {
    const Step& step = log[++disk.steps];
    step.apply_to(disk.partitions[step.partition]);
  }
  return disk.partitions;
}

// --- memory_matches_disk

void MemoryMatchesDisk::after(const Servers<Node>& servers, NodeId n, const Node& node,
                              Report& report) {
  report.examined();
  if (!servers.world().is_synced(n)) {
    if (!servers.overtakes_disk(n)) return;
    return report.fail("a message does not wait for the disk", {n},
                       fmt::format("{} sends a message before its writes are durable", to_text(n)));
  }
  // Every node ticks, so a difference shows soon enough.
  if (!has_booted(servers) && servers.handled<Tick>() == nullptr) return;
  const std::string_view what = difference(servers.world(), n, node);
  if (what.empty()) return;
  report.fail(fmt::format("{} differs between memory and disk", what), {n},
              fmt::format("{} has no disk write in flight, but {} differs between memory and disk",
                          to_text(n), what));
}

std::string_view MemoryMatchesDisk::difference(const World& world, NodeId n, const Node& node) {
  const Recovered disk = world.durable(n);
  const auto* version = disk.saved<Version>();
  if (node.peer().version() != (version != nullptr ? version->number : 1))
    return "the schema version";
  if (node.broker() == nullptr) {
    const std::size_t done = node.consumer() != nullptr ? node.consumer()->done().size() : 0;
    return disk.log<Done>().size() == done ? "" : "the list of processed records";
  }
  const auto* state = disk.saved<BrokerState>();
  const std::vector<Partition>& durable = disks_.of(world, n, node.parameters().partitions);
  for (std::uint32_t p = 0; p < durable.size(); ++p) {
    const Broker::Replica& r = node.broker()->replicas()[p];
    const Partition& partition = r.partition;
    if (durable[p].end() != partition.end() || durable[p].last_epoch() != partition.last_epoch()) {
      return "a partition";
    }
    const bool is_pending = r.leads && state != nullptr && state->changes[p].revision == r.revision;
    if (r.leads &&
        r.proposed.value_or(ServerSet{}).bits != (is_pending ? state->changes[p].after : 0)) {
      return "a requested change of the in-sync replicas";
    }
  }
  if (n == kController) return difference_at_controller(disk, node);
  const std::uint64_t known = node.metadata().version;  // After a restart it is 0 for a while.
  return known == 0 || (state != nullptr && state->metadata == known) ? "" : "the metadata version";
}

// --- committed_is_replicated

void CommittedIsReplicated::after(const Servers<Node>& servers, NodeId n, const Node& node,
                                  Report& report) {
  if (node.producer() != nullptr && !node.parameters().acks_none())
    check_producer(servers, n, report);
  if (node.broker() == nullptr) return;
  const World& world = servers.world();
  const bool booted = has_booted(servers);
  commits_.resize(node.broker()->replicas().size());
  std::vector<Extent>& extents = extents_[n];
  extents.resize(commits_.size());
  for (std::uint32_t p = 0; p < extents.size(); ++p) {
    const Broker::Replica& r = node.broker()->replicas()[p];
    const Extent before = std::exchange(extents[p], {r.partition.end(), r.partition.watermark()});
    if (booted) continue;
    if (r.leads) check_leader(world, n, node, p, before, report);
    if (r.partition.end() < before.end) check_cut(world, n, node, p, report);
  }
  if (const auto* m = servers.handled<Fetch>()) check_prefix(*m, servers.sender(), n, node, report);
  for (const auto& [to, m] : servers.sent<Fetched>()) {
    if (m->records.empty()) continue;
    const Offset last = m->next + m->records.size() - 1;
    if (to.value <= node.parameters().brokers || last <= commits_[m->partition].size()) continue;
    report.fail(
        "a consumer sees a record that is not committed", {n, to},
        fmt::format(
            "{} sends the record at offset {} of partition {} to {} before the record is committed",
            to_text(n), last, m->partition, to_text(to)));
  }
  if (n != kController || placements_ == node.metadata().partitions) return;
  const std::vector<Placement> before = std::exchange(placements_, node.metadata().partitions);
  for (std::uint32_t p = 0; p < before.size() && !booted; ++p) {
    const ServerSet added = placements_[p].replicas_in_sync() - before[p].replicas_in_sync();
    expect_on_disk(world, added, p, commits_[p].last_index(), report);
  }
}

void CommittedIsReplicated::check_leader(const World& world, NodeId n, const Node& node,
                                         std::uint32_t p, Extent before, Report& report) {
  const Broker::Replica& r = node.broker()->replicas()[p];
  const Partition& partition = r.partition;
  const Parameters& parameters = node.parameters();
  if (parameters.acks_all() && partition.end() > before.end &&
      r.in_sync.size() < parameters.in_sync) {
    report.fail(
        "a leader accepts records with too few in-sync replicas", {n},
        fmt::format(
            "{} accepts records for partition {} with only {} of the {} required replicas in sync",
            to_text(n), p, r.in_sync.size(), parameters.in_sync));
  }
  if (!parameters.acks_all()) {
    for (Offset i = before.end + 1; i <= partition.end(); ++i) {
      confirmable_.insert(partition.log()[i].message);
    }
  }
  if (partition.watermark() <= before.watermark) return;
  report.examined();
  for (SharedLog<Record>& log = commits_[p]; log.last_index() < partition.watermark();) {
    log.append(partition.log(), log.last_index() + 1);
    confirmable_.insert(log.back().message);
  }
  // As a leader, the controller acts on its metadata at once, but its messages wait for the disk.
  const ServerSet published = n == kController ? ServerSet{} : published_in_sync(world, p, r.epoch);
  expect_on_disk(world, r.in_sync | published, p, partition.watermark(), report);
  std::size_t copies = 0;
  for (const NodeId broker : ServerSet::first(parameters.brokers)) {
    if (is_on_disk(world, broker, p, partition.watermark())) ++copies;
  }
  if (copies >= parameters.in_sync) return;
  report.fail("a leader commits a record with too few copies", {n},
              fmt::format("{} commits a record in partition {} that is durable on only {} of the "
                          "{} required replicas",
                          to_text(n), p, copies, parameters.in_sync));
}

void CommittedIsReplicated::check_cut(const World& world, NodeId n, const Node& node,
                                      std::uint32_t p, Report& report) {
  const Broker::Replica& r = node.broker()->replicas()[p];
  if (r.partition.end() >= commits_[p].last_index()) return;
  if (!published_in_sync(world, p, r.epoch).contains(n)) return;
  report.fail(
      "an in-sync replica truncates committed records", {n},
      fmt::format(
          "in-sync replica {} truncates partition {} to {} records, but {} records are committed",
          to_text(n), p, r.partition.end(), commits_[p].last_index()));
}

void CommittedIsReplicated::check_producer(const Servers<Node>& servers, NodeId n, Report& report) {
  if (const auto* m = servers.handled<messages::Publish>()) requests_[m->id] = m->message;
  for (const auto& [client, m] : servers.sent<messages::Published>()) {
    const auto request = requests_.extract(m->id);
    if (request.empty() || confirmable_.contains(request.mapped())) continue;
    report.fail(
        "a record is confirmed too early", {n},
        fmt::format(
            "{} acknowledges message {} before it has reached the replicas that `acks` requires",
            to_text(n), request.mapped()));
  }
}

bool CommittedIsReplicated::is_on_disk(const World& world, NodeId n, std::uint32_t p,
                                       Offset offset) {
  const Partition& disk = disks_.of(world, n, static_cast<std::uint32_t>(commits_.size()))[p];
  return disk.end() >= offset && disk.log()[offset] == commits_[p][offset];
}

void CommittedIsReplicated::expect_on_disk(const World& world, ServerSet replicas, std::uint32_t p,
                                           Offset offset, Report& report) {
  if (offset == 0) return;
  for (const NodeId n : replicas) {
    if (is_on_disk(world, n, p, offset)) continue;
    report.fail("an in-sync replica lacks a committed record", {n},
                fmt::format("the record at offset {} of partition {} is committed, but is missing "
                            "from the disk of in-sync replica {}",
                            offset, p, to_text(n)));
  }
}

// --- leaders_are_valid

namespace {

std::string_view flaw_in_replica(const Broker::Replica& r, const Placement& placement, NodeId n) {
  if (r.epoch != placement.epoch || r.leads != (placement.leader == n)) {
    return "a broker's role contradicts its metadata";
  }
  const bool is_current = !r.leads || r.in_sync == placement.replicas_in_sync();
  return is_current ? "" : "a leader's in-sync replicas contradict its metadata";
}

}  // namespace

void LeadersAreValid::after(const Servers<Node>& servers, NodeId n, const Node& node,
                            Report& report) {
  const Metadata& metadata = node.metadata();
  if (node.broker() == nullptr || metadata.version == 0) return;
  const bool booted = has_booted(servers);
  if (!booted && metadata.version == versions_[n]) return;
  report.examined();
  if (metadata.version < versions_[n]) {
    report.fail("a broker goes back to older metadata", {n},
                fmt::format("{} acts on metadata version {} after having used version {}",
                            to_text(n), metadata.version, versions_[n]));
  }
  if (servers.world().is_synced(n)) versions_[n] = metadata.version;
  const Parameters& parameters = node.parameters();
  for (std::uint32_t p = 0; p < parameters.partitions; ++p) {
    const Placement& placement = metadata.partitions[p];
    const Broker::Replica& r = node.broker()->replicas()[p];
    const bool has_replica = r.epoch > 0 || placement.replicas_in_sync().contains(n);
    std::string_view flaw = has_replica ? flaw_in_replica(r, placement, n) : "";
    if (flaw.empty() && n == kController && !booted) {
      flaw = flaw_in_change(placements_[p], placement, parameters);
    }
    if (flaw.empty()) continue;
    report.fail(std::string(flaw), {n},
                fmt::format("{}: partition {} on broker {}, in epoch {} with leader {}", flaw, p,
                            to_text(n), placement.epoch, to_text(placement.leader)));
  }
  if (n == kController) placements_ = metadata.partitions;
}

std::string_view LeadersAreValid::flaw_in_change(const Placement& before, const Placement& now,
                                                 const Parameters& parameters) {
  if (now != before && now.revision <= before.revision) return "a change has no new revision";
  if (now.leader == kNobody) return now.in_sync == 0 ? "a partition has no in-sync replica" : "";
  if (!now.replicas_in_sync().contains(now.leader) ||
      (!parameters.unclean_election && !before.replicas_in_sync().contains(now.leader))) {
    return "a leader is not in sync";
  }
  return now.leader != before.leader && now.epoch <= before.epoch ? "a new leader has no new epoch"
                                                                  : "";
}

}  // namespace seedbed::event_log
