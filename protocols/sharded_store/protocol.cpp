// The entry of the sharded store in the registry.
#include "protocols/protocol.h"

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

template <class S>
constexpr auto kMake = &make_process<S, Parameters>;

constexpr std::array kRoles = {
    RoleInfo{"coordinator", "coordinators", "leader", "leaders"},
    RoleInfo{"member", "members", "follower", "followers"},
    RoleInfo{"newcomer", "newcomers"},
    RoleInfo{"outsider", "outsiders"},
};

constexpr std::string_view kSplitting = "CockroachDB's manual, Load-Based Splitting";
constexpr std::string_view kSource = "Corbett et al. 2012, Spanner, section 2.2 (movedir)";

constexpr std::array kInvariants = {
    InvariantInfo{OneConfiguration::kName, "an epoch names one configuration", kSource},
    InvariantInfo{OneOwner::kName,
                  "at most one server answers for a shard, and nobody is given one that it has",
                  kSource},
    InvariantInfo{MovedWhole::kName,
                  "a shard is taken as it was given: its values, and which requests were executed",
                  kSource},
    InvariantInfo{Covers::kName, "every key is in a range of some server", kSplitting},
    InvariantInfo{ShardKept::kName, "nobody forgets a shard before somebody else has it", kSource},
    InvariantInfo{Settled::kName,
                  "in the end each shard is where the last configuration wants it, unless somebody "
                  "is down",
                  kSource, true},
    InvariantInfo{.name = MemoryMatchesDisk::kName,
                  .about = "a server's configuration and holdings follow from its disk",
                  .source = kSource,
                  .kind = InvariantKind::kRule},
    InvariantInfo{.name = MoveRules::kName,
                  .about = "members change as requested, shards are sent to their owners, and an "
                           "unanswered Move is repeated",
                  .source = kSource,
                  .kind = InvariantKind::kRule},
    InvariantInfo{.name = CaughtUp::kName,
                  .about = "after a calm phase, every server knows the last configuration and "
                           "holds only the shards that it owns",
                  .source = kSource,
                  .kind = InvariantKind::kLiveness},
};
constexpr std::array<MakeWatch, 1> kWatches = {
    &make_watch<Server, OneConfiguration, OneOwner, MovedWhole, Covers, ShardKept, Settled,
                MemoryMatchesDisk, MoveRules, CaughtUp>};

constexpr std::array kMutants = {
    MutantInfo{"answers-while-giving", "answers for a shard that it is giving away",
               OneOwner::kName, kMake<AnswersWhileGiving>, "Move"},
    MutantInfo{"forgets-giving", "comes back from a crash without knowing what it was giving away",
               OneOwner::kName, kMake<ForgetsGiving>, "boot"},
    MutantInfo{"takes-late-moves", "takes a shard again when its Move comes late", OneOwner::kName,
               kMake<TakesLateMoves>, "Move"},
    MutantInfo{"merges-without-epoch",
               "merges two ranges, and takes the upper one again when its Move comes late",
               OneOwner::kName, kMake<MergesWithoutEpoch>, "Heartbeat"},
    MutantInfo{"leaves-a-gap", "splits a range, and forgets the key in the middle", Covers::kName,
               kMake<LeavesAGap>, "Heartbeat"},
    MutantInfo{"forgets-a-key", "moves a shard without one of its values", MovedWhole::kName,
               kMake<ForgetsAKey>, "Configure"},
    MutantInfo{"moves-no-sessions", "moves a shard without what it knows of clients",
               MovedWhole::kName, kMake<MovesNoSessions>, "Configure"},
    MutantInfo{"forgets-before-answer", "forgets a shard as soon as it has sent it",
               ShardKept::kName, kMake<ForgetsBeforeAnswer>, "Ask"},
    MutantInfo{"moves-once", "sends a Move once, and waits for the answer for ever", Settled::kName,
               kMake<MovesOnce>, "Heartbeat"},
    MutantInfo{"acknowledges-early", "answers before the disk has what it tells of", "linearizable",
               kMake<AcknowledgesEarly>, "Request"},
    MutantInfo{"forgets-epoch", "keeps the configuration in memory only", OneConfiguration::kName,
               kMake<ForgetsEpoch>, "boot"},
};

constexpr std::array kMetrics = {
    MetricInfo{"changes", "changes of the members"},
    MetricInfo{"changes_refused", "changes that would have changed nothing, or left nobody"},
    MetricInfo{"splits", "ranges that were asked for too much, and became two"},
    MetricInfo{"merges", "ranges that were asked for little, and became one with the next"},
    MetricInfo{"moves", "shards that began to change hands"},
    MetricInfo{"redirects", "requests that came to a server without the shard"},
};

constexpr std::array kJump = {setting("placement", Placement::kJump)};
constexpr std::array kRendezvous = {setting("placement", Placement::kRendezvous)};
constexpr std::array kBounded = {setting("placement", Placement::kBounded)};
constexpr std::array kRange = {setting("placement", Placement::kRange)};
constexpr std::array kVariants = {
    VariantInfo{"range", "ranges of keys, split where they are asked for most (CockroachDB)",
                kRange},
    VariantInfo{"jump", "jump hash over the members by rising id (Lamping and Veach 2014)", kJump},
    VariantInfo{"rendezvous", "the member with the highest weight (Thaler and Ravishankar 1996)",
                kRendezvous},
    VariantInfo{"bounded",
                "a hash ring on which nobody has much more than the mean (Mirrokni, Thorup, "
                "Zadimoghaddam 2016)",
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
    ProtocolAction{"add_server", "The coordinator is asked to make servers members.", kSource,
                   "who gets shards", &change_members<ChangeKind::kAdd>},
    ProtocolAction{"remove_server",
                   "The coordinator is asked to take servers out of the members; they give away "
                   "what they hold, and may leave then.",
                   kSource, "who gives its shards away", &change_members<ChangeKind::kRemove>},
};

constexpr std::array kMeasures = {
    MeasureInfo{
        "share_error", "the standard error of the shares of the hash ring that the members own",
        "Lamping and Veach 2014, section 4", MeasureKind::kNumber, &make_measure<ShareError>},
    MeasureInfo{"moved_share", "the share of the shards that the first change of the members moves",
                "Lamping and Veach 2014, section 2", MeasureKind::kNumber,
                &make_measure<MovedShare>},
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

constexpr std::array kTopics = {
    TopicInfo{"sharded store", "", "",
              "scenarios/sharded_store/rolling-members.yaml: servers are taken out and come back, "
              "and the shards follow"},
    TopicInfo{"partitioning", "sharding, horizontal partitioning, data partitioning, rebalancing",
              "The data is split into shards, each of which one server has. When servers come and "
              "go shards move, and no key may be lost, or be served by two servers.",
              "scenarios/sharded_store/growing.yaml: two servers join, and take a share of the "
              "shards from each of the others"},
    TopicInfo{
        "range partitioning",
        "range sharding, load-based splitting, hot spot, hot partition, hot range, tablet split",
        "Neighbouring keys lie together, so a few that everybody asks for can overload a "
        "server. Their range is split, and others take a part; what is asked for little is "
        "merged. The variant range, with its parameter most_load.",
        "scenarios/sharded_store/hot-range.yaml --vary with.most_load=100/s,10000/s: how long "
        "requests take with splits, and without"},
    TopicInfo{"shared-nothing architecture", "shared nothing",
              "Each server has a processor, a disk and a part of the data of its own. When one is "
              "down only its keys must wait.",
              "scenarios/sharded_store/lost-server.yaml: a server is lost for good, and all other "
              "keys are served"},
    TopicInfo{
        "jump hash", "jump consistent hash",
        "Consistent hashing by a short calculation, without a table. A server that is added must "
        "take an equal share from each of the others. The variant jump.",
        "scenarios/papers/hashing/moved-jump.yaml: an eleventh server takes 1/11 of the shards"},
    TopicInfo{"rendezvous hashing", "highest random weight hashing, HRW",
              "Consistent hashing without a ring: every server has a weight for each key, and the "
              "highest one has the key. A server that is added must take only its own share. The "
              "variant rendezvous.",
              "scenarios/papers/hashing/moved-rendezvous.yaml: an eleventh server takes 1/11 of "
              "the shards"},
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
        "Keys lie in shards, which consistent hashing places on the members, or in ranges, which "
        "are split and merged. Members come and go, and shards move. A shard is kept once: while "
        "its owner is down, it waits.",
    .workload = "kv",
    .min_nodes = 1,
    .parameters = kParametersOf<Parameters>,
    .variants = kVariants,
    .roles = kRoles,
    .invariants = kInvariants,
    .watches = kWatches,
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
    .cannot_recover = cannot_recover,
};

}  // namespace seedbed::sharded_store
