#include "tools/cli/text/summaries/sweep_text.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <ranges>
#include <set>

#include "sim/report/gap_report.h"
#include "sim/report/sweep/experiment_report.h"
#include "sim/run/evaluation/checks.h"
#include "tools/cli/text/changed_parameters.h"
#include "tools/cli/text/progress.h"
#include "tools/cli/text/screen.h"
#include "tools/cli/text/streams.h"
#include "tools/cli/text/verdict_text.h"

namespace seedbed::cli {

namespace {

std::string counts_text(const Tally& t) {
  std::string text = fmt::format("{}: {} passed", count_of(t.runs, "run"), grouped(t.pass));
  const auto add = [&](std::uint64_t n, std::string_view what) {
    if (n > 0) text += fmt::format(", {} {}", grouped(n), what);
  };
  add(t.expected, "failed as expected");
  add(t.fail - t.expected - t.crash - t.timeout - t.memory, "failed");
  add(t.crash, "crashed");
  add(t.timeout, "timed out");
  add(t.memory, "ran out of memory");
  add(t.unknown, "unknown");
  return text;
}

std::string undecided_text(const SweepReport& report) {
  std::string text;
  for (std::uint32_t i = 0; i < report.summary->scenarios().size(); ++i) {
    const RunRow* const row = report.summary->first_undecided(i);
    if (row == nullptr || report.summary->verdict(i) == Verdict::kPass) continue;
    const std::string title =
        fmt::format("unknown  {}", count_of(report.summary->tallies()[i].unknown, "seed"));
    text += fmt::format("{}\n  first seed {}{}\n{}\n  {}\n\n", styled(Style::kYellow, title),
                        row->job.seed, of_scenario(report, *row),
                        wrapped(shown(fmt::format("  {}: {}", row->check, row->message)),
                                screen_width(result_stream())),
                        styled(Style::kDim, command_of(report, *row)));
  }
  return text;
}

std::string other_experiments_text(const SweepReport& report, const FailureGroup& group) {
  std::string text;
  for (const auto& [name, row] : group.experiments) {
    if (row.job == group.cheapest.job) continue;
    text += wrapped(shown("  also in " + name + '\n'), screen_width(result_stream()));
    text += fmt::format("  {}\n", styled(Style::kDim, command_of(report, row)));
  }
  return text;
}

/// Suggests --like for the first group, if that is an unexpected failure.
std::string like_text(const SweepReport& report) {
  const std::vector<const FailureGroup*> groups = report.summary->groups();
  if (groups.empty() || groups[0]->unexpected == 0) return "";
  const std::string command = like_command(report, *groups[0]);
  if (command.empty()) return "";
  return fmt::format("to try more seeds with the settings of seed {}:\n  {}\n\n",
                     groups[0]->cheapest.job.seed, styled(Style::kDim, command));
}

std::string gaps_text(const SweepReport& report) {
  constexpr std::size_t kWidthInALog = 80;
  std::string text;
  for (const ProtocolGaps& gaps : report.gaps) {
    std::string lists;
    for (std::size_t i = 0; i < kPartKinds.size(); ++i) {
      if (gaps.names[i].empty()) continue;
      lists += fmt::format("  {}: {}\n", kPartKinds[i].heading, gaps.listed(i));
    }
    text +=
        fmt::format("not exercised{}:{}\n{}", report.gaps.size() > 1 ? " in " + gaps.protocol : "",
                    lists.empty() ? " none" : "", lists);
  }
  const std::size_t width = screen_width(result_stream());
  return wrapped(shown(text), width == 0 ? kWidthInALog : width);
}

std::string missing_text(const SweepReport& report) {
  const Tally total = report.summary->total();
  if (!report.bounded || total.runs >= report.total) return "";
  std::string text =
      fmt::format("{} of {} runs completed", grouped(total.runs), grouped(report.total));
  if (!report.out.empty()) text += fmt::format("; use --resume to complete {}", report.out);
  return text + '\n';
}

/// The commands are not wrapped, so that they can be copied.
std::string earlier_failures_text(const SweepReport& report) {
  constexpr std::size_t kMostCommands = 3;
  std::set<std::string> commands;
  for (std::uint32_t i = 0; i < report.summary->scenarios().size(); ++i) {
    const FailedRuns& runs = report.summary->scenarios()[i].journal.earlier_failures;
    for (const ExperimentRecord& old : failed_only_earlier(*report.summary, i)) {
      const auto run = runs.find({old.trigger, old.fault});
      if (run == runs.end() || commands.size() == kMostCommands) continue;
      RunRow row{.job = {run->second.seed, i}};
      row.details.dealt = run->second.experiments;
      commands.insert(styled(Style::kDim, command_of(report, row)));
    }
  }
  if (commands.empty()) return "";
  return fmt::format("to replay the earlier failures:\n  {}\n", fmt::join(commands, "\n  "));
}

/// What follows the verdict on its line.
std::vector<std::string> remarks_of(const SweepReport& report) {
  const SweepSummary& summary = *report.summary;
  std::vector<std::string> remarks;
  for (std::uint32_t i = 0; i < summary.scenarios().size(); ++i) {
    const SweptScenario& scenario = summary.scenarios()[i];
    const Tally& tally = summary.tallies()[i];
    if (scenario.expect_violates.empty() || tally.expected > tally.partly) continue;
    const std::string wanted = tally.partly > 0 ? "every expected check" : scenario.expect_violates;
    const bool others = tally.fail > tally.expected;
    remarks.push_back(fmt::format("expected a seed of {} to violate {}{}, but none did",
                                  scenario.name, wanted, others ? " and nothing else" : ""));
    break;
  }
  std::vector<std::string> turned_off;
  for (const CheckCoverage& check : summary.checks()) {
    if (check.evaluated == 0 && check.reason == kNotListedReason) turned_off.push_back(check.name);
  }
  if (!turned_off.empty() && summary.total().pass > 0 && verdict_of(report) == Verdict::kPass)
    remarks.push_back(remark_on_turned_off(turned_off));
  if (report.interrupted) remarks.emplace_back("interrupted");
  if (std::string extent = extent_text(report); !extent.empty()) remarks.push_back(extent);
  if (const auto& cut_off = summary.stragglers(); !cut_off.empty()) {
    remarks.push_back(cut_off.size() == 1
                          ? fmt::format("seed {} did not finish", cut_off[0].job.seed)
                          : fmt::format("{} runs did not finish", cut_off.size()));
  }
  return remarks;
}

}  // namespace

std::string group_title(const FailureGroup& group) {
  const RunRow& first = group.first();
  const std::string title = fmt::format(
      "{}  {:016x}  {}", first.check, first.fingerprint.value_or(0), count_of(group.count, "seed"));
  return styled(group.unexpected > 0 ? Style::kRed : Style::kGreen, title) +
         (status_of(group).empty() ? "" : fmt::format("  ({})", status_of(group)));
}

std::string group_text(const SweepReport& report, const FailureGroup& group) {
  const RunRow& first = group.first();
  std::string where = fmt::format("first seed {}{}", first.job.seed, of_scenario(report, first));
  if (group.cheapest.job != first.job) {
    where += fmt::format(", shortest run: seed {}{} ({} events)", group.cheapest.job.seed,
                         of_scenario(report, group.cheapest), grouped(group.cheapest.events));
  }
  if (group.parts.size() > 1) where += fmt::format(", in {} scenarios", group.parts.size());
  // The parameters of real servers are Seedbed's own, and say nothing about their failure.
  const bool is_model = report.summary->servers(group.cheapest.job.scenario).empty();
  const std::string changed = is_model ? shown(changed_parameters(group.cheapest.settings)) : "";
  std::string message = group.cheapest.message + (changed.empty() ? "" : "\n  ") + changed;
  for (const std::string& line : group.lines | std::views::take(kMostLinesOfGroup))
    message += "\n  a line like: " + line;
  if (group.experiments.size() > 1) where += "; several experiments (see --verbose)";
  return fmt::format("{}\n  {}\n{}\n  {}\n", group_title(group), where,
                     wrapped("  " + message, screen_width(result_stream())),
                     styled(Style::kDim, command_of(report, group.cheapest)));
}

std::string debug_line(const SweepReport& report) {
  for (const FailureGroup* group : report.summary->groups()) {
    const RunRow& row = group->cheapest;
    if (group->unexpected == 0 || report.summary->servers(row.job.scenario).empty()) continue;
    return fmt::format("debug:  {}\n",
                       repeat_command(options_of(report, row), row.job.seed, "debug"));
  }
  return "";
}

std::string server_lines(const SweepSummary& summary) {
  std::string text;
  for (std::uint32_t i = 0; i < summary.scenarios().size(); ++i) {
    if (summary.servers(i).empty()) continue;
    if (summary.scenarios().size() > 1) text += summary.scenarios()[i].name + ":\n";
    text += servers_text(summary.servers(i));
  }
  return wrapped(shown(text), screen_width(result_stream()));
}

std::string open_seeds_text(const SweepReport& report) {
  std::string text = undecided_text(report);
  for (const Straggler& straggler : report.summary->stragglers()) {
    text += fmt::format("{}\n  {}\n\n", styled(Style::kYellow, straggler_text(report, straggler)),
                        styled(Style::kDim, command_of(report, straggler.job)));
  }
  return text;
}

std::string scenario_lines(const SweepReport& report, bool with_passes) {
  const SweepSummary& summary = *report.summary;
  const auto& scenarios = summary.scenarios();
  std::string text;
  for (std::uint32_t i = 0; scenarios.size() > 1 && i < scenarios.size(); ++i) {
    const Verdict verdict = verdict_of(report, i);
    if (verdict == Verdict::kPass && !with_passes) continue;
    text += fmt::format("{} {}: {}\n", styled(verdict, fmt::format("{:<7}", name_of(verdict))),
                        scenarios[i].name, counts_text(summary.tallies()[i]));
  }
  return text;
}

std::string totals_text(const SweepReport& report) {
  std::string text = counts_text(report.summary->total());
  if (report.here > 0) {
    const double rate = static_cast<double>(report.here) / std::max(report.wall_s, 1e-6);
    text += fmt::format("; ran {} in {} ({:.{}f} runs/s)", count_of(report.here, "seed"),
                        rough_time(report.wall_s), rate, rate < 1 ? 2 : 0);
  }
  if (const std::uint64_t tiny = report.summary->total().tiny_worlds; tiny > 0)
    text += fmt::format("\nthese seeds also ran {}", count_of(tiny, "tiny world"));
  text += '\n' + missing_text(report);
  if (!report.missing.empty()) text += fmt::format("missing: {}\n", report.missing);
  std::string unmet;
  for (const std::string& line : experiment_lines(report)) unmet += line + '\n';
  for (const std::string& line : unmet_goal_lines(report)) unmet += line + '\n';
  for (const std::string& line : unmet_duty_lines(report)) unmet += line + '\n';
  const std::vector<SweepWarning> warnings = warnings_of(report);
  for (const SweepWarning& warning : warnings) unmet += "note: " + warning.message + '\n';
  if (!warnings.empty()) unmet += "--json and --report list the command that replays each note\n";
  text += wrapped(shown(unmet), screen_width(result_stream())) + earlier_failures_text(report);
  const Verdict verdict = verdict_of(report);
  text += styled(verdict, verdict == Verdict::kPass   ? "PASS"
                          : verdict == Verdict::kFail ? "FAIL"
                                                      : "UNKNOWN");
  const std::vector<std::string> remarks = remarks_of(report);
  return text + fmt::format("{}{}\n", remarks.empty() ? "" : "  ", fmt::join(remarks, "; "));
}

std::string sweep_text(const SweepReport& report) {
  const SweepSummary& summary = *report.summary;
  std::string text;
  for (const FailureGroup* group : summary.groups())
    text += group_text(report, *group) + other_experiments_text(report, *group) + '\n';
  text += like_text(report) + open_seeds_text(report) + scenario_lines(report, true);
  text += wrapped(shown(checks_text(summary.checks())), screen_width(result_stream()));
  text += server_lines(summary) + gap_section(summary.gaps()) + gaps_text(report);
  return text + debug_line(report) + totals_text(report);
}

}  // namespace seedbed::cli
