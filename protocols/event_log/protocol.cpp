// The registry's entry of the event log.
#include "protocols/protocol.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <set>
#include <string>
#include <vector>

#include "protocols/event_log/fault_points.h"
#include "protocols/event_log/invariants.h"
#include "protocols/event_log/measures.h"
#include "protocols/event_log/mutants.h"
#include "protocols/event_log/rule_invariants.h"
#include "sim/chaos/fault.h"
#include "sim/world/leader_timeouts.h"

namespace seedbed::event_log {

namespace {

template <class S>
constexpr auto kMake = &make_process<S, Parameters>;

constexpr std::array kRoles = {RoleInfo{"broker", "brokers"}, RoleInfo{"producer", "producers"},
                               RoleInfo{"consumer", "consumers"}};

constexpr std::array kInvariants = {
    InvariantInfo{AcknowledgedIsKept::kName,
                  "what all replicas in sync have is in the log of every later leader",
                  "Kafka: KIP-101, KIP-966"},
    InvariantInfo{SameBelowWatermark::kName,
                  "below the watermark all replicas have the same records",
                  "Kafka: KIP-279, KAFKA-14704"},
    InvariantInfo{InOrder::kName,
                  "a producer's records are in a partition once, in the order of their numbers",
                  "Kafka: KIP-98"},
    InvariantInfo{OneReader::kName,
                  "of a group one consumer has a partition, and who is of an older generation "
                  "commits nothing",
                  "Kafka: consumer groups"},
    InvariantInfo{WorkedOn::kName, "what a group has committed it has worked on",
                  "Kafka: at-least-once delivery"},
    InvariantInfo{CanBeRead::kName, "whoever gets a record can read it",
                  "Confluent: Schema Evolution and Compatibility"},
    InvariantInfo{
        .name = MemoryMatchesDisk::kName,
        .about =
            "a node saves every change of its durable state, and its messages wait for the disk",
        .source = "Kafka: KIP-966",
        .kind = InvariantKind::kRule},
    InvariantInfo{.name = CommittedIsReplicated::kName,
                  .about = "a committed record is on the disk of every in-sync replica, of which "
                           "there are at least `in_sync`; no other record is confirmed or consumed",
                  .source = "Kafka: min.insync.replicas, KIP-966",
                  .kind = InvariantKind::kRule},
    InvariantInfo{.name = LeadersAreValid::kName,
                  .about = "exactly the silent leaders are replaced, by in-sync replicas and under "
                           "new epochs, and brokers act on their newest metadata",
                  .source = "Kafka: KIP-101, KIP-631",
                  .kind = InvariantKind::kRule},
    InvariantInfo{.name = AssignmentsAreValid::kName,
                  .about = "the live members of a group share its partitions evenly, read only "
                           "those, and commit only what they have processed",
                  .source = "Kafka: consumer groups",
                  .kind = InvariantKind::kRule},
    InvariantInfo{
        .name = AllProcessed::kName,
        .about =
            "in the end, every replica has caught up, and every group has processed every record",
        .source = "Kafka: at-least-once delivery",
        .kind = InvariantKind::kLiveness},
};
constexpr std::array<MakeWatch, 1> kWatches = {
    &make_watch<Node, AcknowledgedIsKept, SameBelowWatermark, InOrder, OneReader, WorkedOn,
                CanBeRead, MemoryMatchesDisk, CommittedIsReplicated, LeadersAreValid,
                AssignmentsAreValid, AllProcessed>};

constexpr std::array kMutants = {
    MutantInfo{"cuts-to-the-watermark",
               "who follows a new leader cuts its log to the watermark that it knows",
               AcknowledgedIsKept::kName, kMake<CutsToTheWatermark>, "boot"},
    MutantInfo{"answers-unknown-epochs",
               "of an epoch that it does not know a leader tells the end of its own log",
               SameBelowWatermark::kName, kMake<AnswersUnknownEpochs>, "Fetch"},
    MutantInfo{"elects-whoever-lives", "makes a replica the leader that is not in sync",
               AcknowledgedIsKept::kName, kMake<ElectsWhoeverLives>, "Tick"},
    MutantInfo{"shows-before-cutting", "raises the watermark before it has cut off what must go",
               SameBelowWatermark::kName, kMake<ShowsBeforeCutting>, "Fetched"},
    MutantInfo{"forgets-its-cuts", "truncates its log in memory, but not on its disk",
               MemoryMatchesDisk::kName, kMake<ForgetsItsCuts>, "Fetched"},
    MutantInfo{"commits-with-too-few",
               "commits accepted records after the in-sync set has become too small",
               CommittedIsReplicated::kName, kMake<CommitsWithTooFew>, "Metadata"},
    MutantInfo{"commits-as-a-zombie", "takes commits of consumers that have lost the partition",
               OneReader::kName, kMake<CommitsAsAZombie>, "Commit"},
    MutantInfo{"takes-all-that-comes", "takes records again that were sent again", InOrder::kName,
               kMake<TakesAllThatComes>, "Produce"},
    MutantInfo{"commits-before-work", "commits what it is about to do", WorkedOn::kName,
               kMake<CommitsBeforeWork>, "Fetched"},
    MutantInfo{"adds-a-required-field", "upgrades to a version that cannot read what is there",
               CanBeRead::kName, kMake<AddsARequiredField>, "Upgrade"},
};

constexpr std::array kMeasures = {
    MeasureInfo{"done_again", "messages that a group worked on once more",
                "Kafka: enable.auto.commit, auto.commit.interval.ms", MeasureKind::kNumber,
                &make_measure<DoneAgain>},
};

constexpr std::array kMetrics = {
    MetricInfo{"leaders", "leaders that followed one that was gone"},
    MetricInfo{"records_cut", "records that a replica cut off, since its new leader had others"},
    MetricInfo{"resent", "requests that a producer sent again"},
    MetricInfo{"moved_partitions", "times a partition changed hands in a group"},
    MetricInfo{"late_commits", "commits of consumers that had lost the partition"},
    MetricInfo{"unreadable", "records that a consumer could not read"},
    MetricInfo{"refused_versions", "upgrades that the registry refused"},
};

std::vector<NodeId> upgrade(World& world, const std::vector<NodeId>& who) {
  std::vector<NodeId> asked;
  for (const NodeId n : who) {
    if (n.value > world.servers() || !world.is_up(n)) continue;
    world.inject(n, {}, Upgrade{});
    asked.push_back(n);
  }
  return asked;
}

constexpr std::array kActions = {
    ProtocolAction{"upgrade",
                   "These nodes write and read the next version of an order, if the registry takes "
                   "it. 1: id, total; 2: id, currency, with a default; 3: and a customer, without.",
                   "Confluent: Schema Evolution and Compatibility", "who is upgraded", &upgrade}};

constexpr std::array kTopics = {
    TopicInfo{"event log",
              "log, commit log, Kafka, streaming, event streaming, event-driven architecture, EDA",
              "",
              "scenarios/event_log/newcomer.yaml: a service that joins at 30 s has everything "
              "since the beginning soon after"},
    TopicInfo{"consumer group", "consumer rebalancing, partition assignment",
              "Consumers of a group share the partitions, and another group reads the same "
              "records again. The parameters groups, partitions and assign.",
              "scenarios/event_log/rebalancing.yaml: a consumer crashes, and others read on where "
              "the group had come to"},
    TopicInfo{"in-sync replicas", "ISR, high watermark, leader epoch, unclean leader election",
              "A record is written when all replicas that keep up have it, and one of them leads "
              "next. The parameters replicas, in_sync, acks and lag.",
              "scenarios/event_log/brokers-crash.yaml: brokers crash in turn, and nothing that was "
              "acknowledged is lost"},
    TopicInfo{"data serialization",
              "schema evolution, schema registry, backward compatibility, forward compatibility, "
              "Avro, Protocol Buffers, protobuf",
              "Records outlive the program that wrote them, so the next version must read what is "
              "there. The parameters format and compatible, and the action upgrade.",
              "scenarios/event_log/readers-first.yaml: readers are upgraded first, then writers; "
              "writers-first.yaml: old readers stop at the first new record"},
};

std::string_view validate(std::span<const Value> values, std::uint32_t nodes) {
  const auto p = bind_parameters<Parameters>(values);
  if (p.brokers + p.producers >= nodes) return "brokers and producers must leave a consumer";
  if (p.replicas > p.brokers) return "a partition has no more replicas than there are brokers";
  if (p.in_sync > p.replicas) return "no more replicas can be in sync than there are";
  return "";
}

/// The controller replaces a silent leader after `broker_timeout`. A producer learns of that with
/// its next heartbeat, within 3 s. Replicas catch up and producers resend after 500 ms each.
std::optional<Duration> recovery(std::span<const Value> values, const WorldConfig& world, bool) {
  const auto p = bind_parameters<Parameters>(values);
  if (slowest_message(world) * 4 + world.disk.sync.max * 4 >= 500_ms) return std::nullopt;
  return p.broker_timeout + std::min(p.session / 4, 3_s) + 2_s + world.disk.restart;
}

/// The log survives the loss of consumers, and of brokers as long as each partition keeps enough.
std::string cannot_recover(const World& world) {
  const Node* const controller = Servers<Node>(world)[kController];
  if (controller == nullptr) return "the controller is permanently lost";
  const Parameters& p = controller->parameters();
  ServerSet up;
  for (NodeId n{1}; n.value <= p.brokers + p.producers; ++n.value) {
    if (world.is_up(n)) up.insert(n);
    if (!world.is_up(n) && n.value > p.brokers) return "a producer is permanently lost";
  }
  for (std::uint32_t partition = 0; partition < p.partitions; ++partition) {
    const auto live = std::ranges::count_if(replicas_of(partition, p.replicas, p.brokers),
                                            [&](NodeId n) { return up.contains(n); });
    const ServerSet in_sync = controller->metadata().partitions[partition].replicas_in_sync();
    if (live < std::int64_t{p.in_sync} || (in_sync & up).empty()) {
      return "a partition has permanently lost too many replicas";
    }
  }
  return "";
}

/// A node cannot know that its disk is a new one, that a sync lied, or that the end of a log is
/// gone. Nobody takes over from n1, or from a partition's only replica, so no node may go for good;
/// a damaged disk stops its node for good, too.
constexpr const FaultInfo* kBeyondItsModel[] = {
    &faults::kWipe,  &faults::kSyncLies, &faults::kLoseTail, &faults::kKill,
    &faults::kLeave, &faults::kBitRot,   &faults::kMisdirect};

/// A broker that stores a record has not delivered it.
std::string unfinished(const World& world) {
  std::set<messages::MessageId> stored;
  std::set<messages::MessageId> finished;
  const Servers<Node> nodes(world);
  for (std::uint32_t n = 1; n <= nodes.count(); ++n) {
    const Node* node = nodes[{n}];
    if (node == nullptr) continue;
    for (auto i = node->done().first_index(); i <= node->done().last_index(); ++i) {
      finished.insert(node->done()[i]);
    }
    for (const Node::Replica& replica : node->replicas()) {
      for (Offset i = 1; i <= replica.partition.watermark(); ++i) {
        stored.insert(replica.partition.log()[i].message);
      }
    }
  }
  std::erase_if(stored, [&](messages::MessageId message) { return finished.contains(message); });
  if (stored.empty()) return "";
  return fmt::format("no consumer had processed {} of the records when the run ended",
                     stored.size());
}

}  // namespace

extern const Protocol kProtocol;
constinit const Protocol kProtocol = {
    .name = "event_log",
    .title = "An event log",
    .paper =
        "Jay Kreps, Neha Narkhede, Jun Rao: Kafka: a Distributed Messaging System for Log "
        "Processing (NetDB 2011); Kafka Improvement Proposals 98, 101 and 279",
    .about =
        "Records go to partitions of a log, which several brokers have, and stay there: each group "
        "of consumers reads everything, in order, however late it comes.",
    .workload = "messages",
    .min_nodes = 3,
    .parameters = kParametersOf<Parameters>,
    .roles = kRoles,
    .invariants = kInvariants,
    .watches = kWatches,
    .mutants = kMutants,
    .actions = kActions,
    .beyond_its_model = kBeyondItsModel,
    .metrics = kMetrics,
    .fault_points = fault_points::kAll,
    .measures = kMeasures,
    .validate = validate,
    .recovery = recovery,
    .make = kMake<Node>,
    .topics = kTopics,
    .unfinished = unfinished,
    .cannot_recover = cannot_recover,
};

}  // namespace seedbed::event_log
