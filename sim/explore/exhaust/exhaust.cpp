#include "sim/explore/exhaust/exhaust.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <set>
#include <utility>

#include "sim/explore/exhaust/gaps.h"
#include "sim/explore/exhaust/independence.h"
#include "sim/explore/exhaust/search.h"
#include "sim/explore/exhaust/supported.h"
#include "sim/explore/exhaust/symmetry.h"

namespace seedbed {

namespace exhaustive {

namespace {

void require_explorable(const Scenario& scenario) {
  require_supported(*scenario.protocol);
  const auto require = [](bool holds, const std::string& otherwise) {
    if (!holds) throw CannotRun("exhaust " + otherwise);
  };
  const auto& workload = scenario.workload;
  require(!workload || workload->operations || !workload->listed.empty(),
          "needs a bounded workload; set `workload.operations` or pass --operations");
  const std::uint32_t nodes = scenario.servers() + (workload ? workload->clients : 0);
  require(nodes <= kMostNodes,
          fmt::format(
              "expects at most {} servers and clients, got {}{}", kMostNodes, nodes,
              scenario.placement ? "; each ideal service is a server, so lower its `count`" : ""));
  std::vector<std::string_view> actions;
  for (const ProtocolAction& action : scenario.protocol->actions) actions.push_back(action.name);
  for (const std::string& name : scenario.exhaust.action_names) {
    if (std::ranges::count(actions, name) > 0) continue;
    throw CannotRun(fmt::format("exhaust.action_names: {} has no action '{}'; its actions are [{}]",
                                scenario.protocol->name, name, fmt::join(actions, ", ")));
  }
}

ExhaustBounds resolved_bounds(const Scenario& scenario) {
  ExhaustBounds bounds = scenario.exhaust;
  const bool is_reliable =
      std::ranges::count(scenario.protocol->weather_beyond_its_model, "network.loss") > 0;
  if (!bounds.losses) bounds.losses = bounds.synchronous || is_reliable ? 0 : ExhaustBounds::kAny;
  if (bounds.synchronous && bounds.losses == ExhaustBounds::kAny) {
    throw CannotRun("exhaust.losses: expected a number with `synchronous: true`, got `any`");
  }
  bounds.ordered = scenario.world.network.streams.has_value();
  if (bounds.ordered && bounds.duplicates != 0) {
    throw CannotRun("exhaust.duplicates: expected 0, because ordered links duplicate no messages");
  }
  if (bounds.duplicates == ExhaustBounds::kAny && bounds.losses != ExhaustBounds::kAny) {
    throw CannotRun("exhaust.duplicates: `any` requires `losses: any`; give a number instead");
  }
  return bounds;
}

/// A scenario that sets `disk.torn` asks for torn writes even outside the fault model.
bool tears_writes(const Scenario& scenario) {
  const Protocol& protocol = *scenario.protocol;
  return scenario.world.disk.torn.ppb > 0 ||
         (protocol.tolerates(faults::kTornWrite) &&
          std::ranges::count(protocol.weather_beyond_its_model, "disk.torn") == 0);
}

/// The scenario with an empty schedule, and without anything that depends on time.
Scenario without_timing(Scenario scenario, const Checks& checks) {
  scenario.exhaust = resolved_bounds(scenario);
  scenario.world = {.seed = scenario.world.seed};
  scenario.calm = {};
  scenario.progress = false;
  scenario.steady.reset();
  scenario.availability.reset();
  scenario.slo.clear();
  std::erase_if(scenario.properties, [](const auto& p) { return !is_timeless(p); });
  scenario.published.reset();
  scenario.expected_violations.clear();
  scenario.on_violation = OnViolation::kStop;
  if (scenario.checks) scenario.checks = checks.evaluated();
  set_schedule(scenario, {});
  return scenario;
}

std::vector<std::string> ignored_keys(const Scenario& scenario) {
  std::vector<std::string> keys;
  if (!scenario.chaos.empty() && !scenario.schedule) keys.emplace_back("chaos");
  if (scenario.adversary) keys.emplace_back("adversary");
  if (!scenario.extra_operations.empty()) keys.emplace_back("extra_operations");
  if (scenario.world.network.decisions) keys.emplace_back("decisions");
  if (scenario.world.fault_points.chance) keys.emplace_back("fault_points");
  return keys;
}

/// A misspelled name would silently keep a timer from firing.
void require_known_timers(const Run& booted) {
  std::set<std::string_view> known;
  for (NodeId n{1}; n.value <= booted.world().nodes(); ++n.value) {
    const ProcessBase* process = booted.world().process(n);
    for (std::size_t i = 0; process != nullptr && !process->handled(i).empty(); ++i) {
      if (!process->has_sender(i)) known.insert(process->handled(i));
    }
  }
  for (const std::string& name : booted.scenario().exhaust.timers) {
    if (known.contains(name)) continue;
    throw CannotRun(
        fmt::format("exhaust.timers: expected one of {}, got '{}'", fmt::join(known, ", "), name));
  }
}

/// Where the search begins: after the boots, and after the steps of the user's own schedule.
struct Start {
  std::shared_ptr<const Scenario> scenario;
  std::vector<ScheduleStep> given;

  Run run() const {
    Run run(scenario);
    run.finish_instant();
    for (std::size_t i = 0; i < given.size() && run.violations().empty(); ++i) {
      const auto choice = choice_for(run.world(), given[i]);
      if (!choice) {
        throw CannotRun(fmt::format("schedule[{}] cannot be taken: {}", i,
                                    text_of(given[i], run.world().names())));
      }
      run.take(*choice);
    }
    return run;
  }
  /// The given steps, of which a sync belongs to the step before it.
  std::vector<std::vector<ScheduleStep>> steps() const {
    std::vector<std::vector<ScheduleStep>> grouped(1);
    for (const ScheduleStep& step : given) {
      if (step.action != Stepper::Action::kSync) grouped.emplace_back();
      grouped.back().push_back(step);
    }
    return grouped;
  }
};

/// Describes the moves in the words of a scenario.
std::vector<std::vector<ScheduleStep>> steps_of(const Start& start, const Model& model,
                                                const std::vector<Move>& moves) {
  std::vector<std::vector<ScheduleStep>> steps = start.steps();
  Run run = model.booted();
  for (const Move move : moves) {
    const Stepper::Choice choice = model.choice_for(run, move);
    if (!move.joined) steps.emplace_back();
    steps.back().push_back(step_for(run.world(), choice, run.scenario().protocol->actions));
    run.take(choice);
  }
  return steps;
}

/// Searches under one symmetry. Throws Asymmetry.
void search_with(const Symmetry& symmetry, const Start& start, const Run& booted, Checks& checks,
                 const ExhaustLimits& limits, ExhaustResult& result) {
  const ExhaustBounds& bounds = booted.scenario().exhaust;
  Model model(booted, symmetry.renamings(), checks, result.tears_writes);
  Search search(model, bounds, limits);
  try {
    result.end = search.run();
  } catch (const ViolatingPath& path) {
    result.end = ExhaustEnd::kViolation;
    result.steps = steps_of(start, model, path.moves);
  }
  result.goals.clear();  // A search under another symmetry may have come before.
  for (std::size_t i = 0; i < model.goals().size(); ++i) {
    const std::string& name = booted.scenario().properties[i].name;
    if (const auto& moves = model.goals()[i])
      result.goals.push_back({name, steps_of(start, model, *moves)});
  }
  result.progress = search.progress();
  result.executed = model.executed();
  result.fingerprints = result.progress.states + model.fingerprints();
  result.interchangeable = symmetry.groups();
  result.renamings = symmetry.renamings().size();
  result.untaken_actions.clear();
  for (const ProtocolAction& action : booted.scenario().protocol->actions) {
    if (!search.activity().actions.contains(action.name))
      result.untaken_actions.emplace_back(action.name);
  }
  if (result.end != ExhaustEnd::kComplete) return;
  try {
    audit(model, bounds, search, limits.audits, [&] { return start.run(); });
    result.gaps = gaps_of(model, search.activity(), symmetry.groups());
  } catch (const ViolatingPath&) {
    Model::refuse_identity("only one of them leads to a violation");
  }
  result.audits = limits.audits;
}

void search_all(const Start& start, const Run& booted, Checks& checks, const ExhaustLimits& limits,
                ExhaustResult& result) {
  const bool are_alike = std::ranges::all_of(booted.scenario().groups, [](const NodeGroup& group) {
    return group.change == seedbed::detail::ServerVersion{};
  });
  // Identities cannot rename the servers in a call, or in the steps that were given.
  const bool can_rename = !booted.scenario().placement && start.given.empty();
  Symmetry symmetry = are_alike && can_rename && booted.scenario().exhaust.symmetry
                          ? Symmetry::of(booted)
                          : Symmetry(booted.world().nodes());
  for (;;) {
    try {
      return search_with(symmetry, start, booted, checks, limits, result);
    } catch (const Asymmetry& asymmetry) {
      symmetry.exclude(asymmetry.server);
    }
  }
}

/// A counterexample counts only if an ordinary run of its schedule fails.
void confirm(ExhaustResult& result) {
  std::vector<ScheduleStep> schedule;
  for (const auto& step : result.steps) schedule.insert(schedule.end(), step.begin(), step.end());
  const auto scenario = std::make_shared<Scenario>(*result.scenario);
  set_schedule(*scenario, std::move(schedule));
  std::erase_if(scenario->properties,
                [](const auto& p) { return p.is == temporal::Operator::kSometimes; });
  Run run(std::make_shared<const Scenario>(*scenario));
  run.to_end();
  const Result judged = judge(run);
  result.violation = judged.first_violation;
  result.scenario = scenario;
  if (!result.violation) return void(result.end = ExhaustEnd::kNotReproduced);
  scenario->expected_violations = {result.violation->check};
  for (const CheckResult& check : judged.checks) {
    if (check.verdict != Verdict::kFail || check.name == scenario->first_expected()) continue;
    scenario->expected_violations.push_back(check.name);
  }
}

}  // namespace

}  // namespace exhaustive

ExhaustResult exhaust(const Scenario& scenario, const ExhaustLimits& limits) {
  using namespace exhaustive;
  require_explorable(scenario);
  Checks checks(scenario);
  ExhaustResult result;
  result.scenario = std::make_shared<const Scenario>(without_timing(scenario, checks));
  result.ignored = ignored_keys(scenario);
  result.tears_writes = tears_writes(scenario);
  const Start start{result.scenario, scenario.schedule.value_or(std::vector<ScheduleStep>())};
  result.given_steps = start.steps().size() - 1;
  const Run booted = start.run();
  if (booted.violations().empty()) {
    require_known_timers(booted);
    require_independent_copies(result.scenario);
    checks.note_coverage(booted);
    search_all(start, booted, checks, limits, result);
  } else {
    result.end = ExhaustEnd::kViolation;
    result.steps = start.steps();
  }
  if (result.end == ExhaustEnd::kViolation) confirm(result);
  if (result.end != ExhaustEnd::kComplete || !result.gaps.empty()) {
    result.verdict = result.violation ? Verdict::kFail : Verdict::kUnknown;
  }
  for (const ExhaustResult::Goal& goal : result.goals) checks.note_goal(goal.name);
  checks.report(result);
  result.as_expected = result.violation
                           ? scenario.expects_violation_of(result.violation->check)
                           : result.verdict == Verdict::kPass && scenario.expects_pass();
  return result;
}

}  // namespace seedbed
