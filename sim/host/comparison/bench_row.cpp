#include "sim/host/comparison/bench_row.h"

#include <map>

#include "sim/metrics/percentile.h"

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

WorstRun worst_run(const BenchRow& row, const std::string& key, bool higher_is_better) {
  std::optional<WorstRun> worst;
  for (const RunFigures& run : row.runs) {
    const auto value = run.value(key);
    if (!value) continue;
    if (!worst || (higher_is_better ? *value < worst->value : *value > worst->value)) {
      worst = {*value, run.seed()};
    }
  }
  return worst.value_or(WorstRun{});
}

void add_attainments(BenchRow& row) {
  for (const Objective& objective : row.scenario->slo) {
    Attainment a{objective};
    const std::string key = key_of(objective);
    for (const RunFigures& run : row.runs) {
      const auto value = run.value(key);
      if (value) a.values.push_back(*value);
      if (value && !objective.is_met_by(*value)) ++a.missed;
    }
    if (a.values.empty()) continue;
    std::ranges::sort(a.values);
    a.median = percentile(a.values, 500);
    a.worst = worst_run(row, key, objective.is_minimum());
    row.objectives.push_back(std::move(a));
  }
}

void add_estimates(BenchRow& row) {
  for (const Column& column : columns_with(row.wanted)) {
    Estimate e{column};
    for (const RunFigures& run : row.runs) {
      if (const auto value = run.value(column.key)) e.values.push_back(*value);
    }
    if (e.values.empty()) continue;
    std::sort(e.values.begin(), e.values.end());
    e.median = percentile(e.values, 500);
    e.worst = worst_run(row, column.key, column.higher_is_better());
    e.interval = median_interval(e.values);
    e.at_least = std::ranges::any_of(row.runs, [&](const RunFigures& run) {
      return run.count(column.key + ".at_least") != 0 && run.value(column.key) <= e.median;
    });
    row.estimates.push_back(std::move(e));
  }
}

/// Returns the smallest p-value possible for these sample sizes: that of two disjoint samples.
double smallest_p(std::size_t a, std::size_t b) {
  std::vector<std::int64_t> low(a), high(b);
  std::iota(low.begin(), low.end(), 0);
  std::iota(high.begin(), high.end(), std::ssize(low));
  return rank_sum_test(low, high).p;
}

}  // namespace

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
  return nullptr;
}

void find_differences(std::vector<BenchRow>& rows) {
  drop_if_always_zero(rows, "lost_writes");
  drop_if_always_zero(rows, "duplicated_writes");
  apply_common_threshold(rows);
  std::map<std::string, std::size_t> first_of_case;
  std::vector<Estimate*> tested;
  std::vector<double> p, clearest;
  for (std::size_t i = 0; i < rows.size(); ++i) {
    BenchRow& row = rows[i];
    if (!row.survey) continue;
    add_estimates(row);
    add_attainments(row);
    const std::size_t first = first_of_case.try_emplace(row.in_case, i).first->second;
    if (first == i) continue;
    row.baseline = first;
    for (Estimate& e : row.estimates) {
      const Estimate* base = rows[first].estimate(e.column.key);
      if (base == nullptr) continue;
      const RankSumTest test = rank_sum_test(e.values, base->values);
      // If the lower of the two is only a lower bound, either true value may be the higher one.
      if (test.higher ? base->at_least : e.at_least) continue;
      e.test = test;
      tested.push_back(&e);
      p.push_back(e.test->p);
      clearest.push_back(smallest_p(e.values.size(), base->values.size()));
    }
  }
  const std::vector<bool> real = holm(p, kFalseAlarms);
  for (std::size_t i = 0; i < tested.size(); ++i) {
    tested[i]->real = real[i];
    tested[i]->decidable = clearest[i] * static_cast<double>(p.size()) <= kFalseAlarms;
  }
}

std::vector<Column> columns_in(const std::vector<BenchRow>& rows) {
  std::vector<Measurable> wanted;
  for (const BenchRow& row : rows) {
    for (const Measurable& m : row.wanted) {
      if (std::ranges::count(wanted, m.name, &Measurable::name) == 0) wanted.push_back(m);
    }
  }
  std::vector<Column> columns = columns_with(wanted);
  std::erase_if(columns, [&](const Column& column) {
    return std::ranges::none_of(rows,
                                [&](const BenchRow& row) { return row.estimate(column.key); });
  });
  return columns;
}

}  // namespace seedbed::host
