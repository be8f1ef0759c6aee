// The Markdown summary of a sweep, for GitHub's job summary page.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cctype>
#include <fstream>

#include "sim/explore/results/failure_causes.h"
#include "sim/host/format.h"
#include "sim/report/gap_report.h"
#include "sim/report/sweep/experiment_report.h"
#include "sim/report/sweep/sweep_report.h"

namespace seedbed::host {

namespace {

/// GitHub discards a step summary that is larger than this.
constexpr std::size_t kMostOnAPage = 1 << 20;

/// Returns the first lines that fit in `most` bytes, followed by the number omitted.
std::string first_lines(const std::vector<std::string>& lines, std::size_t most,
                        std::string_view before_rest) {
  std::string text;
  for (std::size_t i = 0; i < lines.size(); ++i) {
    if (text.size() + lines[i].size() > most) {
      return text + fmt::format("{}{} more\n", before_rest, grouped(lines.size() - i));
    }
    text += lines[i];
  }
  return text;
}

/// Lists the seeds that did not run or did not finish.
std::string unfinished_markdown(const SweepReport& report, std::size_t most) {
  std::vector<std::string> lines;
  if (const std::string extent = extent_text(report); !extent.empty()) {
    lines.push_back("\n" + extent + ".\n");
  }
  if (!report.missing.empty()) lines.push_back("\nMissing: " + report.missing + ".\n");
  for (const Straggler& straggler : report.summary->stragglers()) {
    lines.push_back(
        fmt::format("\n**Not finished:** {}.\n", markdown_cell(straggler_text(report, straggler))));
  }
  return first_lines(lines, most, "\n");
}

/// For each scenario, a row for the checks that every run evaluated and one for each other check.
std::string checks_markdown(const SweepSummary& summary, std::size_t most) {
  std::vector<std::string> rows;
  for (std::uint32_t i = 0; i < summary.scenarios().size(); ++i) {
    const auto add = [&](const std::string& names, std::uint64_t runs, const std::string& reason) {
      rows.push_back(fmt::format("| {} | {} | {} of {} | {} |\n",
                                 markdown_cell(summary.scenarios()[i].name), markdown_cell(names),
                                 grouped(runs), grouped(summary.tallies()[i].runs),
                                 markdown_cell(reason)));
    };
    std::string always;
    for (const CheckCoverage& check : summary.checks(i)) {
      if (check.evaluated < check.runs) {
        add(check.name, check.evaluated, check.reason);
      } else {
        always += (always.empty() ? "" : ", ") + check.name;
      }
    }
    if (!always.empty()) add(always, summary.tallies()[i].runs, "");
  }
  if (rows.empty()) return "";
  return "\n| scenario | check | evaluated in runs | most common reason for skipping |\n"
         "|---|---|--:|---|\n" +
         first_lines(rows, most, "| ");
}

std::string search_markdown(const SweepReport& report, std::size_t most) {
  const SweepSummary& summary = *report.summary;
  std::vector<std::string> rows;
  for (const SweepWarning& warning : warnings_of(report))
    rows.push_back(fmt::format("| note: {} |\n", markdown_cell(warning.message)));
  for (std::uint32_t i = 0; i < summary.scenarios().size(); ++i) {
    for (const std::string& line : experiment_lines(summary, i))
      rows.push_back(fmt::format("| {} |\n", markdown_cell(line)));
  }
  return rows.empty() ? "" : "\n| search |\n|---|\n" + first_lines(rows, most, "| ");
}

std::string servers_markdown(const SweepSummary& summary, std::size_t most) {
  std::vector<std::string> rows;
  for (std::uint32_t i = 0; i < summary.scenarios().size(); ++i) {
    for (const ServerTally& s : summary.servers(i)) {
      rows.push_back(fmt::format("| {} | {} | {} of {} | {} | {} | {} |\n",
                                 markdown_cell(summary.scenarios()[i].name), markdown_cell(s.name),
                                 grouped(s.served), grouped(s.requests), grouped(s.exits),
                                 grouped(s.fatal_signals), grouped(s.runs_down)));
    }
  }
  if (rows.empty()) return "";
  return "\n| scenario | server | requests served | exits | fatal signals | runs that left it down "
         "|\n"
         "|---|---|--:|--:|--:|--:|\n" +
         first_lines(rows, most, "| ");
}

std::string gaps_markdown(const SweepReport& report, std::size_t most) {
  std::vector<std::string> rows;
  for (const ProtocolGaps& gaps : report.gaps) {
    for (std::size_t i = 0; i < kPartKinds.size(); ++i) {
      if (gaps.names[i].empty()) continue;
      rows.push_back(fmt::format("| {} | {} | {} |\n", markdown_cell(gaps.protocol),
                                 kPartKinds[i].heading, markdown_cell(gaps.listed(i))));
    }
  }
  if (rows.empty()) return "";
  return "\n| protocol | not exercised | names |\n|---|---|---|\n" + first_lines(rows, most, "| ");
}

std::string not_simulated_markdown(const SweepSummary& summary, std::size_t most) {
  constexpr std::size_t kWidth = 200;
  std::vector<std::string> rows;
  for (const std::string& row : gap_rows(summary.gaps(), kWidth)) {
    rows.push_back(fmt::format("| {} |\n", markdown_cell(row)));
  }
  return rows.empty() ? "" : "\n| not simulated |\n|---|\n" + first_lines(rows, most, "| ");
}

std::string page(const SweepReport& report, std::size_t most) {
  const SweepSummary& summary = *report.summary;
  const std::size_t part = most / 8;  // Seven lists, plus the surrounding text.
  std::vector<std::string> scenarios;
  for (std::uint32_t i = 0; i < summary.scenarios().size(); ++i) {
    const Tally& t = summary.tallies()[i];
    scenarios.push_back(fmt::format("| {} | {} | {} | {} | {} | {} |\n",
                                    markdown_cell(summary.scenarios()[i].name), grouped(t.runs),
                                    grouped(t.pass), grouped(t.fail), grouped(t.unknown),
                                    name_of(verdict_of(report, i))));
  }
  std::string text = fmt::format(
      "## Sweep: {}\n{}\n| scenario | runs | passed | failed | undecided "
      "| verdict |\n|---|--:|--:|--:|--:|---|\n{}",
      name_of(verdict_of(report)), unfinished_markdown(report, part),
      first_lines(scenarios, part, "| "));
  text += search_markdown(report, part / 2);
  std::vector<std::string> unmet;
  for (const std::string& line : unmet_goal_lines(report)) {
    unmet.push_back(fmt::format("| {} |\n", markdown_cell(line)));
  }
  for (const std::string& line : unmet_duty_lines(report)) {
    unmet.push_back(fmt::format("| {} |\n", markdown_cell(line)));
  }
  if (!unmet.empty())
    text += "\n| missing from the sweep |\n|---|\n" + first_lines(unmet, part, "| ");
  std::vector<std::string> groups;
  std::vector<std::string> commands;
  for (const FailureGroup* group : summary.groups()) {
    const RunRow& first = group->first();
    groups.push_back(
        fmt::format("| {}{} | `{:016x}` | {} | {} | {} | {} |\n",
                    markdown_cell(first.check + lines_remark(*group)),
                    status_of(*group).empty() ? "" : fmt::format(" ({})", status_of(*group)),
                    first.fingerprint.value_or(0), grouped(group->count), first.job.seed,
                    group->cheapest.job.seed, markdown_cell(group->cheapest.message)));
    commands.push_back(fmt::format("# {:016x}\n{}\n", first.fingerprint.value_or(0),
                                   shareable_command(report, command_of(report, group->cheapest))));
    for (const auto& [name, row] : group->experiments) {
      if (row.job == group->cheapest.job) continue;
      commands.push_back("# The same fingerprint, in another experiment:\n" +
                         shareable_command(report, command_of(report, row)) + "\n");
    }
  }
  if (!groups.empty()) {
    const std::string like = shareable_command(report, like_command(report, *summary.groups()[0]));
    if (!like.empty()) commands.push_back("# More seeds with the same settings:\n" + like + "\n");
  }
  const std::string checks = checks_markdown(summary, part) + servers_markdown(summary, part) +
                             not_simulated_markdown(summary, part / 2) +
                             gaps_markdown(report, part);
  if (groups.empty()) return text + checks;
  return fmt::format(
      "{}\n"
      "| check | fingerprint | seeds | first seed | shortest run | message |\n"
      "|---|---|--:|--:|--:|---|\n"
      "{}\n"
      "```\n"
      "{}```\n"
      "{}",
      text, first_lines(groups, part, "| "), first_lines(commands, part, "# "), checks);
}

}  // namespace

std::string markdown_cell(std::string_view text) {
  constexpr std::string_view kSpecial = "\\`*[]<>|~&$";
  const auto in_word = [&](std::size_t i) {
    return i < text.size() && std::isalnum(static_cast<unsigned char>(text[i])) != 0;
  };
  std::string escaped;
  for (std::size_t i = 0; i < text.size(); ++i) {
    const char c = text[i];
    const bool marks = c == '_' && !(i > 0 && in_word(i - 1) && in_word(i + 1));
    if (marks || kSpecial.contains(c)) escaped += '\\';
    escaped += static_cast<unsigned char>(c) < 0x20 ? ' ' : c;
  }
  return escaped;
}

std::string sweep_markdown(const SweepReport& report) { return utf8(page(report, kMostOnAPage)); }

std::string markdown_to_add(const std::string& path, const SweepReport& report) {
  std::string before;
  std::getline(std::ifstream(path, std::ios::binary), before, '\0');
  const std::size_t room = kMostOnAPage - std::min(kMostOnAPage, before.size());
  // A heading must start a line, even if the existing text has no trailing newline.
  const bool mid_line = !before.empty() && !before.ends_with('\n');
  return (mid_line ? "\n" : "") + utf8(page(report, room)) + '\n';
}

}  // namespace seedbed::host
