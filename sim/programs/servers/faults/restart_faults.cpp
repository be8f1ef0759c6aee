// The restarts that a deployment causes: a graceful stop, and a rolling restart or upgrade.
#include "sim/base/text.h"
#include "sim/chaos/common_fields.h"
#include "sim/chaos/rolling_restart.h"
#include "sim/chaos/selector.h"
#include "sim/programs/servers/faults/server_faults.h"
#include "sim/programs/servers/faults/supervisor.h"
#include "sim/world/world.h"

namespace seedbed {

namespace {

struct StopOptions {
  Duration grace;  // As in a rolling restart.
};

template <class Options>
constexpr FaultField kGrace = {
    "grace", detail::kOwnOption<&Options::grace>, false,
    "time until a server that has not exited is killed (default: its `stop_grace_period`, or 10s)"};
constexpr FaultField kStopFields[] = {
    {"sigterm", &Fault::who, true, "servers to stop", "random"},
    kGrace<StopOptions>,
    {"for", &Fault::lasts, false,
     "time from the signal to the restart, which also waits for the exit (default: until "
     "`duration` ends)",
     "100ms..2s"},
};
constexpr FaultField kRollingRestartFields[] = {
    {"rolling_restart", &Fault::who, true, "servers to restart, one after the other", "all"},
    kGrace<detail::RollOptions>,
    {"command", detail::kOwnOption<&detail::RollOptions::command>, false,
     "command that they run from then on (default: the same)"},
    {"env", detail::kOwnOption<&detail::RollOptions::env>, false,
     "variables that are added to their environment from then on"},
    detail::kRollingRestartOfModelFields[1],
    detail::kRollingRestartOfModelFields[2],
    detail::kRollingRestartOfModelFields[3],
    detail::kRollingRestartOfModelFields[4],
    detail::kRollingRestartOfModelFields[5],
};

constexpr FaultField kUpgradeFields[] = {
    {"upgrade_member", &Fault::who, true, "servers to upgrade, one after the other"},
    kGrace<detail::RollOptions>};

/// A paused machine could not handle the signal.
bool can_be_signalled(const World& world, NodeId n) {
  return n.value <= world.servers() && world.is_up(n) && !world.is_paused(n) &&
         world.process(n)->role() != kDown;
}

void begin_stop(World& world, Firing& firing) {
  hit_living(world, firing);
  const auto is_missed = [&](NodeId n) { return !can_be_signalled(world, n); };
  std::erase_if(firing.under_way.hits, [&](const auto& hit) { return is_missed(hit.node); });
  std::erase_if(firing.record.on, is_missed);
  const Duration grace = firing.fault.own.get<StopOptions>().grace;
  for (const NodeId n : firing.record.on) world.tell(n, servers::StopGracefully{grace});
}

void end_stop(World& world, const UnderWay& under_way) {
  for (const UnderWay::Hit& hit : under_way.hits) {
    if (world.incarnation(hit.node) == hit.incarnation) world.relaunch(hit.node);
  }
}

// In a rolling restart, `hits` has the servers that are not done, and `id` the step of the first.
enum RollStep : std::uint32_t { kToStop, kToRelaunch, kToBecomeAvailable };

void begin_rolling_restart(World& world, Firing& firing) {
  for (const NodeId n : resolve(firing.fault.who, world, firing.rng)) {
    if (n.value > world.servers() || !world.is_member(n)) continue;
    firing.record.on.push_back(n);
    firing.under_way.hits.push_back({n});
  }
  if (firing.fault.own.get<detail::RollOptions>().upgrades_program())
    firing.record.detail = "upgrade";
}

/// As in Kubernetes, a server that does not become available halts the roll.
std::optional<Duration> roll_on(World& world, UnderWay& roll) {
  constexpr Duration kStep = 100_ms;
  const NodeId n = roll.hits.front().node;
  if (roll.id == kToRelaunch) {
    world.relaunch(n);
    roll.id = kToBecomeAvailable;
  } else if (roll.id == kToStop && can_be_signalled(world, n)) {
    const auto& options = roll.fault->own.get<detail::RollOptions>();
    world.tell(
        n, servers::Upgrade{options.command, options.env, roll.fault->info == &servers::kUpgrade});
    world.tell(n, servers::StopGracefully{options.grace});
    roll.id = kToRelaunch;
  } else if (servers::is_available(world, n) || !world.is_member(n)) {
    roll.hits.erase(roll.hits.begin());
    roll.id = kToStop;
  }
  return roll.hits.empty() ? std::nullopt : std::optional(kStep);
}

void end_rolling_restart(World& world, const UnderWay& roll) {
  if (roll.id == kToRelaunch) world.relaunch(roll.hits.front().node);
}

}  // namespace

constinit const FaultInfo faults::kStopGracefully = {
    .name = "sigterm",
    .about =
        "A real server gets SIGTERM, and SIGKILL if it has not exited after a grace period. It "
        "restarts later.",
    .source = "docker stop; Kubernetes, the termination of Pods",
    .fields = kStopFields,
    .begin = begin_stop,
    .end = end_stop,
    .needs_servers = true,
};

constinit const FaultInfo faults::kRollingRestart = {
    .name = "rolling_restart",
    .about =
        "Servers are stopped gracefully and restarted, one at a time. The next one follows "
        "when the previous one has passed its health check, or has run for a second without one. "
        "With `command` or `env`, or a model's `variant`, `mutant` or `with`, it is an upgrade.",
    .source =
        "Kubernetes, rolling updates; Zhang et al., SOSP 2021, Understanding and Detecting "
        "Software Upgrade Failures in Distributed Systems",
    .fields = kRollingRestartFields,
    .begin = begin_rolling_restart,
    .end = end_rolling_restart,
    .move = roll_on,
    .needs_servers = true,
    .ends_itself = true,
};

constinit const FaultInfo servers::kUpgrade = {
    .name = "upgrade_member",
    .about = "A rolling restart after which the servers run the command of `with.upgrade`.",
    .source = "Kubernetes, rolling updates",
    .fields = kUpgradeFields,
    .begin = begin_rolling_restart,
    .end = end_rolling_restart,
    .move = roll_on,
    .needs_servers = true,
    .ends_itself = true,
};

}  // namespace seedbed
