// The logical clocks' entry in the registry.
#include "protocols/protocol.h"

#include <array>

#include "protocols/logical_clocks/invariants.h"
#include "protocols/logical_clocks/measures.h"
#include "protocols/logical_clocks/mutants.h"
#include "protocols/logical_clocks/rule_invariants.h"
#include "sim/chaos/fault.h"

namespace seedbed::logical_clocks {

namespace {

template <class S>
constexpr auto kMake = &make_process<S, Parameters>;

constexpr std::array kInvariants = {
    InvariantInfo{ClockCondition::kName,
                  "what happened before has the lower Lamport time, and the lower hybrid one",
                  "Lamport 1978, clock condition"},
    InvariantInfo{VectorsAreExact::kName,
                  "a message's vector has just the messages that happened before it",
                  "Mattern 1989, theorem 10"},
    InvariantInfo{CausesFirst::kName,
                  "no message is delivered before what its order puts first: its sender's earlier "
                  "ones, or all that its sender had delivered",
                  "Birman, Schiper and Stephenson 1991, section 5"},
    InvariantInfo{OneOrder::kName, "with total order all servers deliver in the same order",
                  "Lamport 1978, ordering the events totally"},
    InvariantInfo{NearTheWall::kName,
                  "a hybrid clock is ahead of no wall clock that anybody has read",
                  "Kulkarni and others 2014, theorem 3"},
    InvariantInfo{BeliefsAreTrue::kName,
                  "a server's messages and clocks are on its disk, and what it believes about "
                  "other servers' clocks is true",
                  "Lamport 1978", false, InvariantKind::kRule},
};
constexpr std::array<MakeWatch, 1> kWatches = {
    &make_watch<Server, ClockCondition, VectorsAreExact, CausesFirst, OneOrder, NearTheWall,
                BeliefsAreTrue>};

constexpr std::array kMutants = {
    MutantInfo{"keeps-its-own-time", "a message does not move its receiver's Lamport clock",
               ClockCondition::kName, kMake<KeepsItsOwnTime>, "Message"},
    MutantInfo{"takes-earlier-for-cause", "takes what has the lower Lamport time for a cause",
               VectorsAreExact::kName, kMake<TakesEarlierForCause>, "BroadcastRequest"},
    MutantInfo{"counts-from-zero", "forgets in a crash how many messages it has sent",
               VectorsAreExact::kName, kMake<CountsFromZero>, "BroadcastRequest"},
    MutantInfo{"delivers-at-once", "delivers a message whatever came before it", CausesFirst::kName,
               kMake<DeliversAtOnce>, "Written"},
    MutantInfo{"does-not-wait-for-all", "delivers before it has heard from everybody",
               OneOrder::kName, kMake<DoesNotWaitForAll>, "Written"},
    MutantInfo{"counts-in-the-time", "counts events in the hybrid clock's wall time",
               NearTheWall::kName, kMake<CountsInTheTime>, "Message"},
};

constexpr std::array kMeasures = {
    MeasureInfo{"early", "the share of messages delivered before what their sender had delivered",
                "Birman, Schiper and Stephenson 1991, section 5", MeasureKind::kNumber,
                &make_measure<Early>},
    MeasureInfo{"waits", "how long a message waits until it is delivered", "Lamport 1978",
                MeasureKind::kTime, &make_measure<Waits>},
    MeasureInfo{"messages_of_broadcast",
                "messages for each broadcast, without those that repeat what was lost",
                "Lamport 1978", MeasureKind::kNumber, &make_measure<MessagesOfBroadcast>},
};

constexpr std::array kNone = {setting("order", Delivery::kNone)};
constexpr std::array kFifo = {setting("order", Delivery::kFifo)};
constexpr std::array kCausal = {setting("order", Delivery::kCausal)};
constexpr std::array kTotal = {setting("order", Delivery::kTotal)};
constexpr std::array kVariants = {
    VariantInfo{"none", "messages are delivered as they come", kNone},
    VariantInfo{"fifo", "each sender's messages are delivered as it sent them", kFifo},
    VariantInfo{"causal", "no message is delivered before what its sender had delivered", kCausal},
    VariantInfo{"total", "all servers deliver in the same order, and wait for each other", kTotal},
};

/// Nobody can know that a disk lost what it had acknowledged. A total order waits for everybody, so
/// nobody may be gone for good.
constexpr const FaultInfo* kBeyondItsModel[] = {
    &faults::kWipe,      &faults::kSyncLies, &faults::kLoseTail, &faults::kBitRot,
    &faults::kMisdirect, &faults::kKill,     &faults::kLeave};

/// A server acknowledges a broadcast by itself, as soon as it has restarted.
std::optional<Duration> recovery(std::span<const Value>, const WorldConfig& world, bool) {
  return world.disk.restart + 500_ms;
}

constexpr std::array kTopics = {
    TopicInfo{"logical clock",
              "Lamport timestamp, Lamport clock, happened-before, time inconsistencies", "",
              "scenarios/logical_clocks/answer-before-question.yaml --vary "
              "variant=none,fifo,causal,total: how many answers come before their question"},
    TopicInfo{
        "vector clock", "version vector, causal broadcast, causal order, causality",
        "A message tells how many messages of each sender came before it. Of two, one is the "
        "other's cause just if its vector is lower. The variant causal.",
        "scenarios/logical_clocks/calm.yaml: no server delivers an answer before its question"},
    TopicInfo{
        "totally ordered multicast", "Lamport total order, total order by timestamps",
        "All servers deliver the same messages in the same order. By Lamport clocks each "
        "waits until it has heard from all others. The variant total.",
        "scenarios/logical_clocks/total.yaml: one server is down, and all others wait for it"},
    TopicInfo{"hybrid logical clock", "HLC, hybrid clock, clock skew",
              "A clock that orders causes before effects as a logical one does, and stays near the "
              "wall clocks, however far apart those are.",
              "scenarios/logical_clocks/skewed.yaml: wall clocks are a second apart, and no effect "
              "is stamped before its cause"},
};

}  // namespace

extern const Protocol kProtocol;
constinit const Protocol kProtocol = {
    .name = "logical_clocks",
    .title = "Logical clocks",
    .paper =
        "Leslie Lamport: Time, Clocks, and the Ordering of Events in a Distributed System (1978); "
        "Kenneth Birman, Andre Schiper, Pat Stephenson: Lightweight Causal and Atomic Group "
        "Multicast (1991); Sandeep Kulkarni and others: Logical Physical Clocks (2014)",
    .about =
        "Servers tell each other what clients broadcast, and stamp each message by Lamport, vector "
        "and hybrid clocks. By those they deliver in the order of each sender, of cause and "
        "effect, or in one order for all.",
    .workload = "broadcast",
    .min_nodes = 2,
    .parameters = kParametersOf<Parameters>,
    .variants = kVariants,
    .invariants = kInvariants,
    .watches = kWatches,
    .mutants = kMutants,
    .beyond_its_model = kBeyondItsModel,
    .measures = kMeasures,
    .recovery = recovery,
    .make = kMake<Server>,
    .topics = kTopics,
};

}  // namespace seedbed::logical_clocks
