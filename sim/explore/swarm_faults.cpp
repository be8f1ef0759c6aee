#include "sim/explore/swarm_faults.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>

#include "sim/base/text.h"
#include "sim/explore/runtime_search.h"
#include "sim/explore/tiny_worlds.h"
#include "sim/run/adversary/moves.h"
#include "sim/scenario/yaml/units.h"
#include "sim/scenario/yaml/yaml_line.h"
#include "sim/workload/workload.h"

namespace seedbed {

namespace {

/// Overrides for the values that a fault's registry entry lists. "" omits the key.
using FaultKeys = std::map<std::string_view, std::string>;
using FaultKinds = std::initializer_list<const FaultInfo*>;

/// From less than a message's latency to several typical timeouts.
constexpr std::string_view kShort = "1ms..10ms | 5ms..100ms | 50ms..500ms | 200ms..1s | 1ms..1s";
/// Long enough for other nodes to notice.
constexpr std::string_view kNoticeable = "50ms..500ms | 200ms..1s | 300ms..2s";

std::string time_text(Duration d) {
  return to_text(std::max(1_ms * (d.count() / (1_ms).count()), 1_ms));
}

class FaultDrawer {
 public:
  FaultDrawer(const Scenario& scenario, const SwarmShape& shape,
              std::span<const std::string> without, const SwarmDraws& draws)
      : scenario_(scenario),
        protocol_(*scenario.protocol),
        nodes_(shape.nodes),
        duration_(shape.duration),
        profile_(shape.profile),
        parameters_(shape.parameters),
        without_(without),
        draws_(draws) {
    for (const RoleInfo& role : protocol_.roles) {
      if (detail::runtime_search(scenario).knows_role(scenario, role.name)) roles_.push_back(role);
    }
  }

  std::vector<std::string> draw() && {
    choose_window();
    rng_ = draws_.of("faults");
    switch (profile_) {
      case SwarmProfile::kQuiet: break;
      case SwarmProfile::kLight: add_light_faults(); break;
      case SwarmProfile::kChurn: add_churn(); break;
      case SwarmProfile::kAimed: add_aimed_faults(); break;
      case SwarmProfile::kStorm: add_storm(); break;
      case SwarmProfile::kTiny: add_tiny_world(); return std::move(entries_);
      case SwarmProfile::kEpisode: add_traitor(); return std::move(entries_);
    }
    if (profile_ != SwarmProfile::kQuiet) {
      add_opening_fault();
      add_losses();
      add_traitor();
    }
    add_joins();
    add_actions();
    return std::move(entries_);
  }

 private:
  // --- Profiles

  void add_light_faults() {
    std::vector<const FaultInfo*> kinds(std::from_range, detail::engine_faults());
    std::erase_if(kinds, [&](const FaultInfo* kind) { return !is_transient(*kind); });
    for (std::uint64_t i = rng_.below(3) + 1; i > 0 && !kinds.empty(); --i) {
      const FaultInfo& kind = *pick(kinds);
      const std::string timing = kind.once ? once() : times(3, 8);
      add(kind, timing, {{"for", value(kShort)}});
    }
    if (percent(50)) add_outages(3, 8);
  }

  void add_churn() {
    for (std::uint64_t i = rng_.below(3) + 1; i > 0; --i) add_outages(8, 60);
    if (percent(50)) add_outages(20, 200, role_change());
    if (percent(30)) add_message_faults();
    if (percent(30)) add_late_messages();
  }

  /// The background outages make the protocol send its rarer messages.
  void add_aimed_faults() {
    add_outages(4, 20);
    for (std::uint64_t i = rng_.below(3) + 2; i > 0; --i) {
      const std::uint64_t which = rng_.below(100);
      if (which < 45) {
        add_outages(8, 100, event());
      } else if (which < 65) {
        add_message_faults();
      } else {
        add_late_messages();
      }
    }
  }

  void add_storm() {
    for (const FaultInfo* kind : detail::engine_faults()) {
      rng_ = draws_.of(kind->name);
      if (!is_transient(*kind) || !percent(22)) continue;
      FaultKeys keys;
      if (percent(30)) keys["for"] = value(kShort);
      add(*kind, kind->once ? once() : times(4, 40), keys);
    }
  }

  void add_tiny_world() {
    using namespace faults;
    const auto lasting = [this](const FaultInfo& kind, const std::string& amount,
                                std::string_view type) {
      const std::string only = type.empty() ? "" : fmt::format(", only: {}", text_to_line(type));
      add_entry(kind.name, fmt::format("at: 0s, {}: {}{}", kind.name, amount, only));
    };
    if (allows(kLoss)) lasting(kLoss, value("10% | 20% | 30% | 40% | 50%"), "");
    for (const auto type : detail::draw_victim_types(protocol_, parameters_, draws_.of("types"))) {
      const FaultInfo* kind = pick_allowed({&kLoss, &kLoss, &kLoss, &kLoss, &kDelay});
      if (kind == nullptr) break;
      const std::string amount =
          kind == &kLoss ? value("80% | 90% | 100%") : "0s.." + time_text(duration_ / 2);
      lasting(*kind, amount, type);
    }
    add_traitor();
    add_joins();
    add_actions();
  }

  // --- Building blocks

  /// Adds short outages. With a `condition`, they hit the node at which it became true.
  void add_outages(std::int64_t least, std::int64_t most, const std::string& condition = "") {
    using namespace faults;
    const std::string who =
        !condition.empty() && percent(85) && !protocol_.real_programs ? "it" : victim();
    const FaultInfo* kind =
        pick_allowed({&kCrash, &kCrash, &kCrash, &kCrash, &kTornWrite, &kIsolate, &kIsolate,
                      &kIsolate, &kPause, &kOneWay, &kPartition, &kTerminate, &kTerminate});
    if (kind == nullptr) return;
    const bool restarts = kind == &kCrash || kind == &kTornWrite || kind == &kTerminate;
    FaultKeys keys = {{"for", value(restarts ? kShort : kNoticeable)}};
    if (kind == &kOneWay) {
      const std::string others = value("all | all | random | majority");
      keys[kind->name] = percent(50) ? link(who, others) : link(others, who);
    } else if (kind != &kPartition) {
      keys[kind->name] = who;
    }
    // In most runs the outages leave time in which the service works.
    const Duration longest = parse_range(keys["for"]).value.value_or(Range<Duration>{}).max;
    const bool is_relentless = draws_.happens("relentless", 30);
    std::string timing = times(least, most, is_relentless ? Duration{} : longest * 3 / 2);
    if (!condition.empty()) timing += ", after: " + condition;
    add(*kind, timing, keys);
  }

  void add_message_faults() {
    using namespace faults;
    const FaultInfo* kind = pick_allowed({&kLoss, &kLoss, &kLoss, &kDelay, &kDuplicate, &kReorder});
    if (kind == nullptr) return;
    FaultKeys keys = {{"for", value(kNoticeable)}};
    if (kind == &kLoss || kind == &kDuplicate) keys[kind->name] = value("100% | 100% | 70% | 30%");
    add(*kind, times(4, 20), keys);
  }

  /// Delays messages until after a restart or a change of roles.
  void add_late_messages() {
    const FaultInfo* kind = pick_allowed({&faults::kHold, &faults::kReplay});
    if (kind == nullptr) return;
    std::string timing = times(8, 60);
    if (percent(70)) timing += ", ends_after: " + (percent(50) ? restart() : role_change());
    const FaultKeys keys = {{"on", scope()}, {"for", value("50ms..1s | 500ms..5s | 500ms..5s")}};
    add(*kind, timing, keys);
  }

  /// Some protocols decide everything in their first milliseconds.
  void add_opening_fault() {
    using namespace faults;
    rng_ = draws_.of("opening");
    const FaultInfo* kind =
        pick_allowed({&kLoss, &kLoss, &kDelay, &kCrash, &kPartition, &kIsolate});
    if (kind == nullptr || from_ > Duration{}) return;
    FaultKeys keys = {{"for", value(kind == &kCrash ? kShort : kNoticeable)}};
    if (kind == &kLoss) keys[kind->name] = value("30% | 50%");
    add(*kind, fmt::format("at: 0s..{}", to_text(percent(50) ? Duration{} : until_ / 100)), keys);
  }

  /// Adds permanent losses of servers or data. They are rare if they void the liveness guarantee.
  void add_losses() {
    using namespace faults;
    if (nodes_ == 1) return;  // Nothing would be left to check.
    if (!detail::runtime_search(scenario_).may_lose_servers(scenario_)) return;
    // A minority of all servers may be the majority of a group, or serve most of the clients that
    // do not retry elsewhere.
    const bool asks_once = scenario_.workload && scenario_.workload->kind->asks_once;
    const std::uint32_t if_tolerated = asks_once || !scenario_.groups.empty() ? 7 : 14;
    const bool by_default = protocol_.survives_losses() && nodes_ >= 3;
    const std::uint32_t chance =
        scenario_.promise.survives.value_or(by_default) > 0 ? if_tolerated : 2;
    rng_ = draws_.of("gone");
    if (const FaultInfo* kind = pick_allowed({&kKill, &kKill, &kLeave}); kind && percent(chance)) {
      const std::uint32_t promised = scenario_.promise.survives.value_or(0);
      const std::string most = promised > 0 ? fmt::format("random({})", promised) : "minority";
      add(*kind, once(), {{kind->name, nodes_ >= 3 && percent(50) ? most : one_victim()}});
    }
    rng_ = draws_.of("damage");
    const FaultInfo* kind = pick_allowed({&kLoseTail, &kLoseTail, &kBitRot, &kMisdirect});
    if (kind == nullptr || !percent(chance)) return;
    add(*kind, once(), {{kind->name, one_victim()}, {"for", value(kShort)}});
  }

  void add_traitor() {
    rng_ = draws_.of("traitor");
    if (!protocol_.expects_traitors() || !allows(faults::kBetray) || !percent(70)) return;
    std::vector<std::string_view> ways = {"twins", "silent", "forges", "forges", "replays"};
    for (const TraitorInfo& traitor : protocol_.traitors) ways.push_back(traitor.name);
    const std::string who = one_victim();
    add_entry("byzantine", fmt::format("at: 0s..{}, keep: two_thirds, byzantine: {}, how: {}",
                                       to_text(duration_ / 4), who, pick(ways)));
  }

  void add_joins() {
    rng_ = draws_.of("join");
    if (scenario_.spares == 0 || !allows(faults::kJoin) || !percent(50)) return;
    add(faults::kJoin, times(3, 12), {});
  }

  void add_actions() {
    if (!draws_.happens("actions", 50)) return;
    for (const ProtocolAction& action : protocol_.actions) {
      rng_ = draws_.of(action.name);
      if (is_left_out(action.name) || !percent(55)) continue;
      std::vector<std::string> requests;
      for (int i = 0; i < 3; ++i) {
        const std::string who =
            percent(60) ? one_victim()
                        : value("random | 2+ random(2) | 3+ random(3) | majority | all");
        requests.push_back(fmt::format("{{ {}: {} }}", action.name, who));
      }
      std::string timing = times(3, 40);
      if (percent(25)) timing += ", after: " + role_change();
      add_entry(action.name, fmt::format("{}, one_of: [{}]", timing, fmt::join(requests, ", ")));
    }
  }

  // --- Timing

  /// Faults start after a warm-up, or at time zero, or are packed into the start of the run.
  void choose_window() {
    const std::uint64_t which = draws_.of("window").below(100);
    from_ = which < 60 ? duration_ / 10 : Duration{};
    until_ = which < 90 ? duration_ : duration_ / 10;
    const Duration warmup = detail::runtime_of(scenario_).warmup(scenario_);
    if (warmup == Duration{}) return;
    from_ = std::max(from_, warmup);
    until_ = duration_;
  }

  std::string once() const {
    return fmt::format("at: {}..{}", to_text(from_), to_text(std::max(from_, until_ * 9 / 10)));
  }

  /// Fires about `least` to `most` times within the window, at least `pause` apart if possible.
  std::string times(std::int64_t least, std::int64_t most, Duration pause = {}) {
    const std::int64_t counts[] = {least, (2 * least + most) / 3, most};
    const Duration window = until_ - from_;
    pause = detail::runtime_search(scenario_).outage_gap(pause, window);
    const Duration gap = std::max(window / pick(counts), std::min(pause, window / 4));
    return fmt::format("every: {}..{}, from: {}, until: {}", time_text(gap / 2),
                       time_text(gap * 3 / 2), to_text(from_), to_text(until_));
  }

  static std::string restart() { return "over crash or over torn_write"; }

  std::string role_change() {
    if (roles_.empty()) return restart();
    return fmt::format("becomes {}", percent(65) ? roles_[0].name : pick(roles_).name);
  }

  /// Returns a trigger that is visible from outside a real program.
  std::string event() {
    const std::uint64_t which = rng_.below(100);
    if (which < 10) return role_change();
    return which < 15 || !scenario_.workload ? restart() : "ok operation";
  }

  // --- Targets

  std::string one_victim() {
    if (roles_.empty() || percent(45)) return "random";
    if (percent(55)) return std::string(roles_[0].name);
    return fmt::format("random(1 {})", pick(roles_).name);
  }
  std::string victim() {
    return percent(80) ? one_victim() : value("2+ random(2) | 3+ minority | majority | all");
  }
  static std::string link(const std::string& from, const std::string& to) {
    return fmt::format("{{ from: {}, to: {} }}", from, to);
  }
  std::string scope() {
    const std::uint64_t which = rng_.below(100);
    if (which < 30) return "";
    if (which < 40 && scenario_.workload) return "c1";
    const std::string who = one_victim();
    if (which < 60) return who;
    const std::string others = value("all | random");
    return which < 80 ? link(who, others) : link(others, who);
  }

  // --- Entries

  bool is_left_out(std::string_view name) const { return std::ranges::count(without_, name) > 0; }
  bool allows(const FaultInfo& kind) const {
    return adversary::may_inject(scenario_, kind) && !is_left_out(kind.name);
  }
  bool is_transient(const FaultInfo& kind) const {
    return allows(kind) && kind.harm == Harm::kNone && &kind != &faults::kJoin &&
           !kind.fields[0].swarm.empty();
  }
  const FaultInfo* pick_allowed(FaultKinds kinds) {
    std::vector<const FaultInfo*> allowed(kinds);
    std::erase_if(allowed, [&](const FaultInfo* kind) { return !allows(*kind); });
    return allowed.empty() ? nullptr : pick(allowed);
  }

  /// Returns text such as "crash: random, for: 1s", or "" if the cluster is too small.
  std::string fault_text(const FaultInfo& kind, const FaultKeys& keys) {
    const auto& fixed = protocol_.weather_beyond_its_model;
    const bool has_exact_clocks = std::ranges::count(fixed, "clocks") > 0 || is_left_out("clocks");
    std::vector<std::string> parts;
    for (const FaultField& field : kind.fields) {
      if (field.name == "skew" && has_exact_clocks) continue;
      const auto given = keys.find(field.name);
      const std::string text = given != keys.end() ? given->second : value(field.swarm);
      if (text.empty() && field.required) return "";
      if (!text.empty()) parts.push_back(fmt::format("{}: {}", field.name, text));
    }
    return fmt::format("{}", fmt::join(parts, ", "));
  }

  /// A server that forgets everything in a crash counts as failed until it has recovered.
  std::string with_limit(const std::string& timing) const {
    const bool forgets = std::ranges::count(protocol_.roles, kRecovering, &RoleInfo::name) > 0;
    return forgets ? timing + ", keep: majority" : timing;
  }

  void add(const FaultInfo& kind, const std::string& timing, const FaultKeys& keys) {
    const std::string fault = fault_text(kind, keys);
    if (!fault.empty()) add_entry(kind.name, fmt::format("{}, {}", with_limit(timing), fault));
  }

  void add_entry(std::string_view name, const std::string& text) {
    const int nth = ++uses_[name];
    const std::string suffix = nth == 1 ? "" : fmt::format("-{}", nth);
    entries_.push_back(fmt::format("{{ id: swarm-{}{}, {} }}", name, suffix, text));
  }

  // --- Random choices. At most one argument per call may sample, as evaluation order is
  // unspecified.

  bool percent(std::uint32_t p) { return rng_.chance(Probability::percent(p)); }
  std::string value(std::string_view list) { return std::string(draw_value(list, nodes_, rng_)); }
  template <class Items>
  std::ranges::range_value_t<Items> pick(const Items& items) {
    return items[rng_.below(std::size(items))];
  }

  const Scenario& scenario_;
  const Protocol& protocol_;
  std::uint32_t nodes_;
  Duration duration_;
  SwarmProfile profile_;
  std::span<const Value> parameters_;
  std::span<const std::string> without_;
  const SwarmDraws& draws_;
  std::vector<RoleInfo> roles_;  // Those that a server can have in this scenario.
  Rng rng_;
  Duration from_;  // Faults begin between these two times.
  Duration until_;
  std::map<std::string_view, int> uses_;
  std::vector<std::string> entries_;
};

}  // namespace

SwarmProfile draw_profile(const Protocol& protocol, const SwarmDraws& draws) {
  return detail::runtime_search(protocol).profile(draws.of("profile").below(100));
}

std::vector<std::string> draw_faults(const Scenario& scenario, const SwarmShape& shape,
                                     std::span<const std::string> without,
                                     const SwarmDraws& draws) {
  const auto usual = [&](const std::vector<std::string>& omitted) {
    return FaultDrawer(scenario, shape, omitted, draws).draw();
  };
  return detail::runtime_search(scenario).draw_faults(
      scenario, shape, {without.begin(), without.end()}, draws, usual);
}

}  // namespace seedbed
