// The registry's entry of the store without a leader.
#include "protocols/protocol.h"

#include <array>

#include "protocols/quorum_store/invariants.h"
#include "protocols/quorum_store/measures.h"
#include "protocols/quorum_store/mutants.h"
#include "protocols/quorum_store/rule_invariants.h"
#include "sim/chaos/fault.h"
#include "sim/world/leader_timeouts.h"

namespace seedbed::quorum_store {

namespace {

template <class S>
constexpr auto kMake = &make_process<S, Parameters>;

constexpr std::string_view kDynamo =
    "DeCandia et al. 2007, Dynamo: Amazon's Highly Available Key-value Store";
constexpr std::string_view kDotted =
    "Preguica et al. 2012, Efficient Causality Tracking in Distributed Storage Systems with Dotted "
    "Version Vectors";

constexpr std::array kInvariants = {
    InvariantInfo{CopiesKept::kName,
                  "what was acknowledged is at W servers, or hinted to them, or something newer is",
                  kDynamo},
    InvariantInfo{LaterWins::kName, "no version gives way to one that it knew of", kDotted},
    InvariantInfo{SiblingsAreConcurrent::kName,
                  "no key has two versions of which one knew the other", kDotted},
    InvariantInfo{StaysDeleted::kName,
                  "what a server has deleted does not come back there, unless it is written anew",
                  "Apache Cassandra: tombstones, gc_grace_seconds"},
    InvariantInfo{ReplicasAgree::kName, "the servers that keep a key have the same versions",
                  kDynamo, true},
    InvariantInfo{QuorumsAreMet::kName,
                  "an operation succeeds only after R or W different servers have responded, and a "
                  "write is carried out once",
                  kDynamo, false, InvariantKind::kRule},
    InvariantInfo{ReadsSeeWrites::kName,
                  "with R + W > N and no stand-ins, a read returns the last acknowledged write or "
                  "one that is not older",
                  kDynamo, false, InvariantKind::kRule},
    InvariantInfo{MemoryMatchesDisk::kName,
                  "a server's copies and hints are those on its disk, and an acknowledged write is "
                  "on W disks",
                  kDynamo, false, InvariantKind::kRule},
    InvariantInfo{
        RepairsFinish::kName,
        "hinted handoff, anti-entropy and read repair each do their work once faults have ended",
        kDynamo, true, InvariantKind::kLiveness},
};
constexpr std::array<MakeWatch, 1> kWatches = {
    &make_watch<Server, CopiesKept, LaterWins, SiblingsAreConcurrent, StaysDeleted, ReplicasAgree,
                QuorumsAreMet, ReadsSeeWrites, MemoryMatchesDisk, RepairsFinish>};

constexpr std::array kMutants = {
    MutantInfo{"counts-itself-twice", "its own copy of a write counts for two", CopiesKept::kName,
               kMake<CountsItselfTwice>, "Request"},
    MutantInfo{"wall-clock-wins", "the clock alone says which version is the latest",
               LaterWins::kName, kMake<WallClockWins>, "Request"},
    MutantInfo{"cuts-its-vectors", "passes on only the last two entries of a version vector",
               SiblingsAreConcurrent::kName, kMake<CutsItsVectors>, "Got"},
    MutantInfo{"counts-servers-not-writes",
               "compares what two copies know as a whole, not version by version",
               SiblingsAreConcurrent::kName, kMake<CountsServersNotWrites>, "Got"},
    MutantInfo{"buries-too-soon", "forgets a deletion before everybody has heard of it",
               StaysDeleted::kName, kMake<BuriesTooSoon>, "TimeToCompare"},
    MutantInfo{"never-repairs", "who has missed a write never hears of it", ReplicasAgree::kName,
               kMake<NeverRepairs>, "TimeToCompare"},
    MutantInfo{"reads-without-writing-back",
               "a read of the variant atomic answers with what only one server may have",
               "linearizable", kMake<ReadsWithoutWritingBack>, "Got"},
    MutantInfo{"reads-one", "a read returns the first response, whatever R is",
               ReadsSeeWrites::kName, kMake<ReadsOne>, "Got"},
};

constexpr std::array kMeasures = {
    MeasureInfo{"fresh_reads",
                "of the reads that follow a write of the same client, the share that see it",
                "Bailis et al. 2012, Probabilistically Bounded Staleness for Practical Partial "
                "Quorums",
                MeasureKind::kNumber, &make_measure<FreshReads>},
};

constexpr VariantInfo::Setting kDynamos[] = {setting("resolve", Resolve::kSiblings)};
constexpr VariantInfo::Setting kCassandras[] = {setting("resolve", Resolve::kLatest)};
constexpr VariantInfo::Setting kAtomic[] = {setting("resolve", Resolve::kLatest),
                                            setting("atomic", true)};
constexpr std::array kVariants = {
    VariantInfo{"dynamo", "versions that nobody has joined stand side by side", kDynamos},
    VariantInfo{"cassandra", "the latest version wins", kCassandras},
    VariantInfo{"atomic", "a read writes what it found to W servers before it answers", kAtomic},
};

constexpr std::array kTopics = {
    TopicInfo{
        "leaderless replication",
        "quorum, quorum store, Dynamo, Dynamo-style store, N R W, replication without a leader", "",
        "scenarios/quorum_store/cut-off.yaml: both sides of a cut go on reading and writing, "
        "and agree when it heals"},
    TopicInfo{
        "SQL vs NoSQL", "SQL or NoSQL, NoSQL, relational database, ACID or BASE, ACID, BASE",
        "Transactions over several records, or a store that does each operation by itself and "
        "always answers. With transactions no money may be lost, and a cut stops them; "
        "without them the accounts no longer add up.",
        "scenarios/sql-or-nosql/transfer.yaml --vary protocol=two_phase_commit,quorum_store: money "
        "is transferred across a cut, which stops the one, and costs the other money"},
    TopicInfo{
        "siblings", "dotted version vector, conflict resolution, conflicting versions",
        "Two versions that were written without knowing of each other stand side by side until "
        "somebody who has read both writes, so no update may be lost. The parameter resolve.",
        "scenarios/quorum_store/cart.yaml: two phones put things into one cart during a cut, "
        "and all are in it afterwards"},
    TopicInfo{
        "last write wins", "LWW, last writer wins",
        "Of two versions the one with the later stamp stays, and the other one is lost without "
        "a word. The parameter resolve.",
        "scenarios/quorum_store/cart-latest.yaml: what one phone put into the cart is gone"},
    TopicInfo{
        "hinted handoff", "sloppy quorum, hints, stand-in",
        "Another server takes the writes for one that is down, and must hand them over when it "
        "is back. The parameter hints.",
        "scenarios/quorum_store/cut-off.yaml: other servers stand in for those behind a cut"},
    TopicInfo{
        "read repair", "Merkle tree, hash tree, repair",
        "Copies that have missed a write are found by reads that ask several, and by comparing "
        "trees of hashes. In the end all copies must be the same. The parameter compare.",
        "scenarios/quorum_store/mutants/never-repairs.yaml: without it a server never hears of "
        "what it has missed"},
    TopicInfo{
        "tombstone", "deletion marker, gc_grace",
        "A deletion is remembered for longer than any server may be away, or that one would "
        "bring back what was deleted. The parameter grace.",
        "scenarios/quorum_store/mutants/buries-too-soon.yaml: keys that were deleted are back"},
    TopicInfo{"atomic register", "ABD, Attiya-Bar-Noy-Dolev, quorum read",
              "A value on several servers, which is linearizable without a leader, since a read "
              "writes what it found to W of them before it answers. The variant atomic.",
              "scenarios/quorum_store/mutants/reads-without-writing-back.yaml: without it the next "
              "reader may see an older value"},
};

/// A read must meet the last write, or nothing can be promised of it.
std::string_view validate(std::span<const Value> values, std::uint32_t nodes) {
  const auto p = bind_parameters<Parameters>(values);
  if (p.copies > nodes) return "copies: there are fewer nodes than that";
  if (p.read > p.copies || p.write > p.copies) return "read and write: at most as many as copies";
  if (p.heartbeat * 2 > p.give_up) return "give_up: two heartbeats at least, or all seem down";
  if (!p.atomic) return "";
  if (p.resolve != Resolve::kLatest)
    return "atomic: with resolve: latest, since it has one version";
  return p.read + p.write > p.copies ? "" : "atomic: read + write must be more than copies";
}

/// Until everybody is held for up again, and clients have the sessions of servers that live.
std::optional<Duration> recovery(std::span<const Value> values, const WorldConfig& world, bool) {
  const auto p = bind_parameters<Parameters>(values);
  if (p.heartbeat + slowest_message(world) >= p.give_up) return std::nullopt;
  const auto& streams = world.network.streams;  // one that has lost much waits for long
  return p.give_up * 2 + 3_s + world.disk.restart + (streams ? streams->reset_after : Duration{});
}

/// Without stand-ins, each key needs R and W live owners.
std::string cannot_recover(const World& world) {
  const Server* any = nullptr;
  std::uint32_t lost = 0;
  for (NodeId n{1}; n.value <= world.initial_servers(); ++n.value) {
    const Server* const s = Servers<Server>(world)[n];
    s != nullptr ? void(any = s) : void(++lost);
  }
  if (any == nullptr) return "all servers are permanently lost";
  const Parameters& p = any->parameters();
  const bool has_quorums = lost + std::max(p.read, p.write) <= p.copies;
  return has_quorums ? "" : "too many servers are permanently lost for `read` or `write`";
}

std::string_view promises(std::span<const Value> values) {
  return bind_parameters<Parameters>(values).atomic ? "linearizable" : "eventual";
}

/// Disks that forget what they had synced, and clocks that differ: of what no other server has
/// heard of, they say which is the latest.
constexpr const FaultInfo* kBeyondItsModel[] = {
    &faults::kWipe,       &faults::kSyncLies,   &faults::kLoseTail,  &faults::kKill,
    &faults::kLeave,      &faults::kBitRot,     &faults::kMisdirect, &faults::kClockJump,
    &faults::kClockDrift, &faults::kClockFreeze};
constexpr std::string_view kWeatherBeyondItsModel[] = {"clocks"};
constexpr std::string_view kUnsupported[] = {"cas"};

}  // namespace

extern const Protocol kProtocol;
constinit const Protocol kProtocol = {
    .name = "quorum_store",
    .title = "A store without a leader",
    .paper =
        "DeCandia, Hastorun, Jampani, Kakulapati, Lakshman, Pilchin, Sivasubramanian, Vosshall and "
        "Vogels: Dynamo: Amazon's Highly Available Key-value Store (SOSP 2007)",
    .about =
        "Any server takes writes. It sends them to the N that keep the key, and waits for W; a "
        "read waits for R. What was written apart is joined later.",
    .workload = "kv, txn, set",
    .min_nodes = 1,
    .max_nodes = 64,
    .parameters = kParametersOf<Parameters>,
    .variants = kVariants,
    .invariants = kInvariants,
    .watches = kWatches,
    .mutants = kMutants,
    .beyond_its_model = kBeyondItsModel,
    .weather_beyond_its_model = kWeatherBeyondItsModel,
    .measures = kMeasures,
    .validate = validate,
    .recovery = recovery,
    .make = kMake<Server>,
    .topics = kTopics,
    .promises = promises,
    .unsupported = kUnsupported,
    .cannot_recover = cannot_recover,
};

}  // namespace seedbed::quorum_store
