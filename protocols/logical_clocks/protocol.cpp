// The registry entry of logical_clocks.
#include "sim/protocol/builder.h"

#include <array>

#include "protocols/logical_clocks/invariants.h"
#include "protocols/logical_clocks/measures.h"
#include "protocols/logical_clocks/mutants.h"
#include "protocols/logical_clocks/rule_invariants.h"
#include "sim/chaos/fault.h"

namespace seedbed::logical_clocks {

namespace {

constexpr std::array kMeasures = {
    measure<Early>(
        "early",
        "fraction of deliveries that occur before a causal dependency of the message is delivered",
        "Birman, Schiper and Stephenson 1991, section 5"),
    measure<Waits>("waits", "mean time from a message's arrival to its delivery", "Lamport 1978",
                   MeasureKind::kTime),
    measure<MessagesOfBroadcast>(
        "messages_of_broadcast",
        "messages per broadcast, including retransmissions but not heartbeats or client traffic",
        "Lamport 1978"),
    measure<HybridLead>(
        "hybrid_lead",
        "largest lead of a hybrid clock over its server's wall clock at the end of the run",
        "Kulkarni et al. 2014", MeasureKind::kTime),
};

constexpr std::array kNone = {setting("order", Delivery::kNone)};
constexpr std::array kFifo = {setting("order", Delivery::kFifo)};
constexpr std::array kCausal = {setting("order", Delivery::kCausal)};
constexpr std::array kTotal = {setting("order", Delivery::kTotal)};
constexpr std::array kVariants = {
    VariantInfo{"none", "messages are delivered on arrival", kNone},
    VariantInfo{"fifo", "each sender's messages are delivered in the order in which they were sent",
                kFifo},
    VariantInfo{"causal", "a message is delivered after all messages that its sender had delivered",
                kCausal},
    VariantInfo{"total", "all servers deliver messages in the same order, and wait for each other",
                kTotal},
};

/// A server acknowledges a broadcast by itself, as soon as it has restarted.
std::optional<Duration> recovery(std::span<const Value>, const WorldConfig& world, bool) {
  return world.disk.restart + 500_ms;
}

constexpr std::array kTopics = {
    TopicInfo{"logical clock",
              "Lamport timestamp, Lamport clock, happened-before, time inconsistencies", "",
              "scenarios/logical_clocks/answer-before-question.yaml --vary "
              "variant=none,fifo,causal,total: how often a reply is delivered before its question"},
    TopicInfo{"vector clock", "version vector, causal broadcast, causal order, causality",
              "Each message carries a vector that counts, for each sender, the messages that "
              "causally precede it. Message a happened before message b if and only if a's vector "
              "is less than b's. See the variant `causal`.",
              "scenarios/logical_clocks/calm.yaml: no server delivers a reply before its question"},
    TopicInfo{"totally ordered multicast", "Lamport total order, total order by timestamps",
              "All servers deliver the same messages in the same order. With Lamport clocks, a "
              "server delivers a message after receiving a later timestamp from every other "
              "server. See the variant `total`.",
              "scenarios/logical_clocks/total.yaml: delivery stalls on all servers while one "
              "server is down"},
    TopicInfo{"hybrid logical clock", "HLC, hybrid clock, clock skew",
              "A clock that orders causes before effects, like a logical clock, and stays within "
              "the clock skew of the wall time.",
              "scenarios/logical_clocks/skewed.yaml: wall clocks are a second apart, but no effect "
              "has an earlier timestamp than its cause"},
};

constexpr Protocol kDescription = {
    .name = "logical_clocks",
    .title = "Logical clocks",
    .paper =
        "Leslie Lamport: Time, Clocks, and the Ordering of Events in a Distributed System (1978); "
        "Kenneth Birman, Andre Schiper, Pat Stephenson: Lightweight Causal and Atomic Group "
        "Multicast (1991); Sandeep Kulkarni et al.: Logical Physical Clocks (2014)",
    .about =
        "Servers broadcast their clients' values with Lamport, vector and hybrid timestamps, and "
        "use the timestamps to deliver messages in FIFO, causal or total order.",
    .workload = "broadcast",
    .min_nodes = 2,
    .variants = kVariants,
    .measures = kMeasures,
    .recovery = recovery,
    .topics = kTopics,
};

constexpr auto kDefinition =
    define_protocol<Server>(kDescription)
        // A server cannot detect that its disk has lost synced data. Total order waits for every
        // server, so none may fail permanently.
        .exclude(faults::kDataLoss)
        .exclude(faults::kServerLoss)
        .invariants(
            Invariant<ClockCondition>{"if event a happened before event b, then a has lower "
                                      "Lamport and hybrid timestamps than b",
                                      "Lamport 1978, clock condition"},
            Invariant<VectorsAreExact>{"a message's vector timestamp covers exactly the messages "
                                       "that happened before that message",
                                       "Mattern 1989, theorem 10"},
            Invariant<CausesFirst>{
                "a message is delivered after its sender's earlier messages and, with causal or "
                "total order, after all messages that its sender had delivered",
                "Birman, Schiper and Stephenson 1991, section 5"},
            Invariant<OneOrder>{"with total order, all servers deliver messages in the same order",
                                "Lamport 1978, ordering the events totally"},
            Invariant<NearTheWall>{
                "a hybrid clock never exceeds the highest wall time that any server has read",
                "Kulkarni et al. 2014, theorem 3"},
            rule<BeliefsAreTrue>("a server's messages and clocks match its disk, and its lower "
                                 "bounds on other servers' clocks are correct",
                                 "Lamport 1978"))
        .mutant<KeepsItsOwnTime>(
            "keeps-its-own-time",
            "does not advance its Lamport clock to the timestamp of a received message",
            ClockCondition::kName, "Message")
        .mutant<TakesEarlierForCause>(
            "takes-earlier-for-cause",
            "treats every message with a lower Lamport timestamp as a causal dependency",
            VectorsAreExact::kName, "BroadcastRequest")
        .mutant<CountsFromZero>("counts-from-zero",
                                "restarts its message numbering at 1 after a crash",
                                VectorsAreExact::kName, "BroadcastRequest")
        .mutant<DeliversAtOnce>("delivers-at-once",
                                "delivers a message without waiting for its causal dependencies",
                                CausesFirst::kName, "Written")
        .mutant<DoesNotWaitForAll>("does-not-wait-for-all",
                                   "delivers a message without waiting for all other servers",
                                   OneOrder::kName, "Written")
        .mutant<CountsInTheTime>("counts-in-the-time",
                                 "adds its event counter to the hybrid clock's wall time",
                                 NearTheWall::kName, "Message");

}  // namespace

extern const Protocol kProtocol;
constinit const Protocol kProtocol = kDefinition;

}  // namespace seedbed::logical_clocks
