#include "sim/explore/shrinking/reproduction.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "sim/explore/shrinking/concrete.h"
#include "sim/run/result.h"
#include "sim/run/run.h"
#include "sim/scenario/keys/chaos_form.h"
#include "sim/scenario/keys/extra_operations_form.h"
#include "sim/scenario/keys/formula_text.h"
#include "sim/scenario/scenario_reader.h"
#include "sim/scenario/yaml/scenario_lines.h"
#include "sim/scenario/yaml/yaml_line.h"
#include "sim/scenario/yaml/yaml_text.h"

namespace seedbed {

namespace {

std::shared_ptr<Scenario> read(const std::string& file, const YamlNode& root) {
  ReadResult result = read_scenario(file, to_document(root), {});
  if (!result.scenario) return nullptr;
  return std::make_shared<Scenario>(std::move(*result.scenario));
}

std::string list_of(const std::vector<std::string>& lines) {
  return fmt::format("[{}]", fmt::join(lines, ", "));
}

/// A fault that is written down keeps its trigger if that is a point of a real program.
std::vector<Trigger> triggers_of(const Scenario& s) {
  std::vector<Trigger> triggers;
  for (std::size_t i = 0; i < s.chaos.size(); ++i) {
    if (s.chaos[i].after.empty()) continue;
    auto when = parse_formula(s.chaos[i].after,
                              words_of_properties(*s.protocol, s.groups, s.placement.get()));
    SEEDBED_ASSERT(when.value.has_value(), "a trigger that was read is invalid: {}", when.error);
    triggers.push_back({i, std::move(*when.value)});
  }
  return triggers;
}

/// In the order in which a person reads: what, who, how long, what goes wrong, what comes of it.
void put_in_order(YamlNode& root) {
  constexpr std::string_view kOrder[] = {
      "name",     "about",  "plugin", "protocol", "variant",      "mutant",   "with",  "first_node",
      "compose",
      "nodes",    "groups", "spares", "duration", "calm",         "settle",   "seed",  "tie_break",
      "network",  "clocks", "cpu",    "disk",     "fault_points", "workload", "chaos", "adversary",
      "extra_operations",
      "decisions", "progress", "targets", "slo", "check", "rules", "on_violation", "expect"};
  const auto place = [&](const YamlNode& node) {
    return std::find(std::begin(kOrder), std::end(kOrder), node.key) - std::begin(kOrder);
  };
  std::stable_sort(root.children.begin(), root.children.end(),
                   [&](const YamlNode& a, const YamlNode& b) { return place(a) < place(b); });
}

/// The tree with the lists in it.
YamlNode whole_tree(const Reproduction& r, const NodeNames& names) {
  YamlNode root = with(r.root, "seed", fmt::format("{}", r.seed));
  if (r.lists == nullptr) return root;
  std::vector<std::string> faults, operations, extra, decisions;
  for (const ChaosEntry& entry : r.lists->chaos) faults.push_back(entry.text);
  for (const ListedOperation& op : r.lists->operations) operations.push_back(line_of(op, names));
  for (const auto& op : r.lists->extra_operations) extra.push_back(detail::line_of(op, names));
  for (const Decision& d : r.lists->decisions) decisions.push_back(line_of(d, names));
  if (operations.empty()) {
    if (!r.lists->keeps_workload) root = without(std::move(root), "workload");
  } else if (const YamlNode* workload = root.find("workload")) {
    const YamlNode listed = with(*workload, "operations", list_of(operations));
    root = with(std::move(root), "workload", to_line(listed));
  }
  if (!faults.empty()) root = with(std::move(root), "chaos", list_of(faults));
  if (!extra.empty()) root = with(std::move(root), "extra_operations", list_of(extra));
  if (!decisions.empty()) root = with(std::move(root), "decisions", list_of(decisions));
  return root;
}

}  // namespace

YamlNode with(YamlNode root, std::string_view key, const std::string& value) {
  Errors errors({""});
  std::optional<YamlNode> node = parse_yaml(value, 0, "", errors);
  SEEDBED_ASSERT(node.has_value(), "{}: invalid YAML: {}", key, value.substr(0, 200));
  node->key = key;
  if (YamlNode* old = root.find(key)) {
    *old = std::move(*node);
  } else {
    root.kind = YamlNode::Kind::kMap;
    root.children.push_back(std::move(*node));
  }
  return root;
}

YamlNode with(const YamlNode& root, std::string_view outer, std::string_view key,
              const std::string& value) {
  return with(root, outer, to_line(with(*root.find(outer), key, value)));
}

std::vector<YamlNode> with_each_count(const YamlNode& root, std::string_view key,
                                      std::uint32_t from, std::uint32_t to) {
  std::vector<YamlNode> trees;
  for (std::uint32_t n = from; n < to; ++n) trees.push_back(with(root, key, std::to_string(n)));
  return trees;
}

YamlNode without(YamlNode root, std::string_view key) {
  std::erase_if(root.children, [&](const YamlNode& child) { return child.key == key; });
  return root;
}

std::shared_ptr<Scenario> scenario_of(const Reproduction& r, const Scenario& base) {
  auto scenario = std::make_shared<Scenario>(base);
  scenario->world.seed = r.seed;
  if (r.lists == nullptr) return scenario;
  scenario->chaos = r.lists->chaos;
  scenario->triggers = triggers_of(*scenario);
  name_streams(scenario->chaos);
  scenario->extra_operations = r.lists->extra_operations;
  scenario->world.network.decisions = sorted(r.lists->decisions);
  if (r.lists->operations.empty()) {
    if (!r.lists->keeps_workload) scenario->workload.reset();
  } else if (scenario->workload) {
    scenario->workload->listed = r.lists->operations;
  }
  return scenario;
}

std::shared_ptr<Scenario> scenario_of(const Reproduction& r) {
  const std::shared_ptr<Scenario> base = read(r.file, r.root);
  return base == nullptr ? nullptr : scenario_of(r, *base);
}

std::string document_of(const Reproduction& r) {
  const ReadResult result = read_scenario(r.file, to_document(r.root), {});
  SEEDBED_ASSERT(result.scenario.has_value(), "the shrunk scenario is invalid: {}",
                 result.errors.empty() ? "" : result.errors[0].text());
  const Scenario* const base = &*result.scenario;
  YamlNode root = whole_tree(r, base->node_names());
  put_in_order(root);
  return to_document(root);
}

Reproduction expecting_its_violations(Reproduction r) {
  Run run(scenario_of(r));
  run.to_end();
  const Result result = judge(run);
  if (!result.first_violation) return r;
  // The check that is listed first determines the fingerprint.
  const std::string& first = result.first_violation->check;
  std::vector<std::string> names = {text_to_line(first)};
  for (const CheckResult& check : result.checks) {
    if (check.verdict != Verdict::kFail || check.name == first) continue;
    names.push_back(text_to_line(check.name));
  }
  const std::string violates = names.size() == 1 ? names[0] : list_of(names);
  r.root = with(std::move(r.root), "expect", fmt::format("{{ violates: {} }}", violates));
  return r;
}

ReproductionSize size_of(const Reproduction& r) {
  const std::shared_ptr<Scenario> scenario = scenario_of(r);
  Run run(scenario);
  run.to_end();
  ReproductionSize size;
  for (const FaultRecord& record : run.chaos().records()) size.faults += !record.on.empty();
  size.operations = run.world().history().invocations();
  size.nodes = scenario->placement ? scenario->placement->machines : scenario->servers();
  const Decisions& decisions = scenario->world.network.decisions;
  size.decisions = decisions == nullptr ? 0 : decisions->size();
  size.simulated = run.world().now() - Time{};
  return size;
}

}  // namespace seedbed
