// seedbed why SCENARIO --seed N: shrinks a failing run and prints its causal trace.
#include <fmt/format.h>

#include "sim/explore/why/record.h"
#include "sim/explore/why/why.h"
#include "sim/host/drivers/shrink_driver.h"
#include "sim/host/limits.h"
#include "sim/programs/tracer/turn_cache.h"
#include "sim/run/doubt.h"
#include "sim/workload/workload.h"
#include "tools/cli/commands/reproductions.h"
#include "tools/cli/commands/why_faults.h"
#include "tools/cli/common/command.h"
#include "tools/cli/text/changed_parameters.h"
#include "tools/cli/text/streams.h"
#include "tools/cli/text/terminal.h"
#include "tools/cli/text/why_text.h"

namespace seedbed::cli {

namespace {

struct WhyOptions {
  ScenarioOptions scenario;
  std::string check;                   // "": what was violated first
  std::optional<std::uint64_t> event;  // instead of a violation
  std::optional<bool> shrink;          // By default, only a long run is shrunk.
  std::optional<std::string> budget;
  std::size_t runs = 20;
  unsigned jobs = 0;
  bool json = false;
};

Violation wanted_violation(const Result& result, const std::string& check) {
  if (const auto found = detail::violation_or_doubt(result, check)) return *found;
  std::string failed;
  for (const CheckResult& c : result.checks) {
    if (c.violations.empty()) continue;
    failed += (failed.empty() ? "" : ", ") + c.name;
  }
  const std::string found = failed.empty() ? "no check failed" : "the failed checks are: " + failed;
  throw BadInput(check.empty() ? fmt::format("seed {}: {}; use --event N to explain any event",
                                             result.seed, found)
                               : fmt::format("--check {}: {}", shown(check), found));
}

/// Whether shrinking is likely to pay. It cannot help if the scenario already lists its operations
/// or steps, or if the failure is an overload. A check that reached its limit is slow in each run.
bool is_worth_shrinking(const Scenario& scenario, const RunRow& failure) {
  constexpr std::uint64_t kFewEvents = 300;
  if (failure.ending == Ending::kUnknown || failure.details.is_overload) return false;
  if (failure.check == kSloCheck) return false;  // Fewer operations have other percentiles.
  if (scenario.schedule || failure.events <= kFewEvents) return false;
  if (!scenario.workload) return true;
  return scenario.workload->listed.empty() &&
         !(scenario.workload->kind->asks_once && failure.check == "recovery");
}

/// The run to explain, and how it was shrunk if it was.
struct RunToExplain {
  std::shared_ptr<const Scenario> scenario;
  std::string shrunk;
};

RunToExplain shrink_first(const WhyOptions& options,
                          const std::shared_ptr<const Scenario>& scenario) {
  ShrinkBudget budget{.events = kEventsOfModels / 4};
  if (options.budget) budget.time = duration_of(*options.budget, "--budget");
  // Scripts rely on the event numbers in the JSON being those of the run that they asked for,
  // and each run of a real program takes seconds.
  const bool by_default = !options.json && !options.event && options.check.empty() &&
                          !scenario->protocol->real_programs;
  if (!options.shrink.value_or(by_default)) return {scenario, ""};
  const Pool pool{jobs_of(options.jobs), limits_of(options.scenario, jobs_of(options.jobs))};
  const RunRow failure = outcome_of(scenario, pool);
  if (!can_be_written_down(failure)) return {scenario, ""};
  if (!options.shrink && !is_worth_shrinking(*scenario, failure)) return {scenario, ""};
  const ScenarioSource source(requiring_strikes(options.scenario));
  const std::uint64_t seed = scenario->world.seed;
  std::vector<Setting> drawn;
  if (options.scenario.swarm) drawn = source.swarm(*source.read(), seed).draw.settings;
  const Shrunk shrunk = shrink_failure({options.scenario.file, source.tree(drawn), seed, nullptr},
                                       failure, pool, budget);
  if (shrunk.failure.fingerprint != failure.fingerprint || shrunk.failure.events >= failure.events)
    return {scenario, ""};
  const ReproductionSize size = size_of(shrunk.found);
  return {scenario_of(shrunk.found),
          fmt::format("Shrunk from {} to {}, with {} and {}{}.", grouped(failure.events),
                      count_of(shrunk.failure.events, "event"),
                      count_of(size.operations, "operation"), count_of(size.faults, "fault"),
                      shrunk.cut_short ? "; `shrink` or --budget may shrink it further" : "")};
}

/// Shrinking may have restored some of the parameters that the swarm has set.
std::string remaining_parameters(const ScenarioOptions& options, const Scenario& explained) {
  if (!options.swarm) return "";
  const auto written = ScenarioSource(options).read();
  std::string settings;
  for (std::size_t i = 0; i < explained.parameters.size(); ++i) {
    if (explained.parameters[i] == written->parameters.at(i)) continue;
    const Parameter& parameter = explained.protocol->parameters[i];
    settings +=
        fmt::format("with.{}={}\n", parameter.name, to_text(parameter, explained.parameters[i]));
  }
  return changed_parameters(settings);
}

int print_why(const WhyOptions& options, Run& simulation, const std::string& command,
              const std::string& shrunk) {
  const auto scenario = initial_scenario(simulation);
  const bool has_ended = !options.event && breakdown_of(simulation) == nullptr;
  if (const Result result = has_ended ? judge(simulation) : Result{}; !result.servers.empty()) {
    const Violation violation = wanted_violation(result, options.check);
    print_needed_faults(simulation, violation, command, options.json, options.runs);
    if (!options.json && shrunk.empty())
      fmt::print(result_stream(), "debug:  {}\n",
                 repeat_command(options.scenario, result.seed, "debug"));
    return kAsExpected;
  }
  WhyStory story{.run = simulation, .command = command, .shrunk = shrunk};
  if (options.event) {
    if (*options.event == 0 || *options.event > simulation.world().events()) {
      throw BadInput(fmt::format("--event: expected an event number from 1 to {}",
                                 simulation.world().events()));
    }
    story.found = seedbed::why(scenario, *options.event);
  } else {
    story.violation = wanted_violation(judge(simulation), options.check);
    // Replays of a run that crashed or exceeded a limit would only do so again.
    const bool replays = breakdown_of(simulation) == nullptr && !story.violation->is_doubt;
    story.found = seedbed::why(scenario, *story.violation, replays ? WhyBudget{} : WhyBudget{0, 0});
    if (const std::string set = remaining_parameters(options.scenario, *scenario); !set.empty())
      story.found.summary.push_back(fmt::format("In this run, {}.", set));
  }
  fmt::print(result_stream(), "{}", options.json ? why_json(story) : why_text(story));
  return kAsExpected;
}

}  // namespace

static int why(const WhyOptions& options) {
  const auto scenario = load(requiring_strikes(options.scenario));
  const RunToExplain run = shrink_first(options, scenario);
  const std::uint64_t seed = scenario->world.seed;
  const std::string command =
      run.shrunk.empty() ? repeat_command(options.scenario, seed)
                         : repeat_command(options.scenario, seed, "shrink") + " -o small.yaml";
  return exit_code_or_throw(run_within_limits(options.scenario, [&](Workplace& place, bool) {
    tracer::TurnCache turns;  // The story repeats the run.
    Run& simulation = place.begin(run.scenario);
    simulation.to_end();
    const auto death = death_at_teardown(limits_of(options.scenario, 1), place);
    if (death && !options.event && !judge(simulation).first_violation)
      throw RunAborted(fmt::format("{}: {}", name_of(death->ending), death->message));
    return print_why(options, simulation, command, run.shrunk);
  }));
}

void add_why_command(CLI::App& app, int& exit_code) {
  auto [command, options] = add_command(
      app, "why", "Shrink a failing run and explain what led to the violation", why, exit_code);
  add_scenario(*command, options.scenario, true);
  CLI::Option* check = command->add_option("--check", options.check,
                                           "check to explain (default: the first one violated)");
  CLI::Option* event =
      command->add_option("--event", options.event, "event number to explain instead")
          ->excludes(check);
  command
      ->add_flag_callback(
          "--shrink", [shrink = &options.shrink] { *shrink = true; },
          "shrink first, even with --json, a short run or real programs")
      ->excludes(check)
      ->excludes(event);
  command
      ->add_flag_callback(
          "--no-shrink", [shrink = &options.shrink] { *shrink = false; },
          "explain the run as it is")
      ->excludes("--shrink");
  command->add_option("--budget", options.budget,
                      "time limit for shrinking (default: a quarter of the runs of `shrink`)");
  command
      ->add_option("--runs", options.runs, "with real servers: number of replays with fewer faults")
      ->capture_default_str();
  command->add_option("--jobs,-j", options.jobs, kJobsHelp)->check(CLI::Range(1U, 4096U));
  command->add_flag("--json", options.json, kJsonHelp);
}

}  // namespace seedbed::cli
