#include "tools/cli/run/verdict_screen.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "sim/explore/why/why.h"
#include "sim/host/installed.h"
#include "sim/host/limits.h"
#include "sim/report/result_json.h"
#include "sim/run/plugin.h"
#include "sim/workload/workload.h"
#include "tools/cli/common/command.h"
#include "tools/cli/text/changed_parameters.h"
#include "tools/cli/text/layout.h"
#include "tools/cli/text/run_screen.h"
#include "tools/cli/text/run_text.h"
#include "tools/cli/text/screen.h"
#include "tools/cli/text/streams.h"
#include "tools/cli/text/terminal.h"
#include "tools/cli/text/why_text.h"

namespace seedbed::cli {

namespace {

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

/// The last events of a run do not explain a figure of all its operations.
bool has_explanation(const Run& run, const Violation& violation) {
  return !run.scenario().protocol->real_programs && !violation.is_message_storm &&
         violation.check != kSloCheck && violation.check != "availability";
}

/// Prints the cause with as many of its last `events` as fit into `rows`. The replays may crash or
/// exceed a limit, so they have a process of their own.
void explain(const RunOptions& options, const Run& run, const Violation& violation,
             std::size_t events, std::size_t rows) {
  const auto print_story = [&] {
    const Why found = why_briefly(run, violation);
    const WhyStory story{.run = run, .command = "", .violation = violation, .found = found};
    while (events > 0 && screen_rows(why_end(story, events)) > rows) --events;
    const std::string text = wrapped(why_end(story, events), screen_width(result_stream()));
    if (screen_rows(text) <= rows) std::fwrite(text.data(), 1, text.size(), result_stream());
    return kAsExpected;
  };
  WorkerLimits limits = limits_of(options.scenario, 1);
  limits.timeout *= kOutputTimeFactor;
  Workplace place;
  const Outcome outcome = run_apart(limits, place, [&] { return cli::exit_code_of(print_story); });
  if (!outcome.exit_code) print_diagnostic("note: no explanation: {}\n", outcome.death.message);
}

}  // namespace

void print_verdict(const RunOptions& options, const LoadedRun& loaded, const Run& run,
                   const Result& result, const RunCosts& costs, const std::string& cores,
                   bool repeated) {
  constexpr std::size_t kRowsForExplanation = 5;
  if (options.json)
    return fmt::print(result_stream(), "{}\n", result_json(run, result, costs, loaded.drawn));
  if (options.quiet) return fmt::print(result_stream(), "{}\n", render_summary(run, result));
  const bool can_replay = result.first_violation && !repeated;
  const bool explains = can_replay && has_explanation(run, *result.first_violation);
  std::string commands = cores + next_commands(options, run, result, can_replay);
  if (options.verbose) {
    for (const std::string& line : loaded.drawn)
      fmt::print(result_stream(), "--set {}\n", shell_quoted(line));
    print_wrapped(result_stream(), render(run, result, costs));
    if (explains) explain(options, run, *result.first_violation, 5, SIZE_MAX);
    return fmt::print(result_stream(), "{}", commands);
  }
  const std::string changed = changed_parameters(fmt::to_string(fmt::join(loaded.drawn, "\n")));
  if (result.verdict != Verdict::kPass && !run.scenario().protocol->real_programs &&
      !changed.empty())
    commands.insert(0, wrapped(shown(changed), screen_width(result_stream())) + '\n');
  const std::string screen =
      run_screen(run, result, screen_rows(commands) + (explains ? kRowsForExplanation : 0));
  print_wrapped(result_stream(), screen);
  const std::size_t used = screen_rows(screen + commands);
  if (explains && used < kRowsForFailure)
    explain(options, run, *result.first_violation, 2, kRowsForFailure - used);
  fmt::print(result_stream(), "{}", commands);
}

}  // namespace seedbed::cli
