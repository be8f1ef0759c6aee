// The fault `walk` only begins a quorum walk. sim/programs/servers/audit/quorum_walk.cpp takes its
// steps.
#include "sim/chaos/selector.h"
#include "sim/programs/servers/faults/server_faults.h"
#include "sim/programs/servers/node/server_journal.h"
#include "sim/world/world.h"

namespace seedbed::servers {

namespace {

constexpr FaultField kWalkFields[] = {
    {"walk", &Fault::who, true, "servers among which the majority moves"},
    {"steps", detail::kOwnOption<&WalkOptions::steps>, false, "number of steps (default: 8)", "", 1,
     10'000},
    {"within", detail::kOwnOption<&WalkOptions::within>, false,
     "longest wait for the servers' reaction in each step (default: 8s)"},
    {"restarts", detail::kOwnOption<&WalkOptions::restarts>, false,
     "percentage of the steps that also restart a server with `sigkill` (default: 0)", "", 0, 100}};

void begin_walk(World& world, Firing& firing) {
  std::optional<WalkState>& walk = world.history().shared<ServerJournal>().cluster.walk;
  std::vector<NodeId> servers = resolve(firing.fault.who, world, firing.rng);
  std::erase_if(servers,
                [&](NodeId n) { return n.value > world.servers() || !world.is_member(n); });
  if (walk || servers.size() < 3) return;  // Two servers have only one majority.
  walk = WalkState{.record = firing.under_way.record, .seed = firing.rng.next(), .side = servers};
  firing.record.on = std::move(servers);
}

}  // namespace

constinit const FaultInfo kWalk = {
    .name = "walk",
    .about =
        "A quorum walk on real servers: a series of partitions, each of which usually leaves "
        "another bare majority. A partition lasts until the servers have reacted, or ends just "
        "after an election.",
    .source = "Ongaro and Ousterhout 2014, figure 8",
    .fields = kWalkFields,
    .begin = begin_walk,
    .end = [](World&, const UnderWay&) {},
    .needs_servers = true,
    .ends_itself = true,
    .is_implicit = true,
};

}  // namespace seedbed::servers
