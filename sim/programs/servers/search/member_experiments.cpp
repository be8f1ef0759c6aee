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

bool is_upgrade(const ExperimentStep& step) {
  return step.has(kUpgrade.name) || step.has(faults::kRollingRestart.name);
}

/// The pilot run has measured each change. They follow each other if they concern one server.
Duration span_of(const ExperimentTable& t, std::span<const ExperimentStep> steps) {
  if (is_upgrade(steps[0])) {
    const std::string who = steps[0].text(kUpgrade.name);
    const std::uint32_t all = t.scenario.nodes;
    return t.pilot.upgrade.value_or(t.boot + 1_s) * (who == "random"     ? 1
                                                     : who == "majority" ? all / 2 + 1
                                                                         : all);
  }
  Duration span;
  for (const ExperimentStep& step : steps) {
    const auto& measured = step.has(kAddMember.name) ? t.pilot.addition : t.pilot.removal;
    const Duration length = measured.value_or(t.failover * 2);
    span = step.text(kAddMember.name) == "it" ? span + length : std::max(span, length);
  }
  return span;
}

Experiment& add_plain_operation(ExperimentTable& t, const std::string& name,
                                const std::vector<ExperimentStep>& steps) {
  using Place = Experiment::Place;
  const Parameters with = with_of(t);
  const bool is_lasting =
      growth_of(steps) > 0 ? !with.remove_member : growth_of(steps) < 0 && !with.add_member;
  const Place place = is_lasting ? Place::kLast : is_upgrade(steps[0]) ? Place::kLate : Place::kAny;
  return t.rows.emplace_back(
      Experiment{Experiment::List::kOutages, "an operation", name, steps, place});
}

/// Adds the operation alone, and with each of a few faults and each action within its span.
void add_operation(ExperimentTable& t, const std::string& name,
                   const std::vector<ExperimentStep>& steps, bool is_required) {
  add_plain_operation(t, name, steps).is_required = is_required;
  if (t.scenario.application) return;
  const Experiment::Place place = t.rows.back().place;
  const Duration span = span_of(t, steps);
  const auto add = [&](bool is_within, const std::string& who, const std::string& fault,
                       const ExperimentStep& step) {
    t.rows.push_back({ExperimentTable::main_path_if(is_within),
                      fmt::format("{} `{}`: {}", is_within ? "during" : "after", name, who), fault,
                      steps, place});
    t.rows.back().steps.push_back(
        is_within ? step.at(Range<Duration>{{}, span}).led_by(kDuringKey, kDuringOperation)
                  : step.at(Range<Duration>{span, span + t.failover * 2}));
  };
  // A new member may start and catch up only after the command has succeeded.
  for (const bool is_within : {true, false}) {
    if (!is_within && !steps.back().has(kAddMember.name)) break;
    // No selector of a role finds a leader that is leaving.
    const bool leaves = is_within && steps.back().text(kRemoveMember.name) == "leader";
    const std::string leader = leaves ? "it" : t.leader();
    if (t.scenario.nodes > 1)
      add(is_within, t.leader(), "isolate",
          ExperimentTable::step("isolate", leader, t.failover * 3));
    add(is_within, t.leader(), "sigkill",
        ExperimentTable::step("sigkill", leader, ExperimentTable::kBlink));
    add(is_within, "random", "crash", ExperimentTable::step("crash", "random", t.failover));
  }
  for (const auto& [action, length] : t.actions())
    add(true, "all", action, ExperimentTable::action(action, "all"));
  const Parameters with = with_of(t);
  const CommandHost host = steps.back().has(kAddMember.name)      ? with.add_member_on
                           : steps.back().has(kRemoveMember.name) ? with.remove_member_on
                                                                  : CommandHost::kOthers;
  if (host != CommandHost::kOthers)
    add(true, "that server", "crash", ExperimentTable::step("crash", "it", t.failover));
}

/// The others must manage without the server, which later returns with its old data.
void add_removal_of_dead_member(ExperimentTable& t) {
  add_plain_operation(t, "remove a member that is down",
                      {ExperimentTable::step("crash", "random", t.failover * 8),
                       ExperimentStep(kRemoveMember.name, "it").at(t.failover * 2)});
}

void add_overlapping_changes(ExperimentTable& t) {
  using Step = ExperimentStep;
  const Scenario& s = t.scenario;
  const Parameters with = with_of(t);
  if (s.promise.changes_at_once == 1)
    return void(t.omissions.insert("overlapping changes (they need `promise.changes_at_once: 2`)"));
  const auto name = [&](std::uint32_t n) { return s.node_names()({n}); };
  const auto then = [](const FaultInfo& fault, const std::string& who) {
    return Step(fault.name, who).at(Duration{});
  };
  const Step add(kAddMember.name, first_spare(t));
  if (with.add_member && s.spares > 1)
    add_operation(t, "add two members", {add, then(kAddMember, name(s.nodes + 2))}, true);
  if (!with.remove_member || s.nodes == 1) return;
  if (with.add_member && s.spares > 0)
    add_operation(t, "add and remove a member", {add, then(kRemoveMember, t.leader())}, true);
  if (s.nodes < 3) return;
  if (s.nodes < 5 && s.promise.faults != detail::PromisedFaults::kAll) {
    return void(t.omissions.insert(
        "the removal of two members (it needs five `nodes`, or `promise.faults: all`)"));
  }
  add_operation(t, "remove two members",
                {Step(kRemoveMember.name, t.follower()), then(kRemoveMember, t.leader())}, true);
  add_plain_operation(
      t, "remove two members while a third is down",
      {ExperimentTable::step("crash", name(3), t.failover * 4),
       Step(kRemoveMember.name, name(1)).at(t.failover), then(kRemoveMember, name(2))});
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
  if (with.changes_members()) add_overlapping_changes(t);
  if (s.nodes == 1 || !with.changes_members()) return;
  add_faults_while_forming(t);
  if (!with.remove_member) return;
  const bool has_leader = t.leader() != "random";
  add_operation(t, "remove a member", {Step("remove_member", "random")}, !has_leader);
  if (has_leader) add_operation(t, "remove the leader", {Step("remove_member", "leader")}, true);
  if (s.nodes > 2 && with.remove_member_on != CommandHost::kMember) add_removal_of_dead_member(t);
  if (!with.add_member) return;
  add_operation(t, "replace a member",
                {Step("remove_member", "random"), Step("add_member", "it").at(Duration{})}, false);
}

Experiment with_initial_members(const ExperimentTable& t, Experiment e) {
  if (e.place == Experiment::Place::kLast || !t.pilot.is_audit_repeatable) return e;
  // The steps that undo a change name a list, and an experiment may repeat those of another one.
  std::vector<std::string> spares, initial;
  bool has_vacancy = false;
  for (const ExperimentStep& step : e.steps) {
    if (const YamlNode* const added = step.node().find(kAddMember.name)) {
      if (added->is_list() || added->text == "it") has_vacancy = false;
      else spares.push_back(added->text);
    } else if (const YamlNode* const removed = step.node().find(kRemoveMember.name)) {
      if (removed->is_list()) spares.clear();
      else has_vacancy = true;
    }
  }
  for (NodeId n{1}; n.value <= t.scenario.nodes; ++n.value)
    initial.push_back(t.scenario.node_names()(n));
  if (has_vacancy)
    e.steps.insert(e.steps.end(), {ExperimentStep::audit(), {kAddMember.name, initial}});
  if (!spares.empty())
    e.steps.insert(e.steps.end(), {ExperimentStep::audit(), {kRemoveMember.name, spares}});
  return e;
}

}  // namespace seedbed::servers
