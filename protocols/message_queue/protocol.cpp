// The message queue's registry entry.
#include "sim/protocol/builder.h"

#include <fmt/format.h>

#include <array>
#include <string>
#include <vector>

#include "protocols/message_queue/fault_points.h"
#include "protocols/message_queue/invariants.h"
#include "protocols/message_queue/measures.h"
#include "protocols/message_queue/mutants.h"
#include "protocols/message_queue/rule_invariants.h"
#include "sim/chaos/fault.h"
#include "sim/world/leader_timeouts.h"

namespace seedbed::message_queue {

namespace {

constexpr std::array kRoles = {RoleInfo{"broker", "brokers", "leader", "leaders"},
                               RoleInfo{"backup", "backups"}, RoleInfo{"consumer", "consumers"}};

constexpr std::string_view kConfirms = "RabbitMQ: Consumer Acknowledgements and Publisher Confirms";
constexpr std::string_view kReliability = "RabbitMQ: Reliability Guide";
constexpr std::string_view kDeadLettering = "RabbitMQ: Dead Letter Exchanges";

constexpr NodeClass kClasses[] = {
    {kMake<Consumer>, [](NodeId node, const Deployment& deployment) {
       return node.value > bind_parameters<Parameters>(deployment.parameters).brokers;
     }}};

template <auto count>
constexpr MeasureInfo tallied(std::string_view name, std::string_view about,
                              std::string_view source) {
  return {name, about, source, MeasureKind::kNumber, &make_measure<Tallied<count>>};
}

constexpr std::array kMeasures = {
    measure<Waiting>(
        "waiting", "mean time from publication until a consumer first starts to process a message",
        "RabbitMQ: Consumer Prefetch", MeasureKind::kTime),
    tallied<&Tally::processed>("processed", "distinct messages processed, summed over the queues",
                               kReliability),
    tallied<&Tally::duplicates>(
        "duplicates", "times that a message was processed again, by any consumer of its queue",
        kReliability),
    tallied<&Tally::lost>("lost", "messages that are neither processed, dead-lettered nor queued",
                          kReliability),
    tallied<&Tally::backlog>("backlog", "unprocessed messages still queued at the end of the run",
                             kReliability),
    tallied<&Tally::dead_letters>("dead_letters", "dead-lettered messages", kDeadLettering),
    tallied<dead_because<Ended::Why::kRejected>>(
        "dead_rejected", "messages dead-lettered because a consumer rejected them", kDeadLettering),
    tallied<dead_because<Ended::Why::kDeliveryLimit>>(
        "dead_limit", "messages dead-lettered at the delivery limit", kDeadLettering),
    tallied<dead_because<Ended::Why::kExpired>>(
        "dead_expired", "messages dead-lettered because their time to live expired",
        kDeadLettering),
    tallied<dead_because<Ended::Why::kMaxLength>>(
        "dead_maxlen", "messages dead-lettered because their queue was full", kDeadLettering),
};

constexpr std::array kTopics = {
    TopicInfo{"message queue",
              "queue, broker, broker pattern, asynchronous communication, RabbitMQ, AMQP, SQS", "",
              "scenarios/message_queue/consumer-down.yaml: all consumers are down for 20 s, and "
              "publishers are unaffected"},
    TopicInfo{"load levelling", "queue-based load leveling, traffic spike, buffering",
              "A queue absorbs messages that arrive faster than they can be processed, and "
              "consumers catch up later.",
              "scenarios/message_queue/levelling.yaml: the backlog reaches 1,500 messages in 30 s, "
              "and none is rejected"},
    TopicInfo{"location coupling", "service discovery by broker, location transparency",
              "Publishers need only the broker's address, and do not depend on which consumers "
              "exist or where those consumers run.",
              "scenarios/message_queue/moved-house.yaml: another node replaces the only consumer, "
              "and publishers are unaffected"},
    TopicInfo{"publish-subscribe", "pub/sub, fanout, topic exchange",
              "Each message is routed to several queues, each with its own consumers. See the "
              "parameters `exchange` and `queues`.",
              "scenarios/message_queue/fanout.yaml: two subscribers receive every message, "
              "although one of them is down for 10 s"},
    TopicInfo{"competing consumers", "worker queue, work queue, prefetch",
              "Several consumers share one queue. With a large prefetch limit, messages wait "
              "behind slow messages at one consumer while other consumers are idle.",
              "scenarios/papers/message_queue/prefetch-1.yaml: the waiting time when each consumer "
              "holds one message at a time"},
    TopicInfo{
        "dead letter queue", "DLQ, dead letter",
        "The broker moves a message to the dead letter queue if the message is rejected, exceeds "
        "`delivery_limit`, outlives `message_ttl`, or overflows a queue of length `max_length`.",
        "scenarios/message_queue/overflow.yaml: a full queue dead-letters most of the "
        "confirmed messages"},
    TopicInfo{"delivery limit", "maxReceiveCount, x-delivery-limit, redrive policy",
              "The number of redeliveries after which a message is dead-lettered. See the "
              "parameter `delivery_limit`; -1 disables the limit.",
              "scenarios/message_queue/unlimited-deliveries.yaml --vary "
              "with.delivery_limit=-1,20,3: the backlog and the dead letters for each limit"},
    TopicInfo{
        "poison message", "requeue loop",
        "A message whose processing fails on every delivery. Without a delivery limit, such a "
        "message is requeued forever and delays the other messages. See the parameter `poison`.",
        "scenarios/message_queue/unlimited-deliveries.yaml: poison messages accumulate, and delay "
        "all other messages"},
    TopicInfo{"visibility timeout", "receipt handle, consumer timeout, acknowledgement timeout",
              "SQS hides a delivered message for `visibility_timeout`, and then redelivers the "
              "message without notifying the first consumer. RabbitMQ closes the consumer's "
              "channel after `ack_timeout`. A message that takes longer than the timeout to "
              "process is processed twice.",
              "scenarios/message_queue/visibility-timeout.yaml --vary "
              "with.visibility_timeout=2s,30s: the short timeout causes duplicates"},
    TopicInfo{"at-least-once delivery",
              "exactly-once processing, exactly-once delivery, redelivery, acknowledgement",
              "A broker redelivers unacknowledged messages, so consumers must detect duplicates. "
              "To do so, a consumer stores each message's id atomically with the message's effect. "
              "See the parameter `deduplicate`.",
              "scenarios/message_queue/mutants/remembers-in-memory.yaml: a consumer loses its "
              "record of processed ids in a crash, and processes a message twice"},
};

std::string_view validate(std::span<const Value> values, std::uint32_t nodes) {
  const auto p = bind_parameters<Parameters>(values);
  if (p.brokers + p.queues > nodes)
    return "each queue needs a consumer: `nodes` must be at least `brokers` + `queues`";
  return raft::complaint(p.replication());
}

std::optional<Duration> recovery(std::span<const Value> values, const WorldConfig& world, bool) {
  const raft::Parameters p = bind_parameters<Parameters>(values).replication();
  return leader_within(p.election_timeout, p.heartbeat, world);
}

/// A node cannot detect a wiped disk, a false fsync, or a lost log tail. Three brokers tolerate one
/// permanent loss, and a damaged disk may already cause that one.
constexpr const FaultInfo* kBeyondItsModel[] = {
    &faults::kWipe, &faults::kSyncLies, &faults::kLoseTail, &faults::kKill, &faults::kLeave};

/// Publishers need a majority of the brokers, and no consumer.
faults::Tolerance tolerance(const Deployment& d, const WorldConfig&) {
  const auto p = bind_parameters<Parameters>(d.parameters);
  return {.needs = {faults::Need::majority("the broker", faults::server_range(1, p.brokers))}};
}

/// A broker that stores a message has not delivered it. A dead letter counts as finished.
std::string unfinished(const World& world) {
  const std::optional<Tally> tally = tally_of(world);
  if (!tally) return "no broker was up at the end of the run";
  if (tally->backlog + tally->lost == 0) return "";
  return fmt::format("no consumer had processed {} of the messages when the run ended",
                     tally->backlog + tally->lost);
}

/// Reports dead letters and the backlog. `count_writes` reports lost and duplicated messages.
std::vector<std::string> notes(const World& world) {
  const std::optional<Tally> t = tally_of(world);
  if (!t || t->dead_letters() + t->backlog == 0) return {};
  return {"messages: " + summary_of(*t)};
}

constexpr Protocol kDescription = {
    .name = "message_queue",
    .title = "A message queue",
    .paper =
        "Gregor Hohpe, Bobby Woolf: Enterprise Integration Patterns (2003); RabbitMQ: Quorum "
        "Queues",
    .about =
        "A broker stores messages until a consumer has processed them, which decouples publishers "
        "from consumers. Several brokers replicate the queues with Raft.",
    .workload = "messages",
    .min_nodes = 2,
    .roles = kRoles,
    .beyond_its_model = kBeyondItsModel,
    .fault_points = fault_points::kAll,
    .measures = kMeasures,
    .validate = validate,
    .recovery = recovery,
    .topics = kTopics,
    .unfinished = unfinished,
    .count_writes = count_writes,
    .node_classes = kClasses,
    .promise = {.tolerance = tolerance},
    .notes = notes,
    .hooks = {.not_explorable =
                  "its deliveries time out by the clock, which stands still in the search"},
};

constexpr auto kDefinition =
    define_protocol<Broker>(kDescription)
        .invariants(
            Invariant<ConfirmedIsKept>{
                "every later leader retains each confirmed message, and deletes a message as "
                "processed only after a consumer has processed it",
                kConfirms},
            Invariant<NothingLost>{
                .about = "at the end, each confirmed message is processed, dead-lettered or still "
                         "queued in every queue that it was routed to",
                .source = kReliability,
                .at_end = true},
            Invariant<OneHolder>{
                "the broker assigns a message to one consumer at a time; when listed under "
                "`check:`, this invariant also forbids two consumers from processing a message "
                "concurrently after a timeout",
                "Hohpe and Woolf 2003, Enterprise Integration Patterns: Competing Consumers"},
            Invariant<WithinPrefetch>{
                "no consumer has more unacknowledged deliveries than its prefetch limit",
                "RabbitMQ: Consumer Prefetch"},
            Invariant<DeadInTheEnd>{
                "a message that keeps failing is dead-lettered at the delivery limit",
                "RabbitMQ: Quorum Queues, poison message handling"})
        .invariants<Consumer>(Invariant<DoneOnce>{
            "no single consumer processes a message twice",
            "Hohpe and Woolf 2003, Enterprise Integration Patterns: Idempotent Receiver"})
        .invariants(rule<QueuesFollowCommands>(
                        "a queue retains each message until the message is acknowledged or "
                        "dead-lettered for a valid reason, delivers messages in order as soon as a "
                        "consumer has capacity, and honours the visibility timeout",
                        "RabbitMQ: AMQP 0-9-1 Model Explained"),
                    rule<AcknowledgedIsDurable>(
                        "a broker confirms only committed messages, and a consumer acknowledges a "
                        "message only after the message's effect is durable",
                        kConfirms),
                    rule<AcknowledgedIsFinal>(
                        "a broker never redelivers an acknowledged message, even after a restart",
                        kConfirms),
                    liveness<AllProcessed>("eventually, every queue that has a consumer is empty, "
                                           "and every broker has caught up",
                                           kReliability))
        .watch<Consumer, OneProcessor>()
        .mutant<AcknowledgesDelivery>("acknowledges-delivery",
                                      "deletes a message as soon as it is sent to a consumer",
                                      ConfirmedIsKept::kName, "LogSynced")
        .mutant<ConfirmsAlone>("confirms-alone",
                               "confirms a message that is stored on only one broker",
                               ConfirmedIsKept::kName, "Publish")
        .mutant<GivesToTwo>("gives-to-two", "leaves a delivered message visible to other consumers",
                            OneHolder::kName, "LogSynced")
        .mutant<IgnoresPrefetch>(
            "ignores-prefetch",
            "sends a consumer up to twice as many messages as the prefetch limit allows",
            WithinPrefetch::kName, "LogSynced")
        .mutant<RequeuesForEver>("requeues-for-ever", "ignores the delivery limit",
                                 DeadInTheEnd::kName, "LogSynced")
        .mutant<TrustsDeliveries>(
            "trusts-deliveries",
            "does not requeue a message whose delivery was lost in the network",
            AllProcessed::kName, "Beat")
        .mutant<RemembersInMemory>("remembers-in-memory",
                                   "loses the ids of processed messages in a crash",
                                   DoneOnce::kName, "boot")
        .mutant<ReplaysDeliveries>("replays-deliveries",
                                   "sends every delivery in its log again after a restart",
                                   AcknowledgedIsFinal::kName, "LogSynced")
        .mutant<DropsUnacked>("drops-unacked",
                              "discards the unacknowledged messages of a consumer that disconnects",
                              "delivered", "LogSynced")
        .mutant<SkipsAQueue>("skips-a-queue", "omits the first queue from a fanout",
                             NothingLost::kName, "LogSynced")
        .mutant<RequeuesEarly>("requeues-early",
                               "requeues a message before its visibility timeout has expired",
                               QueuesFollowCommands::kName, "LogSynced")
        .metric("repeated", "redeliveries that an idempotent consumer recognised and skipped")
        .metric("elections", "elections started")
        .metric("leaders", "elections won");

}  // namespace

extern const Protocol kProtocol;
constinit const Protocol kProtocol = kDefinition;

}  // namespace seedbed::message_queue
