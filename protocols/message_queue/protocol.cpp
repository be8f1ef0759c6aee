// The registry's entry of the message queue.
#include "protocols/protocol.h"

#include <fmt/format.h>

#include <array>
#include <set>
#include <string>

#include "protocols/message_queue/fault_points.h"
#include "protocols/message_queue/invariants.h"
#include "protocols/message_queue/measures.h"
#include "protocols/message_queue/mutants.h"
#include "protocols/message_queue/rule_invariants.h"
#include "sim/chaos/fault.h"
#include "sim/world/leader_timeouts.h"

namespace seedbed::message_queue {

namespace {

template <class S>
constexpr auto kMake = &make_process<S, Parameters>;

constexpr std::array kRoles = {RoleInfo{"broker", "brokers", "leader", "leaders"},
                               RoleInfo{"backup", "backups"}, RoleInfo{"consumer", "consumers"}};

constexpr std::array kInvariants = {
    InvariantInfo{ConfirmedIsKept::kName,
                  "a message that was confirmed is known to every later broker, and is done only "
                  "when a consumer has done it",
                  "RabbitMQ: Consumer Acknowledgements and Publisher Confirms"},
    InvariantInfo{OneHolder::kName, "a message is with one consumer at a time",
                  "Hohpe and Woolf 2003, Enterprise Integration Patterns: Competing Consumers"},
    InvariantInfo{WithinPrefetch::kName, "no consumer has more than its prefetch",
                  "RabbitMQ: Consumer Prefetch"},
    InvariantInfo{DeadInTheEnd::kName, "a message that nobody can work on is a dead letter at last",
                  "RabbitMQ: Quorum Queues, poison message handling"},
    InvariantInfo{DoneOnce::kName, "no consumer does a message twice",
                  "Hohpe and Woolf 2003, Enterprise Integration Patterns: Idempotent Receiver"},
    InvariantInfo{.name = QueuesFollowCommands::kName,
                  .about = "every queue that a message is due to keeps it until it is done or has "
                           "cause to be a dead letter, and delivers the oldest message as soon as "
                           "a consumer has room",
                  .source = "RabbitMQ: AMQP 0-9-1 Model Explained",
                  .kind = InvariantKind::kRule},
    InvariantInfo{.name = AcknowledgedIsDurable::kName,
                  .about = "a broker confirms only committed messages, and a consumer acknowledges "
                           "only work that is on its disk",
                  .source = "RabbitMQ: Consumer Acknowledgements and Publisher Confirms",
                  .kind = InvariantKind::kRule},
    InvariantInfo{.name = AllProcessed::kName,
                  .about = "in the end, every queue that has a consumer is empty, and every broker "
                           "has caught up",
                  .source = "RabbitMQ: Reliability Guide",
                  .kind = InvariantKind::kLiveness},
};
constexpr std::array<MakeWatch, 1> kWatches = {
    &make_watch<Node, ConfirmedIsKept, OneHolder, WithinPrefetch, DeadInTheEnd, DoneOnce,
                QueuesFollowCommands, AcknowledgedIsDurable, AllProcessed>};

constexpr std::array kMutants = {
    MutantInfo{"acknowledges-delivery", "takes a message for done when it leaves the broker",
               ConfirmedIsKept::kName, kMake<AcknowledgesDelivery>, "LogSynced"},
    MutantInfo{"confirms-alone", "confirms a message that only one broker has",
               ConfirmedIsKept::kName, kMake<ConfirmsAlone>, "Publish"},
    MutantInfo{"gives-to-two", "leaves a message in its queue that a consumer has",
               OneHolder::kName, kMake<GivesToTwo>, "LogSynced"},
    MutantInfo{"ignores-prefetch", "sends a consumer twice as much as it asked for",
               WithinPrefetch::kName, kMake<IgnoresPrefetch>, "LogSynced"},
    MutantInfo{"requeues-for-ever", "puts a message back however often it was given back",
               DeadInTheEnd::kName, kMake<RequeuesForEver>, "LogSynced"},
    MutantInfo{"trusts-deliveries", "does not requeue a delivery that the network has lost",
               AllProcessed::kName, kMake<TrustsDeliveries>, "Beat"},
    MutantInfo{"remembers-in-memory", "forgets in a crash which messages it has done",
               DoneOnce::kName, kMake<RemembersInMemory>, "boot"},
};

constexpr std::array kMetrics = {
    MetricInfo{"repeated", "messages that came again to a consumer that had done them"},
    MetricInfo{"elections", "times a broker stood for election"},
    MetricInfo{"leaders", "elections that were won"},
};

constexpr std::array kMeasures = {
    MeasureInfo{"waiting", "how long messages wait until a consumer begins to work on them",
                "RabbitMQ: Consumer Prefetch", MeasureKind::kTime, &make_measure<Waiting>},
};

constexpr std::array kTopics = {
    TopicInfo{"message queue",
              "queue, broker, broker pattern, asynchronous communication, RabbitMQ, AMQP, SQS", "",
              "scenarios/message_queue/consumer-down.yaml: nobody consumes for 20 s, and every "
              "publisher is served"},
    TopicInfo{"load levelling", "queue-based load leveling, traffic spike, buffering",
              "A queue takes what comes faster than it can be done, and it is done later.",
              "scenarios/message_queue/levelling.yaml: 1,500 messages wait after half a minute, "
              "and none is refused"},
    TopicInfo{"location coupling", "service discovery by broker, location transparency",
              "Who publishes knows the broker, and not who does the work, or where.",
              "scenarios/message_queue/moved-house.yaml: the only consumer is replaced by another "
              "node, and nobody is told"},
    TopicInfo{"publish-subscribe", "pub/sub, fanout, topic exchange",
              "Each message goes to several queues, of which each has consumers of its own. The "
              "parameters exchange and queues.",
              "scenarios/message_queue/fanout.yaml: two departments get every message, and one of "
              "them is down for a while"},
    TopicInfo{"competing consumers", "worker queue, work queue, prefetch",
              "Several consumers take from one queue, each as fast as it can. With a large "
              "prefetch messages wait behind slow ones while others are idle.",
              "scenarios/papers/message_queue/prefetch-1.yaml: how long messages wait when each "
              "consumer has one at a time"},
    TopicInfo{"dead letter queue", "DLQ, dead letter, poison message, delivery limit",
              "What nobody can work on is set aside after some tries. The parameters "
              "delivery_limit, expires and most.",
              "scenarios/message_queue/mutants/requeues-for-ever.yaml: a message that crashes "
              "whoever gets it keeps all consumers busy"},
    TopicInfo{"at-least-once delivery",
              "exactly-once processing, exactly-once delivery, redelivery, acknowledgement",
              "A broker sends a message again if it heard of no end, so the consumer must notice. "
              "It writes down what it has done together with the effect. The parameter once.",
              "scenarios/message_queue/mutants/remembers-in-memory.yaml: a consumer that forgets "
              "in a crash what it has done does it again"},
};

std::string_view validate(std::span<const Value> values, std::uint32_t nodes) {
  const auto p = bind_parameters<Parameters>(values);
  if (p.brokers + p.queues > nodes)
    return "each queue must have a consumer: nodes after the brokers";
  return raft::complaint(p.replication());
}

std::optional<Duration> recovery(std::span<const Value> values, const WorldConfig& world, bool) {
  const raft::Parameters p = bind_parameters<Parameters>(values).replication();
  return leader_within(p.election_timeout, p.heartbeat, world);
}

/// A node cannot know that its disk is a new one, that a sync lied, or that the end of a log is
/// gone. Of three brokers one may go for good, and a damaged disk can take that one.
constexpr const FaultInfo* kBeyondItsModel[] = {
    &faults::kWipe, &faults::kSyncLies, &faults::kLoseTail, &faults::kKill, &faults::kLeave};

/// Publishers need a majority of the brokers, and no consumer.
std::string cannot_recover(const World& world) {
  const Servers<Node> nodes(world);
  std::uint32_t brokers = 1;
  std::uint32_t healthy = 0;
  for (NodeId n{1}; n.value <= nodes.count(); ++n.value) {
    if (nodes[n] == nullptr) continue;
    brokers = nodes[n]->parameters().brokers;
    if (n.value <= brokers && !world.durable(n).damaged()) ++healthy;
  }
  return healthy > brokers / 2 ? "" : "the brokers have permanently lost their majority";
}

/// A broker that stores a message has not delivered it. A dead letter counts as finished.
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
    for (std::uint64_t i = 1; i <= node->published().last_index(); ++i) {
      stored.insert(node->published()[i]);
    }
    for (std::uint64_t i = 1; i <= node->ended().last_index(); ++i) {
      if (node->ended()[i].why != Ended::Why::kDone) finished.insert(node->ended()[i].message);
    }
  }
  std::erase_if(stored, [&](messages::MessageId message) { return finished.contains(message); });
  if (stored.empty()) return "";
  return fmt::format("no consumer had processed {} of the messages when the run ended",
                     stored.size());
}

}  // namespace

extern const Protocol kProtocol;
constinit const Protocol kProtocol = {
    .name = "message_queue",
    .title = "A message queue",
    .paper =
        "Gregor Hohpe, Bobby Woolf: Enterprise Integration Patterns (2003); RabbitMQ: Quorum "
        "Queues",
    .about =
        "A broker keeps messages until a consumer has worked on them: whoever publishes needs not "
        "wait for it, nor know who it is. With several brokers the queues are replicated by Raft.",
    .workload = "messages",
    .min_nodes = 2,
    .parameters = kParametersOf<Parameters>,
    .roles = kRoles,
    .invariants = kInvariants,
    .watches = kWatches,
    .mutants = kMutants,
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

}  // namespace seedbed::message_queue
