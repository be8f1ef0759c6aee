// The registry entry of the replicated data types.
#include "sim/protocol/builder.h"

#include <array>

#include "protocols/crdt/invariants.h"
#include "protocols/crdt/measures.h"
#include "protocols/crdt/mutants.h"
#include "protocols/crdt/rule_invariants.h"

namespace seedbed::crdt {

namespace {

constexpr std::string_view kShapiro = "Shapiro et al. 2011, Conflict-free Replicated Data Types";

constexpr std::array kRoles = {RoleInfo{"relay", "relays"}, RoleInfo{"device", "devices"}};

constexpr std::array kState = {setting("sends", Sends::kState)};
constexpr std::array kOperations = {setting("sends", Sends::kOperations)};
constexpr std::array kDeltas = {setting("sends", Sends::kDeltas)};
constexpr std::array kVariants = {
    VariantInfo{"state",
                "devices send their whole document, and merge the documents that they receive",
                kState},
    VariantInfo{"operations", "each edit is sent immediately, and applied in causal order",
                kOperations},
    VariantInfo{"deltas", "each device requests its missing edits from the other devices",
                kDeltas}};

constexpr std::array kMeasures = {
    measure<EditDelay>("edit_delay", "mean time until an edit reaches another device", kShapiro,
                       MeasureKind::kTime),
    measure<Entries>(
        "entries",
        "size of the largest replica at the end, including tombstones and the version vector",
        kShapiro)};

/// A device serves its user as soon as it has restarted.
std::optional<Duration> recovery(std::span<const Value>, const WorldConfig& world, bool) {
  return world.disk.restart + 500_ms;
}

void deploy(ProcessBase& process, const Deployment& deployment) {
  for (const Type type : {Type::kCounter, Type::kSet}) {
    if (deployment.service == name_of(type)) static_cast<Device&>(process).use_type(type);
  }
}

constexpr std::array kTopics = {
    TopicInfo{
        "CRDT",
        "conflict-free replicated data type, strong eventual consistency, OR-set, "
        "collaborative editing",
        "",
        "scenarios/crdt/plane.yaml: a text is edited offline on a plane, and merged after landing"},
    TopicInfo{"local-first software", "local-first, offline-first",
              "Each device stores the whole document, so its user never waits for the network. A "
              "server can relay edits, but the devices do not depend on the server.",
              "scenarios/crdt/server-gone.yaml: the server is shut down, and editing continues"}};

/// A device works alone, so it needs no other, and may hold the only copy of its edits.
faults::Tolerance tolerance(const Deployment&, const WorldConfig&) {
  return {.needs = {{"a device", {}, 0}}, .copies = faults::Copies{}};
}

constexpr Protocol kDescription = {
    .name = "crdt",
    .title = "Conflict-free replicated data types (CRDTs)",
    .paper =
        "Marc Shapiro, Nuno Preguica, Carlos Baquero, Marek Zawirski: Conflict-free Replicated "
        "Data Types (SSS 2011); Matthew Weidner, Martin Kleppmann: The Art of the Fugue (2023)",
    .about =
        "Each device edits its own replica of a counter, a register, a set or a text without "
        "coordination. Replicas that have received the same edits, in any order, are equal.",
    .workload = "documents, counter, set",
    .variants = kVariants,
    .roles = kRoles,
    .measures = kMeasures,
    .recovery = recovery,
    .deploy = deploy,
    .topics = kTopics,
    .unfinished = unfinished,
    .count_writes = count_writes,
    .promise = {.tolerance = tolerance},
};

constexpr auto kDefinition =
    define_protocol<Device>(kDescription)
        // A device that has lost its disk would reuse its dots, so it must rejoin with a new
        // identity.
        .exclude(faults::kDataLoss)
        .invariants(
            Invariant<MergesOnce>{"receiving a duplicate edit does not change the document",
                                  kShapiro},
            Invariant<AddWins>{"an element is in a set if and only if some add operation for the "
                               "element has not been observed by any remove operation",
                               "Bieniusa et al. 2012, An Optimized Conflict-free Replicated Set"},
            Invariant<OrderKept>{
                "any two characters of a text are in the same order on all devices",
                "Attiya et al. 2016, Specification and Complexity of Collaborative Text Editing"},
            Invariant<RunsStayWhole>{
                "concurrently typed character sequences do not interleave, whether they were typed "
                "forwards or backwards",
                "Kleppmann et al. 2019, Interleaving Anomalies in Collaborative Text Editors"},
            Invariant<SameUpdatesSameState>{
                "devices that have received the same edits have the same document", kShapiro},
            Invariant<EditsKept>{
                "an acknowledged edit survives a crash, and eventually reaches every replica",
                kShapiro, true},
            rule<EditsAreFaithful>("each request produces exactly one matching edit, which is "
                                   "timestamped and applied after its causal dependencies",
                                   kShapiro),
            rule<MemoryMatchesDisk>("a device persists every edit that it has applied, and "
                                    "acknowledges an edit only after the edit is durable",
                                    kShapiro))
        .mutant<With<Type::kRegister, TiesByArrival>>(
            "ties-by-arrival", "a register resolves equal timestamps by order of arrival",
            SameUpdatesSameState::kName, "Delta")
        .mutant<With<Type::kCounter, AddsWhenMerging>>(
            "adds-when-merging", "merges two states of a counter by adding them", MergesOnce::kName,
            "State")
        .mutant<AppliesTwice>("applies-twice", "applies duplicate operations again",
                              MergesOnce::kName, "Delta")
        .mutant<With<Type::kSet, ClearsTombstonesEarly>>(
            "clears-tombstones-early",
            "discards the tombstones of elements that were removed from a set", AddWins::kName,
            "State")
        .mutant<With<Type::kText, PositionsByNumber>>(
            "positions-by-number", "identifies a character's position by its numeric index",
            OrderKept::kName, "Delta")
        .mutant<With<Type::kText, DrawsPositions>>(
            "draws-positions", "assigns a character a random position between its neighbours",
            RunsStayWhole::kName, "Delta")
        .mutant<LatestFileWins>(
            "latest-file-wins",
            "overwrites a replica with the most recently edited replica instead of merging the two",
            EditsKept::kName, "State")
        .mutant<AnswersBeforeSaving>("answers-before-saving",
                                     "acknowledges an edit before the edit is durable",
                                     EditsKept::kName, "ValueRequest")
        .metric("entries_sent", "number of edits or state entries that devices sent to each other");

}  // namespace

extern const Protocol kProtocol;
constinit const Protocol kProtocol = kDefinition;

}  // namespace seedbed::crdt
