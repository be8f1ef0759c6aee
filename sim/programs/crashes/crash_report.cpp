#include "sim/programs/crashes/crash_report.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <nlohmann/json.hpp>
#include <sstream>

#include "sim/host/format.h"
#include "sim/host/version.h"
#include "sim/programs/tracer/crash_states/rules.h"
#include "sim/report/masking.h"
#include "sim/report/page.h"
#include "sim/report/sweep/sweep_report.h"

namespace seedbed::crashes {

namespace {

std::string indented(const std::vector<std::string>& lines, std::size_t most) {
  std::string text;
  for (std::size_t i = 0; i < lines.size(); ++i) {
    if (lines.size() <= most || i < most / 2 || i + (most - 1) / 2 >= lines.size())
      text += "    " + host::shown(lines[i]) + "\n";
    else if (i == most / 2) text += fmt::format("    ... {} more\n", lines.size() - most + 1);
  }
  return text;
}

/// Shows the faults, the first loss of each kind, and the steps that are nearest to those.
std::string steps_text(const std::vector<CrashStep>& steps, std::size_t most) {
  std::set<std::string> kinds;
  std::vector<std::size_t> distances(steps.size(), steps.size());
  for (std::size_t i = 0; i < steps.size(); ++i) {
    const auto& [call, what, fate, source] = steps[i];
    const bool is_key =
        fate.empty()
            ? call != "sync" && call != "print"
            : fate != "kept" && kinds.insert(fmt::format("{} {} {}", fate, call, source)).second;
    for (std::size_t j = 0; is_key && j < steps.size(); ++j)
      distances[j] = std::min(distances[j], i < j ? j - i : i - j);
  }
  std::vector<std::size_t> sorted = distances;
  std::ranges::sort(sorted);
  const std::size_t farthest = sorted[std::min(most, sorted.size()) - 1];
  std::string text;
  for (std::size_t i = 0; i < steps.size();) {
    std::size_t hidden = 0;
    while (i + hidden < steps.size() && distances[i + hidden] > farthest) ++hidden;
    if (hidden > 1) text += fmt::format("    ... {} more\n", hidden);
    else
      text += fmt::format("    {:<8}{:<7} {}\n", steps[i].fate, steps[i].call,
                          host::shown(steps[i].what));
    i += std::max<std::size_t>(hidden, 1);
  }
  return text;
}

std::string_view stage_name(CrashStage stage) {
  return kCrashStages.at(static_cast<std::size_t>(stage)).name;
}

}  // namespace

std::string crashes_command_line(const CrashOptions& options) {
  std::string line = "seedbed crashes";
  if (!options.setup.empty()) line += " --setup " + host::shell_quoted(options.setup);
  line += fmt::format(" --run {} --check {} --fs {} --seed {}", host::shell_quoted(options.run),
                      host::shell_quoted(options.check),
                      tracer::crash::rules_of(options.file_system).name, options.seed);
  for (const std::string& folder : options.disk) line += " --disk " + host::shell_quoted(folder);
  for (const CrashStage stage : options.skipped)
    line += fmt::format(" --skip {}", stage_name(stage));
  if (options.skips_single_stores) line += fmt::format(" --skip {}", kSingleStores);
  return options.until_failure ? line + " --until-failure" : line;
}

std::string crashes_headline(const CrashOptions& options, const CrashResult& result) {
  if (!result.reason.empty()) return result.reason;
  const CrashResult::Tally total = result.total();
  const std::string states =
      fmt::format("{} on {}", host::count_of(result.states, "distinct state"),
                  tracer::crash::rules_of(options.file_system).name);
  const std::string share =
      total.done == total.planned ? "" : fmt::format(", after {} of the search", total.share());
  if (result.failures.empty())
    return fmt::format("{}{} passed{}", result.is_sample ? "a sample of " : "", states, share);
  return fmt::format("{} in {}{}", host::count_of(result.failures.size(), "failure"), states,
                     share);
}

std::string crash_failure_text(const CrashFailure& failure, std::size_t most_rows) {
  std::string text =
      fmt::format("{} ({})\n", host::shown(failure.title), host::count_of(failure.count, "case"));
  if (failure.steps.empty()) return text;
  text += steps_text(failure.steps, most_rows);
  std::set<std::string> sources;
  for (const CrashStep& step : failure.steps) {
    if (!step.source.empty() && sources.size() < most_rows / 4 &&
        sources.insert(step.call + step.source).second)
      text += fmt::format("  the {} is in {}\n", step.call, host::shown(step.source));
  }
  std::istringstream message(failure.message);
  std::string ending;
  std::getline(message, ending);
  std::vector<std::string> lines;
  for (std::string line; std::getline(message, line);) lines.push_back(line);
  text += fmt::format("  {}{}\n{}", ending, lines.empty() ? "" : ":",
                      indented(lines, most_rows * 2 / 3));
  text += fmt::format("  possible on: {}\n", fmt::join(failure.file_systems, ", "));
  if (!failure.missing_sync.empty())
    text += fmt::format("  to prevent it: {}\n", host::shown(failure.missing_sync));
  return text;
}

std::string crashes_json(const CrashOptions& options, const CrashResult& result) {
  using Json = nlohmann::ordered_json;
  Json stages = Json::object(), failures = Json::array();
  for (std::size_t i = 0; i < kCrashStages.size(); ++i)
    stages[std::string(kCrashStages.at(i).name)] = {{"planned", result.stages.at(i).planned},
                                                    {"done", result.stages.at(i).done}};
  for (const CrashFailure& failure : result.failures) {
    Json steps = Json::array();
    for (const CrashStep& step : failure.steps)
      steps.push_back(
          {{"call", step.call}, {"what", step.what}, {"fate", step.fate}, {"source", step.source}});
    failures.push_back({{"title", failure.title},
                        {"stage", stage_name(failure.stage)},
                        {"count", failure.count},
                        {"message", failure.message},
                        {"steps", std::move(steps)},
                        {"file_systems", failure.file_systems},
                        {"missing_sync", failure.missing_sync}});
  }
  const Json json = {{"verdict", name_of(result.verdict)},
                     {"headline", crashes_headline(options, result)},
                     {"setup", options.setup},
                     {"run", options.run},
                     {"check", options.check},
                     {"file_system", tracer::crash::rules_of(options.file_system).name},
                     {"seed", options.seed},
                     {"calls", result.calls},
                     {"syncs", result.syncs},
                     {"states", result.states},
                     {"stages", std::move(stages)},
                     {"failures", std::move(failures)},
                     {"notes", result.notes},
                     {"gaps", result.gaps},
                     {"is_sample", result.is_sample},
                     {"legend", kCrashLegend},
                     {"version", host::kVersion},
                     {"command", crashes_command_line(options)}};
  return json.dump(2, ' ', false, Json::error_handler_t::replace) + "\n";
}

std::string crashes_junit(const CrashOptions& options, const CrashResult& result) {
  const std::string headline = host::xml(crashes_headline(options, result));
  const auto test = [&](std::string_view name, const std::string& inside) {
    return fmt::format("    <testcase classname=\"{}\" name=\"{}\">{}</testcase>\n",
                       host::xml(options.run), host::xml(name), inside);
  };
  std::string cases;
  for (const CrashFailure& failure : result.failures) {
    cases +=
        test(failure.title, fmt::format(R"(<failure type="seedbed.{}" message="{}">{}</failure>)",
                                        stage_name(failure.stage), host::xml(failure.title),
                                        host::xml(crash_failure_text(failure, 60))));
  }
  const bool is_open = result.verdict == Verdict::kUnknown;
  if (cases.empty())
    cases = test("every crash state passes the check",
                 is_open ? fmt::format(R"(<skipped message="{}"/>)", headline) : "");
  const std::string counts = fmt::format(R"(tests="{}" failures="{}" errors="0" skipped="{:d}")",
                                         std::max<std::size_t>(result.failures.size(), 1),
                                         result.failures.size(), is_open);
  return fmt::format(
      "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<testsuites name=\"seedbed crashes\" {0}>\n"
      "  <testsuite name=\"crashes\" {0}>\n{1}    <system-out>{2}</system-out>\n  "
      "</testsuite>\n</testsuites>\n",
      counts, cases, headline);
}

std::string crashes_page(const CrashOptions& options, const CrashResult& result) {
  return host::page(
      fmt::format("{}: {}", host::Masker().text(host::utf8(options.run)), name_of(result.verdict)),
      "crashes.js", host::Masker().json(crashes_json(options, result)), {"crashes.css"});
}

}  // namespace seedbed::crashes
