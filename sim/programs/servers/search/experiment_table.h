// What the parts of the table of experiments share.
#pragma once

#include <algorithm>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "sim/programs/servers/search/experiments.h"
#include "sim/programs/servers/search/promise_filter.h"
#include "sim/programs/servers/spec/application.h"

namespace seedbed::servers {

struct ExperimentTable {
  using Step = ExperimentStep;
  using List = Experiment::List;
  static constexpr Duration kBlink = 10_ms;

  ExperimentTable(const Scenario& of, const Pilot& measured)
      : scenario(of),
        pilot(measured),
        boot(measured.boot > Duration{} ? measured.boot : 1_s),
        failover(std::max({measured.failover, boot, 500_ms})) {}

  bool is_cluster() const { return scenario.nodes > 1 && !is_application(scenario); }
  bool is_promised(std::span<const Step> steps) const {
    return why_beyond_promise(scenario, steps).empty();
  }
  /// Returns the selector `leader`, or `random` if the scenario cannot tell who leads.
  std::string leader() const { return role_or_random("leader"); }
  std::string follower() const { return role_or_random("follower"); }
  std::string role_or_random(std::string_view role) const;
  /// The declared actions other than the repair, each with the time that its effects may take.
  std::vector<std::pair<std::string, Range<Duration>>> actions() const;
  /// Whether the service is a stock database or broker that the code under test uses.
  bool is_dependency(const ServiceSpec& service) const;
  bool is_dependency(NodeId n) const {
    const ServiceSpec* const service = scenario.application ? scenario.application->of(n) : nullptr;
    return service != nullptr && is_dependency(*service);
  }

  static List main_path_if(bool holds) { return holds ? List::kMainPath : List::kOthers; }
  /// Lengths vary by the seed, from half to one and a half times this.
  static Range<Duration> around(Duration length) { return {length / 2, length * 3 / 2}; }
  static Step step(std::string_view fault, Step::Field who, Duration length = {}) {
    const Step step(fault, std::move(who));
    return length > Duration{} ? step.with("for", around(length)) : step;
  }
  static Step action(const std::string& name, Step::Field who) {
    Step::Field text(name);
    text.node.quoted = true;
    return Step("action", std::move(text)).with("on", std::move(who));
  }
  static std::string one_of(const std::string& group, std::uint32_t count) {
    return count > 1 ? "random(1 " + group + ")" : group;
  }
  /// The load goes on until the last step of an experiment, and this one does no harm.
  static Step end_of_load(Duration length) {
    return step("pause", "random").with("for", 1_ms).at(length);
  }
  /// The steps of a failure of all servers.
  std::vector<Step> total_failure(std::string_view fault, std::string_view all = "all") const {
    std::vector<Step> steps = {step(fault, all, kBlink)};
    if (!scenario.promise.repair.empty())
      steps.push_back(action(scenario.promise.repair, "all").at(1_s));
    return steps;
  }

  const Scenario& scenario;
  const Pilot& pilot;
  Duration boot, failover;
  std::vector<Experiment> rows;
  std::set<std::string> omissions;  // Each names rows that were left out, and the reason.
};

/// Adds the faults at the points of the pilot run.
void add_point_experiments(ExperimentTable& table);
void add_time_experiments(ExperimentTable& table);
void add_interleavings(ExperimentTable& table);
void add_thread_switches(ExperimentTable& table);
void add_slow_starts(ExperimentTable& table);
void add_repeated_requests(ExperimentTable& table);
void add_member_experiments(ExperimentTable& table);
/// Appends the steps that undo the experiment's change of the members, because other rows name
/// them.
Experiment with_initial_members(const ExperimentTable& table, Experiment experiment);
/// Call it last, because it also promotes other experiments.
void add_promise_experiments(ExperimentTable& table);

}  // namespace seedbed::servers
