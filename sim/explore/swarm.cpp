#include "sim/explore/swarm.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>

#include "sim/base/text.h"
#include "sim/chaos/fault_effects.h"
#include "sim/explore/runtime_search.h"
#include "sim/explore/swarm_episode.h"
#include "sim/explore/swarm_faults.h"
#include "sim/explore/swarm_parameters.h"
#include "sim/explore/swarm_size.h"
#include "sim/explore/swarm_slo.h"
#include "sim/explore/swarm_weather.h"
#include "sim/explore/swarm_workload.h"
#include "sim/explore/tiny_worlds.h"
#include "sim/scenario/migration/migration.h"
#include "sim/scenario/yaml/units.h"
#include "sim/workload/workload.h"

namespace seedbed {

namespace {

Setting* drawn(std::vector<Setting>& settings, std::string_view path) {
  const auto found = std::find_if(settings.begin(), settings.end(),
                                  [&](const Setting& s) { return s.path == path; });
  return found == settings.end() ? nullptr : &*found;
}

/// Whether the paths are equal, or one of them leads into the other: `clocks` and `clocks.skew`.
bool overlap(std::string_view a, std::string_view b) {
  if (a.size() > b.size()) std::swap(a, b);
  return b.starts_with(a) && (b.size() == a.size() || b[a.size()] == '.' || b[a.size()] == '[');
}

std::string path_of(const Parameter& parameter) { return fmt::format("with.{}", parameter.name); }

/// The value that the variant gives to the parameter; null if it gives none, or is null itself.
const Value* value_in(const VariantInfo* variant, const Parameter& parameter) {
  if (variant == nullptr) return nullptr;
  const auto found =
      std::ranges::find(variant->settings, parameter.name, &VariantInfo::Setting::parameter);
  return found == variant->settings.end() ? nullptr : &found->value;
}

/// Draws the settings of one seed. With an `objection`, it tries the draws before it keeps them.
class SwarmBuilder {
 public:
  SwarmBuilder(const Scenario& scenario, std::uint64_t seed, std::span<const Setting> pinned,
               SwarmObjection objection, const detail::Pilot* pilot,
               const std::vector<std::string>& experiments)
      : scenario_(scenario),
        pilot_(pilot),
        experiments_(experiments),
        seed_(seed),
        draws_(seed),
        objection_(std::move(objection)),
        nodes_(scenario.nodes),
        duration_(scenario.duration),
        is_tiny_(detail::is_tiny_seed(seed) && detail::allows_tiny_worlds(scenario, pinned)),
        values_(scenario.parameters) {
    for (const Setting& s : pinned) pinned_.push_back(migration::current_path(s.path, &protocol()));
  }

  SwarmDraw build() && {
    // This key alone chooses one of the two searches, and leaves the rest to the swarm.
    const bool has_search = std::erase(pinned_, "adversary.walk") > 0;
    is_episode_ = has_search || is_pinned("adversary")
                      ? scenario_.adversary.has_value()
                      : !is_pinned("chaos") && !is_tiny_ && draws_episode(scenario_, draws_);
    is_walk_ = is_episode_ && (has_search || is_pinned("adversary")
                                   ? scenario_.adversary->walks
                                   : is_drawn("duration") && is_drawn("progress") &&
                                         may_change_load() && draws_walk(scenario_, draws_));
    add_items();
    is_episode_ &= is_drawn("faults");
    add_weather();
    const VariantInfo* variant = add_variant();
    add_size();
    add_parameters(variant);
    if (is_tiny_) add_tiny_world();
    if (scenario_.workload && scenario_.workload->listed.empty()) add_workload();
    if (is_episode_) add_episode();
    add_chaos();
    // A script has no further operations for a calm phase.
    if (!is_tiny_ && (!scenario_.workload || scenario_.workload->listed.empty()))
      add(choose("calm", "auto"));
    const auto& invariants = protocol().invariants;
    if (std::ranges::count(invariants, InvariantKind::kRule, &InvariantInfo::kind) > 0) {
      add(choose("rules", "true"));
    }
    turn_progress_off();
    // Objectives hold for the scenario's own load and faults, not for random ones.
    if (!scenario_.slo.empty() && !is_pinned("slo")) add({{"slo", slo_of_swarm(scenario_.slo)}});
    if (has_other_targets()) add(choose("targets", "false"));
    return std::move(draw_);
  }

 private:
  const Protocol& protocol() const { return *scenario_.protocol; }

  const detail::RuntimeSearch& runtime() const { return detail::runtime_search(scenario_); }

  /// Whether the file has a deadline or an availability, and the command line asks for no target.
  bool has_other_targets() const {
    const auto has_deadline = [](const temporal::Property& p) { return p.within > Duration{}; };
    return (scenario_.availability || std::ranges::any_of(scenario_.properties, has_deadline)) &&
           std::ranges::none_of(std::array{"availability", "slo", "progress", "check"},
                                [this](const char* path) { return is_pinned(path); });
  }

  bool is_pinned(std::string_view path) const {
    return std::ranges::any_of(pinned_, [&](const std::string& pinned) {
      // A setting of `clocks` keeps the start date.
      return overlap(pinned, path) && !(path == "clocks" && pinned == "clocks.start");
    });
  }
  bool is_drawn(std::string_view path) const {
    return !is_pinned(path) &&
           std::ranges::none_of(without_, [&](const auto& left) { return overlap(left, path); });
  }

  /// One setting, or none if the path is not drawn or the draw leaves it as it is.
  std::vector<Setting> choose(const std::string& path, std::string_view values) const {
    Rng rng = draws_.of(path);
    values = runtime().swarm_values(scenario_, path, values);
    const std::string_view value = draw_value(values, nodes_, rng);
    if (value.empty() || !is_drawn(path)) return {};
    return {{path, std::string(value)}};
  }

  /// Why the scenario does not accept `more` on top of what was kept, or "".
  std::string objection_to(const std::vector<Setting>& more) const {
    if (!objection_) return "";
    std::vector<Setting> all = draw_.settings;
    all.insert(all.end(), more.begin(), more.end());
    return objection_(all);
  }

  bool accepts(const std::vector<Setting>& more, const Setting& named) {
    std::string reason = objection_to(more);
    if (reason.empty()) return true;
    draw_.rejected.push_back({named, std::move(reason)});
    return false;
  }

  /// Keeps all of `group`, or none of it.
  bool add(const std::vector<Setting>& group) {
    if (group.empty() || !accepts(group, group.front())) return false;
    keep(group);
    return true;
  }

  /// Keeps those of `settings` that the scenario accepts.
  void add_each(const std::vector<Setting>& settings) {
    if (objection_to(settings).empty()) return keep(settings);
    for (const Setting& setting : settings) add({setting});
  }

  void keep(const std::vector<Setting>& settings) {
    for (const Setting& setting : settings) {
      draw_.settings.push_back(setting);
      apply(setting, values_);
      if (setting.path == "duration") {
        duration_ = parse_duration(setting.value).value.value_or(duration_);
      }
      if (setting.path != "nodes") continue;
      const auto nodes = parse_integer(setting.value, 1, ~0U).value;
      nodes_ = static_cast<std::uint32_t>(nodes.value_or(nodes_));
    }
  }

  void apply(const Setting& setting, std::vector<Value>& values) const {
    if (!setting.path.starts_with("with.")) return;
    for (std::size_t i = 0; i < values.size(); ++i) {
      const Parameter& parameter = protocol().parameters[i];
      if (parameter.name != std::string_view(setting.path).substr(5)) continue;
      values[i] = parse_parameter(parameter, setting.value).value_or(values[i]);
    }
  }

  /// Asks the protocol itself, which is much faster than reading the scenario again.
  bool is_valid(const std::vector<Setting>& settings, std::uint32_t nodes) const {
    if (protocol().validate == nullptr) return true;
    std::vector<Value> values = values_;
    for (const Setting& setting : settings) apply(setting, values);
    const bool by_group = protocol().counts_groups() && !scenario_.groups.empty();
    const auto groups = static_cast<std::uint32_t>(scenario_.groups.size());
    return protocol().validate(values, by_group ? groups : nodes).empty();
  }

  /// The items of the scenario's `swarm:` that this seed has.
  void add_items() {
    for (std::size_t i = 0; i < scenario_.swarm.size(); ++i) {
      const SwarmItem& item = scenario_.swarm[i];
      // Their times suit the usual duration.
      if ((is_walk_ || is_tiny_) && !item.chaos.empty()) continue;
      const bool has_own_adversary = is_episode_ && scenario_.adversary;
      if (has_own_adversary && std::ranges::count(item.without, "faults") > 0) continue;
      const Probability chance = is_episode_ ? chance_in_episodes(item) : item.chance;
      if (!draws_.of(fmt::format("item {}", i)).chance(chance)) continue;
      std::vector<Setting> settings;
      for (const auto& [path, value] : item.set) settings.push_back({path, value});
      const auto is_taken = [&](const Setting& setting) {
        const VariantInfo* variant =
            setting.path == "variant" ? find_variant(setting.value) : nullptr;
        return is_pinned(setting.path) || (variant != nullptr && !parameters_of(*variant));
      };
      if (std::ranges::any_of(settings, is_taken) || (!settings.empty() && !add(settings)))
        continue;
      for (const Setting& setting : settings) pinned_.push_back(setting.path);
      without_.insert(without_.end(), item.without.begin(), item.without.end());
      for (const std::string& entry : item.chaos) {
        const bool has_id = entry.starts_with("{ id:") || entry.find(", id:") != std::string::npos;
        item_faults_.push_back(
            has_id ? entry
                   : fmt::format("{{ id: swarm-{},{}{}", item_faults_.size() + 1,
                                 is_pinned("progress") ? " optional: true," : "", entry.substr(1)));
      }
    }
    detail::add_inherited_exclusions(without_);
    // Drawn parameters would override an upgrade, or contradict those of a group.
    if (std::ranges::count(without_, "parameters") > 0 || !scenario_.other_parameters.empty())
      without_.insert(without_.end(), {"with", "variant"});
  }

  void add_weather() {
    const auto pick = [this](const std::string& path, std::string_view values) {
      return choose(path, values);
    };
    add_each(draw_weather(protocol(), is_episode_ || is_tiny_, draws_, pick));
  }

  /// The variant's parameters, spelled out because the file's `with:` would otherwise override
  /// them. There are none if one of them is pinned to another value.
  std::optional<std::vector<Setting>> parameters_of(const VariantInfo& variant) const {
    std::vector<Setting> settings;
    for (std::size_t i = 0; i < protocol().parameters.size(); ++i) {
      const Parameter& parameter = protocol().parameters[i];
      const Value* value = value_in(&variant, parameter);
      if (value == nullptr) continue;
      if (is_drawn(path_of(parameter))) {
        settings.push_back({path_of(parameter), to_text(parameter, *value)});
      } else if (to_text(parameter, *value) != to_text(parameter, values_[i])) {
        return std::nullopt;
      }
    }
    return settings;
  }

  const VariantInfo* find_variant(std::string_view name) const {
    const auto found = std::ranges::find(protocol().variants, name, &VariantInfo::name);
    return found == protocol().variants.end() ? nullptr : &*found;
  }

  /// Returns the variant that the run will have: an item's, the drawn one, the scenario's, or null.
  const VariantInfo* add_variant() {
    if (const Setting* of_item = drawn(draw_.settings, "variant")) {
      const VariantInfo* variant = find_variant(of_item->value);
      if (variant != nullptr) add(parameters_of(*variant).value_or(std::vector<Setting>{}));
      return variant;
    }
    const auto& variants = protocol().variants;
    const std::uint64_t which = draws_.of("variant").below(variants.size() + 1);
    if (which < variants.size() && is_drawn("variant")) {
      if (auto settings = parameters_of(variants[which]); settings && is_valid(*settings, nodes_)) {
        settings->insert(settings->begin(), {"variant", std::string(variants[which].name)});
        if (add(*settings)) return &variants[which];
      }
    }
    return find_variant(scenario_.variant);
  }

  void add_size() {
    if (!detail::may_resize(scenario_) || !is_drawn("nodes") || !is_drawn("groups")) return;
    if (!scenario_.groups.empty()) return add_group_sizes();
    const std::uint32_t nodes =
        is_tiny_ ? detail::fewest_nodes(protocol())
                 : detail::draw_nodes(protocol(), is_episode_, draws_.of("nodes"));
    if (is_valid({}, nodes)) add({{"nodes", fmt::format("{}", nodes)}});
  }

  void add_group_sizes() {
    constexpr std::uint32_t kSizes[] = {1, 2, 3, 3, 3, 3, 3, 3, 3, 5};
    std::vector<Setting> settings;
    std::uint32_t nodes = 0;
    for (std::size_t i = 0; i < scenario_.groups.size(); ++i) {
      const std::string path = fmt::format("groups[{}].count", i);
      const std::uint32_t count = kSizes[draws_.of(path).below(std::size(kSizes))];
      settings.push_back({path, fmt::format("{}", count)});
      nodes += count;
    }
    if (add(settings)) nodes_ = nodes;
  }

  /// Drops the settings that would reorder two durations, and returns whether there were any.
  bool keep_order(std::vector<Setting>& settings) const {
    std::vector<Value> wanted = values_;
    for (const Setting& setting : settings) apply(setting, wanted);
    std::vector<Value> kept = wanted;
    keep_order_of_durations(protocol().parameters, values_, kept,
                            slow_round_trip(scenario_.world, draw_.settings));
    for (std::size_t i = 0; i < kept.size(); ++i) {
      if (kept[i] == wanted[i]) continue;
      const std::string path = path_of(protocol().parameters[i]);
      std::erase_if(settings, [&](const Setting& setting) { return setting.path == path; });
    }
    return kept != wanted;
  }

  void add_parameters(const VariantInfo* variant) {
    std::vector<Setting> settings;
    for (std::size_t i = 0; i < values_.size(); ++i) {
      const Parameter& parameter = protocol().parameters[i];
      const std::string path = path_of(parameter);
      if (value_in(variant, parameter) != nullptr || !is_drawn(path)) continue;
      std::string value = draw_parameter(parameter, values_[i], nodes_, draws_.of(path));
      if (value.empty() && is_episode_) {
        value = draw_short_lifetime(parameter, values_[i], scenario_.duration, draws_);
      }
      if (value.empty() && is_tiny_)
        value = detail::draw_small_limit(parameter, values_[i], draws_);
      if (!value.empty()) settings.push_back({path, std::move(value)});
    }
    keep_order(settings);
    if (!is_valid(settings, nodes_)) {
      for (Setting& setting : std::exchange(settings, {})) {
        settings.push_back(std::move(setting));
        if (!is_valid(settings, nodes_)) settings.pop_back();
      }
      if (keep_order(settings) && !is_valid(settings, nodes_)) settings.clear();
    }
    add_each(settings);
  }

  void add_workload() {
    const detail::WorkloadShape shape{nodes_, duration_, is_episode_, is_pinned("workload.kind")};
    std::vector<Setting> settings = detail::draw_workload(scenario_, shape, draws_);
    std::erase_if(settings, [&](const Setting& s) { return !is_drawn(s.path); });
    add_each(settings);
  }

  bool may_change_load() const {
    return is_drawn("workload.rate") && is_drawn("workload.mix") && is_drawn("workload.kind");
  }

  /// What it sets is not drawn again.
  void add_tiny_world() {
    std::vector<Setting> settings = detail::draw_tiny_world(scenario_, draws_);
    std::erase_if(settings, [&](const Setting& s) { return !is_drawn(s.path); });
    add_each(settings);
    for (const Setting& setting : settings) pinned_.push_back(setting.path);
  }

  /// Other entries of `chaos` have times within the scenario's own duration.
  void add_episode() {
    const bool keeps_duration = !is_walk_ && (!item_faults_.empty() || !scenario_.chaos.empty());
    const EpisodeLimits limits{
        .duration = duration_,
        .may_change_duration = !keeps_duration && is_drawn("duration") && is_drawn("progress"),
        .may_change_load = may_change_load(),
        .without = without_,
        .is_walk = is_walk_};
    std::vector<Setting> settings = draw_episode(scenario_, limits, draws_);
    std::erase_if(settings, [&](const Setting& s) { return !is_drawn(s.path); });
    add(settings);
  }

  /// Returns nothing unless the runtime has a table of experiments, and this seed takes from it.
  std::optional<std::vector<std::string>> add_experiments() {
    SwarmExperiments drawn;
    const bool has_experiments =
        runtime().draw_experiments(scenario_, pilot_, seed_, without_, experiments_, drawn);
    const Duration needed = drawn.duration;
    if (needed > duration_) drawn.settings.emplace_back("duration", to_text(needed));
    if (std::ranges::count(draw_.settings, "disk.sync", &Setting::path) > 0)
      std::ranges::copy(drawn.settings_for_drawn_disk, std::back_inserter(drawn.settings));
    for (const auto& [path, value] : drawn.settings) {
      // Experiments need their audits, even if `without` names all parameters.
      if (path.starts_with("with.") ? !is_pinned(path) : is_drawn(path)) add({{path, value}});
    }
    if (!has_experiments) return std::nullopt;
    return std::move(drawn.entries);
  }

  std::vector<std::string> chaos_entries() {
    std::vector<std::string> entries = item_faults_;
    if (std::ranges::count(without_, "faults") > 0) return entries;
    auto drawn = add_experiments();
    for (const ChaosEntry& entry : scenario_.chaos) {
      if (!drawn && !is_walk_ && !is_tiny_ && draws_.happens(entry.text, 50))
        entries.push_back(entry.text);
    }
    const SwarmShape shape{nodes_, is_walk_ ? scenario_.duration : duration_,
                           is_episode_ ? SwarmProfile::kEpisode
                           : is_tiny_  ? SwarmProfile::kTiny
                                       : draw_profile(protocol(), draws_),
                           pilot_, values_};
    if (!drawn) drawn = draw_faults(scenario_, shape, without_, draws_);
    for (std::string& entry : *drawn) {
      if (is_pinned("progress") || is_tiny_) entry.insert(entry.size() - 2, ", optional: true");
      entries.push_back(std::move(entry));
    }
    return entries;
  }

  /// An entry that the scenario rejects does not take the other faults with it.
  void add_chaos() {
    if (is_pinned("chaos")) return;
    std::vector<std::string> kept = chaos_entries();
    const auto list = [&] { return Setting{"chaos", fmt::format("[{}]", fmt::join(kept, ", "))}; };
    if (!objection_to({list()}).empty()) {
      for (const std::string& entry : std::exchange(kept, {})) {
        kept.push_back(entry);
        if (!accepts({list()}, {"chaos", entry})) kept.pop_back();
      }
    }
    keep({list()});
  }

  /// A drawn fault may find no node to hit. The reader demands that reason in `about`.
  void turn_progress_off() {
    if (is_pinned("progress")) return;
    std::vector<Setting> settings = {{"progress", "off"}};
    if (scenario_.about.find_first_not_of(" \n") == std::string::npos) {
      settings.push_back({"about", "In a swarm run, a random fault may affect no node."});
    }
    add(settings);
  }

  const Scenario& scenario_;
  const detail::Pilot* pilot_;
  const std::vector<std::string>& experiments_;
  std::uint64_t seed_;
  SwarmDraws draws_;
  SwarmObjection objection_;
  std::uint32_t nodes_;               // after the settings kept so far
  Duration duration_;                 // likewise
  bool is_tiny_;                      // See tiny_worlds.h.
  bool is_episode_ = false;           // The adversary chooses the faults.
  bool is_walk_ = false;              // It does so in a quorum walk.
  std::vector<Value> values_;         // of the protocol's parameters, likewise
  std::vector<std::string> pinned_;   // the paths that the user or an item has set
  std::vector<std::string> without_;  // the faults and paths that an item leaves out
  std::vector<std::string> item_faults_;
  SwarmDraw draw_;
};

}  // namespace

SwarmDraw draw_swarm(const Scenario& scenario, std::uint64_t seed, std::span<const Setting> pinned,
                     const SwarmObjection& objection, const detail::Pilot* pilot,
                     const std::vector<std::string>& experiments) {
  seed = detail::runtime_search(scenario).seed_of_settings(experiments, seed);
  // Most seeds draw nothing that is rejected, and then the scenario is read only once.
  SwarmDraw draw = SwarmBuilder(scenario, seed, pinned, nullptr, pilot, experiments).build();
  if (!objection || objection(draw.settings).empty()) return draw;
  return SwarmBuilder(scenario, seed, pinned, objection, pilot, experiments).build();
}

std::vector<Setting> swarm_settings(const Scenario& scenario, std::uint64_t seed) {
  return draw_swarm(scenario, seed, {}, nullptr).settings;
}

std::vector<Setting> swarm_settings(const Scenario& scenario, std::uint64_t seed,
                                    const std::function<bool(const std::vector<Setting>&)>& reads) {
  const auto objection = [&](const std::vector<Setting>& settings) -> std::string {
    return reads(settings) ? "" : "it makes the scenario invalid";
  };
  return draw_swarm(scenario, seed, {}, objection).settings;
}

}  // namespace seedbed
