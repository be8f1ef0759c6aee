// The rules between the keys of a scenario, each a function.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <filesystem>

#include "sim/base/ascii.h"
#include "sim/base/text.h"
#include "sim/protocol/word_list.h"
#include "sim/run/evaluation/durability.h"
#include "sim/run/evaluation/recovery.h"
#include "sim/run/own_names.h"
#include "sim/scenario/forms/forms.h"
#include "sim/scenario/keys/draft.h"
#include "sim/scenario/keys/exhaust_form.h"
#include "sim/scenario/keys/extent.h"
#include "sim/scenario/keys/folders.h"
#include "sim/scenario/keys/formula_text.h"
#include "sim/scenario/keys/hardware_form.h"
#include "sim/scenario/keys/message_resolver.h"
#include "sim/scenario/keys/runtime_keys.h"
#include "sim/scenario/keys/swarm_names.h"
#include "sim/scenario/keys/who.h"
#include "sim/scenario/keys/workflow_form.h"
#include "sim/world/topology.h"

namespace seedbed {

namespace {

constexpr std::uint32_t kMostInAll = 10'000'000;

/// Any file name gives a valid name: My_Test.yaml is the scenario my-test.
void name_after_file(const Cursor& root, Scenario& s) {
  constexpr std::size_t kLongest = 64;
  if (root.node().find("name") != nullptr) return;
  std::string name;
  for (const char c : in_lower_case(std::filesystem::path(s.file).stem().string())) {
    const bool plain = (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9');
    if (plain || !name.empty()) name += plain ? c : '-';
  }
  s.name = name.empty() ? "scenario" : name.substr(0, kLongest);
}

/// Each instance of a service is a node, and chaos knows the services by their names.
void check_services(const Cursor& root, const Draft& draft, const std::vector<NodeGroup>& groups) {
  const Cursor at = root.nearest("workload").nearest("services");
  std::uint64_t sum = 0;
  for (std::size_t i = 0; i < groups.size(); ++i) {
    sum += groups[i].count;
    if (is_taken(groups[i].name, draft.scenario.protocol)) {
      at.item(i).nearest("service").error(
          in_quotes(groups[i].name) + " is a reserved selector in `chaos`; choose another name");
    }
  }
  if (draft.groups)
    root.nearest("groups").key_error("cannot be combined with `services`, which define the groups");
  if (draft.nodes && *draft.nodes != sum) {
    root.nearest("nodes").error(fmt::format(
        "must equal the total number of service instances ({}); omit `nodes` to use that number",
        sum));
  }
}

void check_spares(const Cursor& root, const Scenario& s) {
  if (!root.errors().clean("spares") || s.spares == 0) return;
  const std::uint32_t most =
      s.protocol != nullptr && s.protocol->max_nodes != 0 ? s.protocol->max_nodes : kMostInAll;
  if (s.servers() <= most || s.nodes > most) return;
  root.nearest("spares").error(fmt::format(
      "spares ({}) plus nodes ({}) exceed the limit of {} servers", s.spares, s.nodes, most));
}

/// Names of regions are words of selectors, too.
void check_regions(const Cursor& at, const Regions& regions, const Draft& draft) {
  for (const Regions::Place& place : regions.places) {
    const auto is_homonym = [&](const NodeGroup& g) {
      return g.name == place.name && g.region != g.name;
    };
    const bool is_group = draft.groups && std::ranges::any_of(*draft.groups, is_homonym);
    if (is_group) at.nearest(place.name).key_error("is already the name of a group");
    if (is_taken(place.name, draft.scenario.protocol)) {
      at.nearest(place.name).key_error("is a reserved selector in `chaos`; choose another name");
    }
  }
}

void check_topology(const Cursor& root, const Draft& draft) {
  const std::uint32_t nodes = draft.scenario.servers();
  const TopologyConfig& topology = draft.scenario.world.network.topology;
  const Cursor at = root.nearest("network").nearest("topology");
  if (!root.errors().clean("network")) return;
  if (topology.kind == TopologyKind::kRegions) {
    check_regions(at.nearest("place"), *topology.regions, draft);
  }
  if (topology.nodes().value_or(nodes) != nodes) {
    at.error(
        fmt::format("the topology has {} nodes, but the scenario has {}; omit `nodes` to use the "
                    "topology's size",
                    *topology.nodes(), nodes));
  }
  if (topology.routed() && nodes > Topology::kMostNodes) {
    at.error(fmt::format(
        "routed topologies are limited to {} nodes; only a complete topology can have {}",
        Topology::kMostNodes, nodes));
  }
  const auto too_many = [&](std::string_view kind, std::string_view key) {
    at.nearest(kind).nearest(key).error(fmt::format(
        "{} links per node exceed the number of other nodes ({})", topology.degree, nodes - 1));
  };
  if (topology.degree < nodes) return;
  if (topology.kind == TopologyKind::kRandom) too_many("random", "degree");
  if (topology.kind == TopologyKind::kSmallWorld) too_many("small_world", "degree");
  if (topology.kind == TopologyKind::kScaleFree) too_many("scale_free", "links");
}

void check_count(const Cursor& at, const Scenario& s) {
  if (s.protocol == nullptr) return;
  if (s.nodes < s.protocol->min_nodes) {
    at.error(fmt::format("{} requires at least {} nodes, got {}", s.protocol->name,
                         s.protocol->min_nodes, s.nodes));
  }
  if (s.protocol->max_nodes != 0 && s.nodes > s.protocol->max_nodes) {
    at.error(fmt::format("the maximum number of nodes for {} is {}, got {}", s.protocol->name,
                         s.protocol->max_nodes, s.nodes));
  }
}

void count_nodes(const Cursor& root, Draft& draft) {
  Scenario& s = draft.scenario;
  const Errors& errors = root.errors();
  const Cursor groups = root.nearest(draft.compose.empty() ? "groups" : "compose");
  if (draft.groups && draft.nodes) groups.key_error("`groups` and `nodes` are mutually exclusive");
  const auto services = service_groups(draft);
  if (services) check_services(root, draft, *services);
  if (!errors.clean("nodes") || !errors.clean("groups")) return;
  if (draft.groups && draft.groups->empty()) return;
  s.nodes = draft.nodes.value_or(s.world.network.topology.nodes().value_or(s.nodes));
  if (draft.groups || services) {
    s.groups = services ? *services : *draft.groups;
    std::uint64_t sum = 0;
    for (const NodeGroup& g : s.groups) sum += g.count;
    if (sum > kMostInAll) {
      return root.nearest(services ? "workload" : "groups")
          .error(fmt::format("{} nodes in total exceed the limit of {}", sum, kMostInAll));
    }
    s.nodes = static_cast<std::uint32_t>(sum);
  }
  check_count(draft.groups ? groups : root.nearest("nodes"), s);
  if (s.placement) s.nodes = s.placement->servers;
  check_spares(root, s);
  check_topology(root, draft);
}

/// The defaults, then the variant's settings, then `with:`.
void choose_parameters(const Cursor& root, Draft& draft) {
  Scenario& s = draft.scenario;
  if (s.protocol == nullptr) return;
  const auto& parameters = s.protocol->parameters;
  s.with = draft.with;
  s.parameters.clear();
  for (const Parameter& p : parameters) {
    s.parameters.push_back(holds(p, WordList::kHostFolder) ? folder_of_document(root) : p.initial);
  }
  for (const VariantInfo& variant : s.protocol->variants) {
    if (variant.name != s.variant) continue;
    for (const auto& setting : variant.settings) {
      const auto p = std::find_if(parameters.begin(), parameters.end(),
                                  [&](const Parameter& q) { return q.name == setting.parameter; });
      if (p == parameters.end()) continue;
      s.parameters[static_cast<std::size_t>(p - parameters.begin())] = setting.value;
    }
  }
  for (std::size_t i = 0; i < draft.with.size(); ++i) {
    if (draft.with[i]) s.parameters[i] = *draft.with[i];
  }
  if (s.protocol->validate == nullptr || !root.errors().clean("with") ||
      !root.errors().clean("variant")) {
    return;
  }
  const bool by_group = s.protocol->counts_groups() && !s.groups.empty();
  const auto nodes = by_group ? static_cast<std::uint32_t>(s.groups.size()) : s.nodes;
  const std::string_view wrong = s.protocol->validate(s.parameters, nodes);
  if (!wrong.empty()) root.nearest("with").error(std::string(wrong));
}

void check_workload(const Cursor& root, Draft& draft) {
  Scenario& s = draft.scenario;
  if (!draft.workload) return;
  s.workload = *draft.workload;
  const Workload& kind = *s.workload->kind;
  const Cursor at = root.nearest("workload");
  if (s.protocol != nullptr && !s.protocol->offers(kind.service) &&
      root.errors().clean("workload.kind")) {
    std::vector<std::string_view> offered;
    for (const Workload* w : all_workloads()) {
      if (s.protocol->offers(w->service)) offered.push_back(w->name);
    }
    at.nearest("kind").error(
        fmt::format("{} does not support the workload {}{}{}", s.protocol->name, kind.name,
                    offered.empty() ? "" : "; it supports ", fmt::join(offered, ", ")));
  }
  if (at.node().find("rate") != nullptr && at.node().find("think_time") != nullptr) {
    at.nearest("think_time").key_error(
        "has no effect with `rate`, because operations start on schedule and clients do not wait");
  }
}

/// Once it is known how long the run settles.
void check_operations(const Cursor& root, Scenario& s) {
  if (s.workload && root.errors().clean("workload") && root.errors().clean("duration")) {
    check_listed(root.nearest("workload"), *s.workload, s.end());
    resolve_listed_servers(root.nearest("workload"), *s.workload, s.node_names());
  }
}

/// Only a runtime can resolve these names.
void check_called_servers(const Cursor& root, const Scenario& s) {
  if (!s.workload || s.workload->server_names.empty() || !s.workload->servers.empty()) return;
  if (!root.errors().none()) return;
  root.nearest("workload").nearest("servers").key_error("requires `protocol: servers` or a design");
}

void check_keys_of_maelstrom(const Cursor& root, const Scenario& s) {
  if (s.protocol == nullptr || !s.workload || s.workload->maelstrom.is_used) return;
  const Cursor workload = root.nearest("workload");
  if (workload.node().find("max_writes_per_key") == nullptr) return;
  workload.nearest("max_writes_per_key").key_error("requires `protocol: maelstrom`");
}

void check_times(const Cursor& root, const Scenario& s) {
  if (!root.errors().clean("duration")) return;
  const Time end = Time{} + s.duration;
  const YamlNode* chaos = root.node().find("chaos");
  if (chaos == nullptr || !chaos->is_list()) return;
  const Cursor list = root.child(*chaos);
  for (std::size_t i = 0; i < s.chaos.size(); ++i) {
    const Cursor at = list.item(i);
    const auto before_end = [&](std::string_view key, Time t, bool may_be_end) {
      if (at.node().find(key) == nullptr || t < end || (may_be_end && t == end)) return;
      at.nearest(key).error(fmt::format("{} is {}the end of the run (duration: {})",
                                        to_text(t - Time{}), t == end ? "" : "after ",
                                        to_text(s.duration)));
    };
    if (s.chaos[i].episode != 0 && s.chaos[i].is_generated) continue;  // It may extend the run.
    if (s.chaos[i].at) before_end("at", *s.chaos[i].at + s.chaos[i].spread, false);
    before_end("from", s.chaos[i].from, false);
    if (s.chaos[i].until != Time::never()) before_end("until", s.chaos[i].until, true);
  }
}

void check_promise_to_swarms(const Cursor& root, const Scenario& s) {
  if (s.protocol == nullptr) return;
  for (const std::string_view key : {"faults", "repair", "interruption", "changes_at_once"}) {
    const Cursor promise = root.nearest("promise");
    if (root.node().find("promise") != nullptr && promise.node().find(key) != nullptr)
      detail::runtime_keys(*s.protocol).check_key_of_servers(promise.nearest(key));
  }
}

void check_steadiness(const Cursor& root, const Scenario& s) {
  if (!s.steady || !root.errors().clean("progress")) return;
  const Cursor at = root.nearest("progress");
  if (!s.workload && root.errors().clean("workload")) {
    at.error("`within` requires a workload, but the scenario has none");
  } else if (s.steady->from >= s.duration && root.errors().clean("duration")) {
    at.nearest("from").error(fmt::format("{} is not before the end of the run (duration: {})",
                                         to_text(s.steady->from), to_text(s.duration)));
  }
}

void check_objectives(const Cursor& root, const Scenario& s) {
  if (!root.errors().clean("slo")) return;
  if (!s.slo.empty() && !s.workload && root.errors().clean("workload")) {
    root.nearest("slo").error("objectives require a workload, but the scenario has none");
  }
  if (s.protocol != nullptr &&
      std::ranges::count(s.slo, Objective::Metric::kAmplification, &Objective::metric) > 0) {
    detail::runtime_keys(*s.protocol)
        .check_key_of_servers(root.nearest("slo").nearest("amplification"));
  }
  if (detail::has_property(s, kSloCheck) && !s.slo.empty()) {
    root.nearest("slo").error("a property under `check` is also named 'slo'; rename it");
  } else if (s.protocol != nullptr && s.slo.empty() && detail::expects_built_in(s, kSloCheck)) {
    root.nearest("expect").error("the scenario has no objectives under `slo` to violate");
  }
}

void check_expectation(const Cursor& root, const Scenario& s) {
  if (!s.progress && s.about.find_first_not_of(" \n") == std::string::npos) {
    root.nearest("progress").error("`off` requires a reason in `about`");
  }
  if (!root.errors().clean("expect") || !root.errors().clean("check")) return;
  const Cursor at = root.nearest("expect").nearest("violates");
  for (const std::string& name : s.expected_violations) {
    if (!s.progress && name == kProgressCheck) {
      at.error("`progress` is off, so it cannot be violated");
    }
    if (detail::has_property(s, name) || name.starts_with(detail::kBuiltInPrefix)) continue;
    const bool has_own_audit = s.workload && s.workload->kind->runs_commands &&
                               root.nearest("promise").nearest("recovery").node().text != "none";
    if (!s.promise.recovers && !has_own_audit && name == kRecoveryCheck) {
      at.error("`promise.recovery` is `none`, so it cannot be violated");
    }
    if (name == kAssertCheck || name == kProgressCheck || name == kSloCheck || !s.checks) continue;
    if (s.protocol == nullptr || name == kDurabilityCheck.name) continue;
    if (std::ranges::count(detail::runtime_of(s).checks(), name, &ServerCheck::name) > 0) continue;
    if (name == kRecoveryCheck && is_audited(s)) continue;
    const Judged judged{s.protocol, s.workload ? s.workload->kind : nullptr};
    if (detail::may_name_own_test(judged, name)) continue;
    if (!s.names(name)) {
      at.error(in_quotes(name) + " is not listed in `check`, so it cannot be violated");
    }
  }
}

void drop_targets(Scenario& s) {
  s.availability.reset();
  std::erase_if(s.slo,
                [](const Objective& o) { return o.metric != Objective::Metric::kAmplification; });
  s.steady.reset();
  std::erase_if(s.properties, [](const temporal::Property& property) {
    using enum temporal::Operator;
    return property.is == kEventually || property.is == kLeadsTo;
  });
}

/// Conditions of faults, in the words of the protocol.
void read_triggers(const Cursor& root, Scenario& s) {
  if (s.protocol == nullptr || !root.errors().clean("chaos")) return;
  std::optional<PropertyWords> words;
  const auto read = [&](std::size_t entry, const std::string& condition, bool ends) {
    if (condition.empty()) return;
    if (!words) words = words_of_properties(*s.protocol, s.groups, s.placement.get());
    auto parsed = parse_formula(condition, *words);
    if (parsed.value) return s.triggers.push_back({entry, std::move(*parsed.value), ends});
    const Cursor at = root.nearest("chaos").item(entry);
    at.nearest(ends ? "ends_after" : "after").error(std::move(parsed.error));
  };
  for (std::size_t i = 0; i < s.chaos.size(); ++i) {
    read(i, s.chaos[i].after, false);
    read(i, s.chaos[i].ends_after, true);
  }
}

void check_names(const Cursor& root, Draft& draft) {
  resolve_messages(root, draft.scenario);
  check_swarm_names(root, draft);
}

}  // namespace

void settle_draft(const Cursor& root, Draft& draft) {
  if (!root.node().is_map()) return;
  name_after_file(root, draft.scenario);
  draft.scenario.always_checks_recovery = true;
  count_nodes(root, draft);
  choose_parameters(root, draft);
  check_workload(root, draft);
  if (draft.scenario.protocol) detail::runtime_keys(*draft.scenario.protocol).settle(root, draft);
  check_called_servers(root, draft.scenario);
  check_keys_of_maelstrom(root, draft.scenario);
  if (root.errors().none()) detail::settle_uneven_keys(root, draft.scenario);
  if (root.errors().none()) detail::settle_hardware(root, draft.scenario);
  if (draft.calm_is_auto && root.errors().none()) draft.scenario.calm = calm_for(draft.scenario);
  check_operations(root, draft.scenario);
  check_times(root, draft.scenario);
  detail::check_workflow_fits(root, draft.scenario);
  read_triggers(root, draft.scenario);
  check_steadiness(root, draft.scenario);
  check_promise_to_swarms(root, draft.scenario);
  check_objectives(root, draft.scenario);
  check_expectation(root, draft.scenario);
  if (root.errors().none()) check_extent(root, draft.scenario);
  if (root.errors().none()) check_names(root, draft);
  if (!draft.has_targets) drop_targets(draft.scenario);
  settle_schedule(root, draft.scenario);
}

}  // namespace seedbed
