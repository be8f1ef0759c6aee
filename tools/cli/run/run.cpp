// seedbed run SCENARIO: one run, judged.
#include <fmt/format.h>

#include <algorithm>
#include <chrono>
#include <csignal>
#include <cstdio>
#include <memory>
#include <nlohmann/json.hpp>
#include <optional>

#include "sim/base/list_text.h"
#include "sim/base/text.h"
#include "sim/explore/requested_experiments.h"
#include "sim/explore/runtime_search.h"
#include "sim/explore/why/record.h"
#include "sim/explore/why/why.h"
#include "sim/host/installed.h"
#include "sim/host/limits.h"
#include "sim/host/process.h"
#include "sim/host/run_costs.h"
#include "sim/programs/tracer/turn_cache.h"
#include "sim/report/result_json.h"
#include "sim/report/run_page.h"
#include "sim/report/span_file.h"
#include "sim/run/evaluation/lookups.h"
#include "sim/run/plugin.h"
#include "sim/run/result.h"
#include "sim/run/run.h"
#include "sim/trace/text_trace.h"
#include "tools/cli/common/command.h"
#include "tools/cli/common/core_files.h"
#include "tools/cli/text/changed_parameters.h"
#include "tools/cli/text/data_folders.h"
#include "tools/cli/text/node_logs.h"
#include "tools/cli/text/output_file.h"
#include "tools/cli/text/run_progress.h"
#include "tools/cli/text/run_screen.h"
#include "tools/cli/text/run_text.h"
#include "tools/cli/text/screen.h"
#include "tools/cli/text/syscall_logs.h"
#include "tools/cli/text/terminal.h"
#include "tools/cli/text/why_text.h"

namespace seedbed::cli {

namespace {

struct RunOptions {
  ScenarioOptions scenario;
  bool verify = false;  // again in a fresh process
  bool json = false;
  bool quiet = false;
  bool verbose = false;
  bool digest_only = false;                  // without judging
  bool in_process = false;                   // without limits; a crash ends the program
  std::optional<std::uint64_t> break_at;     // for a debugger: an event
  std::optional<std::uint64_t> state_after;  // only that, after so many events
  DataOptions data;
  std::string history;                       // a file
  std::string trace;                         // a file, or "-"
  std::string spans;                         // the same
  std::string sampled = "100%";              // of the traces in `spans`
  std::string report;                        // an HTML file
  std::string from, until;                   // what it looks at closely; "": the whole run
  std::string nodes;                         // the same: "n1,c2"
  LogOptions logs;
  std::string syscalls;  // A directory.
};

struct RunFiles {
  Output history;
  Output trace;  // of --trace or --spans
  Output report;
  Output syscalls;  // The directory.
};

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

double seconds_since(std::chrono::steady_clock::time_point start) {
  return std::chrono::duration<double>(std::chrono::steady_clock::now() - start).count();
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

}  // namespace

namespace {

/// The digest after so many events, and what each node is then: for `diff` and `verify`.
int print_all_states(Run& run, std::uint64_t events) {
  while (run.world().events() < events && run.step()) {
  }
  const World& world = run.world();
  fmt::print("{:016x}\n", world.digest());
  for (std::uint32_t i = 1; i <= world.nodes(); ++i) {
    const ProcessBase* process = world.process(NodeId{i}, {});
    std::string text;
    if (process != nullptr) process->text(text);
    text = run.world().names().rewritten_content(std::move(text));
    std::replace(text.begin(), text.end(), '\n', ' ');
    fmt::print("{}  {}  {}\n", run.world().names()(NodeId{i}),
               process == nullptr ? "down" : process->role(), text);
  }
  return kAsExpected;
}

/// Returns the cause with the last 0, 1, ... `events` events, unless finding it would take long.
std::vector<std::string> explanations_of(const Run& run, const Violation& violation,
                                         std::size_t events) {
  constexpr std::uint64_t kMostEvents = 500'000;
  constexpr WhyBudget kQuick{.story = 300'000, .no_return = 600'000, .is_brief = true};
  const auto scenario = initial_scenario(run);
  if (run.world().events() > kMostEvents || scenario->protocol->real_programs) return {};
  if (violation.is_message_storm) return {};
  const Why found = seedbed::why(scenario, violation, kQuick);
  const WhyStory story{.run = run, .command = "", .violation = violation, .found = found};
  std::vector<std::string> texts;
  for (std::size_t i = 0; i <= events; ++i) texts.push_back(why_end(story, i));
  return texts;
}

}  // namespace

namespace {

/// A run that broke down, or whose protocol threw something, has no end.
int print_digest(const Run& run, const RunOptions& options) {
  if (options.trace != "-") fmt::print("{:016x}\n", run.world().digest());
  const auto& violations = run.violations();
  const bool threw = !violations.empty() && violations.back().shape.starts_with("threw ");
  if (!threw && breakdown_of(run) == nullptr) return kAsExpected;
  fmt::print(stderr, "{}\n", breakdown_text(violations.back()));
  return kNotAsExpected;
}

/// Returns the commands to run next. They are not wrapped, so that they can be pasted.
std::string next_commands(const RunOptions& options, const Run& run, const Result& result,
                          bool can_explain) {
  const auto command = [&](const char* name) {
    return repeat_command(options.scenario, result.seed, name);
  };
  std::string text;
  if (can_explain) {
    text = fmt::format("why:    {}\nshrink: {}\n", command("why"), command("shrink"));
  }
  if (!options.logs.directory.empty()) {
    text += fmt::format("logs:   {}\n", shell_quoted(options.logs.directory));
  }
  text += styled(Style::kDim, "replay: " + command("run")) + '\n';
  if (run.scenario().protocol->real_programs) {
    if (result.first_violation) return text + "debug:  " + command("debug") + '\n';
    if (result.verdict != Verdict::kUnknown) return text;
    return text + "help:   " + host::manual_page("troubleshooting.md") + '\n';
  }
  if (!result.first_violation || loaded_plugins().empty()) return text;
  const std::uint64_t event = result.first_violation->event;
  const std::string debug = debug_command(options.scenario, result.seed, event);
  return text + styled(Style::kDim, "debug:  " + debug) + '\n';
}

/// Where a debugger stops.
class Breakpoint : public Observer {
 public:
  explicit Breakpoint(std::uint64_t event) : event_(event) {}

  void on_event(std::uint64_t number, Time, const Event&, const PayloadHeader*,
                std::uint64_t) override {
    if (number != event_) return;
    std::fflush(nullptr);  // without a debugger the process ends here
    std::raise(SIGTRAP);
  }

 private:
  std::uint64_t event_;
};

/// Runs it to its end, and writes --data on the way.
void run_copying_data(const DataOptions& options, Run& run, RunCosts& costs) {
  if (options.directory.empty()) return run_to_end(run, costs);
  const DataFolders folders(options, run);
  const auto start = std::chrono::steady_clock::now();
  run.to(folders.due());
  const double before_copy = seconds_since(start);
  folders.copy();
  run_to_end(run, costs);
  costs.wall_s += before_copy;
}

/// Runs it to its end, and writes --trace or --spans meanwhile. Returns the lines about core files.
std::string run_observed(const RunOptions& options, const RunFiles& files, Run& run,
                         RunCosts& costs, bool repeated) {
  const Output& to = files.trace;
  const bool may_crash = !loaded_plugins().empty() || options.break_at;
  const auto flush = may_crash ? OutputFile::Flush::kEachLine : OutputFile::Flush::kWhenFull;
  // The process that ran this before has written to stdout all that there is.
  const bool wanted = to && !(repeated && to.is_stdout());
  std::unique_ptr<OutputFile> file;
  const auto write = [&](std::string_view text) { file->write(text); };
  std::optional<TextTrace> trace;
  std::optional<SpanFile> spans;
  if (wanted && options.spans.empty()) {
    file = to.stream(flush);
    run.observers().add(trace.emplace(run.world().names(), write));
  } else if (wanted) {
    const Probability sampled = share_of(options.sampled, "--sampled");
    file = to.stream(flush);
    run.observers().add(spans.emplace(run, sampled, write).observer());
  }
  std::optional<Breakpoint> breakpoint;
  if (options.break_at) run.observers().add(breakpoint.emplace(*options.break_at));
  std::optional<NodeLogs> logs;
  // The process that ran this before has printed all that there is, but may have lost the files.
  const LogOptions logged = repeated ? LogOptions{options.logs.directory} : options.logs;
  if (logged.any()) run.observers().add(logs.emplace(run.world(), logged));
  std::optional<CrashCores> cores;
  if (!logged.directory.empty()) cores.emplace(logged.directory);
  std::optional<SyscallLogs> syscalls;
  if (files.syscalls) {
    files.syscalls.create_folder();
    run.observers().add(syscalls.emplace(run.scenario(), options.syscalls));
  }
  // The process that ran this before may have made the copies, which are never overwritten.
  run_copying_data(repeated ? DataOptions{} : options.data, run, costs);
  run.observe(nullptr);
  if (logs) logs->close();
  if (syscalls) syscalls->close();
  if (spans) spans->close();
  if (file) file->close();
  return cores ? cores->lines() : "";
}

struct LoadedRun {
  std::shared_ptr<const Scenario> scenario;
  std::vector<std::string> drawn;  // what swarm drew for it
  RunFiles files;
};

void print_result(const RunOptions& options, const LoadedRun& loaded, const Run& run,
                  const Result& result, const RunCosts& costs, const std::string& cores,
                  bool repeated) {
  // An explanation replays variations of the run, which might end this process too.
  const bool can_explain = result.first_violation && !repeated;
  const std::vector<std::string> explanations =
      can_explain ? explanations_of(run, *result.first_violation, options.verbose ? 5 : 2)
                  : std::vector<std::string>{};
  std::string commands = cores + next_commands(options, run, result, can_explain);
  const std::string changed = changed_parameters(fmt::format("{}", fmt::join(loaded.drawn, "\n")));
  const bool is_model = !run.scenario().protocol->real_programs;
  if (result.verdict != Verdict::kPass && is_model && !options.verbose && !changed.empty())
    commands.insert(0, wrapped(shown(changed), screen_width(stdout)) + '\n');
  if (options.verbose) {
    for (const std::string& line : loaded.drawn) fmt::print("--set {}\n", shell_quoted(line));
    print_wrapped(stdout, render(run, result, costs));
    if (!explanations.empty()) fmt::print("{}", explanations.back());
  } else {
    print_wrapped(stdout, run_screen(run, result, explanations, commands));
  }
  fmt::print("{}", commands);
}

/// `repeated`: the run ended another process, and now stops before that. No copies of it are made.
int run_here(const RunOptions& options, const LoadedRun& loaded, Workplace& place, bool repeated) {
  const auto& [scenario, drawn, files] = loaded;
  const Time from = time_of(options.from, "--from", Time{});
  const Time until = time_of(options.until, "--until", Time::never());
  if (from >= until) throw BadInput("--until: must be later than --from");
  if (options.scenario.after) {
    auto other = std::make_shared<Scenario>(*scenario);
    other->world.seed = *options.scenario.after;
    place.begin(other).to_end();
  }
  // A report repeats the run several times.
  std::optional<tracer::TurnCache> turns;
  if (files.report) turns.emplace();
  RunCosts costs;
  Run& simulation = place.begin(scenario);
  if (options.state_after) return print_all_states(simulation, *options.state_after);
  const std::vector<NodeId> nodes = nodes_of(options.nodes, simulation);
  const std::vector<std::string>& experiments = options.scenario.experiments;
  const auto watch = experiments.empty()
                         ? nullptr
                         : detail::runtime_search(*scenario).watch(simulation, experiments);
  const std::string cores = run_observed(options, files, simulation, costs, repeated);
  if (options.digest_only) return print_digest(simulation, options);
  const auto judging = std::chrono::steady_clock::now();
  Result result = judge(simulation);
  if (watch) detail::require_strikes(watch->records(result), result);
  costs.check_wall_s = seconds_since(judging);
  if (files.history) files.history.write(recorded_history(simulation));
  const std::string again = repeat_command(options.scenario, result.seed);
  const bool broke_down = repeated || breakdown_of(simulation) != nullptr;
  if (files.report) {
    const auto ran = initial_scenario(simulation);
    files.report.write(
        run_page({ran, simulation, result, result_json(simulation, result, costs, drawn), again,
                  options.scenario.file, from, until, nodes,
                  broke_down ? WhyBudget{0, 0} : WhyBudget{}}));
  }
  // Where a limit stops a run differs from one process to the next.
  const auto& ended = simulation.scenario().breakdown;
  if (options.verify && (!ended || ended->check == name_of(Ending::kCrash))) {
    verify_digest(options, result);
    for (std::string& note : result.notes) {
      if (note == kReplaysExactly) note = "exact replay verified by a second run";
    }
  }
  if (options.json) {
    fmt::print("{}\n", result_json(simulation, result, costs, drawn));
  } else if (options.quiet) {
    fmt::print("{}\n", render_summary(simulation, result));
  } else {
    print_result(options, loaded, simulation, result, costs, cores, repeated);
  }
  return exit_code_of(result);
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
    fmt::print("{}\n", json.dump(2, ' ', false, nlohmann::json::error_handler_t::replace));
  } else {
    fmt::print("{}  {}: {}\n", styled(Verdict::kFail, "FAIL"), name_of(death.ending), message);
  }
  return kNotAsExpected;
}

int run_loaded(const RunOptions& options, const LoadedRun& loaded) {
  if (options.in_process || options.break_at) {
    Workplace place;
    return cli::exit_code_of([&] { return run_here(options, loaded, place, false); });
  }
  const Outcome outcome = run_within_limits(options.scenario, [&](Workplace& place, bool repeated) {
    return run_here(options, loaded, place, repeated);
  });
  return outcome.exit_code ? *outcome.exit_code : tell_death(options, loaded, outcome.death);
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
  command->add_option("--after", options.scenario.after,
                      "run this seed first in the same process, to detect leaked global state");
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
