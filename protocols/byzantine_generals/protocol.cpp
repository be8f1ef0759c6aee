// The registry's entry of the Byzantine generals.
#include "protocols/protocol.h"

#include <array>

#include "protocols/byzantine_generals/invariants.h"
#include "protocols/byzantine_generals/measures.h"
#include "protocols/byzantine_generals/mutants.h"
#include "protocols/byzantine_generals/rule_invariants.h"
#include "sim/chaos/fault.h"

namespace seedbed::byzantine_generals {

namespace {

template <class S>
constexpr auto kMake = &make_process<S, Parameters>;

constexpr std::string_view kPaper =
    "Lamport, Shostak and Pease 1982, The Byzantine Generals Problem";

constexpr std::array kRoles = {RoleInfo{"commander", "commanders", "leader", "leaders"},
                               RoleInfo{"lieutenant", "lieutenants", "follower", "followers"}};

constexpr std::array kInvariants = {
    InvariantInfo{SameOrder::kName, "all loyal lieutenants obey the same order (IC1)", kPaper},
    InvariantInfo{LoyalOrder::kName, "if the commander is loyal, it is his (IC2)", kPaper},
    InvariantInfo{OrdersAreGenuine::kName,
                  "a lieutenant accepts only orders that came from the commander along a valid "
                  "path, and decides every battle",
                  kPaper, false, InvariantKind::kRule},
};
constexpr std::array<MakeWatch, 1> kWatches = {
    &make_watch<General, SameOrder, LoyalOrder, OrdersAreGenuine>};

constexpr std::array kMutants = {
    MutantInfo{"one-round-less", "decides by what was said in m rounds, instead of m + 1",
               SameOrder::kName, kMake<OneRoundLess>, "NextRound"},
    MutantInfo{"fills-silence", "takes silence for an order that he likes, instead of retreat",
               SameOrder::kName, kMake<FillsSilence>, "NextRound"},
    MutantInfo{"obeys-the-last", "obeys what was said last, instead of what most say",
               LoyalOrder::kName, kMake<ObeysTheLast>, "NextRound"},
    MutantInfo{"trusts-unsigned", "believes an order that is not the one that was signed",
               LoyalOrder::kName, kMake<TrustsUnsigned>, "Shown"},
    MutantInfo{"counts-a-signer-twice", "accepts an order that one general has signed twice",
               OrdersAreGenuine::kName, kMake<CountsASignerTwice>, "Shown"},
};

constexpr std::array kTraitors = {
    TraitorInfo{"lies", "tells each one something else, or nothing", kMake<Liar>},
    TraitorInfo{"false-proofs", "lies, and invents relayed orders and chains of signatures",
                kMake<Forger>},
};

constexpr std::array kMeasures = {
    MeasureInfo{.name = "messages",
                .about = "messages that a battle takes",
                .source = kPaper,
                .kind = MeasureKind::kNumber,
                .make = &make_measure<Messages>},
};

constexpr std::array kSigned = {setting("signed", true)};
constexpr std::array kVariants = {
    VariantInfo{"signed", "SM(m): orders are signed, and any number of generals can agree",
                kSigned},
};

/// Who is not heard within a round was silent, and counts as a traitor.
constexpr const FaultInfo* kBeyondItsModel[] = {
    &faults::kCrash,     &faults::kKill,      &faults::kWipe,        &faults::kPause,
    &faults::kSlow,      &faults::kLeave,     &faults::kJoin,        &faults::kIsolate,
    &faults::kPartition, &faults::kOneWay,    &faults::kCut,         &faults::kFlap,
    &faults::kSwizzle,   &faults::kLoss,      &faults::kDelay,       &faults::kReorder,
    &faults::kCorrupt,   &faults::kBandwidth, &faults::kClockFreeze, &faults::kClockDrift,
    &faults::kTornWrite, &faults::kDiskFull,  &faults::kDiskError,   &faults::kLoseTail,
    &faults::kBitRot,    &faults::kMisdirect,
};
constexpr std::string_view kWeatherBeyondItsModel[] = {
    "network.latency", "network.loss", "network.order",   "network.reorder",
    "network.corrupt", "clocks",       "cpu.per_message",
};

constexpr std::array kTopics = {
    TopicInfo{"Byzantine generals",
              "Byzantine generals problem, Byzantine fault, Byzantine fault tolerance, BFT, "
              "traitors, interactive consistency",
              "",
              "scenarios/byzantine_generals/four.yaml: one of four generals lies, and the others "
              "agree"},
};

}  // namespace

extern const Protocol kProtocol;
constinit const Protocol kProtocol = {
    .name = "byzantine_generals",
    .title = "The Byzantine generals",
    .paper =
        "Leslie Lamport, Robert Shostak, Marshall Pease: The Byzantine Generals Problem (TOPLAS "
        "1982)",
    .about =
        "One general orders to attack or to retreat, the command goes round, and some are traitors "
        "who say what they like. By word of mouth more than two thirds must be loyal; with "
        "signatures it does not matter how many are. It runs by itself: there is no workload.",
    .workload = "",
    .min_nodes = 3,
    .max_nodes = 16,
    .parameters = kParametersOf<Parameters>,
    .variants = kVariants,
    .roles = kRoles,
    .invariants = kInvariants,
    .watches = kWatches,
    .mutants = kMutants,
    .beyond_its_model = kBeyondItsModel,
    .weather_beyond_its_model = kWeatherBeyondItsModel,
    .measures = kMeasures,
    .make = kMake<General>,
    .topics = kTopics,
    .traitors = kTraitors,
};

}  // namespace seedbed::byzantine_generals
