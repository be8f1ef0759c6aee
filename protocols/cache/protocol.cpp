// The registry's entry of the cache.
#include "protocols/protocol.h"

#include <algorithm>
#include <array>
#include <string>

#include "protocols/cache/fault_points.h"
#include "protocols/cache/invariants.h"
#include "protocols/cache/measures.h"
#include "protocols/cache/mutants.h"
#include "protocols/cache/rule_invariants.h"
#include "sim/chaos/fault.h"
#include "sim/world/leader_timeouts.h"

namespace seedbed::cache {

namespace {

template <class S>
constexpr auto kMake = &make_process<S, Parameters>;

constexpr std::array kRoles = {
    RoleInfo{"database", "databases"},       RoleInfo{"cache", "caches"},
    RoleInfo{"application", "applications"}, RoleInfo{"origin", "origins"},
    RoleInfo{"shield", "shields"},           RoleInfo{"edge", "edges"}};

constexpr std::string_view kNishtala = "Nishtala et al. 2013, Scaling Memcache at Facebook";

constexpr std::array kInvariants = {
    InvariantInfo{NoStaleSet::kName,
                  "nothing comes into a cache that was read before the key's last deletion there",
                  kNishtala},
    InvariantInfo{OneFills::kName,
                  "while one reader fills an entry, nobody else asks the database for it",
                  kNishtala},
    InvariantInfo{WrittenIsKept::kName,
                  "a write that was acknowledged is in the database, or on the disk of the cache "
                  "that acknowledged it",
                  "Ehcache: Write-Through and Write-Behind Caches"},
    InvariantInfo{OwnPage::kName, "what is made for one user is given to nobody else",
                  "RFC 9111, HTTP Caching: private"},
    InvariantInfo{.name = WritesInvalidate::kName,
                  .about = "an application notifies every cache of a write until it is confirmed, "
                           "and the cache invalidates the key",
                  .source = kNishtala,
                  .kind = InvariantKind::kRule},
    InvariantInfo{.name = ReadsAreValid::kName,
                  .about = "a read returns a value that the database had, and no cache serves an "
                           "entry that has expired or was invalidated",
                  .source = "RFC 9111, HTTP Caching: freshness",
                  .kind = InvariantKind::kRule},
    InvariantInfo{.name = MemoryMatchesDisk::kName,
                  .about = "a write is on the disk before any message tells of it",
                  .source = "Ehcache: Write-Through and Write-Behind Caches",
                  .kind = InvariantKind::kRule},
    InvariantInfo{.name = NothingPending::kName,
                  .about = "in the end, no read, invalidation or delayed write is still pending",
                  .source = kNishtala,
                  .kind = InvariantKind::kLiveness},
};
constexpr std::array<MakeWatch, 1> kWatches = {
    &make_watch<Node, NoStaleSet, OneFills, WrittenIsKept, OwnPage, WritesInvalidate, ReadsAreValid,
                MemoryMatchesDisk, NothingPending>};

constexpr std::array kMutants = {
    MutantInfo{"sets-without-lease", "takes an entry that was read before a write",
               NoStaleSet::kName, kMake<SetsWithoutLease>, "Set"},
    MutantInfo{"fills-from-a-replica", "fills an entry from a replica that lacks the last write",
               NoStaleSet::kName, kMake<FillsFromAReplica>, "Get"},
    MutantInfo{"all-fill", "lets every reader that misses ask the database", OneFills::kName,
               kMake<AllFill>, "Get"},
    MutantInfo{"keeps-writes-in-memory", "acknowledges writes that no disk has",
               WrittenIsKept::kName, kMake<KeepsWritesInMemory>, "Write"},
    MutantInfo{"one-page-for-all", "gives a page to others than its user", OwnPage::kName,
               kMake<OnePageForAll>, "Request"},
    MutantInfo{"tells-once", "does not repeat an invalidation that was lost",
               WritesInvalidate::kName, kMake<TellsOnce>, "TellAgain"},
    MutantInfo{"sets-instead-of-deleting",
               "a write puts its value into the caches, in whatever order writes come", "eventual",
               kMake<SetsInsteadOfDeleting>, "Changed"},
};

constexpr std::array kMetrics = {
    MetricInfo{"loads", "times that the database was read"},
    MetricInfo{"writes", "writes that the database has had"},
};

constexpr std::array kMeasures = {
    MeasureInfo{"hit_ratio", "the share of reads for which the database is not asked", kNishtala,
                MeasureKind::kNumber, &make_measure<OfReads<hit_ratio>>},
    MeasureInfo{
        "stale",
        "the share of reads that return an older value than one that was acknowledged before",
        kNishtala, MeasureKind::kNumber, &make_measure<OfHistory<stale_share>>},
    MeasureInfo{"write_time", "how long an acknowledged write takes in the mean",
                "of writes and compare-and-sets that succeeded", MeasureKind::kTime,
                &make_measure<OfHistory<write_time>>},
    MeasureInfo{"loads_per_life", "how often the database is read for a key within a ttl",
                "Vattani et al. 2015, Optimal Probabilistic Cache Stampede Prevention",
                MeasureKind::kNumber, &make_measure<OfReads<loads_per_life>>},
};

constexpr std::array kTopics = {
    TopicInfo{"cache", "caching, caching strategies, cache patterns, hit ratio", "",
              "scenarios/cache/strategies.yaml --vary variant=aside,refresh_ahead,through,behind: "
              "one plan of faults; how many reads are old, and how long writes take"},
    TopicInfo{
        "cache-aside", "look-aside cache, lazy loading, cache invalidation",
        "The application reads the database after a miss, fills the cache, and deletes what it "
        "writes. The variant aside.",
        "scenarios/cache/look-aside.yaml: an application cannot reach the cache, and its "
        "writes are not seen by others for a while"},
    TopicInfo{"write-through", "write-through cache, read-through cache",
              "The cache reads the database, and writes it before it answers: nothing is old, and "
              "writes take as long as the database does. The variant through.",
              "scenarios/cache/write-through.yaml: the same faults, and every read is up to date"},
    TopicInfo{
        "write-behind", "write-behind cache, write-back cache",
        "The cache answers writes at once and takes them to the database later. It must have "
        "them on a disk, or a crash loses what was acknowledged. The variant behind.",
        "scenarios/cache/write-behind.yaml: the cache crashes again and again, and no write is "
        "lost"},
    TopicInfo{
        "refresh-ahead", "refresh-ahead cache, probabilistic early expiration, XFetch",
        "Some reader fills an entry anew before it expires, so that nobody waits. The variant "
        "refresh_ahead.",
        "scenarios/cache/refresh-ahead.yaml --vary variant=aside,refresh_ahead: the slowest "
        "reads"},
    TopicInfo{
        "cache stampede",
        "thundering herd, dog-piling, lease of a cache, request coalescing, single flight, hot "
        "key",
        "An entry that many read expires, and all of them ask the database at once. With a "
        "lease one of them does. The parameter leases.",
        "scenarios/cache/stampede.yaml --vary with.leases=true,false: how often the database "
        "is read in the life of an entry"},
    TopicInfo{
        "distributed cache", "distributed caching, memcached, cache cluster",
        "Keys lie on several caches by a hash ring. When one is gone, its keys are read anew, "
        "and no others. The parameter caches.",
        "scenarios/cache/one-of-four.yaml: one of four caches crashes, and a quarter of the "
        "keys must be read anew"},
    TopicInfo{
        "CDN", "content delivery network, edge cache, origin shield, stale-while-revalidate, purge",
        "Readers ask an edge near to them, edges ask a shield, and that one the origin. What is "
        "wrong can be purged. The variant cdn.",
        "scenarios/cache/cdn.yaml: readers on five continents have most pages from an edge of "
        "their own"},
};

constexpr VariantInfo::Setting kAside[] = {setting("strategy", Strategy::kAside)};
constexpr VariantInfo::Setting kRefreshAhead[] = {setting("strategy", Strategy::kRefreshAhead)};
constexpr VariantInfo::Setting kThrough[] = {setting("strategy", Strategy::kThrough)};
constexpr VariantInfo::Setting kBehind[] = {setting("strategy", Strategy::kBehind)};
constexpr VariantInfo::Setting kCdn[] = {setting("strategy", Strategy::kCdn),
                                         setting("stale", 1_s)};
constexpr std::array kVariants = {
    VariantInfo{"aside", "applications read the database and fill the cache; a write deletes",
                kAside},
    VariantInfo{"refresh_ahead", "the same, and entries are filled anew before they expire",
                kRefreshAhead},
    VariantInfo{"through", "the cache reads the database, and writes it before it answers",
                kThrough},
    VariantInfo{"behind", "the cache answers a write, and takes it to the database later", kBehind},
    VariantInfo{"cdn", "edges ask a shield, which asks the origin; old pages while new ones come",
                kCdn},
};

std::string_view validate(std::span<const Value> values, std::uint32_t nodes) {
  const auto p = bind_parameters<Parameters>(values);
  return p.caches + 2 > nodes
             ? "there must be nodes for the database, the caches and an application"
             : "";
}

/// Whoever was to fill an entry may be gone, and caches may be left out for a while. The database
/// may have a thousand requests in its queue.
std::optional<Duration> recovery(std::span<const Value> values, const WorldConfig& world, bool) {
  const auto p = bind_parameters<Parameters>(values);
  return p.lease + p.timeout * 20 + std::min(p.takes * 1'000, 10_s) + world.disk.restart;
}

/// The database sheds no load, so an overload can outlast its cause: a client that waits retries at
/// every application. This is an excuse only if the database has really been that busy.
std::string cannot_recover(const World& world) {
  const Node* const database = Servers<Node>(world)[kDatabaseId];
  if (database == nullptr || !world.calm_since()) return "";
  const Parameters& p = database->parameters();
  const auto is_early = [&](const Operation& op) { return op.invoked_at < *world.calm_since(); };
  const std::int64_t requests = std::ranges::count_if(world.history().operations(), is_early);
  const std::int64_t offered = requests * (world.initial_servers() - 1 - p.caches);
  const auto served = static_cast<std::int64_t>(database->loads() + database->log().size());
  const Duration capacity = (*world.calm_since() - Time{}) * world.config().cpu.cores;
  const bool is_overloaded = p.takes * offered > capacity && p.takes * served > capacity;
  return is_overloaded ? "the clients overloaded the database" : "";
}

/// An application that crashes may not have told the caches of its last write: then entries must
/// expire.
std::string_view promises(std::span<const Value> values) {
  const auto p = bind_parameters<Parameters>(values);
  const bool one_way =
      p.strategy == Strategy::kBehind || (p.strategy == Strategy::kThrough && p.caches == 1);
  if (one_way && p.leases && p.lag == Duration{} && p.stale == Duration{}) return "linearizable";
  return p.ttl != Duration{} ? "eventual" : "";
}

constexpr const FaultInfo* kBeyondItsModel[] = {
    &faults::kWipe,  &faults::kSyncLies, &faults::kLoseTail, &faults::kKill,
    &faults::kLeave, &faults::kBitRot,   &faults::kMisdirect};

std::vector<NodeId> purge(World& world, const std::vector<NodeId>& who) {
  std::vector<NodeId> purged;
  for (const NodeId n : who) {
    if (n.value > world.servers() || !world.is_up(n)) continue;
    world.inject(n, {}, Purge{});
    purged.push_back(n);
  }
  return purged;
}

constexpr std::array kActions = {
    ProtocolAction{"purge", "Caches forget all that they have.",
                   "RFC 9111, HTTP Caching: invalidation", "whose entries go", &purge},
};

}  // namespace

extern const Protocol kProtocol;
constinit const Protocol kProtocol = {
    .name = "cache",
    .title = "Caches",
    .paper = "Rajesh Nishtala et al.: Scaling Memcache at Facebook (2013)",
    .about =
        "Applications answer clients, caches keep what was read, and a database, n1, knows. Who "
        "reads and writes the database, and when, is the strategy.",
    .workload = "kv",
    .min_nodes = 3,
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
    .validate = validate,
    .recovery = recovery,
    .make = kMake<Node>,
    .topics = kTopics,
    .promises = promises,
    .needs_every_server = true,
    .cannot_recover = cannot_recover,
};

}  // namespace seedbed::cache
