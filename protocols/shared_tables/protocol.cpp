// The registry's entry of shared tables.
#include "protocols/protocol.h"

#include <array>

#include "protocols/shared_tables/invariants.h"
#include "protocols/shared_tables/measures.h"
#include "protocols/shared_tables/mutants.h"
#include "protocols/shared_tables/rule_invariants.h"
#include "sim/chaos/fault.h"

namespace seedbed::shared_tables {

namespace {

template <class S>
constexpr auto kMake = &make_process<S, Parameters>;

constexpr std::string_view kMacCarthaigh = "MacCarthaigh 2018, Shuffle Sharding";
constexpr std::string_view kKleppmann =
    "Kleppmann 2017, Designing Data-Intensive Applications, chapter 6";

constexpr std::array kInvariants = {
    InvariantInfo{OwnRows::kName, "nobody is given a row of another tenant", kKleppmann},
    InvariantInfo{FindsAll::kName,
                  "an answer has all rows that had been acknowledged when it was asked for, unless "
                  "a global index is behind",
                  kKleppmann},
    InvariantInfo{IndexAgrees::kName, "in the end a global index knows each row as it is",
                  kKleppmann, true},
    InvariantInfo{RowsAreDurable::kName,
                  "an acknowledged row is on the disks of all its copies, and a server remembers "
                  "each row that an index lacks",
                  kKleppmann, false, InvariantKind::kRule},
    InvariantInfo{AnswersMatch::kName,
                  "a response has each row once, and only rows that match the query", kKleppmann,
                  false, InvariantKind::kRule},
    InvariantInfo{WorkFinishes::kName,
                  "after the faults, every request whose rows have a live copy gets a response, "
                  "and no index keeps an old value",
                  kKleppmann, true, InvariantKind::kLiveness},
};
constexpr std::array<MakeWatch, 1> kWatches = {
    &make_watch<Server, OwnRows, FindsAll, IndexAgrees, RowsAreDurable, AnswersMatch,
                WorkFinishes>};

constexpr std::array kMutants = {
    MutantInfo{"forgets-the-tenant", "finds the rows with a value, whosever they are",
               OwnRows::kName, kMake<ForgetsTheTenant>, "Worked"},
    MutantInfo{"takes-the-part", "answers as soon as one of several servers has", FindsAll::kName,
               kMake<TakesThePart>, "Found"},
    MutantInfo{"answers-from-memory", "says that a row is kept before it is on the disk",
               FindsAll::kName, kMake<AnswersFromMemory>, "Worked"},
    MutantInfo{"tells-once", "tells an index of a row once, and not until it knows",
               IndexAgrees::kName, kMake<TellsOnce>, "TellAgain"},
};

constexpr std::array kMetrics = {
    MetricInfo{"refused",
               "what servers were asked and did not begin, since it would have waited "
               "for longer than `patience`"},
};

constexpr std::array kMeasures = {
    MeasureInfo{"share_all", "the share of pairs of tenants that are on the same servers",
                kMacCarthaigh, MeasureKind::kNumber, &make_measure<PairsThatShare<Shares::kAll>>},
    MeasureInfo{"share_some", "the share of pairs of tenants that have some servers in common",
                kMacCarthaigh, MeasureKind::kNumber, &make_measure<PairsThatShare<Shares::kSome>>},
    MeasureInfo{"share_none", "the share of pairs of tenants that have no server in common",
                kMacCarthaigh, MeasureKind::kNumber, &make_measure<PairsThatShare<Shares::kNone>>},
    MeasureInfo{"suffering", "the share of tenants of whose requests more than one in ten fails",
                "of all that began", MeasureKind::kNumber, &make_measure<Suffering>},
};

constexpr VariantInfo::Setting kSilo[] = {setting("tenancy", Tenancy::kSilo)};
constexpr VariantInfo::Setting kCells[] = {setting("tenancy", Tenancy::kCells),
                                           setting("copies", 2)};
constexpr VariantInfo::Setting kShuffled[] = {setting("tenancy", Tenancy::kShuffled),
                                              setting("copies", 2)};
constexpr VariantInfo::Setting kFederated[] = {setting("federated", true)};
constexpr std::array kVariants = {
    VariantInfo{"silo", "a server for each tenant", kSilo},
    VariantInfo{"cells", "pairs of servers, each with some of the tenants", kCells},
    VariantInfo{"shuffled", "a pair of servers drawn for each tenant", kShuffled},
    VariantInfo{"federated", "servers for each table", kFederated},
};

constexpr std::array kTopics = {
    TopicInfo{"shared tables", "", "",
              "scenarios/shared_tables/calm.yaml: eight tenants, each of which sees its own rows"},
    TopicInfo{"multitenancy",
              "multitenant, noisy neighbour, noisy neighbor, tenant isolation, "
              "shuffle sharding, cell-based architecture, blast radius",
              "Many customers use one system. Nobody may see what is another one's, and who asks "
              "for too much should hurt few others. The parameter tenancy.",
              "scenarios/shared_tables/noisy-neighbour.yaml --vary with.tenancy=pool,cells,shuffled"
              ": one of 28 tenants asks for too much, and all suffer, a quarter, or hardly anybody "
              "else"},
    TopicInfo{"federation",
              "functional partitioning, database federation, splitting by function, database per "
              "service",
              "Users, wallets and orders have databases of their own: each has less to do, and can "
              "fail alone, but what belongs together must be put together by several requests. The "
              "parameter federated.",
              "scenarios/shared_tables/federated.yaml: the orders are down, and users and wallets "
              "are served"},
    TopicInfo{"secondary index",
              "local index, global index, scatter-gather, document-partitioned index, "
              "term-partitioned index",
              "Finds rows by a value where another key says which server has them. Either all "
              "servers are asked, or one that hears of each write a little later. The parameter "
              "index.",
              "scenarios/shared_tables/by-value.yaml --vary with.index=local,global: how many "
              "messages a request takes"},
};

/// What a disk has forgotten or altered nobody else brings back.
constexpr const FaultInfo* kBeyondItsModel[] = {
    &faults::kWipe, &faults::kSyncLies, &faults::kLoseTail, &faults::kBitRot, &faults::kMisdirect};

/// A server restarts, and its queue drains while it sends all its rows to the indexes again.
std::optional<Duration> recovery(std::span<const Value> values, const WorldConfig& world, bool) {
  const auto p = bind_parameters<Parameters>(values);
  return world.disk.restart + (p.retry + p.patience) * 2;
}

}  // namespace

extern const Protocol kProtocol;
constinit const Protocol kProtocol = {
    .name = "shared_tables",
    .title = "Tables that tenants share",
    .paper =
        "Kleppmann 2017, Designing Data-Intensive Applications, chapter 6; MacCarthaigh 2018, "
        "Shuffle Sharding",
    .about =
        "Rows of many tenants on a few servers: which servers have the rows of a tenant, or those "
        "of a table, and who knows which rows have a value. That decides who waits when one tenant "
        "asks for too much.",
    .workload = "tables",
    .parameters = kParametersOf<Parameters>,
    .variants = kVariants,
    .invariants = kInvariants,
    .watches = kWatches,
    .mutants = kMutants,
    .beyond_its_model = kBeyondItsModel,
    .metrics = kMetrics,
    .measures = kMeasures,
    .recovery = recovery,
    .make = kMake<Server>,
    .topics = kTopics,
    .needs_every_server = true,
};

}  // namespace seedbed::shared_tables
