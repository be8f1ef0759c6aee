#include "sim/host/comparison/bench_row.h"

#include <fmt/format.h>

#include <cmath>
#include <map>
#include <set>
#include <span>

#include "sim/host/comparison/matchup.h"
#include "sim/workload/metrics/percentile.h"

namespace seedbed::host {

namespace {

/// Applies one outage threshold to all runs. Each run has its own, which is higher for a slower
/// system. The slowest row's is used, because a lower one would count that row's normal waits as
/// outages. A row's threshold is the median over its seeds, so one outlier cannot hide all outages.
void apply_common_threshold(std::vector<BenchRow>& rows) {
  std::optional<std::int64_t> highest;
  for (const BenchRow& row : rows) {
    std::vector<std::int64_t> thresholds;
    for (const RunFigures& run : row.runs) {
      if (const auto own = run.value("outage.threshold")) thresholds.push_back(*own);
    }
    if (thresholds.empty()) continue;
    highest = std::max(highest.value_or(0), metrics::percentile(thresholds, metrics::kMedian));
  }
  if (!highest) return;
  for (BenchRow& row : rows) {
    row.outage_threshold = Duration(*highest);
    for (RunFigures& run : row.runs) run.set_outage_threshold(*row.outage_threshold);
  }
}

/// Most systems lose no writes, and a column of zeros would only make the other tests stricter.
void drop_if_always_zero(std::vector<BenchRow>& rows, const std::string& key) {
  for (const BenchRow& row : rows) {
    if (std::ranges::any_of(row.runs, [&](const RunFigures& run) { return run.count(key) > 0; })) {
      return;
    }
  }
  for (BenchRow& row : rows) {
    for (RunFigures& run : row.runs) run.erase(key);
  }
}

Estimate estimate_of(const BenchRow& row, const Column& column, BySeed values) {
  Estimate e{column, std::move(values)};
  if (e.values.empty()) return e;
  std::vector<std::int64_t> sorted;
  for (const auto& [seed, value] : e.values) {
    sorted.push_back(value);
    e.mean += value == RunFigures::kNever ? HUGE_VAL : static_cast<double>(value);
  }
  e.mean /= static_cast<double>(sorted.size());
  std::ranges::sort(sorted);
  e.median = metrics::percentile_of_sorted(sorted, metrics::kMedian);
  e.interval = median_interval(sorted);
  e.worst.value = column.higher_is_better() ? sorted.front() : sorted.back();
  e.worst.seed =
      std::ranges::find(e.values, e.worst.value, &SeedValue::value)->seed + row.seed_offset;
  return e;
}

Estimate estimate_of(const BenchRow& row, const Column& column) {
  return estimate_of(row, column,
                     row.by_seed([&](const RunFigures& run) { return run.value(column.key); }));
}

void add_attainments(BenchRow& row) {
  row.misses = estimate_of(row, column_of_misses(), row.by_seed([](const RunFigures& run) {
    return run.count("verdict") != static_cast<int>(Verdict::kPass);
  }));
  row.objectives.clear();
  for (const Objective& objective : row.scenario->slo) {
    Attainment a{estimate_of(row, column_of(objective)), objective};
    for (const auto& [seed, value] : a.values) a.missed += !objective.is_met_by(value);
    if (!a.values.empty()) row.objectives.push_back(std::move(a));
  }
}

std::vector<std::string> parts_in(std::span<const BenchRow> rows) {
  std::set<std::string> parts;
  for (const BenchRow& row : rows) {
    for (const RunFigures& run : row.runs) parts.merge(run.parts());
  }
  return {parts.begin(), parts.end()};
}

void add_estimates(BenchRow& row) {
  row.estimates.clear();
  for (const Column& column : columns_with(row.wanted, parts_in({&row, 1}))) {
    Estimate e = estimate_of(row, column);
    if (e.values.empty()) continue;
    e.at_least = std::ranges::any_of(row.runs, [&](const RunFigures& run) {
      return run.count(column.key + ".at_least") != 0 && run.value(column.key) <= e.median;
    });
    row.estimates.push_back(std::move(e));
  }
}

}  // namespace

std::string Estimate::median_text() const {
  if (column.unit == Column::Unit::kYesOrNo) return mean_text();
  return (at_least ? "at least " : "") + column.text(median);
}

std::string Estimate::mean_text() const {
  if (column.unit == Column::Unit::kYesOrNo) return fmt::format("{:.3g}%", 100 * mean);
  return column.text(std::isinf(mean) ? RunFigures::kNever : std::llround(mean));
}

void BenchRow::read_scenario() {
  try {
    scenario = source->with(options).read();
  } catch (const BadInput& e) {
    if (setting.empty()) throw;
    throw BadInput(fmt::format("{}\n(while reading {} with {})", e.what(), options.file, setting));
  }
}

std::vector<const Estimate*> BenchRow::all_estimates() const {
  std::vector<const Estimate*> all = {&misses};
  for (const Estimate& e : estimates) all.push_back(&e);
  for (const Attainment& a : objectives) all.push_back(&a);
  return all;
}

const Attainment* BenchRow::attainment(Objective::Metric metric) const {
  for (const Attainment& a : objectives) {
    if (a.objective.metric == metric) return &a;
  }
  return nullptr;
}

const Estimate* BenchRow::estimate(std::string_view key) const {
  for (const Estimate& e : estimates) {
    if (e.column.key == key) return &e;
  }
  for (const Attainment& a : objectives) {
    if (a.column.key == key) return &a;
  }
  return key == misses.column.key && !runs.empty() ? &misses : nullptr;
}

/// A protocol's measure hides a common metric of the same name.
bool BenchRow::is_named(const Column& column) const {
  const bool is_hidden = std::ranges::count(wanted, column.name, &Measurable::name) > 0;
  return (column.is_measure() || !is_hidden) &&
         std::ranges::any_of(named, [&](const auto& name) { return column.is_called(name); });
}

bool BenchRow::is_decided_by(const Column& column) const {
  const std::vector<std::string>& names = scenario->compare.decide_by;
  return names.empty() || std::ranges::any_of(names, [&](const std::string& name) {
           return !column.is_measure() && column.is_called(name);
         });
}

void find_differences(std::vector<BenchRow>& rows, double error_rate) {
  drop_if_always_zero(rows, "lost_writes");
  drop_if_always_zero(rows, "duplicated_writes");
  apply_common_threshold(rows);
  std::map<std::string, std::size_t> first_of_case;
  for (std::size_t i = 0; i < rows.size(); ++i) {
    BenchRow& row = rows[i];
    if (!row.survey) continue;
    add_estimates(row);
    add_attainments(row);
    const std::size_t first = first_of_case.try_emplace(row.in_case, i).first->second;
    if (first != i) row.baseline = first;
    row.min_effect = rows[first].scenario->compare.min_effect.ppb / 1e9;
  }
  // Each row is marked against one baseline, and a false winner must beat one particular rival.
  const auto tests =
      std::ranges::count_if(rows, [](const auto& r) { return r.baseline.has_value(); });
  for (BenchRow& row : rows) {
    row.error_rate = error_rate / std::max(static_cast<double>(tests), 1.0);
    if (!row.baseline) continue;
    const Matchup matchup(row, rows[*row.baseline]);
    for (Estimate& e : row.estimates) e.test = matchup.compare(e);
  }
}

std::vector<Column> columns_in(const std::vector<BenchRow>& rows) {
  std::vector<Measurable> wanted;
  for (const BenchRow& row : rows) {
    for (const Measurable& m : row.wanted) {
      if (std::ranges::count(wanted, m.name, &Measurable::name) == 0) wanted.push_back(m);
    }
  }
  std::vector<Column> columns = columns_with(wanted, parts_in(rows));
  std::erase_if(columns, [&](const Column& column) {
    return std::ranges::none_of(rows,
                                [&](const BenchRow& row) { return row.estimate(column.key); });
  });
  return columns;
}

}  // namespace seedbed::host
