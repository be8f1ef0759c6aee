#include "sim/report/comparison/comparison_summary.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <cmath>
#include <map>

#include "sim/host/comparison/idle_settings.h"
#include "sim/host/format.h"
#include "sim/run/figures/notes.h"
#include "sim/workload/service_graph.h"

namespace seedbed::host {

namespace {

constexpr std::size_t kMaxFailingRowsShown = 5;

Finding trouble_of(const BenchRow& row) {
  const Survey& s = *row.survey;
  Finding finding{fmt::format("{}: {}{}", row.label, verdicts_of(row),
                              s.unexpected == 0 ? ", as expected" : ""),
                  {},
                  true};
  if (const auto& t = row.trouble) {
    finding.lines = {t->check + ": " + t->message, repeat_command(row.options, t->seed)};
  }
  if (s.unexpected > 0 && !row.scenario->expects_pass()) {
    finding.lines.push_back(fmt::format("seed {} was expected to violate {} first, but did not",
                                        s.first_unexpected, row.scenario->first_expected()));
  }
  return finding;
}

/// Warns of each service that was overloaded before the first fault of some run.
std::vector<Finding> overloaded_services(const std::vector<BenchRow>& rows) {
  std::map<std::string, std::uint64_t> overloaded_runs;
  std::uint64_t runs = 0;
  for (const BenchRow& row : rows) {
    runs += row.runs.size();
    for (const RunFigures& run : row.runs) {
      for (const std::int64_t service : run["overloaded_services"]) {
        const auto& own = row.scenario->workload->calls.services;
        const auto graph = own ? *own : calls::ServiceGraph::gateway(row.scenario->nodes);
        ++overloaded_runs[graph[static_cast<std::uint32_t>(service)].name];
      }
    }
  }
  std::vector<Finding> findings;
  findings.reserve(overloaded_runs.size());
  for (const auto& [name, count] : overloaded_runs) {
    findings.push_back(
        {fmt::format("{} is overloaded before any fault in {} of {} runs", name, grouped(count),
                     grouped(runs)),
         {"'seedbed run' shows its utilization and whether it lacks cores or workers"},
         true});
  }
  return findings;
}

}  // namespace

std::vector<Finding> summary_of(const std::vector<BenchRow>& rows) {
  std::vector<Finding> findings = overloaded_services(rows);
  if (std::vector<std::string> idle = idle_settings(rows); !idle.empty()) {
    if (const std::size_t all = idle.size(); all > kMaxFailingRowsShown) {
      idle.resize(kMaxFailingRowsShown);
      idle.push_back(fmt::format("and {} more", all - kMaxFailingRowsShown));
    }
    findings.push_back(
        {"Settings that the model ignores, or that these runs never exercise", idle, true});
  }
  std::uint64_t missing = 0;
  std::size_t troubles = 0;
  for (const BenchRow& row : rows) {
    if (!row.survey) continue;
    missing += row.missing;
    // A search goes beyond the limit on purpose.
    if (row.searched_value && !row.is_unsafe && !row.fails_only_other_checks()) continue;
    // The table of objectives already shows the rows that only miss their SLO.
    const bool is_unexpected =
        row.survey->unexpected > 0 && (!row.has_slo() || row.always_passes());
    if ((row.trouble || is_unexpected) && ++troubles <= kMaxFailingRowsShown) {
      findings.push_back(trouble_of(row));
    }
  }
  if (troubles > kMaxFailingRowsShown) {
    findings.push_back({fmt::format("Additional rows with failed or undecided runs: {}",
                                    troubles - kMaxFailingRowsShown),
                        {},
                        true});
  }
  if (missing > 0) {
    findings.push_back({"Missing runs: " + grouped(missing),
                        {"use --resume to continue a comparison that was saved with --out FILE.db"},
                        true});
  }
  for (const BenchRow& row : rows) {
    if (std::string note = detail::note_on_clients(*row.scenario); !note.empty() && row.survey) {
      findings.push_back({"Note: " + note, {}, true});
      break;
    }
  }
  return findings;
}

Finding finding_of(const Recommendation& r) {
  Finding finding{r.in_case.empty() ? r.headline : fmt::format("[{}] {}", r.in_case, r.headline),
                  r.reasons};
  finding.lines.insert(finding.lines.end(), r.caveats.begin(), r.caveats.end());
  return finding;
}

std::string title_of(const std::vector<BenchRow>& rows) {
  const Scenario& first = *rows.front().scenario;
  return first.file == rows.back().scenario->file ? first.name : first.name + " and others";
}

std::string verdicts_of(const BenchRow& row) {
  const Survey& s = *row.survey;
  std::string text = fmt::format("{} pass", s.pass);
  if (s.fail > 0) text += fmt::format(", {} fail", s.fail);
  if (s.unknown > 0) text += fmt::format(", {} unknown", s.unknown);
  return text;
}

std::string mark_of(const Estimate* e) {
  return e == nullptr || !e->is_marked() ? "" : e->test->is_higher ? " ▲" : " ▼";
}

bool differ_in_few_seeds(const std::vector<const BenchRow*>& rows, const Column& column) {
  return std::ranges::any_of(rows, [&](const BenchRow* row) {
    const Estimate* const e = row->estimate(column.key);
    return e != nullptr && e->is_marked() && !e->test->is_typical;
  });
}

std::string cell_of(const Estimate* e) {
  if (e == nullptr) return "-";
  std::string text = e->median_text();
  if (!e->at_least && e->column.unit != Column::Unit::kYesOrNo && e->interval &&
      e->interval->low != e->interval->high) {
    const auto [low, high] = *e->interval;
    const std::int64_t off = std::max(high - e->median, e->median - low);
    if (off >= e->median || high == RunFigures::kNever) {
      text += fmt::format(" ({}..{})", e->column.text(low), e->column.text(high));
    } else {
      const double percent = 100 * static_cast<double>(off) / static_cast<double>(e->median);
      text +=
          fmt::format(" ±{:g}%", percent < 1 ? std::ceil(percent * 10) / 10 : std::ceil(percent));
    }
  }
  return text + mark_of(e);
}

std::string legend_of(const std::vector<BenchRow>& rows) {
  std::string text =
      "±  95% confidence interval of the median across seeds (needs at least 6 seeds)\n";
  if (std::ranges::any_of(rows, [](const BenchRow& row) { return row.baseline.has_value(); })) {
    text += fmt::format(
        "▲▼ significantly higher or lower than the first row of the same case\n"
        "   by at least {:g}% on average (sign test of the seeds, {:g}% error rate)\n",
        100 * rows.back().min_effect, 100 * kFalseAlarms);
  }
  if (std::ranges::any_of(rows, &BenchRow::has_slo)) {
    text += "✗  at least one seed misses the objective; values are rounded to the worse\n";
  }
  if (rows.front().attainment(Objective::Metric::kOutage) && rows.front().estimate("unanswered"))
    text += "The objective `outage` covers the whole load; the column begins at a fault.\n";
  if (const auto threshold = rows.front().outage_threshold) {
    text += fmt::format(
        "In all rows, an outage is a wait of more than {} with no successful operation.\n",
        brief(*threshold));
  }
  if (std::ranges::any_of(rows, [](const auto& row) { return row.estimate("fault_throughput"); })) {
    text += "Throughput, latency and costs cover the whole load unless marked \"under fault\".\n";
  }
  return text;
}

std::vector<const BenchRow*> by_case(const std::vector<BenchRow>& rows) {
  std::multimap<std::size_t, const BenchRow*> by_baseline;
  for (std::size_t i = 0; i < rows.size(); ++i) {
    if (rows[i].survey) by_baseline.emplace(rows[i].baseline.value_or(i), &rows[i]);
  }
  std::vector<const BenchRow*> ordered;
  ordered.reserve(by_baseline.size());
  for (const auto& [baseline, row] : by_baseline) ordered.push_back(row);
  return ordered;
}

}  // namespace seedbed::host
