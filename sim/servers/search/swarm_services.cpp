#include "sim/servers/search/swarm_services.h"

#include <fmt/format.h>

#include <algorithm>

#include "sim/base/text.h"
#include "sim/servers/spec/commands.h"

namespace seedbed::detail {

namespace {

/// At most one argument of a call may draw, because the order of their evaluation is unspecified.
class EverydayDrawer {
 public:
  EverydayDrawer(const Scenario& scenario, Duration duration, std::span<const std::string> without,
                 Rng rng)
      : scenario_(scenario),
        from_(scenario.protocol->network_servers->warmup(scenario.parameters)),
        until_(duration),
        without_(without),
        rng_(rng) {}

  /// Hits a server in the middle of a request. The first event after a pause would always be the
  /// start of one, so the fault lets some pass.
  std::string aimed() {
    const std::string fault =
        pick_fault("terminate | terminate | terminate | crash | stop | reset | drop", "it");
    const std::string timing = repeated(8, 24);
    return join(timing + ", " + cue(), fault);
  }

  /// A test suite may be over within a second, before any other fault begins.
  std::string opening() {
    const std::string fault = pick_fault("terminate | crash | stop | reset | drop", "it");
    const Duration until = std::min(from_ + 1_s, until_);
    return join(fmt::format("every: 1ms..100ms, from: {}, until: {}, {}", to_text(from_),
                            to_text(until), cue()),
                fault);
  }

  /// One service is away for longer than usual timeouts, while the others go on.
  std::string outage() {
    const std::string who = victim();
    const std::string fault = pick_fault("isolate | isolate | pause | terminate | crash | stop",
                                         who, "200ms..1s | 1s..3s | 2s..5s");
    return join(repeated(2, 5), fault);
  }

  std::string broken_connections() {
    const std::string who = victim();
    const std::string fault = pick_fault("reset | drop", who, "200ms..1s | 1s..5s");
    return join(repeated(4, 12), fault);
  }

  std::string deployment() {
    const std::string service = pick_service();
    const std::string who = victim();
    const std::string fault = rng_.chance(Probability::percent(50))
                                  ? pick_fault("rolling_restart", service.empty() ? "all" : service)
                                  : pick_fault("stop", who);
    return join(repeated(2, 8), fault);
  }

 private:
  std::string value(std::string_view list) { return std::string(draw_value(list, ~0U, rng_)); }
  static std::string join(const std::string& timing, const std::string& fault) {
    return fault.empty() ? "" : timing + ", " + fault;
  }

  std::string cue() {
    return value(
        R"(after: logs "", occurrence: 1..6 | after: delivered Segment, occurrence: 1..40)");
  }

  /// Fires between `least` and `most` times.
  std::string repeated(std::uint64_t least, std::uint64_t most) {
    const auto count = static_cast<std::int64_t>(least + rng_.below(most - least + 1));
    const Duration gap =
        1_ms * std::max<std::int64_t>((until_ - from_).count() / count / 1'000'000, 2);
    return fmt::format("every: {}..{}, from: {}", to_text(gap / 2), to_text(gap * 3 / 2),
                       to_text(from_));
  }

  std::string pick_service() {
    const std::vector<NodeGroup>& groups = scenario_.groups;
    return groups.empty() ? "" : groups[rng_.below(groups.size())].name;
  }
  std::string victim() {
    const std::string service = pick_service();
    if (service.empty() || rng_.chance(Probability::percent(50))) return "random";
    return rng_.chance(Probability::percent(25)) ? service : fmt::format("random(1 {})", service);
  }

  /// Returns "" if all of these faults are left out.
  std::string pick_fault(std::string_view names, const std::string& who,
                         std::string_view lengths = "10ms..100ms | 100ms..1s") {
    std::vector<std::string_view> allowed = swarm_values(names, ~0U);
    std::erase_if(allowed, [&](auto name) { return std::ranges::count(without_, name) > 0; });
    if (allowed.empty()) return "";
    const std::string_view name = allowed[rng_.below(allowed.size())];
    const bool lasts =
        name != faults::kResetConnections.name && name != faults::kRollingRestart.name;
    return fmt::format("{}: {}{}", name, who, lasts ? ", for: " + value(lengths) : "");
  }

  const Scenario& scenario_;
  Duration from_, until_;
  std::span<const std::string> without_;
  Rng rng_;
};

}  // namespace

bool is_application(const Scenario& scenario) {
  return scenario.application || runs_commands(scenario.workload);
}

std::vector<std::string> draw_everyday_faults(const Scenario& scenario, Duration duration,
                                              int count, std::span<const std::string> without,
                                              const SwarmDraws& draws) {
  using Block = std::string (EverydayDrawer::*)();
  std::vector<Block> urn = {&EverydayDrawer::aimed,      &EverydayDrawer::aimed,
                            &EverydayDrawer::aimed,      &EverydayDrawer::outage,
                            &EverydayDrawer::deployment, &EverydayDrawer::broken_connections};
  EverydayDrawer drawer(scenario, duration, without, draws.of("everyday faults"));
  Rng rng = draws.of("everyday blocks");
  std::vector<std::string> entries;
  const auto add = [&](const std::string& text) {
    if (text.empty()) return;
    entries.push_back(fmt::format("{{ id: swarm-everyday-{}, {} }}", entries.size() + 1, text));
  };
  for (; count > 0 && !urn.empty(); --count) {
    const auto block = urn.begin() + static_cast<std::ptrdiff_t>(rng.below(urn.size()));
    add((drawer.**block)());
    urn.erase(block);
  }
  if (runs_commands(scenario.workload) &&
      scenario.workload->suite->has(TestCommand::Kind::kSingletonDriver)) {
    add(drawer.opening());
  }
  return entries;
}

}  // namespace seedbed::detail
