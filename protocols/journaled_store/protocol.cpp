// The registry entry of the journaled store.
#include "sim/protocol/builder.h"

#include <array>

#include "protocols/journaled_store/mutants.h"
#include "protocols/journaled_store/rule_invariants.h"
#include "protocols/journaled_store/server.h"
#include "sim/chaos/fault.h"
#include "sim/world/leader_timeouts.h"

namespace seedbed::journaled_store {

namespace {

/// A disk that reverts to an earlier state leaves no evidence of what is missing.
constexpr const FaultInfo* kBeyondItsModel[] = {&faults::kWipe, &faults::kSyncLies};

/// The storage node restarts, retries its disk, and writes its backlog. With limited bandwidth that
/// takes time, because every client retry during the faults has added a record.
std::optional<Duration> recovery(std::span<const Value>, const WorldConfig& world, bool) {
  const Duration backlog = world.disk.bandwidth != 0 ? world.fault_phase : Duration{};
  return world.disk.restart + 1_s + backlog + (slowest_message(world) + world.disk.sync.max) * 4;
}

constexpr std::array kTopics = {
    TopicInfo{"journaled store", "", "",
              "scenarios/journaled_store/rot.yaml: bits flip on the disk, and the server halts "
              "instead of returning wrong data"},
    TopicInfo{"write-ahead log", "write-ahead logging, WAL",
              "A change is appended to a log on disk and synced before it is acknowledged. After a "
              "crash, the server replays the log, which must contain every acknowledged change.",
              "scenarios/journaled_store/bad-disk.yaml: the server crashes during writes, and no "
              "acknowledged write is lost"},
};

constexpr Protocol kDescription = {
    .name = "journaled_store",
    .title = "A journaled key-value store",
    .paper =
        "Alagappan et al.: Protocol-Aware Recovery for Consensus-Based Storage (FAST 2018), "
        "section 2",
    .about =
        "Node n1 persists a key-value store in a checksummed journal, and the other servers "
        "forward requests to n1 in checksummed messages. The store detects torn writes, bit rot "
        "and misdirected writes, and halts permanently if acknowledged data may be corrupted.",
    .workload = "kv",
    .beyond_its_model = kBeyondItsModel,
    .recovery = recovery,
    .topics = kTopics,
    .needs_every_server = true,
};

constexpr auto kDefinition =
    define_protocol<Server>(kDescription)
        .invariants(rule<StoreMatchesJournal>(
            "the store's state is the result of applying exactly the acknowledged records, even "
            "after a recovery",
            "Alagappan et al. 2018, Protocol-Aware Recovery for Consensus-Based Storage"))
        .mutant<TrustsDisk>("trusts-disk", "does not verify the checksums of disk blocks",
                            "linearizable", "boot")
        .mutant<TrustsWire>("trusts-wire", "does not verify the checksums of messages",
                            "linearizable", "Answer")
        .mutant<AnswersEarly>("answers-early",
                              "replies before the journal has acknowledged the write",
                              "linearizable", "Request")
        .metric("damaged_journals",
                "number of times that the storage node halted on a damaged journal");

}  // namespace

extern const Protocol kProtocol;
constinit const Protocol kProtocol = kDefinition;

}  // namespace seedbed::journaled_store
