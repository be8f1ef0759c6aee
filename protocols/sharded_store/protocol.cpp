// The entry of the sharded store in the registry.
#include "sim/protocol/builder.h"

#include <array>

#include "protocols/sharded_store/fault_points.h"
#include "protocols/sharded_store/invariants.h"
#include "protocols/sharded_store/measures.h"
#include "protocols/sharded_store/mutants.h"
#include "protocols/sharded_store/rule_invariants.h"
#include "protocols/sharded_store/server.h"
#include "sim/chaos/fault.h"
#include "sim/world/leader_timeouts.h"

namespace seedbed::sharded_store {

namespace {

constexpr std::array kRoles = {
    RoleInfo{"coordinator", "coordinators", "leader", "leaders"},
    RoleInfo{"member", "members", "follower", "followers"},
    RoleInfo{"newcomer", "newcomers"},
    RoleInfo{"outsider", "outsiders"},
};

constexpr std::string_view kSplitting = "CockroachDB's manual, Load-Based Splitting";
constexpr std::string_view kSource = "Corbett et al. 2012, Spanner, section 2.2 (movedir)";

constexpr auto kInvariants = invariants_of<Server>(
    Invariant<OneConfiguration>{"each epoch has exactly one configuration", kSource},
    Invariant<OneOwner>{
        "at most one server serves a shard, and no server receives a shard that it already holds",
        kSource},
    Invariant<MovedWhole>{
        "a shard arrives intact, with its values and its record of executed requests", kSource},
    Invariant<Covers>{"every key is in a range held by some server", kSplitting},
    Invariant<ShardKept>{"a server retains a shard until another server has received the shard",
                         kSource},
    Invariant<Settled>{
        "if all servers are up at the end of the run, each shard is on the server that "
        "the last configuration specifies",
        kSource, true},
    rule<MemoryMatchesDisk>("a server's configuration and shards match its disk", kSource),
    rule<MoveRules>("the membership changes as requested, shards are sent to their owners, and an "
                    "unacknowledged Move is retried",
                    kSource),
    liveness<CaughtUp>("after the recovery phase, every server has received the last configuration "
                       "and holds only the shards that it owns",
                       kSource));

constexpr std::array kMutants = {
    MutantInfo{"answers-while-giving", "keeps serving a shard while handing it off",
               OneOwner::kName, kMake<AnswersWhileGiving>, "Move"},
    MutantInfo{"forgets-giving", "forgets its pending handoffs on restart", OneOwner::kName,
               kMake<ForgetsGiving>, "boot"},
    MutantInfo{"takes-late-moves", "accepts a shard again from a stale Move", OneOwner::kName,
               kMake<TakesLateMoves>, "Move"},
    MutantInfo{"merges-without-epoch",
               "merges two ranges, then accepts the upper range again from a stale Move",
               OneOwner::kName, kMake<MergesWithoutEpoch>, "Heartbeat"},
    MutantInfo{"leaves-a-gap", "loses the boundary key when it splits a range", Covers::kName,
               kMake<LeavesAGap>, "Heartbeat"},
    MutantInfo{"forgets-a-key", "moves a shard without one of its values", MovedWhole::kName,
               kMake<ForgetsAKey>, "Configure"},
    MutantInfo{"moves-no-sessions", "moves a shard without its client sessions", MovedWhole::kName,
               kMake<MovesNoSessions>, "Configure"},
    MutantInfo{"forgets-before-answer", "deletes a shard immediately after sending it",
               ShardKept::kName, kMake<ForgetsBeforeAnswer>, "Ask"},
    MutantInfo{"moves-once", "sends a Move once and never retries", Settled::kName,
               kMake<MovesOnce>, "Heartbeat"},
    MutantInfo{"acknowledges-early", "responds before the write is durable", "linearizable",
               kMake<AcknowledgesEarly>, "Request"},
    MutantInfo{"forgets-epoch", "does not persist the configuration", OneConfiguration::kName,
               kMake<ForgetsEpoch>, "boot"},
};

constexpr std::array kMetrics = {
    MetricInfo{"changes", "membership changes"},
    MetricInfo{
        "changes_refused",
        "membership changes rejected because they had no effect or would have removed all members"},
    MetricInfo{"splits", "ranges split because of high load"},
    MetricInfo{"merges", "ranges merged with their neighbour because of low load"},
    MetricInfo{"moves", "shard moves started"},
    MetricInfo{"redirects", "requests redirected because the server did not hold the shard"},
};

constexpr std::array kJump = {setting("placement", Placement::kJump)};
constexpr std::array kRendezvous = {setting("placement", Placement::kRendezvous)};
constexpr std::array kBounded = {setting("placement", Placement::kBounded)};
constexpr std::array kRange = {setting("placement", Placement::kRange)};
constexpr std::array kVariants = {
    VariantInfo{"range", "key ranges with load-based splitting (CockroachDB)", kRange},
    VariantInfo{"jump", "jump hash over the members in ID order (Lamping and Veach 2014)", kJump},
    VariantInfo{"rendezvous",
                "rendezvous hashing: the member with the highest weight owns the shard (Thaler and "
                "Ravishankar 1996)",
                kRendezvous},
    VariantInfo{"bounded",
                "a hash ring that bounds each member's load relative to the mean (Mirrokni, "
                "Thorup, Zadimoghaddam 2016)",
                kBounded},
};

template <ChangeKind Kind>
std::vector<NodeId> change_members(World& world, const std::vector<NodeId>& who) {
  ChangeMembers change{Kind, {}};
  for (const NodeId n : who) {
    if (n.value <= world.servers()) change.servers.push_back(n.value);
  }
  std::sort(change.servers.begin(), change.servers.end());
  if (change.servers.empty() || !world.is_up(kCoordinator)) return {};
  world.inject(kCoordinator, {}, std::move(change));
  return {kCoordinator};
}

constexpr std::array kActions = {
    ProtocolAction{"add_server", "Asks the coordinator to add servers as members.", kSource,
                   "the servers to add", &change_members<ChangeKind::kAdd>},
    ProtocolAction{"remove_server",
                   "Asks the coordinator to remove members. The removed servers hand off their "
                   "shards and can then leave.",
                   kSource, "the servers to remove", &change_members<ChangeKind::kRemove>},
};

constexpr std::array kMeasures = {
    measure<ShareError>("share_error",
                        "standard error of the fraction of the hash ring that each member owns",
                        "Lamping and Veach 2014, section 4"),
    measure<MovedShare>("moved_share",
                        "fraction of the shards moved by the first membership change",
                        "Lamping and Veach 2014, section 2"),
};

/// A lost Move is repeated after at most kBeatsBetweenMoves heartbeats. Two more heartbeats spread
/// the last configuration and split the ranges, and the shard may then move on a few times.
std::optional<Duration> recovery(std::span<const Value> values, const WorldConfig& world,
                                 bool /*asked*/) {
  const Duration heartbeat = bind_parameters<Parameters>(values).heartbeat;
  const Duration move = slowest_message(world) + world.disk.sync.max;
  return heartbeat * (Parameters::kBeatsBetweenMoves + 2) + move * 10 + world.disk.restart +
         after_stalled_streams(world);
}

/// A server cannot know that its disk is a new one, or that a sync lied.
constexpr const FaultInfo* kBeyondItsModel[] = {&faults::kWipe, &faults::kSyncLies};

faults::Tolerance tolerance(const Deployment& d, const WorldConfig&) {
  return {.needs = {faults::Need::all("a store with one copy of each shard",
                                      faults::server_range(1, d.servers))}};
}

constexpr std::array kTopics = {
    TopicInfo{"sharded store", "", "",
              "scenarios/sharded_store/rolling-members.yaml: servers are removed and added back, "
              "and the shards are rebalanced"},
    TopicInfo{"partitioning", "sharding, horizontal partitioning, data partitioning, rebalancing",
              "The data is divided into shards, each held by one server. Shards move when servers "
              "join or leave. No key may be lost, or served by two servers at once.",
              "scenarios/sharded_store/growing.yaml: two servers join and take over some shards "
              "from each existing server"},
    TopicInfo{
        "range partitioning",
        "range sharding, load-based splitting, hot spot, hot partition, hot range, tablet split",
        "Adjacent keys are stored together, so a few popular keys can overload one server. A hot "
        "range is split and one part moves to another server; cold ranges are merged. Use the "
        "variant `range` and the parameter `split_threshold`.",
        "scenarios/sharded_store/hot-range.yaml --vary with.split_threshold=100/s,10000/s: request "
        "latency with and without splitting"},
    TopicInfo{"shared-nothing architecture", "shared nothing",
              "Each server has its own CPU, disk and part of the data. When a server is down, only "
              "its keys are unavailable.",
              "scenarios/sharded_store/lost-server.yaml: one server is permanently lost, and all "
              "other keys stay available"},
    TopicInfo{
        "jump hash", "jump consistent hash",
        "Consistent hashing by a short computation, with no lookup table. A new server must take "
        "an equal fraction of the shards from each existing server. Use the variant jump.",
        "scenarios/papers/hashing/moved-jump.yaml: an eleventh server takes over 1/11 of the "
        "shards"},
    TopicInfo{"rendezvous hashing", "highest random weight hashing, HRW",
              "Consistent hashing without a ring: every server has a weight for each key, and the "
              "server with the highest weight owns the key. Only the keys that a new server takes "
              "over may move. Use the variant rendezvous.",
              "scenarios/papers/hashing/moved-rendezvous.yaml: an eleventh server takes over 1/11 "
              "of the shards"},
};

}  // namespace

extern const Protocol kProtocol;
constinit const Protocol kProtocol = {
    .name = "sharded_store",
    .title = "A sharded store with rebalancing",
    .paper =
        "Karger et al. 1997; Thaler and Ravishankar 1996; Lamping and Veach 2014; Mirrokni, "
        "Thorup, Zadimoghaddam 2016 (placement); Corbett et al. 2012 (moves)",
    .about =
        "A key-value store divided into shards that are placed by consistent hashing, or into key "
        "ranges that split and merge. Shards move as members join and leave. Shards are not "
        "replicated, so a shard is unavailable while its owner is down.",
    .workload = "kv",
    .min_nodes = 1,
    .parameters = kParametersOf<Parameters>,
    .variants = kVariants,
    .roles = kRoles,
    .invariants = kInvariants.infos,
    .watches = kInvariants.watches,
    .mutants = kMutants,
    .actions = kActions,
    .beyond_its_model = kBeyondItsModel,
    .metrics = kMetrics,
    .fault_points = fault_points::kAll,
    .measures = kMeasures,
    .recovery = recovery,
    .make = kMake<Server>,
    .topics = kTopics,
    .needs_every_server = true,
    .promise = {.tolerance = tolerance},
};

}  // namespace seedbed::sharded_store
