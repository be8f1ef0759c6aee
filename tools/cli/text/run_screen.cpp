#include "tools/cli/text/run_screen.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <utility>
#include <vector>

#include "sim/base/text.h"
#include "sim/run/evaluation/write_audit.h"
#include "sim/workload/workload.h"
#include "tools/cli/text/impact_text.h"
#include "tools/cli/text/layout.h"
#include "tools/cli/text/request_text.h"
#include "tools/cli/text/run_text.h"
#include "tools/cli/text/screen.h"
#include "tools/cli/text/spread_text.h"
#include "tools/cli/text/timeline.h"

namespace seedbed::cli {

namespace {

/// The changes of role are left out before any fault is.
void lay_out_timeline(const Run& run, const Result& result, Layout& layout) {
  constexpr std::size_t kFewestLines = 4;
  constexpr std::size_t kMostLines = 12;
  const std::string whole = timeline(run, result);
  if (whole.empty()) return;
  const std::string faults = timeline(run, result, false);
  const Keep keep = run.stopped_early() ? Keep::kLast : Keep::kFirst;
  std::vector<Layout::Form> forms;
  for (std::size_t lines = kFewestLines; lines <= kMostLines; ++lines) {
    const bool fits = std::cmp_less_equal(std::ranges::count(whole, '\n'), lines);
    forms.push_back({lines == kFewestLines ? Priority::kMedium : Priority::kLow,
                     excerpt(fits ? whole : faults, lines, keep) + '\n'});
  }
  layout.add(std::move(forms));
}

/// Shows the performance figures only if no check has failed, or if the scenario asks for them.
void lay_out_figures(const Run& run, const Result& r, Layout& layout) {
  const bool fails = r.verdict == Verdict::kFail;
  const auto set_apart = [](const std::string& table) { return table.empty() ? "" : table + '\n'; };
  const Impact impact = impact_of(run);
  layout.add(set_apart(load_table(impact)), Priority::kMedium);
  layout.add(set_apart(service_table(r.services)), Priority::kMedium);
  if (const auto& workload = run.scenario().workload; workload && !workload->groups.empty())
    layout.add(set_apart(split_table(run, ComparisonPlan::Split::kGroup)), Priority::kMedium);
  const auto is_well = [](const ServerStatus& s) {
    return s.has_completed || (s.is_running && (s.served > 0 || !s.must_serve));
  };
  if (!std::ranges::all_of(r.servers, is_well)) {
    layout.add(set_apart(server_table(run.world(), r.servers)), Priority::kHigh);
  }
  if (run.scenario().workload) layout.add(fmt::format("  operations  {}\n", operations_text(r)));
  if (!r.requests.empty() && !fails) layout.add(requests_line(r), Priority::kMedium);
  const metrics::WriteCounts writes = audit_writes(run);
  const bool is_damaged = writes.lost > 0 || writes.duplicated > 0;
  if (is_damaged || !fails) {
    layout.add(writes_line(writes, r.verdict == Verdict::kPass && r.as_expected),
               is_damaged ? Priority::kRequired : Priority::kLow);
  }
  if (r.ok > 0 && !run.stopped_early()) {
    layout.add(fmt::format("  over time   {}\n", curve_text(r.curve, 1)), Priority::kMedium);
  }
  if (r.latency && !fails) {
    layout.add(fmt::format("  latency     p50 {}, p99 {}, max {} (acknowledged operations)\n",
                           brief(r.latency->p50), brief(r.latency->p99), brief(r.latency->max)),
               Priority::kMedium);
  }
  if (!fails) layout.add(spread_lines(r.spread), Priority::kMedium);
  if (r.maelstrom) layout.add(maelstrom_lines(*r.maelstrom, r.maelstrom->ok), Priority::kHigh);
  layout.add(measured_lines(r));
}

/// A pass with a note, an undecided check and an omitted check all qualify the verdict.
void lay_out_checks(const Run& run, const Result& result, Layout& layout) {
  constexpr std::size_t kFewNames = 3;
  std::vector<std::string> passed;
  std::vector<CheckResult> qualified;  // Checks with the same verdict and note share an entry.
  for (const CheckResult& check : result.checks) {
    const auto alike = std::ranges::find_if(qualified, [&](const CheckResult& other) {
      return other.verdict == check.verdict && other.note == check.note;
    });
    if (check.verdict == Verdict::kPass && check.note.empty()) {
      passed.push_back(check.name);
    } else if (alike == qualified.end()) {
      qualified.push_back(check);
    } else {
      alike->name += ", " + check.name;
    }
  }
  const auto passes = [&](std::string names) {
    return render_check(run, {std::move(names), "", Verdict::kPass, "", {}});
  };
  if (!passed.empty()) {
    layout.add({{Priority::kRequired, passes(count_of(passed.size(), "check"))},
                {Priority::kLow, passes(fmt::to_string(fmt::join(passed, ", ")))}});
  }
  for (const CheckResult& check : qualified) layout.add(render_check(run, check));
  std::vector<std::string> omitted;
  omitted.reserve(result.not_checked.size());
  for (const NotChecked& check : result.not_checked) omitted.push_back(check.name);
  if (omitted.empty()) return;
  const NotChecked all{fmt::to_string(fmt::join(omitted, ", ")), "", "see --verbose"};
  layout.add({{Priority::kRequired, render_not_checked({all})},
              {Priority::kHigh, render_not_checked(result.not_checked, kFewNames)},
              {Priority::kLow, render_not_checked(result.not_checked)}});
}

/// The first violation comes last. The other checks cannot change a failure, so they are left out.
void lay_out_failures(const Run& run, const Result& result, Layout& layout) {
  constexpr std::size_t kLinesOfFirst = 16;
  const auto is_first = [&](const CheckResult& check) {
    return result.first_violation && result.first_violation->check == check.name;
  };
  std::vector<CheckResult> failed = result.checks;
  std::erase_if(failed, [](const CheckResult& check) { return check.verdict != Verdict::kFail; });
  std::ranges::stable_sort(failed, {}, is_first);
  for (const CheckResult& check : failed) {
    const std::string whole = render_check(run, check);
    const std::string least =
        is_first(check) ? excerpt(wrapped(whole, kUsualWidth), kLinesOfFirst, Keep::kBothEnds)
                        : whole.substr(0, whole.find('\n') + 1);
    layout.add({{Priority::kRequired, least},
                {is_first(check) ? Priority::kHigh : Priority::kMedium, whole}});
  }
}

}  // namespace

std::string run_screen(const Run& run, const Result& result, std::size_t later_rows) {
  Layout layout;
  layout.add(headline(run, result) + '\n');
  lay_out_timeline(run, result, layout);
  lay_out_figures(run, result, layout);
  layout.add(note_lines(result) + '\n');
  (result.verdict == Verdict::kFail ? lay_out_failures : lay_out_checks)(run, result, layout);
  layout.add('\n' + render_summary(run, result) + '\n');
  if (result.verdict == Verdict::kPass && !result.servers.empty()) {
    layout.add("This was one seed. `seedbed sweep` tries more.\n", Priority::kMedium);
  }
  layout.reserve(std::string(later_rows, '\n'));
  return layout.fitted(result.verdict == Verdict::kPass ? kRowsForPass : kRowsForFailure);
}

}  // namespace seedbed::cli
