// seedbed why SCENARIO --seed N: prints the causal trace of a failure.
#include <fmt/format.h>

#include "sim/explore/why/why.h"
#include "sim/host/limits.h"
#include "sim/run/result.h"
#include "tools/cli/commands/command.h"
#include "tools/cli/commands/why_faults.h"
#include "tools/cli/text/terminal.h"
#include "tools/cli/text/why_text.h"

namespace seedbed::cli {

namespace {

struct WhyOptions {
  ScenarioOptions scenario;
  std::string check;                   // "": what was violated first
  std::optional<std::uint64_t> event;  // instead of a violation
  bool json = false;
};

/// Returns the first violation of `check`, or the first of any check if it is empty.
Violation wanted_violation(const Result& result, const std::string& check) {
  std::string failed;
  for (const CheckResult& c : result.checks) {
    if (c.violations.empty()) continue;
    if (c.name == check) return c.violations.front();
    failed += (failed.empty() ? "" : ", ") + c.name;
  }
  if (check.empty() && result.first_violation) return *result.first_violation;
  const std::string found = failed.empty() ? "no check failed" : "the failed checks are: " + failed;
  throw BadInput(check.empty() ? fmt::format("seed {}: {}; use --event N to explain any event",
                                             result.seed, found)
                               : fmt::format("--check {}: {}", shown(check), found));
}

int print_why(const WhyOptions& options, Run& simulation) {
  simulation.to_end();
  const auto scenario = std::make_shared<const Scenario>(simulation.scenario());
  const std::string again = repeat_command(options.scenario, scenario->world.seed);
  const bool has_servers = scenario->protocol->network_servers != nullptr;
  if (has_servers && !options.event && breakdown_of(simulation) == nullptr) {
    const Violation violation = wanted_violation(judge(simulation), options.check);
    print_needed_faults(simulation, violation, again, options.json);
    return kAsExpected;
  }
  WhyStory story{.run = simulation, .command = again};
  if (options.event) {
    if (*options.event == 0 || *options.event > simulation.world().events()) {
      throw BadInput(fmt::format("--event: expected an event number from 1 to {}",
                                 simulation.world().events()));
    }
    story.found = seedbed::why(scenario, *options.event);
  } else {
    story.violation = wanted_violation(judge(simulation), options.check);
    // Replays of a run that crashed or exceeded a limit would only do so again.
    const bool broke_down = breakdown_of(simulation) != nullptr;
    story.found =
        seedbed::why(scenario, *story.violation, broke_down ? WhyBudget{0, 0} : WhyBudget{});
  }
  fmt::print("{}", options.json ? why_json(story) : why_text(story));
  return kAsExpected;
}

}  // namespace

static int why(const WhyOptions& options) {
  const auto scenario = load(options.scenario);
  return exit_code_or_throw(run_within_limits(options.scenario, [&](Workplace& place, bool) {
    return print_why(options, place.begin(scenario));
  }));
}

void add_why_command(CLI::App& app, int& exit_code) {
  auto [command, options] = add_command(
      app, "why", "Show the causal trace of a failure and its critical event", why, exit_code);
  add_scenario(*command, options.scenario, true);
  CLI::Option* check = command->add_option("--check", options.check,
                                           "check to explain (default: the first one violated)");
  command->add_option("--event", options.event, "event number to explain instead")->excludes(check);
  command->add_flag("--json", options.json, kJsonHelp);
}

}  // namespace seedbed::cli
