// The registry entry of the event log.
#include "sim/protocol/builder.h"

#include <algorithm>
#include <array>
#include <string>
#include <vector>

#include "protocols/event_log/bounded_lag.h"
#include "protocols/event_log/fault_points.h"
#include "protocols/event_log/invariants.h"
#include "protocols/event_log/measures.h"
#include "protocols/event_log/mutants.h"
#include "protocols/event_log/rule_invariants.h"
#include "sim/chaos/fault.h"
#include "sim/world/leader_timeouts.h"

namespace seedbed::event_log {

namespace {

constexpr std::array kRoles = {RoleInfo{"broker", "brokers"}, RoleInfo{"producer", "producers"},
                               RoleInfo{"consumer", "consumers"}};

constexpr std::array kMeasures = {
    measure<Count<&Tally::done_again>>("done_again",
                                       "number of times that a group processed a message again",
                                       "Kafka: enable.auto.commit, auto.commit.interval.ms"),
    measure<Count<&Tally::lost>>("lost",
                                 "number of acknowledged records that are not in the log at the "
                                 "end, or that a group committed without processing them",
                                 "Kafka: acks, unclean.leader.election.enable"),
    measure<Count<&Tally::duplicated>>("duplicated",
                                       "number of extra copies of messages in the log at the end",
                                       "Kafka: enable.idempotence"),
    measure<Count<&Tally::reordered>>(
        "reordered",
        "number of records that were first stored after a later record of their producer",
        "Kafka: max.in.flight.requests.per.connection"),
    measure<Count<&Tally::unprocessed>>(
        "unprocessed",
        "number of records in the log that are unprocessed at the end, summed over groups",
        "Kafka: at-least-once delivery"),
    measure<MaxLag>("max_lag", "highest consumer lag of any group, in records",
                    "Kafka: kafka-consumer-groups.sh"),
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

constexpr std::array kActions = {ProtocolAction{
    "upgrade",
    "Upgrades the selected nodes to the next schema version if the registry accepts that version. "
    "Version 1 has the fields id and total; version 2 has id and currency (with a default); "
    "version 3 adds the required field customer.",
    "Confluent: Schema Evolution and Compatibility", "the nodes to upgrade", &upgrade}};

constexpr std::array kTopics = {
    TopicInfo{"event log",
              "log, commit log, Kafka, streaming, event streaming, event-driven architecture, EDA",
              "",
              "scenarios/event_log/newcomer.yaml: a service joins at 30 s and catches up from the "
              "start of the log"},
    TopicInfo{"consumer group", "consumer rebalancing, partition assignment, partition revocation",
              "The consumers of a group share the partitions, and each group reads every record. "
              "In a rebalance, all members stop and commit before the partitions are reassigned. "
              "See the parameters `groups`, `partitions` and `assignor`.",
              "scenarios/event_log/rebalancing.yaml: a consumer crashes, and the remaining "
              "consumers resume its partitions from the committed offsets"},
    TopicInfo{"consumer lag", "records-lag, offset lag",
              "The number of committed records that consumers have yet to process. Properties can "
              "use `group_lag` (high watermarks minus committed offsets of the slowest group) and "
              "`behind` (per consumer). The measure `max_lag` is the peak.",
              "scenarios/event_log/consumer-lag.yaml: one consumer cannot keep up with the "
              "producer, but three consumers can"},
    TopicInfo{"max.poll.interval.ms", "max.poll.records, rebalance storm, CommitFailedException",
              "A consumer that needs longer than `max_poll_interval` for one batch leaves its "
              "group and cannot commit, so the batch is processed again. Lower `max_poll_records`, "
              "or raise the interval.",
              "scenarios/event_log/max-poll-interval.yaml: a consumer repeats one batch forever"},
    TopicInfo{"in-sync replicas", "ISR, high watermark, leader epoch",
              "A record is committed once all in-sync replicas have stored it, and the next leader "
              "is elected from those replicas. See the parameters `replicas`, "
              "`min_insync_replicas`, `acks` and `replica_lag_time`.",
              "scenarios/event_log/brokers-crash.yaml: brokers crash in turn, and no acknowledged "
              "record is lost"},
    TopicInfo{
        "min.insync.replicas", "min ISR, NOT_ENOUGH_REPLICAS",
        "With fewer in-sync replicas than the parameter `min_insync_replicas`, a leader rejects "
        "writes with `acks: all`. The leader still accepts writes with `acks: 0` or `1`, but "
        "consumers receive those records only once enough replicas are in sync again.",
        "scenarios/event_log/min-insync-replicas.yaml: two of three replicas are down"},
    TopicInfo{"producer acks", "acks=0, acks=1, acks=all, enable.idempotence, idempotent producer",
              "A producer waits for no acknowledgment, for the leader's acknowledgment, or for all "
              "in-sync replicas. Only `acks: all` prevents loss when the leader changes, and only "
              "`idempotence` keeps retries from duplicating and reordering records. See the "
              "measures `lost`, `duplicated` and `reordered`.",
              "scenarios/event_log/acks.yaml: `bench` counts the records that are lost with each "
              "setting"},
    TopicInfo{"unclean leader election",
              "unclean, unclean election, unclean.leader.election.enable",
              "When no in-sync replica is up, `unclean_election: true` elects an out-of-sync "
              "replica. The partition becomes available again, but any committed records that the "
              "new leader lacks are lost.",
              "scenarios/event_log/unclean-election.yaml: acknowledged records are lost despite "
              "`acks: all`"},
    TopicInfo{"data serialization",
              "schema evolution, schema registry, backward compatibility, forward compatibility, "
              "Avro, Protocol Buffers, protobuf",
              "Records outlive the program that wrote them, so a new schema version must read the "
              "existing records. See the parameters `format` and `compatibility`, and the action "
              "`upgrade`.",
              "scenarios/event_log/readers-first.yaml: consumers are upgraded before producers; "
              "writers-first.yaml: old consumers cannot decode the first new record"},
};

constexpr auto kIdempotence = static_cast<std::size_t>(
    std::ranges::find(kParametersOf<Parameters>, "idempotence", &Parameter::name) -
    kParametersOf<Parameters>.begin());
constexpr Value kExplicitlyTrue = {.lo = 1};

/// Kafka refuses a conflict with idempotence only if the user has asked for idempotence. A Boolean
/// does not use `Value::hi`, so that field marks the default.
constexpr auto kMarkedParameters = [] {
  auto parameters = kParametersOf<Parameters>;
  parameters[kIdempotence].initial.hi = 1;
  return parameters;
}();

std::string_view validate(std::span<const Value> values, std::uint32_t nodes) {
  const auto p = bind_parameters<Parameters>(values);
  if (p.brokers + p.producers >= nodes) {
    return "`nodes` must exceed `brokers` + `producers`, so that there is a consumer";
  }
  if (p.replicas > p.brokers) return "`replicas` must not exceed `brokers`";
  if (p.in_sync > p.replicas) return "`min_insync_replicas` must not exceed `replicas`";
  if (values[kIdempotence] == kExplicitlyTrue && !p.is_idempotent()) {
    return p.acks_all() ? "`idempotence: true` requires a `max_in_flight` of at most 5"
                        : "`idempotence: true` requires `acks: all`";
  }
  return "";
}

/// The controller replaces a silent leader after `broker_timeout`. A producer learns of that with
/// its next heartbeat, within 3 s. Replicas catch up and producers resend after 500 ms each.
/// Slow messages and syncs lengthen the bound, unless they make live nodes miss their heartbeats.
std::optional<Duration> recovery(std::span<const Value> values, const WorldConfig& world, bool) {
  const auto p = bind_parameters<Parameters>(values);
  const Duration hop = slowest_message(world) + world.disk.sync.max;
  const Duration timeout = std::min(p.broker_timeout, p.session);
  if (heartbeat_interval(timeout) + hop >= timeout) return std::nullopt;
  return p.broker_timeout + heartbeat_interval(p.session) + std::max(2_s, hop * 16) +
         world.disk.restart;
}

/// The log survives the loss of consumers, and of brokers as long as each partition keeps enough.
faults::Tolerance tolerance(const Deployment& d, const WorldConfig&) {
  using namespace faults;
  const auto p = bind_parameters<Parameters>(d.parameters);
  Tolerance t{.needs = {Need::all("the controller", {kController})}};
  for (const NodeId n : server_range(p.brokers + 1, p.brokers + p.producers))
    t.needs.push_back(Need::all("a producer", {n}));
  for (std::uint32_t i = 0; i < p.partitions; ++i) {
    const auto replicas = replicas_of(i, p.replicas, p.brokers);
    t.needs.push_back(
        {"a partition", {replicas.begin(), replicas.end()}, p.in_sync, Need::Survivor::kInSync});
  }
  if (p.unclean_election) t.loses_writes = "`unclean_election: true` may elect a stale replica";
  if (!p.acks_all()) t.loses_writes = "`acks: 0` and `acks: 1` do not wait for the replicas";
  return t;
}

constexpr Protocol kDescription = {
    .name = "event_log",
    .title = "An event log",
    .paper =
        "Jay Kreps, Neha Narkhede, Jun Rao: Kafka: a Distributed Messaging System for Log "
        "Processing (NetDB 2011); Kafka Improvement Proposals 62, 98, 101, 279, 320 and 966",
    .about =
        "A partitioned, replicated log modelled on Apache Kafka. Brokers retain every record, so "
        "each consumer group reads all records in order, regardless of when the group joins.",
    .workload = "messages",
    .min_nodes = 3,
    .roles = kRoles,
    .actions = kActions,
    .fault_points = fault_points::kAll,
    .measures = kMeasures,
    .validate = validate,
    .recovery = recovery,
    .topics = kTopics,
    .unfinished = unfinished,
    .count_writes = count_writes,
    .promise = {.tolerance = tolerance},
    .notes = notes,
    .hooks = {.not_explorable =
                  "its sessions and rebalances end by the clock, which stands still in the search"},
};

constexpr auto kDefinition =
    define_protocol<Node>(kDescription)
        .parameters(kMarkedParameters)
        // A node cannot detect a wiped disk, a lying fsync or a lost log tail. No node replaces n1
        // or the only replica of a partition, so no node may be lost permanently, as one with a
        // damaged disk is.
        .exclude(faults::kDataLoss)
        .exclude(faults::kServerLoss)
        .invariants(
            Invariant<AcknowledgedIsKept>{
                "an acknowledged record is in the log of every later leader",
                "Kafka: KIP-101, KIP-966"},
            Invariant<SameBelowWatermark>{
                "all replicas have the same records below their high watermarks",
                "Kafka: KIP-279, KAFKA-14704"},
            Invariant<InOrder>{
                "a partition contains each of a producer's records exactly once, in sequence order",
                "Kafka: KIP-98"},
            Invariant<OneReader>{"only the consumer that owns a partition in the current "
                                 "generation commits offsets for that partition",
                                 "Kafka: consumer groups"},
            Invariant<WorkedOn>{"a group has processed every record below its committed offsets",
                                "Kafka: at-least-once delivery"},
            Invariant<CleanHandover>{"a rebalance completes only after the remaining members have "
                                     "stopped processing and committed their offsets",
                                     "Kafka: the eager rebalance protocol"},
            Invariant<ConsumersKeepUp>{
                .about = "consumer lag is bounded: after the last fault, no group falls further "
                         "behind by more than `max_lag_growth`",
                .source = "Kafka: consumer lag",
                .at_end = true},
            Invariant<CanBeRead>{"a consumer can decode every record that it receives",
                                 "Confluent: Schema Evolution and Compatibility"},
            rule<MemoryMatchesDisk>("a node persists every change to its durable state before "
                                    "sending a message that depends on the change",
                                    "Kafka: KIP-966"),
            rule<CommittedIsReplicated>(
                "a committed record is durable on every in-sync replica, and on at least "
                "`min_insync_replicas` replicas; consumers receive only committed records, and no "
                "record is acknowledged earlier than `acks` allows",
                "Kafka: min.insync.replicas, KIP-966"),
            rule<LeadersAreValid>("a new leader is an eligible replica with a new epoch, and "
                                  "brokers act on their newest metadata",
                                  "Kafka: KIP-101, KIP-631"),
            rule<AssignmentsAreValid>("partitions are assigned evenly to a group's live members; "
                                      "each member reads only its own partitions, polls in time, "
                                      "and commits only the offsets of processed records",
                                      "Kafka: consumer groups"),
            liveness<AllProcessed>("every replica eventually catches up, and every group "
                                   "eventually processes every record",
                                   "Kafka: at-least-once delivery"))
        .mutant<NodeWith<CutsToTheWatermark>>(
            "cuts-to-the-watermark",
            "a follower truncates its log to its own high watermark when the leader changes",
            AcknowledgedIsKept::kName, "boot")
        .mutant<NodeWith<AnswersUnknownEpochs>>(
            "answers-unknown-epochs",
            "reports the end of its log as the end offset of an unknown epoch",
            SameBelowWatermark::kName, "Fetch")
        .mutant<NodeWith<ElectsAnyLiveReplica>>("elects-whoever-lives",
                                                "elects an out-of-sync replica as the leader",
                                                AcknowledgedIsKept::kName, "Tick")
        .mutant<NodeWith<ShowsBeforeCutting>>(
            "shows-before-cutting",
            "advances its high watermark before truncating divergent records",
            SameBelowWatermark::kName, "Fetched")
        .mutant<NodeWith<ForgetsItsCuts>>("forgets-its-cuts",
                                          "truncates its log in memory, but not on its disk",
                                          MemoryMatchesDisk::kName, "Fetched")
        .mutant<NodeWith<CommitsWithTooFew>>(
            "commits-with-too-few",
            "commits accepted records after the in-sync set has become too small",
            CommittedIsReplicated::kName, "Metadata")
        .mutant<NodeWith<CommitsAsAZombie>>(
            "commits-as-a-zombie",
            "accepts offset commits from consumers that no longer own the partition",
            OneReader::kName, "Commit")
        .mutant<NodeWith<IgnoresSequences>>(
            "takes-all-that-comes", "appends retried records again instead of deduplicating them",
            InOrder::kName, "Produce")
        .mutant<NodeWith<CommitsBeforeWork>>(
            "commits-before-work", "commits a record's offset before processing the record",
            WorkedOn::kName, "Fetched")
        .mutant<AddsARequiredField>("adds-a-required-field",
                                    "upgrades to a schema that cannot read existing records",
                                    CanBeRead::kName, "Upgrade")
        .mutant<NodeWith<SkipsRevocation>>(
            "skips-revocation", "reassigns partitions before their owners have revoked them",
            CleanHandover::kName, "Tick")
        .mutant<NodeWith<RevokesWithoutCommit>>(
            "revokes-without-commit", "revokes its partitions without committing their offsets",
            CleanHandover::kName, "Rejoin")
        .mutant<NodeWith<IgnoresPollInterval>>(
            "ignores-poll-interval", "stays in its group after `max_poll_interval` has elapsed",
            AssignmentsAreValid::kName, "Tick")
        .mutant<NodeWith<StopsPolling>>("stops-polling", "never polls again after its first batch",
                                        ConsumersKeepUp::kName, "Fetched")
        .mutant<NodeWith<IgnoresTruncation>>(
            "ignores-truncation",
            "does not notify a consumer that an unclean election has truncated the log",
            AllProcessed::kName, "Fetch")
        .metric("leaders", "leader elections")
        .metric("records_cut", "divergent records that replicas truncated, acknowledged or not")
        .metric("resent", "produce requests that were retried")
        .metric("moved_partitions", "changes of a partition's owner in a group")
        .metric("late_commits",
                "offset commits rejected because the consumer no longer owned the partition")
        .metric("unreadable", "records that a consumer could not decode")
        .metric("refused_versions", "upgrades that the schema registry rejected")
        .metric("unclean_elections", "elections of an out-of-sync replica")
        .metric("not_enough_replicas",
                "produce requests rejected because too few replicas were in sync")
        .metric("sequence_gaps",
                "gaps in an idempotent producer's sequence numbers caused by lost records")
        .metric("rebalances", "completed rebalances")
        .metric("poll_timeouts", "times that a consumer exceeded `max_poll_interval`")
        .metric("offset_resets", "times that a consumer rewound because the log was truncated")
        .metric("encoded_bytes", "total size of the records that producers encoded");

}  // namespace

extern const Protocol kProtocol;
constinit const Protocol kProtocol = kDefinition;

}  // namespace seedbed::event_log
