// seedbed run SCENARIO: one run, judged.
#include <fmt/format.h>

#include <algorithm>
#include <chrono>
#include <cstdio>
#include <ctime>
#include <memory>
#include <nlohmann/json.hpp>
#include <optional>

#include "sim/base/list_text.h"
#include "sim/explore/requested_experiments.h"
#include "sim/explore/runtime_search.h"
#include "sim/explore/why/record.h"
#include "sim/explore/why/why.h"
#include "sim/host/limits.h"
#include "sim/host/process.h"
#include "sim/host/run_costs.h"
#include "sim/host/seed_list.h"
#include "sim/host/tiny_runs.h"
#include "sim/programs/tracer/turn_cache.h"
#include "sim/report/result_json.h"
#include "sim/report/run_page.h"
#include "sim/run/evaluation/lookups.h"
#include "sim/run/result.h"
#include "sim/run/run.h"
#include "tools/cli/common/command.h"
#include "tools/cli/run/diff_passes.h"
#include "tools/cli/run/run_streams.h"
#include "tools/cli/run/verdict_screen.h"
#include "tools/cli/text/streams.h"
#include "tools/cli/text/syscall_logs.h"
#include "tools/cli/text/terminal.h"

namespace seedbed::cli {

namespace {

Output open_syscalls(Outputs& outputs, const std::string& folder, const Scenario& scenario) {
  if (folder.empty()) return {};
  require_programs(scenario, "--syscalls", "nodes make no system calls");
  Output opened = outputs.open("--syscalls", folder, FileKind::kFolder);
  for (const std::string& file : node_files(scenario, folder, SyscallLogs::kExtension)) {
    outputs.open("--syscalls", file, FileKind::kNodeLog);
  }
  return opened;
}

RunFiles open_run_files(Outputs& outputs, const RunOptions& options, const Scenario& scenario) {
  if (outputs.open("--data", options.data.directory, FileKind::kEmptyFolder)) {
    const NodeNames names = scenario.node_names();
    for (NodeId n{1}; n.value <= scenario.servers(); ++n.value) {
      outputs.open("--data", options.data.directory + '/' + names(n), FileKind::kNew);
    }
  }
  open_logs(outputs, options.logs.directory, scenario);
  return {outputs.open("--history", options.history, FileKind::kHistory),
          options.spans.empty() ? outputs.open("--trace", options.trace, FileKind::kTrace)
                                : outputs.open("--spans", options.spans, FileKind::kTrace),
          outputs.open("--report", options.report, FileKind::kReport),
          open_syscalls(outputs, options.syscalls, scenario)};
}

/// Runs the same again in a fresh process, which must find the same digest.
void verify_digest(const RunOptions& options, const Result& result) {
  const std::string again = replay_in_fresh_process(options.scenario, result.seed).digest;
  const std::string here = fmt::format("{:016x}", result.digest);
  if (again == here) return;
  throw NotDeterministic(
      fmt::format("seed {}: digest {} in this process, but {} in a fresh one; seedbed verify finds "
                  "the first event that differs",
                  result.seed, here, again));
}

int exit_code_of(const Result& result) {
  if (result.as_expected) return kAsExpected;
  return result.verdict == Verdict::kUnknown ? kUndecided : kNotAsExpected;
}

/// A run that broke down, or whose protocol threw something, has no end.
int print_digest(const Run& run, const RunOptions& options) {
  if (options.trace != "-") fmt::print(result_stream(), "{:016x}\n", run.world().digest());
  const auto& violations = run.violations();
  const bool threw = !violations.empty() && violations.back().shape.starts_with("threw ");
  if (!threw && breakdown_of(run) == nullptr) return kAsExpected;
  print_diagnostic("{}\n", breakdown_text(violations.back()));
  return kNotAsExpected;
}

/// Of a run that ended its process in no particular event.
int tell_death(const RunOptions& options, const LoadedRun& loaded, const Death& death) {
  const std::string message = death_text(death);
  if (options.digest_only) throw RunAborted(fmt::format("{}: {}", name_of(death.ending), message));
  if (options.json) {
    const nlohmann::ordered_json json{{"scenario", loaded.scenario->name},
                                      {"seed", loaded.scenario->world.seed},
                                      {"verdict", "fail"},
                                      {"as_expected", false},
                                      {name_of(death.ending), message}};
    fmt::print(result_stream(), "{}\n",
               json.dump(2, ' ', false, nlohmann::json::error_handler_t::replace));
  } else {
    fmt::print(result_stream(), "{}  {}: {}\n", styled(Verdict::kFail, "FAIL"),
               name_of(death.ending), message);
  }
  if (!options.json && !options.quiet) {
    const std::uint64_t seed = loaded.scenario->world.seed;
    fmt::print(result_stream(), "replay: {}\n", repeat_command(options.scenario, seed));
    if (death.ending == Ending::kCrash)
      fmt::print(result_stream(), "debug:  {}\n", debug_command(options.scenario, seed, 0));
  }
  for (const Output& file : {loaded.files.history, loaded.files.report}) {
    if (file)
      print_diagnostic("note: {} is not written, because the run has no end\n", file.path());
  }
  return kNotAsExpected;
}

void require_teardown(const ScenarioOptions& options, Workplace& place, std::string_view whose) {
  if (const auto death = death_at_teardown(limits_of(options, 1), place))
    throw RunAborted(fmt::format("{}{}: {}", whose, name_of(death->ending), death->message));
}

/// Repeats the seeds of --after as a sweep runs them.
void run_earlier_seeds(const ScenarioOptions& options, const Scenario& own, Workplace& place) {
  std::optional<ScenarioSource> source;
  const auto written = options.swarm ? source.emplace(options).read() : nullptr;
  const auto run_seed = [&](std::uint64_t seed) {
    const auto scenario =
        source ? source->swarm(*written, seed).scenario : std::make_shared<Scenario>(own);
    scenario->world.seed = seed;
    Run& run = place.begin(scenario);
    run.to_end();
    require_teardown(options, place, fmt::format("the earlier seed {}: ", seed));
    return row_of({seed, 0}, judge(run));
  };
  const SeedList seeds(options.after);
  for (const auto& [first, last] : seeds.ranges()) {
    for (std::uint64_t i = 0; i <= last - first; ++i, begin_next_run()) {
      if (!source || options.like) run_seed(first + i);
      else run_with_tiny_worlds(*written, source->pinned(), first + i, place, run_seed);
    }
  }
}

/// The process that has died has printed all of the trace. A crash belongs to it, but a limit does
/// not, because it depends on the host.
int finish_trace(const RunOptions& options, Run& run) {
  if (!options.around) return kUndecided;
  run.to_end();
  const Violation* const end = breakdown_of(run);
  if (end == nullptr) return kUndecided;
  if (end->check != name_of(Ending::kCrash))
    return print_diagnostic("{}\n", breakdown_text(*end)), kUndecided;
  fmt::print(result_stream(), "{}\n", breakdown_text(*end));
  return kAsExpected;
}

/// How one process runs the scenario.
struct Attempt {
  bool is_repeated = false;  // The run has ended another process, and now stops before that.
  /// It has more time, for its streams. Its verdict counts only if the run did not need that.
  bool is_generous = false;
  bool lacks_streams = false;  // An earlier process could not finish them.
};
/// A generous attempt returns these in place of an exit code.
enum { kSlowStreams = 100, kUnfinishedStreams };

/// Prints the verdict, and then writes the other outputs. If one fails, the others still follow.
void report(const RunOptions& options, const LoadedRun& loaded, Run& run, const Result& result,
            const RunCosts& costs, const Streamed& streamed, const Attempt& attempt,
            const std::function<std::string()>& page) {
  const PostponedSigpipe postponed;
  std::string errors = streamed.errors;
  const auto write = [&](const char* name, const std::function<void()>& output) {
    begin_output(name);
    try {
      output();
      if (std::fflush(result_stream()) != 0) throw LostResult(not_written("stdout"));
    } catch (const std::system_error& e) {
      errors += fmt::format("{}: write failed: {}\n", name, e.code().message());
    } catch (const std::runtime_error& e) {
      errors += fmt::format("{}\n", e.what());
    }
  };
  write("stdout", [&] {
    print_verdict(options, loaded, run, result, costs, streamed.cores, attempt.is_repeated);
  });
  const RunFiles& files = loaded.files;
  if (files.history) write("--history", [&] { files.history.write(recorded_history(run)); });
  if (files.report) write("--report", [&] { files.report.write(page()); });
  if (!errors.empty()) throw LostResult(errors.substr(0, errors.size() - 1));
  if (!attempt.lacks_streams || breakdown_of(run) != nullptr) return;
  files.trace.discard();
  throw LostResult(
      "the trace, the spans or the logs are not written: with them, the run crashes or exceeds a "
      "limit");
}

int run_here(const RunOptions& options, const LoadedRun& loaded, Workplace& place,
             const Attempt& attempt) {
  const auto& [scenario, drawn, files] = loaded;
  const Time from = time_of(options.from, "--from", Time{});
  const Time until = time_of(options.until, "--until", Time::never());
  if (from >= until) throw BadInput("--until: must be later than --from");
  if (!options.scenario.after.empty()) run_earlier_seeds(options.scenario, *scenario, place);
  // A report repeats the run several times.
  std::optional<tracer::TurnCache> turns;
  if (files.report) turns.emplace();
  RunCosts costs;
  const std::clock_t began = std::clock();
  Run& simulation = place.begin(scenario);
  if (options.state_after) return print_states_after(simulation, *options.state_after), kAsExpected;
  if (options.line_hashes || options.around) {
    if (attempt.is_repeated) return finish_trace(options, simulation);
    options.around ? print_trace_around(simulation, *options.around)
                   : print_line_hashes(simulation);
    return kAsExpected;
  }
  const std::vector<NodeId> nodes = nodes_of(options.nodes, simulation);
  const std::vector<std::string>& experiments = options.scenario.experiments;
  const auto watch = experiments.empty()
                         ? nullptr
                         : detail::runtime_search(*scenario).watch(simulation, experiments);
  const Streamed streamed = run_streaming(options, files, simulation, costs, attempt.is_repeated);
  if (options.digest_only) {
    if (const std::string& all = streamed.errors; !all.empty())
      throw LostResult(all.substr(0, all.size() - 1));
    if (simulation.violations().empty()) require_teardown(options.scenario, place, "");
    return print_digest(simulation, options);
  }
  const auto judging = std::chrono::steady_clock::now();
  Result result = judge(simulation);
  if (watch) detail::require_strikes(watch->records(result), result);
  costs.check_wall_s =
      std::chrono::duration<double>(std::chrono::steady_clock::now() - judging).count();
  const WorkerLimits limits = limits_of(options.scenario, 1);
  if (attempt.is_generous) {
    if (attempt.is_repeated) return kUnfinishedStreams;
    const std::chrono::duration<double> used(static_cast<double>(std::clock() - began) /
                                             CLOCKS_PER_SEC);
    const bool is_slow = limits.timeout.count() != 0 && used >= limits.timeout;
    if (is_slow) return streamed.errors.empty() ? kSlowStreams : kUnfinishedStreams;
  }
  if (!result.first_violation) {  // Otherwise that comes first.
    if (const auto death = death_at_teardown(limits, place))
      return tell_death(options, loaded, *death);
  }
  // Where a limit stops a run differs from one process to the next.
  const auto& ended = simulation.scenario().breakdown;
  if (options.verify && (!ended || ended->check == name_of(Ending::kCrash))) {
    verify_digest(options, result);
    for (std::string& note : result.notes) {
      if (note == kReplaysExactly) note = "exact replay verified by a second run";
    }
  }
  const bool broke_down = attempt.is_repeated || breakdown_of(simulation) != nullptr;
  report(options, loaded, simulation, result, costs, streamed, attempt, [&] {
    return run_page({initial_scenario(simulation), simulation, result,
                     result_json(simulation, result, costs, drawn),
                     repeat_command(options.scenario, result.seed), options.scenario.file, from,
                     until, nodes, broke_down ? WhyBudget{0, 0} : WhyBudget{}});
  });
  return exit_code_of(result);
}

/// Returns the exit code of a process that has its verdict or has died of the run.
int conclude(const RunOptions& options, const LoadedRun& loaded, const Outcome& outcome) {
  if (outcome.exit_code) return *outcome.exit_code;
  const Death& death = outcome.death;
  if (death.output == nullptr) return tell_death(options, loaded, death);
  throw LostResult(
      fmt::format("{}: not written: {}", death.output,
                  death.ending == Ending::kTimeout
                      ? fmt::format("exceeded {} times the time limit", kOutputTimeFactor)
                      : death.message));
}

/// Streams slow a run down, and may even crash it. If that might matter, a run without them
/// decides.
int run_limited(const RunOptions& options, const LoadedRun& loaded) {
  const auto run_with = [&](const RunOptions& these, Attempt attempt) {
    WorkerLimits limits = limits_of(options.scenario, 1);
    if (attempt.is_generous) limits.timeout *= kOutputTimeFactor;
    return run_repeating(limits, [&](Workplace& place, bool repeated) {
      attempt.is_repeated = repeated;
      return cli::exit_code_of([&] { return run_here(these, loaded, place, attempt); });
    });
  };
  if (!has_streams(options) || options.digest_only)
    return conclude(options, loaded, run_with(options, {}));
  const Outcome first = run_with(options, {.is_generous = true});
  if (first.exit_code ? *first.exit_code < kSlowStreams : first.death.output != nullptr)
    return conclude(options, loaded, first);
  const Attempt plain = {.lacks_streams = first.exit_code != kSlowStreams};
  const Output& trace = loaded.files.trace;
  if (!first.exit_code && trace.is_file()) {
    trace.discard();
    print_diagnostic("note: {} is not written, because its run has no end\n", trace.path());
  }
  return conclude(options, loaded, run_with(without_streams(options), plain));
}

int run_loaded(const RunOptions& options, LoadedRun loaded) {
  const auto run_it = [&] {
    if (!options.in_process && !options.break_at) return run_limited(options, loaded);
    Workplace place;
    return run_here(options, loaded, place, {});
  };
  // A debugger stops the run, and its user then reads the trace so far.
  if (options.break_at) return cli::exit_code_of(run_it);
  return Output(loaded.files.trace).replace_with([&](const Output& draft) {
    loaded.files.trace = draft;
    return cli::exit_code_of(run_it);
  });
}

}  // namespace

static int run(const RunOptions& options) {
  // A cached disk would hide an installation that is not deterministic.
  if (options.verify || options.digest_only) setenv("SEEDBED_REINSTALL", "1", 1);
  LoadedRun loaded;
  loaded.scenario = load(options.scenario, &loaded.drawn);
  Console console;
  host::note_warnings(*loaded.scenario, console);
  Outputs outputs(inputs_of(*loaded.scenario));
  loaded.files = open_run_files(outputs, options, *loaded.scenario);
  return outputs.keep_on_bad_input([&] { return run_loaded(options, loaded); });
}

static void add_log_options(CLI::App& command, RunOptions& options) {
  command
      .add_option("--logs", options.logs.directory,
                  "write the standard error of each real program to DIR/n1.log, DIR/n2.log, ...")
      ->type_name("DIR");
  command
      .add_option("--syscalls", options.syscalls,
                  "write the system calls of each real program to DIR/n1.syscalls, ...")
      ->type_name("DIR");
  command.add_flag("--log-stderr", options.logs.errors, kLogStderrHelp);
  command.add_flag("--log-net-send", options.logs.sent, kLogSendHelp);
  command.add_flag("--log-net-recv", options.logs.received, kLogReceiveHelp);
}

/// Gives the options in a comma-separated list a section of their own in the help.
static void group_options(CLI::App& command, const char* title, std::string_view names) {
  for (const std::string_view name : split_list(names)) {
    command.get_option(std::string(name))->group(title);
  }
}

void add_run_command(CLI::App& app, int& exit_code) {
  auto [command, options] =
      add_command(app, "run", "Run a scenario once and check the result", run, exit_code);
  add_scenario(*command, options.scenario, true);
  command->add_flag("--verify", options.verify,
                    "repeat the run in a fresh process and compare the digests");
  command->add_flag("--json", options.json, kJsonHelp);
  command->add_flag("--quiet", options.quiet, "print only the verdict");
  command->add_flag("-v,--verbose", options.verbose, kVerboseHelp);
  command->add_option("--history", options.history,
                      "write the client history to this file, in Jepsen's EDN format");
  CLI::Option* data =
      command
          ->add_option("--data", options.data.directory,
                       "copy the data folder of each real program to DIR/n1, DIR/n2, ...")
          ->type_name("DIR");
  command
      ->add_option("--data-at", options.data.at,
                   "with --data: time of the copies, such as 12s (default: the end of the run)")
      ->needs(data);
  CLI::Option* trace =
      command->add_option("--trace", options.trace,
                          "write every event and message to this file as text ('-' for stdout)");
  CLI::Option* spans =
      command->add_option("--spans", options.spans,
                          "write a distributed trace of each operation to this file, as "
                          "OpenTelemetry (OTLP) JSON for tools such as Jaeger ('-' for stdout)");
  spans->excludes(trace);
  command->add_option("--sampled", options.sampled, "fraction of traces that --spans writes")
      ->needs(spans)
      ->capture_default_str();
  CLI::Option* report =
      command
          ->add_option("--report", options.report,
                       "write an HTML report with the violations and a message diagram")
          ->type_name("FILE");
  command->add_option("--from", options.from, "with --report: start of the time window, such as 5s")
      ->needs(report);
  command->add_option("--until", options.until, "with --report: end of the time window")
      ->needs(report);
  command->add_option("--nodes", options.nodes, "with --report: nodes to include, such as n1,n3,c1")
      ->needs(report);
  add_log_options(*command, options);
  command->add_flag("--digest", options.digest_only, "print only the digest, without a verdict");
  command
      ->add_option("--after", options.scenario.after,
                   "run these seeds first in the same process, such as 1..5,9, to detect leaked "
                   "global state")
      ->type_name("SEEDS");
  command->add_flag("--line-hashes", options.line_hashes)->group("");
  command->add_option("--around", options.around)->group("");
  command->add_flag("--in-process", options.in_process,
                    "run in this process without resource limits, for debuggers and profilers");
  command->add_option("--break-at", options.break_at,
                      "break into the attached debugger at the start of this event");
  command->add_option("--state-after", options.state_after,
                      "print the digest and every node's state after this number of events");
  group_options(*command, "Reports and traces",
                "--report, --from, --until, --nodes, --history, --trace, --spans, --sampled");
  group_options(*command, "Real programs",
                "--pilot, --experiment, --data, --data-at, --logs, --syscalls, --log-stderr, "
                "--log-net-send, --log-net-recv");
  group_options(*command, "Protocol models and plugins",
                "--mutant, --plugin, --after, --in-process, --break-at, --state-after");
}

}  // namespace seedbed::cli
