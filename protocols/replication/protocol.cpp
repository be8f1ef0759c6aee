// The registry's entry of the replicated store.
#include "protocols/protocol.h"

#include <array>

#include "protocols/replication/invariants.h"
#include "protocols/replication/measures.h"
#include "protocols/replication/mutants.h"
#include "protocols/replication/rule_invariants.h"
#include "sim/chaos/fault.h"
#include "sim/world/leader_timeouts.h"

namespace seedbed::replication {

namespace {

/// A leader with followers, or a chain.
template <class S, class C>
std::unique_ptr<ProcessBase> make(std::span<const Value> values) {
  const bool chain = bind_parameters<Parameters>(values).waits_for == Waits::kChain;
  return chain ? make_process<C, Parameters>(values) : make_process<S, Parameters>(values);
}
template <class S>
constexpr auto kMake = &make<S, ChainServer>;
template <class C>
constexpr auto kMakeChained = &make<Server, C>;

constexpr std::array kRoles = {RoleInfo{"leader", "leaders", "head", "heads"},
                               RoleInfo{"follower", "followers"}, RoleInfo{"middle", "middles"},
                               RoleInfo{"tail", "tails"}, RoleInfo{"monitor", "monitors"}};

constexpr std::string_view kNoach =
    "Noach 2020, MySQL semi-sync replication: durability, consistency and split brains";
constexpr std::string_view kChainPaper =
    "van Renesse and Schneider 2004, Chain Replication for Supporting High Throughput and "
    "Availability";

constexpr std::array kInvariants = {
    InvariantInfo{AcknowledgedIsKept::kName,
                  "what the followers that a write waits for have is in the log of every later "
                  "leader",
                  kNoach},
    InvariantInfo{FollowersFollow::kName,
                  "what a follower says that it has, it has as its leader has it", kNoach},
    InvariantInfo{EpochsKept::kName, "who has heard of a new leader follows no older one", kNoach},
    InvariantInfo{ChainOrder::kName, "what a server of a chain has, the one before it has",
                  kChainPaper},
    InvariantInfo{ReplicasAgree::kName,
                  "in the end every server has what the leader has acknowledged",
                  "Vogels 2009, Eventually Consistent", true},
    InvariantInfo{BeliefsAreTrue::kName,
                  "what a leader, a follower or the monitor believes about its own disk and the "
                  "other servers is true",
                  kNoach, false, InvariantKind::kRule},
    InvariantInfo{CaughtUp::kName,
                  "in the end all live servers follow one leader, have its log, and count again",
                  kNoach, true, InvariantKind::kLiveness},
    InvariantInfo{ChainKeepsCommits::kName,
                  "what a server of a chain has committed is on the disk of every member",
                  kChainPaper, false, InvariantKind::kRule},
    InvariantInfo{ChainIsWhole::kName,
                  "in the end every live server is in the chain, and has committed the head's log",
                  kChainPaper, true, InvariantKind::kLiveness},
};
constexpr std::array<MakeWatch, 2> kWatches = {
    &make_watch<Server, AcknowledgedIsKept, FollowersFollow, EpochsKept, ReplicasAgree,
                BeliefsAreTrue, CaughtUp>,
    &make_watch<ChainServer, ChainOrder, ChainKeepsCommits, ChainIsWhole>};

constexpr std::array kMutants = {
    MutantInfo{"answers-first", "acknowledges a write that only the leader has",
               AcknowledgedIsKept::kName, kMake<AnswersFirst>, "Written"},
    MutantInfo{"promotes-the-first", "whoever answers the monitor first leads next",
               AcknowledgedIsKept::kName, kMake<PromotesTheFirst>, "Tick"},
    MutantInfo{"promotes-the-shortest", "of those that answer, the one with the shortest log leads",
               AcknowledgedIsKept::kName, kMake<PromotesTheShortest>, "Alive"},
    MutantInfo{"promotes-the-excused", "a server that the leader did not wait for may lead next",
               AcknowledgedIsKept::kName, kMake<PromotesTheExcused>, "Alive"},
    MutantInfo{"keeps-its-tail", "an old leader keeps what nobody else has", FollowersFollow::kName,
               kMake<KeepsItsTail>, "Ship"},
    MutantInfo{"follows-old-leaders", "takes entries from a leader that has been replaced",
               EpochsKept::kName, kMake<FollowsOldLeaders>, "Ship"},
    MutantInfo{"leaves-who-lags", "sends followers what is new, whatever they have missed",
               ReplicasAgree::kName, kMake<LeavesWhoLags>, "Have"},
    MutantInfo{"reads-alone", "a leader answers reads without asking whether it still leads",
               "linearizable", kMake<ReadsAlone>, "Request"},
    MutantInfo{"forgets-what-it-sent", "passes on to a new successor only what is new",
               ChainOrder::kName, kMakeChained<ForgetsWhatItSent>, "Has"},
    MutantInfo{"stays-the-tail", "a tail answers reads without asking whether it still is one",
               "linearizable", kMakeChained<StaysTheTail>, "Request"},
    MutantInfo{"ignores-acks", "a server of a chain ignores its successor's acknowledgements",
               ChainIsWhole::kName, kMakeChained<IgnoresAcks>, "Ack"},
};

constexpr std::array kMetrics = {
    MetricInfo{"leaders", "times that the monitor named a leader, or another chain"},
    MetricInfo{"given_up", "writes that a server had, and gave up for what a new leader has"},
};

constexpr std::array kMeasures = {
    MeasureInfo{"writes_again",
                "from when the monitor gives up a server until the next leader can acknowledge a "
                "write, or the next head has one",
                kChainPaper, MeasureKind::kTime, &make_measure<WritesAgain>},
    MeasureInfo{"lost",
                "how many writes the first leader has acknowledged that the second one has not",
                kNoach, MeasureKind::kNumber, &make_measure<Lost>},
    MeasureInfo{"reads_again",
                "from when the monitor gives up the tail of a chain until the next one is asked",
                kChainPaper, MeasureKind::kTime, &make_measure<ReadsAgain>},
    MeasureInfo{"whole_again",
                "from when the monitor gives up a server in the middle of a chain until the tail "
                "has what the head had",
                kChainPaper, MeasureKind::kTime, &make_measure<WholeAgain>},
    MeasureInfo{"waits_no_more",
                "from when the monitor gives up a follower until the leader acknowledges what "
                "waited for that one",
                kChainPaper, MeasureKind::kTime, &make_measure<WaitsNoMore>},
};

constexpr VariantInfo::Setting kAsync[] = {setting("waits_for", Waits::kNobody)};
constexpr VariantInfo::Setting kSemiSync[] = {setting("waits_for", Waits::kOne)};
constexpr VariantInfo::Setting kSync[] = {setting("waits_for", Waits::kAll)};
constexpr VariantInfo::Setting kChained[] = {setting("waits_for", Waits::kChain)};
constexpr VariantInfo::Setting kBackedUp[] = {setting("waits_for", Waits::kLiving)};
constexpr std::array kVariants = {
    VariantInfo{"async", "a write is acknowledged when the leader has it", kAsync},
    VariantInfo{"semi-sync", "a write waits for one follower", kSemiSync},
    VariantInfo{"sync", "a write waits for all followers: none may be down", kSync},
    VariantInfo{"primary-backup",
                "a write waits for all followers that the monitor has not given up", kBackedUp},
    VariantInfo{"chain",
                "a write goes from the first server to the last, which answers it, and all reads; "
                "who is down is taken out",
                kChained},
};

constexpr std::array kTopics = {
    TopicInfo{"replication",
              "primary-backup, master-slave replication, leader and followers, "
              "leader-follower replication, single-leader replication",
              "",
              "scenarios/replication/failover.yaml: the leader is cut off, and nothing is lost"},
    TopicInfo{"read replicas", "read scaling, follower reads, replication lag, stale reads",
              "Followers answer reads, too: there are more of them, and they may be behind. The "
              "parameter reads.",
              "scenarios/replication/read-replicas.yaml: an order appears, is gone, and appears "
              "again"},
    TopicInfo{
        "chain replication", "chained replication",
        "Servers stand in a row. A write goes from the first to the last, and is acknowledged "
        "when all have it; the last one answers reads. Who fails is taken out of the row. The "
        "variant chain.",
        "scenarios/replication/chain.yaml: the first, one in the middle and the last fail, "
        "and nothing is lost"},
    TopicInfo{"asynchronous replication",
              "synchronous replication, semi-synchronous replication, semisync, data loss on "
              "failover, RPO",
              "Whether a write waits for its copies: if not, a new leader may lack it. The "
              "parameter waits_for.",
              "scenarios/replication/two-coasts.yaml: what was acknowledged on the wrong side of a "
              "cut is gone"},
};

std::string_view validate(std::span<const Value> values, std::uint32_t /*nodes*/) {
  const auto p = bind_parameters<Parameters>(values);
  const bool chained =
      p.reads == Reads::kLeader || p.reads == Reads::kAny || p.reads == Reads::kAsked;
  if (p.waits_for == Waits::kChain && !chained) return "a chain has reads: leader, any or asked";
  return p.heartbeat * 3 > p.give_up
             ? "give_up must be three heartbeats at least, or leaders are replaced that live"
             : "";
}

/// A leader may be lost when it has just been named. Servers then rejoin and catch up one by one.
std::optional<Duration> recovery(std::span<const Value> values, const WorldConfig& world, bool) {
  const auto p = bind_parameters<Parameters>(values);
  const auto with_losses = leader_within({p.give_up, p.give_up}, p.heartbeat, world);
  if (!with_losses || world.network.loss || world.network.corrupt) return with_losses;
  return p.give_up * 2 + p.heartbeat * 10 + slowest_message(world) * 50 + world.disk.restart;
}

/// Which permanent losses stop the service depends on what writes and reads wait for.
std::string cannot_recover(const World& world) {
  const Server* const monitor = Servers<Server>(world)[NodeId{1}];
  const ChainServer* const master = Servers<ChainServer>(world)[NodeId{1}];
  if (monitor == nullptr && master == nullptr) return "the monitor is permanently lost";
  std::uint32_t live = 0, complete = 0;
  for (NodeId n{2}; n.value <= world.initial_servers(); ++n.value) {
    if (!world.is_up(n)) continue;
    ++live;
    const bool is_complete =
        master != nullptr
            ? std::ranges::count(master->chain().servers, n) > 0 && master->chain().joins != n
            : monitor->excused().in[n.value] == 0;
    complete += is_complete ? 1U : 0U;
  }
  const std::uint32_t lost = world.initial_servers() - 1 - live;
  if (lost == 0) return "";
  if (complete == 0) return "every server that had all acknowledged writes is permanently lost";
  if (master != nullptr) return "";
  const Parameters& p = monitor->parameters();
  if (p.waits_for == Waits::kAll || (p.waits_for == Waits::kOne && (lost > 1 || live < 2))) {
    return "too many servers are permanently lost for `waits_for`";
  }
  const bool sticks = p.reads == Reads::kSame || p.reads == Reads::kSession;
  return sticks ? "a server is permanently lost, and its clients use no other" : "";
}

/// What is acknowledged may be lost where a leader waits for nobody: then nothing is promised.
std::string_view promises(std::span<const Value> values) {
  const auto p = bind_parameters<Parameters>(values);
  if (!keeps_acknowledged(p)) return "";
  switch (p.reads) {
    case Reads::kLeader:
    case Reads::kCaughtUp: return "linearizable";
    case Reads::kSession: return "sequential, eventual";
    case Reads::kSame:
    case Reads::kAny:
    case Reads::kAsked: return "eventual";
  }
  return "";
}

/// A disk that forgets what it had synced, and the loss of an arbitrary server: the monitor is a
/// single node. swarm.yaml kills those servers that each variant can do without.
constexpr const FaultInfo* kBeyondItsModel[] = {
    &faults::kWipe,  &faults::kSyncLies, &faults::kLoseTail, &faults::kKill,
    &faults::kLeave, &faults::kBitRot,   &faults::kMisdirect};

}  // namespace

extern const Protocol kProtocol;
constinit const Protocol kProtocol = {
    .name = "replication",
    .title = "A store with followers",
    .paper =
        "Shlomi Noach: MySQL semi-sync replication: durability, consistency and split brains "
        "(2020)",
    .about =
        "A leader ships its log to followers, and acknowledges a write when none, one or all of "
        "them have it. A monitor, n1, names the next leader when it does not hear of this one.",
    .workload = "kv",
    .min_nodes = 3,
    .max_nodes = 64,
    .parameters = kParametersOf<Parameters>,
    .variants = kVariants,
    .roles = kRoles,
    .invariants = kInvariants,
    .watches = kWatches,
    .mutants = kMutants,
    .beyond_its_model = kBeyondItsModel,
    .metrics = kMetrics,
    .measures = kMeasures,
    .validate = validate,
    .recovery = recovery,
    .make = kMake<Server>,
    .topics = kTopics,
    .promises = promises,
    .cannot_recover = cannot_recover,
};

}  // namespace seedbed::replication
