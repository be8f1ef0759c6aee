// Writes a counterexample as a scenario file.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <utility>

#include "sim/explore/exhaust/exhaust.h"
#include "sim/explore/shrinking/reproduction.h"
#include "sim/run/run.h"
#include "sim/scenario/scenario_reader.h"
#include "sim/scenario/yaml/yaml_line.h"
#include "sim/scenario/yaml/yaml_text.h"

namespace seedbed {

std::string line_of(const ScheduleStep& step, const NodeNames& names) {
  using Action = Stepper::Action;
  if (step.action == Action::kCall) {
    std::vector<std::string> on;
    for (const NodeId n : step.on) on.push_back(names(n));
    return fmt::format("{{ call: {}, on: [{}]{} }}", text_to_line(step.what), fmt::join(on, ", "),
                       step.waits ? ", waits: true" : "");
  }
  const std::string node = names(step.node);
  const std::string nth = step.nth == 0 ? "" : fmt::format(", nth: {}", step.nth);
  if (step.action == Action::kSync) return fmt::format("{{ sync: {}{} }}", node, nth);
  if (step.action == Action::kCrash) {
    const std::string kept = step.kept == 0 ? "" : fmt::format(", kept: {}", step.kept);
    return fmt::format("{{ crash: {}{} }}", node, kept);
  }
  const std::string what = text_to_line(step.what);
  if (step.action == Action::kFire) {
    return fmt::format("{{ node: {}, fire: {}{} }}", node, what, nth);
  }
  const char* const key = step.action == Action::kDeliver ? "deliver"
                          : step.action == Action::kLose  ? "lose"
                                                          : "duplicate";
  return fmt::format("{{ from: {}, to: {}, {}: {}{} }}", names(step.from), node, key, what, nth);
}

static std::string yaml_list(const std::vector<std::string>& items) {
  return fmt::format("[{}]", fmt::join(items, ", "));
}

/// Returns the scenario with these steps in place of all that depends on time. It keeps those of
/// the scenario's own properties that `keeps` accepts.
static YamlNode with_schedule(YamlNode root, const Scenario& scenario, const std::string& about,
                              const std::vector<std::vector<ScheduleStep>>& steps, auto keeps) {
  std::vector<std::string> checks = scenario.checks.value_or(std::vector<std::string>());
  const YamlNode listed = root.find("check") != nullptr ? *root.find("check") : YamlNode{};
  for (const temporal::Property& property : scenario.properties) {
    for (const YamlNode& item : listed.children) {
      const YamlNode* const name = item.find("name");
      if (name != nullptr && name->text == property.name && keeps(property))
        checks.push_back(to_line(item));
    }
  }
  const auto set = [&](std::string_view key, const std::string& value) {
    root = with(std::move(root), key, value);
  };
  for (const char* key :
       {"chaos", "decisions", "calm", "network", "clocks", "cpu", "disk", "fault_points",
        "tie_break", "swarm", "compare", "published", "on_violation", "check", "expect",
        "availability", "slo", "extra_operations"}) {
    root = without(std::move(root), key);
  }
  set("about", text_to_line(about));
  if (root.find("groups") == nullptr && !scenario.placement)
    set("nodes", fmt::format("{}", scenario.nodes));
  set("seed", fmt::format("{}", scenario.world.seed));
  set("progress", "off");
  if (scenario.checks || !checks.empty()) set("check", yaml_list(checks));
  std::vector<std::string> lines;
  for (const auto& group : steps) {
    for (const ScheduleStep& step : group) lines.push_back(line_of(step, scenario.node_names()));
  }
  set("schedule", yaml_list(lines));
  return root;
}

std::string goal_document(YamlNode root, const ExhaustResult& result,
                          const ExhaustResult::Goal& goal) {
  const auto holds = [&](const temporal::Property& property) {
    return property.is == temporal::Operator::kAlways || property.name == goal.name;
  };
  return to_document(with_schedule(
      std::move(root), *result.scenario,
      fmt::format("A shortest schedule after which {} holds.", goal.name), goal.steps, holds));
}

std::string counterexample_document(const std::string& file, YamlNode root,
                                    const ExhaustResult& result) {
  const Scenario& scenario = *result.scenario;
  const std::string& check = result.violation.value().check;
  root = with_schedule(without(std::move(root), "exhaust"), scenario,
                       fmt::format("A shortest schedule that violates {}.", check), result.steps,
                       [](const temporal::Property&) { return true; });
  root = with(std::move(root), "expect",
              fmt::format("{{ violates: {} }}", scenario.expected_violations.size() <= 1
                                                    ? check
                                                    : yaml_list(scenario.expected_violations)));
  std::string document = to_document(root);

  ReadResult read = read_scenario(file, document, {});
  SEEDBED_ASSERT(read.scenario.has_value(), "the counterexample is not a valid scenario: {}",
                 read.errors.empty() ? "" : read.errors[0].text());
  Run run(std::make_shared<const Scenario>(std::move(*read.scenario)));
  run.to_end();
  SEEDBED_ASSERT(judge(run).as_expected, "the counterexample's file does not violate {}", check);
  return document;
}

}  // namespace seedbed
