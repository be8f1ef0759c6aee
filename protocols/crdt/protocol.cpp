// The entry of replicated data types in the registry.
#include "protocols/protocol.h"

#include <array>

#include "protocols/crdt/invariants.h"
#include "protocols/crdt/measures.h"
#include "protocols/crdt/mutants.h"
#include "protocols/crdt/rule_invariants.h"

namespace seedbed::crdt {

namespace {

template <class S>
constexpr auto kMake = &make_process<S, Parameters>;

constexpr std::string_view kShapiro = "Shapiro et al. 2011, Conflict-free Replicated Data Types";

constexpr std::array kRoles = {RoleInfo{"relay", "relays"}, RoleInfo{"device", "devices"}};

constexpr std::array kInvariants = {
    InvariantInfo{MergesOnce::kName, "hearing of an edit again changes nothing", kShapiro},
    InvariantInfo{AddWins::kName,
                  "an element is in a set just if some add of it was seen by no remove",
                  "Bieniusa et al. 2012, An Optimized Conflict-free Replicated Set"},
    InvariantInfo{OrderKept::kName, "two letters of a text stand in the same order on all devices",
                  "Attiya et al. 2016, Specification and Complexity of Collaborative Text Editing"},
    InvariantInfo{RunsStayWhole::kName,
                  "letters that were typed in one go are not mixed with those typed concurrently",
                  "Kleppmann et al. 2019, Interleaving Anomalies in Collaborative Text Editors"},
    InvariantInfo{SameUpdatesSameState::kName,
                  "devices that know the same edits have the same document", kShapiro},
    InvariantInfo{EditsKept::kName,
                  "an acknowledged edit outlives a crash, and in the end is in every copy",
                  kShapiro, true},
    InvariantInfo{EditsAreFaithful::kName,
                  "an edit is made once, does what the user asked for, and is stamped and applied "
                  "after its causes",
                  kShapiro, false, InvariantKind::kRule},
    InvariantInfo{
        MemoryMatchesDisk::kName,
        "a device's disk has every edit that it knows, and it acknowledges no edit before that",
        kShapiro, false, InvariantKind::kRule},
};
constexpr std::array<MakeWatch, 1> kWatches = {
    &make_watch<Device, MergesOnce, AddWins, OrderKept, RunsStayWhole, SameUpdatesSameState,
                EditsKept, EditsAreFaithful, MemoryMatchesDisk>};

constexpr std::array kMutants = {
    MutantInfo{"ties-by-arrival", "of two values with one stamp a register keeps the first to come",
               SameUpdatesSameState::kName, kMake<With<Type::kRegister, TiesByArrival>>, "Delta"},
    MutantInfo{"adds-when-merging", "merges two states of a counter by adding them",
               MergesOnce::kName, kMake<With<Type::kCounter, AddsWhenMerging>>, "State"},
    MutantInfo{"applies-twice", "applies an operation as often as it comes", MergesOnce::kName,
               kMake<AppliesTwice>, "Delta"},
    MutantInfo{"clears-tombstones-early", "keeps no trace of what was removed from a set",
               AddWins::kName, kMake<With<Type::kSet, ClearsTombstonesEarly>>, "State"},
    MutantInfo{"positions-by-number", "tells where a letter stands by counting those before it",
               OrderKept::kName, kMake<With<Type::kText, PositionsByNumber>>, "Delta"},
    MutantInfo{"draws-positions", "gives a letter a random position between its neighbours",
               RunsStayWhole::kName, kMake<With<Type::kText, DrawsPositions>>, "Delta"},
    MutantInfo{"latest-file-wins", "replaces a copy by the one that was edited last",
               EditsKept::kName, kMake<LatestFileWins>, "State"},
    MutantInfo{"answers-before-saving", "acknowledges an edit that is not on the disk yet",
               EditsKept::kName, kMake<AnswersBeforeSaving>, "ValueRequest"},
};

constexpr std::array kState = {setting("sends", Sends::kState)};
constexpr std::array kOperations = {setting("sends", Sends::kOperations)};
constexpr std::array kDeltas = {setting("sends", Sends::kDeltas)};
constexpr std::array kVariants = {
    VariantInfo{"state", "devices send their whole document, and merge what they get", kState},
    VariantInfo{"operations", "each edit is sent at once, and applied in causal order",
                kOperations},
    VariantInfo{"deltas", "devices ask each other for the edits that they lack", kDeltas}};

constexpr std::array kMetrics = {
    MetricInfo{"entries_sent", "edits, or entries of states, that devices sent each other"}};

constexpr std::array kMeasures = {
    MeasureInfo{"edit_delay", "how long an edit takes to another device, in the mean", kShapiro,
                MeasureKind::kTime, &make_measure<EditDelay>},
    MeasureInfo{"entries", "the size of a copy at the end, with tombstones and version vector",
                kShapiro, MeasureKind::kNumber, &make_measure<Entries>}};

/// A device that has lost its disk would use its dots again: it must come back under a new name.
constexpr const FaultInfo* kBeyondItsModel[] = {
    &faults::kWipe, &faults::kSyncLies, &faults::kLoseTail, &faults::kBitRot, &faults::kMisdirect};

/// A device serves its user as soon as it has restarted. With `sends: state` every merge saves the
/// whole document, and a growing text can overload a slow disk without any fault.
std::optional<Duration> recovery(std::span<const Value> values, const WorldConfig& world, bool) {
  constexpr std::uint64_t kFastDisk = 100'000'000;  // in bits per second
  const bool is_slow = world.disk.bandwidth != 0 && world.disk.bandwidth < kFastDisk;
  const auto p = bind_parameters<Parameters>(values);
  if (is_slow && p.sends == Sends::kState && p.type == Type::kText) return std::nullopt;
  return world.disk.restart + 500_ms;
}

/// A user does not move to another device, and `recovery` needs half of all requests to succeed.
std::string cannot_recover(const World& world) {
  const std::uint32_t users = world.nodes() - world.servers();
  std::uint32_t stranded = 0;
  for (std::uint32_t i = 0; i < users; ++i) {
    stranded += world.is_up({1 + i % world.initial_servers()}) ? 0U : 1U;
  }
  return 4 * stranded > users ? "the devices of too many users are permanently lost" : "";
}

void deploy(ProcessBase& process, const Deployment& deployment) {
  for (const Type type : {Type::kCounter, Type::kSet}) {
    if (deployment.service == name_of(type)) static_cast<Device&>(process).use_type(type);
  }
}

constexpr std::array kTopics = {
    TopicInfo{"CRDT",
              "conflict-free replicated data type, strong eventual consistency, OR-set, "
              "collaborative editing",
              "",
              "scenarios/crdt/plane.yaml: a text is edited on a plane, and whole after landing"},
    TopicInfo{"local-first software", "local-first, offline-first",
              "Each device has the whole document, and its user never waits for the network. A "
              "server helps devices to find each other, but nothing depends on it.",
              "scenarios/crdt/server-gone.yaml: the server is shut down, and work goes on"}};

}  // namespace

extern const Protocol kProtocol;
constinit const Protocol kProtocol = {
    .name = "crdt",
    .title = "CRDTs: edit apart, agree later",
    .paper =
        "Marc Shapiro, Nuno Preguica, Carlos Baquero, Marek Zawirski: Conflict-free Replicated "
        "Data Types (SSS 2011); Matthew Weidner, Martin Kleppmann: The Art of the Fugue (2023)",
    .about =
        "Each device edits its own copy of a counter, a register, a set or a text without asking "
        "anybody. Copies that have heard of the same edits, in whatever order, are the same.",
    .workload = "documents, counter, set",
    .parameters = kParametersOf<Parameters>,
    .variants = kVariants,
    .roles = kRoles,
    .invariants = kInvariants,
    .watches = kWatches,
    .mutants = kMutants,
    .beyond_its_model = kBeyondItsModel,
    .metrics = kMetrics,
    .measures = kMeasures,
    .recovery = recovery,
    .make = kMake<Device>,
    .deploy = deploy,
    .topics = kTopics,
    .cannot_recover = cannot_recover,
};

}  // namespace seedbed::crdt
