#include "tools/cli/text/summaries/sweep_screen.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <vector>

#include "sim/base/text.h"
#include "sim/report/gap_report.h"
#include "tools/cli/text/layout.h"
#include "tools/cli/text/screen.h"
#include "tools/cli/text/streams.h"
#include "tools/cli/text/summaries/sweep_text.h"

namespace seedbed::cli {

namespace {

std::string for_the_screen(const std::string& text) {
  return wrapped(shown(text), screen_width(result_stream()));
}

/// Appends all of `text` if there is room, and otherwise its first `least` lines.
void add_at_least(std::size_t least, const std::string& text, Priority priority, Layout& layout) {
  layout.add({{Priority::kRequired, excerpt(text, least)}, {priority, text}});
}

/// Says how much of the system a sweep without failures has tested.
void lay_out_coverage(const SweepReport& report, Layout& layout) {
  constexpr std::size_t kLeastRows = 8;
  std::vector<CheckCoverage> always;
  std::vector<CheckCoverage> rarely;
  std::vector<std::string> mostly;
  std::uint64_t least_percent = 100;
  for (const CheckCoverage& check : report.summary->checks()) {
    if (check.evaluated == check.runs) {
      always.push_back(check);
    } else if (check.evaluated * 2 > check.runs) {
      mostly.push_back(check.name);
      least_percent = std::min(least_percent, check.evaluated * 100 / check.runs);
    } else if (!report.header->swarm || check.name != "progress") {  // No swarm checks `progress`.
      rarely.push_back(check);
    }
  }
  const auto add_qualifier = [&](const std::string& text) {
    layout.add({{Priority::kRequired, excerpt(wrapped(shown(text), kUsualWidth), kLeastRows)},
                {Priority::kHigh, for_the_screen(text)}});
  };
  layout.add(for_the_screen(checks_text(always)), Priority::kLow);
  if (!mostly.empty()) {
    add_qualifier(fmt::format("checked in at least {}% of the runs: {}\n", least_percent,
                              fmt::join(mostly, ", ")));
  }
  std::ranges::stable_sort(rarely, {}, &CheckCoverage::evaluated);
  add_qualifier(checks_text(rarely));
  add_at_least(4, server_lines(*report.summary), Priority::kHigh, layout);

  std::size_t unused = 0;
  for (const ProtocolGaps& gaps : report.gaps) {
    for (std::size_t i = 0; i < kPartKinds.size(); ++i) {
      const std::string_view kind = kPartKinds[i].key;
      if (kind != "checks" && kind != "pairs") unused += gaps.names[i].size();
    }
  }
  if (unused == 0) return;
  layout.add(fmt::format("not exercised: {} of the protocol (see --verbose)\n",
                         count_of(unused, "feature")));
}

/// Shows as many fingerprints as there is room for, with the most important one last.
void lay_out_groups(const SweepReport& report, Layout& layout) {
  constexpr std::size_t kMostGroups = 8, kMostTitles = 4;
  constexpr std::size_t kMessageLines = 12;
  const std::vector<const FailureGroup*> groups = report.summary->groups();
  std::vector<Layout::Form> forms;
  std::string text;
  for (std::size_t i = 0; i < std::min(groups.size(), kMostGroups); ++i) {
    FailureGroup group = *groups[i];
    std::string& message = group.cheapest.message;
    if (screen_rows(message) > kMessageLines) {
      message = excerpt(wrapped(message, kUsualWidth - 2), kMessageLines, Keep::kBothEnds);
      if (message.ends_with('\n')) message.pop_back();
    }
    text.insert(0, '\n' + group_text(report, group));
    const std::size_t rest = groups.size() - i - 1;
    std::string omitted =
        fmt::format("\n... {} (see --verbose)\n", count_of(rest, "more fingerprint"));
    // A long command must not hide that there is another new failure.
    for (std::size_t other = i + 1; other < std::min(groups.size(), i + 1 + kMostTitles); ++other)
      omitted += fmt::format("    {}\n", group_title(*groups[other]));
    forms.push_back(
        {i == 0 ? Priority::kRequired : Priority::kMedium, rest == 0 ? text : omitted + text});
  }
  layout.add(std::move(forms));
}

}  // namespace

std::string sweep_screen(const SweepReport& report) {
  const SweepSummary& summary = *report.summary;
  const std::vector<const FailureGroup*> groups = summary.groups();
  const bool has_bug = !groups.empty() && groups.front()->unexpected > 0;
  Layout layout;
  layout.add({{Priority::kRequired, excerpt(scenario_lines(report, false), 5)},
              {Priority::kHigh, scenario_lines(report, false)},
              {Priority::kLow, scenario_lines(report, true)}});
  if (!has_bug) lay_out_coverage(report, layout);
  layout.add(gap_section(summary.gaps()) + totals_text(report));
  if (!has_bug) lay_out_groups(report, layout);
  if (std::string open = open_seeds_text(report); !open.empty()) {
    open.pop_back();  // The blank line after the last entry moves before the first.
    if (has_bug) {
      layout.add('\n' + open, Priority::kLow);
    } else {
      add_at_least(10, '\n' + open, Priority::kHigh, layout);
    }
  }
  if (has_bug) lay_out_groups(report, layout);
  layout.add(debug_line(report));
  return layout.fitted(kRowsForFailure);
}

}  // namespace seedbed::cli
