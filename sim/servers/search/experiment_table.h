// What the two halves of the table of experiments share.
#pragma once

#include <fmt/format.h>

#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "sim/base/text.h"
#include "sim/servers/search/experiments.h"

namespace seedbed::detail {

struct ExperimentTable {
  using Step = Experiment::Step;
  static constexpr Duration kBlink = 10_ms;

  ExperimentTable(const Scenario& of, const Pilot& measured)
      : scenario(of),
        pilot(measured),
        boot(measured.boot > Duration{} ? measured.boot : 1_s),
        failover(std::max({measured.failover, boot, 500_ms})) {}

  bool is_cluster() const { return scenario.nodes > 1 && !is_application(scenario); }
  bool may_fail_together() const { return scenario.promise.faults == PromisedFaults::kAll; }

  /// Lengths vary by the seed, from half to one and a half times this.
  static std::string around(Duration length) {
    const std::int64_t half = std::max<std::int64_t>(length.count() / (2_ms).count(), 1);
    return fmt::format("{}..{}", to_text(1_ms * half), to_text(3_ms * half));
  }
  static Step step(std::string_view fault, std::string_view who, Duration length = {}) {
    return {fault, fmt::format("{}: {}{}", fault, who,
                               length > Duration{} ? ", for: " + around(length) : "")};
  }
  /// `timing` are further keys, such as "at: 1s".
  static Step when(const std::string& timing, Step step) {
    step.keys = timing + ", " + step.keys;
    return step;
  }
  static Step action(const std::string& name, std::string_view who) {
    return {"action", fmt::format("action: \"{}\", on: {}", name, who)};
  }
  /// The steps of a failure of all servers.
  std::vector<Step> total_failure(std::string_view fault) const {
    std::vector<Step> steps = {step(fault, "all", kBlink)};
    if (!scenario.promise.repair.empty())
      steps.push_back(when("at: 1s", action(scenario.promise.repair, "all")));
    return steps;
  }

  /// `outage` is the expected time until the faults have ended.
  void add(Experiment::Lane lane, std::string trigger, std::string fault, std::vector<Step> steps,
           Duration outage = {}) {
    const Duration recovery = std::max(boot, is_application(scenario) ? 1_s : 0_s) + 300_ms;
    rows.push_back(
        {lane, std::move(trigger), std::move(fault), std::move(steps), outage + recovery});
  }

  const Scenario& scenario;
  const Pilot& pilot;
  Duration boot, failover;
  std::vector<Experiment> rows;
};

/// Adds the faults at the points of the pilot run.
void add_point_experiments(ExperimentTable& table);

}  // namespace seedbed::detail
