#include "sim/servers/search/swarm_points.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "sim/base/text.h"
#include "sim/servers/spec/commands.h"

namespace seedbed::detail {

namespace {

/// Every point has a chance however often it occurs, so a rare one is far likelier to be hit than
/// by a random fault. A log line has no effect of its own, and a boot has many of them.
std::uint64_t weight_of(const Pilot::Point& point) {
  if (point.name.starts_with("log ")) return 1;
  if (point.name.starts_with("assert ")) return 12;  // The author has marked it as interesting.
  return 4 + (point.count <= 3 ? 2U : 0U) + (point.follows_news ? 2U : 0U);
}

/// At most one argument of a call may draw, because the order of their evaluation is unspecified.
class PilotedDrawer {
 public:
  PilotedDrawer(const Scenario& scenario, Duration duration, const Pilot& pilot,
                std::span<const std::string> without, std::span<const std::string> actions, Rng rng)
      : scenario_(scenario),
        pilot_(pilot),
        from_(scenario.protocol->network_servers->warmup(scenario.parameters)),
        window_(duration - from_),
        boot_(pilot.boot > Duration{} ? pilot.boot : 1_s),
        failover_(std::max(pilot.failover, boot_)),
        without_(without),
        actions_(actions),
        rng_(rng) {}

  std::vector<std::string> draw() && {
    if (scenario_.nodes > 2 && !scenario_.application && percent(30)) {
      add_lagging_server();
    } else if (percent(scenario_.nodes > 1 ? 40 : 5)) {
      add_outages();
      if (percent(50)) add_outages();
      if (percent(40)) add_at_points(true, boot_, kill());
    } else if (percent(35)) {
      add_at_points(false, boot_, kill());
      if (percent(30)) add_at_points(true, boot_, kill());
    } else if (percent(70)) {
      // The other threads act as if the call had been made, and then it never is.
      add_at_points(false, boot_, stall(10_ms));
      if (!entries_.empty()) {
        add(fmt::format("every: 1ms, from: {}, after: over stall", to_text(from_)), kill());
      }
    } else {
      const Duration length = std::min(failover_ * 3, window_ / 3);
      add_at_points(false, length, stall(length));
      if (scenario_.nodes > 1 && percent(50)) add_outages();
    }
    if (!entries_.empty() && percent(30)) add_slow_client();
    return std::move(entries_);
  }

 private:
  /// They last from a tenth of the failover time to ten times as long, and may overlap.
  void add_outages() {
    constexpr std::int64_t kTenths[] = {1, 5, 10, 15, 20, 30, 50, 100};
    const Duration length =
        std::min(failover_ * kTenths[rng_.below(std::size(kTenths))] / 10, window_ / 2);
    const std::string who = victim();
    const std::string_view name = pick("isolate | isolate | isolate | pause | crash | terminate");
    if (name.empty()) return;
    add(repeated(length + (percent(30) ? Duration{} : failover_)),
        fmt::format("{}: {}, for: {}", name, who, around(length)));
  }

  /// One server falls far behind, while the others restart and so forget what they would have
  /// sent it from memory.
  void add_lagging_server() {
    const auto share = static_cast<std::int64_t>(30 + rng_.below(15));
    const Duration length = std::clamp(failover_ * 5, window_ / 5, window_ * share / 100);
    const NodeNames names = scenario_.node_names();
    for (Duration at = window_ / 8; at + length < window_; at += length + window_ / 8) {
      const auto laggard = static_cast<std::uint32_t>(1 + rng_.below(scenario_.nodes));
      const std::string_view outage = pick("isolate | isolate | isolate | pause | terminate");
      const std::string_view restart = pick("terminate | crash");
      if (outage.empty() || restart.empty()) return;
      std::vector<std::string> others;
      for (NodeId n{1}; n.value <= scenario_.nodes; ++n.value) {
        if (n.value != laggard) others.push_back(names(n));
      }
      add(fmt::format("at: {}", to_text(from_ + at)),
          fmt::format("{}: {}, for: {}", outage, names({laggard}), to_text(length)));
      add(fmt::format("at: {}..{}", to_text(from_ + at + length * 2 / 3),
                      to_text(from_ + at + length)),
          fmt::format("{}: [{}], for: {}", restart, fmt::join(others, ", "), around(20_ms)));
    }
  }

  /// Its transactions, leases and watches stay open while the others get ahead.
  void add_slow_client() {
    if (runs_commands(scenario_.workload)) return;
    const std::string_view name = pick("delay | delay | pause");
    const Duration length = name == "pause" ? std::min(failover_ * 2, window_ / 4) : window_ / 4;
    if (name.empty()) return;
    add(repeated(length),
        fmt::format("{}, for: {}", name == "pause" ? "pause: c1" : "delay: 10ms..100ms, on: c1",
                    around(length)));
  }

  /// A boot costs as much as many faults, so a run tries several points in turn. `length` is the
  /// time for which each fault disturbs the service.
  void add_at_points(bool during_recovery, Duration length, const std::string& fault) {
    std::vector<const Pilot::Point*> urn, chosen;
    for (const Pilot::Point& point : pilot_.points) {
      if (!point.action.empty() && std::ranges::count(actions_, point.action) == 0) continue;
      if (point.needs_fault == during_recovery) urn.insert(urn.end(), weight_of(point), &point);
    }
    for (std::uint64_t left = 2 + rng_.below(2); left > 0 && !urn.empty(); --left) {
      std::erase(urn, chosen.emplace_back(urn[rng_.below(urn.size())]));
    }
    for (const Pilot::Point* point : chosen) {
      add(fmt::format("{}, after: 'reaches \"{}\"'{}", repeated(length * 3 / 2, std::ssize(chosen)),
                      point->name, point->count > 3 ? ", occurrence: 1..4" : ""),
          fault);
    }
  }

  std::string stall(Duration length) {
    return pick("stall").empty() ? "" : "stall: it, for: " + around(length);
  }

  /// Returns "" if both faults are left out.
  std::string kill() {
    const std::string_view name = pick("crash | crash | terminate");
    if (name.empty()) return "";
    return fmt::format("{}: it, for: {}", name, around(percent(70) ? 20_ms : failover_));
  }

  std::string victim() {
    const Protocol& protocol = *scenario_.protocol;
    const std::string_view leader = protocol.roles[0].name;
    if (percent(10)) return percent(50) ? "majority" : "all";
    const bool is_known = protocol.network_servers->knows_role(scenario_.parameters, leader);
    return is_known && percent(60) ? std::string(leader) : "random";
  }

  std::string repeated(Duration least_gap, std::int64_t entries = 1) const {
    constexpr std::int64_t kMostFirings = 12;
    const Duration gap =
        std::min(std::max(least_gap, window_ / kMostFirings) * entries, window_ / 2);
    return fmt::format("every: {}, from: {}", around(gap), to_text(from_));
  }
  static std::string around(Duration length) {
    const std::int64_t half = std::max<std::int64_t>(length.count() / (2_ms).count(), 1);
    return fmt::format("{}..{}", to_text(1_ms * half), to_text(3_ms * half));
  }

  std::string_view pick(std::string_view names) {
    std::vector<std::string_view> allowed = swarm_values(names, ~0U);
    std::erase_if(allowed, [&](auto name) { return std::ranges::count(without_, name) > 0; });
    return allowed.empty() ? "" : allowed[rng_.below(allowed.size())];
  }
  bool percent(std::uint32_t p) { return rng_.chance(Probability::percent(p)); }

  void add(const std::string& timing, const std::string& fault) {
    if (fault.empty()) return;
    entries_.push_back(
        fmt::format("{{ id: swarm-piloted-{}, {}, {} }}", entries_.size() + 1, timing, fault));
  }

  const Scenario& scenario_;
  const Pilot& pilot_;
  Duration from_, window_, boot_, failover_;
  std::span<const std::string> without_;
  std::span<const std::string> actions_;  // Those that this seed runs.
  Rng rng_;
  std::vector<std::string> entries_;
};

}  // namespace

std::vector<std::string> faults_without_effect(const Scenario& scenario, const Pilot& pilot) {
  std::vector<std::string> names;
  if (!pilot.has_datagrams) names = {"replay", "duplicate"};  // TCP discards what it has seen.
  if (scenario.nodes > 1) return names;
  // A cut affects a client only if it names that client.
  for (const FaultInfo* fault : {&faults::kIsolate, &faults::kPartition, &faults::kOneWay,
                                 &faults::kCut, &faults::kFlap, &faults::kSwizzle}) {
    names.emplace_back(fault->name);
  }
  return names;
}

std::vector<std::string> draw_piloted_faults(const Scenario& scenario, Duration duration,
                                             const Pilot& pilot,
                                             std::span<const std::string> without,
                                             std::span<const std::string> actions,
                                             const SwarmDraws& draws) {
  if (duration <= scenario.protocol->network_servers->warmup(scenario.parameters)) return {};
  return PilotedDrawer(scenario, duration, pilot, without, actions, draws.of("piloted faults"))
      .draw();
}

}  // namespace seedbed::detail
