// seedbed sweep SCENARIO...: runs many seeds and groups the failures.
#include "tools/cli/commands/sweep_results.h"
#include "tools/cli/common/command.h"

namespace seedbed::cli {

namespace {

struct SweepCommandOptions : SweepOptions, ResultOptions {};

}  // namespace

static int sweep(const SweepCommandOptions& options) { return sweep_and_report(options, options); }

void add_sweep_command(CLI::App& app, int& exit_code) {
  auto [command, options] =
      add_command(app, "sweep", "Run many seeds and group the failures", sweep, exit_code);
  command->add_option("scenarios", options.files, "scenario files (YAML)")->required();
  add_changes(*command, options.scenario);
  command->add_option(
      "--seeds", options.seeds,
      "seed range A..B (default: 1..100, or unbounded with --budget or --until-failure)");
  add_stored_runs(*command, options, " (default: auto under those schedulers)");
  command->add_flag("--until-failure", options.until_failure, "stop at the first failing seed");
  command->add_flag("--until-tried", options.until_tried,
                    "with real servers, try each experiment of the swarm once, and then stop");
  command->add_flag(
      "--swarm", options.swarm,
      "also randomize faults, load, protocol parameters and cluster size for each seed");
  add_like(*command, options.scenario.like, options.swarm);
  add_experiment(*command, options.scenario, options.swarm);
  add_journal(*command, options);
  command
      ->add_option("--accept", options.accepted,
                   "list this failure, but do not let it fail or end the sweep; repeatable")
      ->type_name("FINGERPRINT")
      ->allow_extra_args(false)
      ->take_all();
  add_results(*command, options);
}

}  // namespace seedbed::cli
