// The experiments that change the members of a cluster or their version, and that disturb its
// formation.
#include <fmt/format.h>

#include "sim/chaos/rolling_restart.h"
#include "sim/programs/servers/faults/server_faults.h"
#include "sim/programs/servers/node/parameters.h"
#include "sim/programs/servers/search/experiment_table.h"

namespace seedbed::servers {

namespace {

Parameters with_of(const ExperimentTable& t) {
  return bind_parameters<Parameters>(t.scenario.parameters);
}

std::string first_spare(const ExperimentTable& t) {
  return t.scenario.node_names()({t.scenario.nodes + 1});
}

/// Returns by how many members the steps enlarge the cluster.
std::ptrdiff_t growth_of(std::span<const ExperimentStep> steps) {
  const auto count = [&](const FaultInfo& fault) {
    return std::ranges::count_if(steps, [&](const ExperimentStep& s) { return s.has(fault.name); });
  };
  return count(kAddMember) - count(kRemoveMember);
}

/// Adds the operation alone, and with each of a few faults while it is under way.
void add_operation(ExperimentTable& t, const std::string& name, std::vector<ExperimentStep> steps,
                   bool is_required) {
  using Place = Experiment::Place;
  const Parameters with = with_of(t);
  const bool is_lasting =
      growth_of(steps) > 0 ? !with.remove_member : growth_of(steps) < 0 && !with.add_member;
  const bool is_upgrade = steps[0].has(kUpgrade.name) || steps[0].has(faults::kRollingRestart.name);
  const Place place = is_lasting ? Place::kLast : is_upgrade ? Place::kLate : Place::kAny;
  t.rows.push_back({Experiment::List::kOutages, "an operation", name, steps, place});
  t.rows.back().is_required = is_required;
  if (t.scenario.application) return;
  const Duration length = is_upgrade ? (t.boot + 1_s) * t.scenario.nodes : t.failover * 2;
  const auto add = [&](const char* fault, const std::string& who, Duration outage) {
    steps.push_back(ExperimentTable::step(fault, who, outage).at(Range<Duration>{{}, length}));
    t.rows.push_back({Experiment::List::kMainPath, fmt::format("during `{}`: {}", name, who), fault,
                      steps, place});
    steps.pop_back();
  };
  add("isolate", t.leader(), t.failover * 3);
  add("sigkill", t.leader(), ExperimentTable::kBlink);
  add("crash", "random", t.failover);
}

/// A seed with experiments omits `chaos`, and with it the only word of the next version.
void add_written_upgrades(ExperimentTable& t) {
  for (const ChaosEntry& entry : t.scenario.chaos) {
    const Fault& fault = entry.one_of.front();
    if (entry.one_of.size() > 1 || fault.info != &faults::kRollingRestart ||
        !fault.own.get<detail::RollOptions>().upgrades_program())
      continue;
    ExperimentStep step = ExperimentStep::parse(entry.text).front();
    for (const char* key : {"id", "episode", "at", "every", "from", "until", "after", "ends_after",
                            "occurrence", "wait", "skip", "optional"})
      step = step.without(key);
    add_operation(t, "upgrade " + ExperimentStep::text_of({&step, 1}), {step}, true);
  }
}

/// The trigger is one of the calls of each kind that the servers make while they boot.
void add_faults_while_forming(ExperimentTable& t) {
  for (const char* call : {"log", "send", "sync"}) {
    std::uint64_t count = 0;
    for (const Pilot::Point& point : t.pilot.points) {
      const bool is_of_boot = point.context == Pilot::Context::kBoot && point.action.empty();
      if (is_of_boot && point.name.starts_with(call) && point.name.find(" @ ") == point.name.npos)
        count += point.count;
    }
    if (count < 2) continue;
    for (const auto& [fault, length] :
         {std::pair{"sigkill", ExperimentTable::kBlink}, {"isolate", t.failover}}) {
      const ExperimentStep step = ExperimentTable::step(fault, "it", length)
                                      .led_by("occurrence", Range<std::uint64_t>{1, count * 3 / 4})
                                      .led_by("after", fmt::format(R"(reaches "^{} ")", call))
                                      .led_by(kDuringKey, "warmup");
      t.rows.push_back({Experiment::List::kOthers,
                        fmt::format("while forming: {}", call),
                        fault,
                        {step},
                        Experiment::Place::kFirst});
    }
  }
}

}  // namespace

void add_member_experiments(ExperimentTable& t) {
  using Step = ExperimentStep;
  const Scenario& s = t.scenario;
  const Parameters with = with_of(t);
  add_written_upgrades(t);
  if (with.upgrade) add_operation(t, "upgrade all", {Step(kUpgrade.name, "all")}, true);
  if (with.upgrade && s.nodes > 1) {
    add_operation(t, "upgrade one", {Step(kUpgrade.name, "random")}, false);
    add_operation(t, "upgrade a majority", {Step(kUpgrade.name, "majority")}, false);
  }
  if (with.add_member && s.spares > 0)
    add_operation(t, "add a member", {Step("add_member", first_spare(t))}, true);
  else if (with.add_member) t.omissions.insert("further members (they need `spares: 1`)");
  else if (s.spares > 0) t.omissions.insert("further members (they need `with.add_member`)");
  if (s.nodes == 1 || !with.changes_members()) return;
  add_faults_while_forming(t);
  if (!with.remove_member) return;
  const bool has_leader = t.leader() != "random";
  add_operation(t, "remove a member", {Step("remove_member", "random")}, !has_leader);
  if (has_leader) add_operation(t, "remove the leader", {Step("remove_member", "leader")}, true);
  if (!with.add_member) return;
  add_operation(t, "replace a member",
                {Step("remove_member", "random"), Step("add_member", "it").at(Duration{})}, false);
}

Experiment with_initial_members(const ExperimentTable& t, Experiment e) {
  const std::ptrdiff_t growth = growth_of(e.steps);
  if (growth == 0 || e.place == Experiment::Place::kLast || !t.pilot.is_audit_repeatable) return e;
  std::vector<std::string> initial;
  for (NodeId n{1}; n.value <= t.scenario.nodes; ++n.value)
    initial.push_back(t.scenario.node_names()(n));
  e.steps.push_back(ExperimentStep::audit());
  e.steps.push_back(growth > 0 ? ExperimentStep("remove_member", first_spare(t))
                               : ExperimentStep("add_member", initial));
  return e;
}

}  // namespace seedbed::servers
