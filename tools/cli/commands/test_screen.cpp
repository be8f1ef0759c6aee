#include "tools/cli/commands/test_screen.h"

#include <fcntl.h>
#include <fmt/format.h>
#include <sys/resource.h>
#include <unistd.h>

#include <algorithm>
#include <ranges>

#include "sim/base/known_secrets.h"
#include "sim/base/text.h"
#include "sim/programs/nodes/log.h"
#include "sim/programs/tracer/environment.h"
#include "sim/protocol/observations.h"
#include "sim/report/gap_report.h"
#include "tools/cli/common/command.h"
#include "tools/cli/text/screen.h"
#include "tools/cli/text/streams.h"
#include "tools/cli/text/summaries/sweep_text.h"

namespace seedbed::cli {

namespace {

std::string fitted_to_screen(const std::string& text) {
  return wrapped(shown(text), screen_width(result_stream()));
}

/// A JVM announces the options that Seedbed gives it.
std::string without_announcements(std::string_view errors) {
  std::string rest;
  while (!errors.empty()) {
    const std::string_view line = errors.substr(0, std::min(errors.find('\n'), errors.size()) + 1);
    if (!tracer::is_from_us(line) || std::getenv("JAVA_TOOL_OPTIONS") != nullptr) rest += line;
    errors.remove_prefix(line.size());
  }
  return rest;
}

std::string cpu_time_text() {
  rusage used = {};
  getrusage(RUSAGE_CHILDREN, &used);
  const long microseconds = (used.ru_utime.tv_sec + used.ru_stime.tv_sec) * 1'000'000 +
                            used.ru_utime.tv_usec + used.ru_stime.tv_usec;
  return fmt::format("CPU time: {}\n", to_text(10_ms * (microseconds / 10'000)));
}

std::string remark_if_broken(ScenarioOptions options, std::uint64_t seed) {
  constexpr std::uint64_t kControls = 8;
  std::erase_if(options.settings, [](const std::string& own) { return own.starts_with("chaos"); });
  options.settings.insert(options.settings.end(), {"chaos=[]", "with.shuffle=false"});
  for (std::uint64_t i = 1; i <= kControls; ++i) {
    const std::optional<TestRun> control = run_test(options, seed + i);
    if (!control || control->verdict != Verdict::kFail) return "";
  }
  return fitted_to_screen(
      fmt::format("{} further seeds fail without any hold, so the test is not flaky. It is broken, "
                  "or it needs something that is not simulated, such as the time that computing "
                  "takes.\n",
                  kControls));
}

/// With a line of its own as a symptom, `why` and `shrink` keep to the group's failure.
std::string commands_of(const SweepReport& report, const FailureGroup& group) {
  const RunRow& row = group.cheapest;
  ScenarioOptions options = options_of(report, row);
  const auto problem = std::ranges::find_if(group.lines, nodes::reports_problem);
  const auto sets_symptoms = [](const std::string& own) {
    return own.starts_with("with.symptoms");
  };
  if (!group.lines.empty() && std::ranges::none_of(options.settings, sets_symptoms)) {
    options.settings.push_back(fmt::format(
        "with.symptoms=\"{}\"", problem != group.lines.end() ? *problem : group.lines.back()));
  }
  return fmt::format("  why:    {}\n  shrink: {}\n", repeat_command(options, row.job.seed, "why"),
                     repeat_command(options, row.job.seed, "shrink"));
}

/// It omits the quoted log, so that a runner which reads both streams sees each line once.
std::string text_of_failure(const SweepReport& report, const FailureGroup& group) {
  const RunRow& row = group.cheapest;
  const Duration hold = row.details.longest_hold;
  std::string text = fmt::format(
      "  seed {}, {}: {}\n", row.job.seed,
      hold == Duration{} ? "without holds" : fmt::format("with holds of up to {}", to_text(hold)),
      row.message.substr(0, row.message.find("; its log ends with:")));
  for (const std::string& line : group.lines | std::views::take(kMostLinesOfGroup))
    text += fmt::format("  a line like: {}\n", line);
  return fmt::format("{}\n{}  replay: {}\n", group_title(group), fitted_to_screen(text),
                     command_of(report, row));
}

}  // namespace

TestScreen::TestScreen(const std::vector<std::string>& variables, bool is_verbose)
    : output_(fcntl(fileno(result_stream()), F_DUPFD_CLOEXEC, 0)), is_verbose_(is_verbose) {
  dup2(STDERR_FILENO, fileno(result_stream()));
  for (const std::string& name : variables) {
    const char* const value = name.contains('=') ? nullptr : std::getenv(name.c_str());
    if (value != nullptr && detail::without_secrets(value) != value)
      secrets_.add(value, "${" + name + "}");
  }
}

void TestScreen::pass_on(const TestRun& run) const {
  std::FILE* const output = fdopen(dup(*output_), "w");
  for (const auto& [is_error, bytes] : run.output) {
    const std::string text = secrets_.masked(bytes);
    if (is_error) write_diagnostic(without_announcements(text));
    else if (output != nullptr) std::fwrite(text.data(), 1, text.size(), output);
    std::fflush(output);
  }
  if (output != nullptr) std::fclose(output);
  if (!run.output.empty() && !run.output.back().second.ends_with('\n')) write_diagnostic("\n");
}

std::string TestScreen::operator()(const SweepReport& report,
                                   const std::optional<TestRun>& pilot) const {
  constexpr std::size_t kMostGroups = 8;
  const std::vector<const FailureGroup*> groups = report.summary->groups();
  std::string text, remark;
  if (groups.empty() && pilot) pass_on(*pilot);
  if (!groups.empty()) {
    const RunRow& row = groups.front()->cheapest;
    const ScenarioOptions options = options_of(report, row);
    if (const std::optional<TestRun> run = run_test(options, row.job.seed)) {
      pass_on(*run);
      if (!run->output.empty())
        text = fmt::format("That was the output of the test with seed {}.\n\n", row.job.seed);
      for (const std::string& note : run->notes)
        remark += note == kReplaysExactly ? "" : fitted_to_screen("note: " + note + '\n');
    }
    if (report.summary->total().pass == 0) remark += remark_if_broken(options, row.job.seed);
  }
  if (is_verbose_) return text + remark + cpu_time_text() + sweep_text(report);
  for (const FailureGroup* group : groups | std::views::take(kMostGroups))
    text += text_of_failure(report, *group) + commands_of(report, *group) + '\n';
  if (groups.size() > kMostGroups)
    text += fmt::format("... and {} more (see --verbose)\n", groups.size() - kMostGroups);
  return text + remark + gap_section(report.summary->gaps()) + open_seeds_text(report) +
         cpu_time_text() + totals_text(report);
}

}  // namespace seedbed::cli
