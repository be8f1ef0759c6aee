// The registry entry of the Byzantine generals.
#include "sim/protocol/builder.h"

#include <array>

#include "protocols/byzantine_generals/invariants.h"
#include "protocols/byzantine_generals/measures.h"
#include "protocols/byzantine_generals/mutants.h"
#include "protocols/byzantine_generals/rule_invariants.h"
#include "sim/chaos/fault.h"

namespace seedbed::byzantine_generals {

namespace {

constexpr std::string_view kPaper =
    "Lamport, Shostak and Pease 1982, The Byzantine Generals Problem";

constexpr std::array kRoles = {RoleInfo{"commander", "commanders", "leader", "leaders"},
                               RoleInfo{"lieutenant", "lieutenants", "follower", "followers"}};

constexpr std::array kTraitors = {
    TraitorInfo{"lies", "sends each recipient a random order, or nothing", kMake<Liar>},
    TraitorInfo{"false-proofs",
                "sends random orders, and forges relayed orders and signature chains",
                kMake<Forger>},
};

constexpr std::array kMeasures = {
    measure<Messages>("messages", "number of messages per protocol instance", kPaper),
};

constexpr std::array kSigned = {setting("signed", true)};
constexpr std::array kVariants = {
    VariantInfo{
        "signed",
        "algorithm SM(m), which uses signed orders to tolerate any number of Byzantine generals",
        kSigned},
};

/// A general whose message misses its round counts as Byzantine.
constexpr const FaultInfo* kBeyondItsModel[] = {
    &faults::kCrash,     &faults::kKill,      &faults::kWipe,        &faults::kPause,
    &faults::kSlow,      &faults::kLeave,     &faults::kJoin,        &faults::kIsolate,
    &faults::kPartition, &faults::kOneWay,    &faults::kCut,         &faults::kFlap,
    &faults::kSwizzle,   &faults::kLoss,      &faults::kDelay,       &faults::kReorder,
    &faults::kCorrupt,   &faults::kBandwidth, &faults::kClockFreeze, &faults::kClockDrift,
    &faults::kTornWrite, &faults::kDiskFull,  &faults::kDiskError,   &faults::kLoseTail,
    &faults::kBitRot,    &faults::kMisdirect,
};
constexpr std::string_view kConditionsBeyondItsModel[] = {
    "network.latency", "network.loss", "network.order",   "network.reorder",
    "network.corrupt", "clocks",       "cpu.per_message",
};

constexpr std::array kTopics = {
    TopicInfo{"Byzantine generals",
              "Byzantine generals problem, Byzantine fault, Byzantine fault tolerance, BFT, "
              "traitors, interactive consistency",
              "",
              "scenarios/byzantine_generals/four.yaml: one of four generals lies, and the three "
              "honest generals still agree"},
};

constexpr Protocol kDescription = {
    .name = "byzantine_generals",
    .title = "The Byzantine generals",
    .paper =
        "Leslie Lamport, Robert Shostak, Marshall Pease: The Byzantine Generals Problem (TOPLAS "
        "1982)",
    .about =
        "A commander orders an attack or a retreat, and the honest lieutenants must agree on the "
        "order although some generals are Byzantine. With oral messages, more than two thirds of "
        "the generals must be honest; signed messages tolerate any number of faults. The generals "
        "run the protocol repeatedly and take turns as commander, so no workload is needed. Traces "
        "show the number of each protocol instance as `battle`.",
    .workload = "",
    .min_nodes = 3,
    .max_nodes = 16,
    .variants = kVariants,
    .roles = kRoles,
    .beyond_its_model = kBeyondItsModel,
    .weather_beyond_its_model = kConditionsBeyondItsModel,
    .measures = kMeasures,
    .topics = kTopics,
    .traitors = kTraitors,
    .hooks = {.not_explorable =
                  "its rounds end by the clock, and the search adds no Byzantine nodes"},
};

constexpr auto kDefinition =
    define_protocol<General>(kDescription)
        .invariants(
            Invariant<SameOrder>{"all honest lieutenants obey the same order (IC1)", kPaper},
            Invariant<LoyalOrder>{
                "if the commander is honest, every honest lieutenant obeys its order (IC2)",
                kPaper},
            rule<OrdersAreGenuine>(
                "a lieutenant accepts only orders that came from the commander along a valid path, "
                "and reaches a decision in every instance of the protocol",
                kPaper))
        .mutant<OneRoundLess>("one-round-less", "decides after m rounds instead of m + 1",
                              SameOrder::kName, "NextRound")
        .mutant<FillsSilence>(
            "fills-silence", "treats a missing message as an arbitrary order instead of as retreat",
            SameOrder::kName, "NextRound")
        .mutant<ObeysTheLast>("obeys-the-last",
                              "obeys the last value that it received instead of the majority value",
                              LoyalOrder::kName, "NextRound")
        .mutant<TrustsUnsigned>("trusts-unsigned",
                                "accepts an order that differs from the one that was signed",
                                LoyalOrder::kName, "Shown")
        .mutant<CountsASignerTwice>("counts-a-signer-twice",
                                    "accepts an order that one general has signed twice",
                                    OrdersAreGenuine::kName, "Shown");

}  // namespace

extern const Protocol kProtocol;
constinit const Protocol kProtocol = kDefinition;

}  // namespace seedbed::byzantine_generals
