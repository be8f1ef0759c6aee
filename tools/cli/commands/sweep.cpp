// seedbed sweep SCENARIO...: runs many seeds and groups the failures.
#include "sim/host/drivers/sweep.h"
#include "sim/host/interrupts.h"
#include "tools/cli/commands/sweep_results.h"
#include "tools/cli/common/command.h"

namespace seedbed::cli {

namespace {

struct SweepCommandOptions : SweepOptions, ResultOptions {};

}  // namespace

static int sweep(const SweepCommandOptions& options) {
  Console console;
  ResultFiles files;
  auto [store, summary, completed] = run_sweep(options, console, [&](const SweepHeader& header) {
    Outputs outputs(inputs_of(header.scenarios, header.plugins));
    outputs.open("--out", options.out, FileKind::kDatabase);
    files = open_results(outputs, options);
  });
  SweepReport report{&store.header(), &summary, options.scenario.plugins, options.out};
  report.total = completed.total;
  report.bounded = store.header().seeds.last != kMostSeed;
  report.wall_s = completed.wall_s;
  report.here = completed.here;
  report.interrupted = interrupted();
  report.budgeted = !options.budget.empty();
  report.gaps = store.exercised().gaps();
  return write_results(options, files, report, store);
}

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
  command->add_flag(
      "--swarm", options.swarm,
      "also randomize faults, load, protocol parameters and cluster size for each seed");
  add_like(*command, options.scenario.like, options.swarm);
  add_results(*command, options);
}

}  // namespace seedbed::cli
