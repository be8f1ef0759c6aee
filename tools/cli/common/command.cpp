#include "tools/cli/common/command.h"

#include <fmt/format.h>
#include <unistd.h>

#include <cstdio>
#include <exception>
#include <new>

#include "sim/explore/results/sqlite.h"
#include "sim/host/installed.h"
#include "sim/host/interrupts.h"
#include "sim/host/process.h"
#include "sim/protocol/protocol.h"
#include "tools/cli/common/build_id.h"
#include "tools/cli/text/screen.h"
#include "tools/cli/text/streams.h"
#include "tools/cli/text/syscall_logs.h"

namespace seedbed::cli {

namespace {

/// Writes what is still in the buffer: only then is it known whether there was room for all of it.
void finish_stdout() {
  if (std::fflush(result_stream()) != 0 || std::ferror(result_stream()) != 0) {
    throw LostResult(not_written("stdout"));
  }
}

}  // namespace

void add_plugins(CLI::App& command, std::vector<std::string>& plugins) {
  command.add_option("--plugin", plugins, "shared library with a protocol; repeatable")
      ->type_name("LIB")
      ->allow_extra_args(false)
      ->take_all();
}

void add_overrides(CLI::App& command, ScenarioOptions& options) {
  command
      .add_option("--set", options.settings,
                  "override a scenario key, such as network.loss=2%; repeatable")
      ->type_name("PATH=VALUE")
      ->allow_extra_args(false)
      ->take_all();
  command.add_option("--mutant", options.mutant, "mutant to run: a deliberate bug in the protocol");
  add_plugins(command, options.plugins);
}

void add_changes(CLI::App& command, ScenarioOptions& options) {
  add_overrides(command, options);
  command.add_option("--timeout", options.timeout,
                     "CPU time limit per run (default: 5min); 0s disables all time limits");
  command.add_option("--memory", options.memory,
                     "address space limit per process, such as 2GiB (default: the machine's memory "
                     "divided by the number of processes)");
  // A printed command repeats these limits, and a script may append its own to that command.
  for (const char* limit : {"--timeout", "--memory"}) command.get_option(limit)->take_last();
}

void Console::prepare(std::string_view stage) {
  const std::chrono::seconds patience(isatty(STDERR_FILENO) != 0 ? 1 : 10);
  if (std::chrono::steady_clock::now() - created_ > patience) note(stage);
}

void add_like(CLI::App& command, std::optional<std::uint64_t>& like, bool& swarm) {
  command
      .add_option("--like", like,
                  "in every run, use the settings that --swarm would choose for this seed; "
                  "implies --swarm")
      ->each([&swarm](const std::string&) { swarm = true; });
}

void add_experiment(CLI::App& command, ScenarioOptions& options, bool& swarm) {
  command
      .add_option("--experiment", options.experiments,
                  "with real servers, inject and audit these faults instead of the seed's own; "
                  "repeatable; implies --swarm")
      ->type_name("STEPS")
      ->allow_extra_args(false)
      ->take_all()
      ->each([&swarm](const std::string&) { swarm = true; });
}

void add_journal(CLI::App& command, SweepOptions& options) {
  command
      .add_option("--journal", options.journals,
                  "with real servers, go on with the experiments that this earlier sweep has left, "
                  "even if the programs have changed; repeatable")
      ->type_name("FILE.db")
      ->allow_extra_args(false)
      ->take_all();
}

void add_scenario(CLI::App& command, ScenarioOptions& options, bool with_seed) {
  command.add_option("scenario", options.file, "scenario file (YAML)")->required();
  if (with_seed) {
    command.add_option("--seed", options.seed, "random seed (default: the scenario's seed)");
  }
  command.add_flag(
      "--swarm", options.swarm,
      "also randomize faults, load, protocol parameters and cluster size, based on the seed");
  add_like(command, options.like, options.swarm);
  command.add_option("--pilot", options.pilot,
                     "with --swarm, use the stored pilot run that a sweep has named");
  add_experiment(command, options, options.swarm);
  add_changes(command, options);
}

void add_stored_runs(CLI::App& command, SweepOptions& options, const std::string& of_shards) {
  options.sources = build_id().sources;
  command.add_option("--jobs,-j", options.jobs, kJobsHelp)->check(CLI::Range(1U, 4096U));
  command.add_option("--budget", options.budget, "wall-clock time limit, such as 60s");
  command.add_option("--shard", options.shard,
                     "shard of the seeds to run, such as 2/8 (numbered from 1); auto reads it from "
                     "Slurm or Kubernetes" +
                         of_shards);
  command
      .add_option("--shards", options.shards,
                  "total number of shards, if the scheduler provides only the index")
      ->check(CLI::Range(std::uint64_t{1}, kMostSeed));
  command.add_option("--out", options.out, "SQLite database to store the results in")
      ->type_name("FILE.db");
  command.add_flag("--resume", options.resume, "skip the runs that have finished in --out");
}

void add_results(CLI::App& command, ResultOptions& options) {
  command.add_flag("--json", options.json, kJsonHelp);
  command.add_flag("-v,--verbose", options.verbose, kVerboseHelp);
  command.add_option("--junit", options.junit, "write the results as JUnit XML")->type_name("FILE");
  command
      .add_option("--summary", options.summary,
                  "write a Markdown summary (also written to $GITHUB_STEP_SUMMARY, if that is set)")
      ->type_name("FILE");
  command
      .add_option("--report", options.report,
                  "write an HTML report with the shortest failing run for each fingerprint")
      ->type_name("FILE");
}

void Console::note(std::string_view text) { print_wrapped(stderr, fmt::format("{}\n", text)); }

void Console::begin(std::optional<std::uint64_t> total, std::uint64_t done,
                    std::optional<std::chrono::nanoseconds> budget) {
  progress_.emplace(total, done, budget);
  heed_interrupts();
}

std::shared_ptr<const Scenario> load(const ScenarioOptions& options,
                                     std::vector<std::string>* drawn) {
  Console console;
  return load_scenario(options, console, drawn);
}

void open_logs(Outputs& outputs, const std::string& folder, const Scenario& scenario) {
  if (!outputs.open("--logs", folder, FileKind::kFolder)) return;
  for (const std::string& log : node_files(scenario, folder, ".log")) {
    outputs.open("--logs", log, FileKind::kNodeLog);
  }
}

Outcome run_within_limits(const ScenarioOptions& options,
                          const std::function<int(Workplace& place, bool repeated)>& body) {
  return run_repeating(limits_of(options, 1), [&](Workplace& place, bool repeated) {
    return exit_code_of([&] { return body(place, repeated); });
  });
}

int exit_code_of(const std::function<int()>& body) {
  try {
    const int code = body();
    finish_stdout();
    return code;
  } catch (const BadInput& e) {
    print_wrapped(stderr, std::string(e.what()) + '\n');
    return kBadInput;
  } catch (const CannotRun& e) {
    print_wrapped(stderr, fmt::format("{}\nhelp:   {}\n", e.what(),
                                      host::manual_page("troubleshooting.md")));
    return kBadInput;
  } catch (const StoreWriteError& e) {
    print_wrapped(stderr, std::string(e.what()) + '\n');
    return kOurFault;
  } catch (const RunAborted& e) {
    print_wrapped(stderr, std::string(e.what()) + '\n');
    return kNotAsExpected;
  } catch (const StoreError& e) {
    print_wrapped(stderr, std::string(e.what()) + '\n');
    return kBadInput;
  } catch (const NotDeterministic& e) {
    print_diagnostic("{}\n", e.what());
    return kNotAsExpected;
  } catch (const LostResult& e) {
    print_diagnostic("{}\n", e.what());
    return kOurFault;
  } catch (const std::bad_alloc&) {
    write_diagnostic("out of memory: the command needs more than this process can get\n");
    return kUndecided;
  } catch (const std::exception& e) {
    if (std::ferror(result_stream()) != 0) {  // fmt::print says so
      print_diagnostic("{}\n", not_written("stdout"));
      return kOurFault;
    }
    print_diagnostic(
        "internal error in Seedbed: {}\nPlease report this bug and include the command that "
        "you ran.\n",
        e.what());
    return kOurFault;
  }
}

}  // namespace seedbed::cli
