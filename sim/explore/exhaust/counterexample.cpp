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
  if (step.action == Action::kSync) return fmt::format("{{ sync: {} }}", node);
  if (step.action == Action::kCrash) {
    const std::string kept = step.kept == 0 ? "" : fmt::format(", kept: {}", step.kept);
    return fmt::format("{{ crash: {}{} }}", node, kept);
  }
  const std::string what = text_to_line(step.what);
  const std::string nth = step.nth == 0 ? "" : fmt::format(", nth: {}", step.nth);
  if (step.action == Action::kFire) {
    return fmt::format("{{ node: {}, fire: {}{} }}", node, what, nth);
  }
  const char* const key = step.action == Action::kDeliver ? "deliver"
                          : step.action == Action::kLose  ? "lose"
                                                          : "duplicate";
  return fmt::format("{{ from: {}, to: {}, {}: {}{} }}", names(step.from), node, key, what, nth);
}

std::string counterexample_document(const std::string& file, YamlNode root,
                                    const ExhaustResult& result) {
  const Scenario& scenario = *result.scenario;
  const std::string& check = result.violation.value().check;
  const auto set = [&](std::string_view key, const std::string& value) {
    root = with(std::move(root), key, value);
  };
  const auto list = [](const std::vector<std::string>& items) {
    return fmt::format("[{}]", fmt::join(items, ", "));
  };
  for (const char* key :
       {"chaos", "decisions", "calm", "network", "clocks", "cpu", "disk", "fault_points", "exhaust",
        "tie_break", "swarm", "compare", "published", "on_violation", "check", "expect",
        "availability", "slo", "extra_operations"}) {
    root = without(std::move(root), key);
  }
  set("about", text_to_line(fmt::format("A shortest schedule that violates {}.", check)));
  if (root.find("groups") == nullptr) set("nodes", fmt::format("{}", scenario.nodes));
  set("seed", fmt::format("{}", scenario.world.seed));
  set("progress", "off");
  if (scenario.checks) set("check", list(*scenario.checks));
  std::vector<std::string> lines;
  for (const ScheduleStep& step : scenario.schedule.value()) {
    lines.push_back(line_of(step, scenario.node_names()));
  }
  set("schedule", list(lines));
  set("expect", fmt::format("{{ violates: {} }}", scenario.expected_violations.size() <= 1
                                                      ? check
                                                      : list(scenario.expected_violations)));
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
