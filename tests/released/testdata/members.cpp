// This compiles only if the members of Protocol are where releases 0.4 and 0.5 had them.
#include "sim/check/linearize.h"
#include "sim/public/protocol.h"
#include "sim/scenario/units.h"

using namespace seedbed;

struct Idle : Process<Idle> {
  void start(Context&, const Recovered&) {}
};

std::unique_ptr<calls::Meter> make_meter(Time);
Duration bound(std::span<const Value>, const WorkloadConfig&);
std::vector<external::Gap> gaps(const World&);
constexpr NetworkServers kServers = {};
constexpr MessageAlias kAliases[] = {{"old", "new"}};

constexpr bool has_them_all(const Protocol& p) {
  return p.meter == make_meter && p.recovery_under == bound && p.network_servers == &kServers &&
         p.message_aliases.size() == 1 && p.gaps == gaps;
}

static_assert(has_them_all({.cannot_recover = nullptr,
                            .meter = make_meter,
                            .recovery_under = bound,
                            .count_writes = nullptr,
                            .node_classes = {},
                            .network_servers = &kServers,
                            .client = nullptr,
                            .draws_may_repeat = false,
                            .message_aliases = kAliases,
                            .own_traits = {},
                            .gaps = gaps}));
static_assert(has_them_all(define_protocol<Idle>({.hooks = {.meter = make_meter,
                                                            .recovery_under = bound,
                                                            .network_servers = &kServers,
                                                            .message_aliases = kAliases,
                                                            .gaps = gaps}})
                               .base));

// Before 0.7.0, `Tracker` and `eventually` were free for an invariant's own members.
struct OwnMembers {
  static constexpr std::string_view kName = "own_members";
  struct Tracker {
    int highest = 0;
  } seen;
  bool eventually(int count) const { return count >= seen.highest; }
  void after(const Servers<Idle>&, NodeId, const Idle&, Report& report) { report.examined(); }
};

SEEDBED_PLUGIN(define_protocol<Idle>({.name = "idle"}).invariant<OwnMembers>("It compiles."));
