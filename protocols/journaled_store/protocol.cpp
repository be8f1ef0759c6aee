// What the simulator has to know of this protocol: its entry in the registry.
#include "protocols/protocol.h"

#include <array>

#include "protocols/journaled_store/mutants.h"
#include "protocols/journaled_store/rule_invariants.h"
#include "protocols/journaled_store/server.h"
#include "sim/chaos/fault.h"
#include "sim/world/leader_timeouts.h"

namespace seedbed::journaled_store {

namespace {

template <class S>
std::unique_ptr<ProcessBase> make(std::span<const Value> /*parameters*/) {
  return std::make_unique<S>();
}

constexpr std::array kInvariants = {
    InvariantInfo{
        StoreMatchesJournal::kName,
        "the store is the result of exactly the acknowledged records, also after a recovery",
        "Alagappan et al. 2018, Protocol-Aware Recovery for Consensus-Based Storage", false,
        InvariantKind::kRule},
};
constexpr std::array<MakeWatch, 1> kWatches = {&make_watch<Server, StoreMatchesJournal>};

constexpr std::array kMutants = {
    MutantInfo{"trusts-disk", "takes whatever the disk has for what was written", "linearizable",
               &make<TrustsDisk>, "boot"},
    MutantInfo{"trusts-wire", "takes every message for what was sent", "linearizable",
               &make<TrustsWire>, "Answer"},
    MutantInfo{"answers-early", "answers before the journal has it", "linearizable",
               &make<AnswersEarly>, "Request"},
};

constexpr std::array kMetrics = {
    MetricInfo{"damaged_journals", "times that the keeper found its journal damaged, and stopped"},
};

/// A disk that is as it once was tells nobody what is missing.
constexpr const FaultInfo* kBeyondItsModel[] = {&faults::kWipe, &faults::kSyncLies};

/// The keeper restarts, tries its disk again, and writes what has waited. With limited bandwidth
/// that takes time: every retry during the faults has added a record.
std::optional<Duration> recovery(std::span<const Value>, const WorldConfig& world, bool) {
  const Duration backlog = world.disk.bandwidth != 0 ? world.fault_phase : Duration{};
  return world.disk.restart + 1_s + backlog + (slowest_message(world) + world.disk.sync.max) * 4;
}

constexpr std::array kTopics = {
    TopicInfo{"journaled store", "", "",
              "scenarios/journaled_store/rot.yaml: the disk rots, and the server stops before it "
              "answers anything false"},
    TopicInfo{
        "write-ahead log", "write-ahead logging, WAL",
        "A change is written to a log on the disk, and synced, before anybody hears of it. After a "
        "crash the server reads the log again, and nothing that it acknowledged may be missing.",
        "scenarios/journaled_store/bad-disk.yaml: the server crashes while it writes, and loses "
        "nothing that it acknowledged"},
};

}  // namespace

extern const Protocol kProtocol;
constinit const Protocol kProtocol = {
    .name = "journaled_store",
    .title = "A store in a journal of files",
    .paper =
        "Alagappan et al.: Protocol-Aware Recovery for Consensus-Based Storage (FAST 2018), "
        "section 2: what a single node can tell of its own disk",
    .about =
        "n1 keeps a key-value store in files, with checksums of its own, and the other servers "
        "pass requests on in messages that have none but theirs. For disks that tear, rot and "
        "write elsewhere: it stops for ever where it cannot be sure.",
    .workload = "kv",
    .invariants = kInvariants,
    .watches = kWatches,
    .mutants = kMutants,
    .beyond_its_model = kBeyondItsModel,
    .metrics = kMetrics,
    .recovery = recovery,
    .make = &make<Server>,
    .topics = kTopics,
    .needs_every_server = true,
};

}  // namespace seedbed::journaled_store
