#include "sim/report/comparison/deciding_chart.h"

#include <algorithm>
#include <cmath>
#include <map>

#include "sim/report/comparison/comparison_summary.h"
#include "sim/workload/metrics/percentile.h"

namespace seedbed::host {

namespace {

using ChartPoints = std::vector<std::pair<double, double>>;

double in_ms(std::int64_t ns) { return static_cast<double>(ns) / 1e6; }
double per_second(std::int64_t billionths) { return static_cast<double>(billionths) / 1e9; }

/// Returns the median of each entry of a list over the runs.
std::map<std::int64_t, std::int64_t> medians_of(const BenchRow& row, std::string_view list) {
  std::map<std::int64_t, std::vector<std::int64_t>> entries;
  for (const RunFigures& run : row.runs) {
    std::int64_t i = 0;
    for (const std::int64_t value : run[list]) entries[i++].push_back(value);
  }
  std::map<std::int64_t, std::int64_t> medians;
  for (auto& [i, values] : entries) medians[i] = metrics::percentile(values, metrics::kMedian);
  return medians;
}

ChartPoints steps_of_ramp(const BenchRow& row) {
  ChartPoints points;
  const auto throughput = medians_of(row, "load.throughput");
  for (const auto& [i, p50] : medians_of(row, "load.p50")) {
    if (p50 != RunFigures::kNever) points.emplace_back(per_second(throughput.at(i)), in_ms(p50));
  }
  return points;
}

/// Returns a point for each load among the rows that differ from `row` only in the key `k`. It is
/// empty unless that key changes the load of one protocol.
ChartPoints loads_along(const std::vector<BenchRow>& rows, const BenchRow& row, std::size_t k) {
  std::map<OfferedLoad, const BenchRow*> by_load;
  for (const BenchRow& other : rows) {
    auto levels = other.levels;
    if (k < std::min(levels.size(), row.levels.size())) levels[k] = row.levels[k];
    if (levels != row.levels || other.estimate("p50") == nullptr) continue;
    const bool is_new = by_load.emplace(offered_load_of(other), &other).second;
    if (!is_new || other.scenario->protocol != row.scenario->protocol) return {};
  }
  ChartPoints points;
  for (const auto& [load, at] : by_load)
    points.emplace_back(per_second(at->estimate("throughput")->median),
                        in_ms(at->estimate("p50")->median));
  return points.size() > 1 ? points : ChartPoints{};
}

/// It takes the mean, because at a low rate most runs have no response in any given slice.
ChartPoints around_fault(const BenchRow& row) {
  std::map<std::int64_t, std::pair<double, double>> slices;  // The responses, and the runs.
  for (const RunFigures& run : row.runs) {
    std::int64_t i = -run.value("around.before").value_or(0);
    for (const std::int64_t count : run["around.answered"]) {
      slices[i].first += static_cast<double>(count);
      ++slices[i++].second;
    }
  }
  ChartPoints points;
  const double slice = in_ms(medians_of(row, "around.slice")[0]);
  for (const auto& [i, sum] : slices)
    points.emplace_back((static_cast<double>(i) + 0.5) * slice,
                        1e3 * sum.first / sum.second / slice);
  return points;
}

/// Adds a series for each row that has points, and returns whether there is any.
bool add_series(const Recommendation& deciding, const auto& points_of, DecidingChart& chart) {
  constexpr std::size_t kMostSeries = 8;
  for (const BenchRow* row : deciding.rows) {
    if (chart.series.size() >= kMostSeries && row != deciding.winner) continue;
    if (ChartPoints points = points_of(*row); !points.empty())
      chart.series.push_back({row, row->contender, std::move(points)});
  }
  return !chart.series.empty();
}

std::string case_in_title(const Recommendation& r) {
  return r.in_case.empty() ? "" : " (" + r.in_case + ")";
}

/// It has no series unless the load varies.
DecidingChart load_chart(const std::vector<BenchRow>& rows, const Recommendation& deciding) {
  const BenchRow& first = *deciding.rows.front();
  DecidingChart chart{.kind = DecidingChart::Kind::kLoad,
                      .title = "median latency against throughput",
                      .column = {.unit = Column::Unit::kTime},
                      .is_logarithmic = true};
  for (std::size_t k = first.levels.size(); k-- > 0;) {
    const auto points_of = [&](const BenchRow& row) { return loads_along(rows, row, k); };
    if (!add_series(deciding, points_of, chart)) continue;
    if (k == 0) chart.series = {{&first, first.scenario->name, chart.series.front().points}};
    chart.title += ", as " + first.levels[k].first + " varies";
    return chart;
  }
  chart.title += case_in_title(deciding);
  add_series(deciding, steps_of_ramp, chart);
  return chart;
}

DecidingChart fault_chart(const Recommendation& deciding) {
  DecidingChart chart{DecidingChart::Kind::kFault,
                      "throughput around the first fault" + case_in_title(deciding)};
  if (!add_series(deciding, around_fault, chart)) return chart;
  auto begins = medians_of(*chart.series.front().row, "around.begins");
  for (const auto& [i, lasts] : medians_of(*chart.series.front().row, "around.lasts"))
    chart.faults.emplace_back(in_ms(begins[i]), in_ms(begins[i] + lasts));
  return chart;
}

/// "Never" is infinite.
double height_of(const Estimate& e, bool of_means) {
  if (of_means) return e.mean / e.column.one();
  return e.median == RunFigures::kNever ? HUGE_VAL : e.column.plain(e.median);
}

std::string name_in_title(const Column& column, bool of_means) {
  const bool is_share = column.unit == Column::Unit::kYesOrNo;
  return column.heading + (of_means && !is_share ? " (mean of the seeds)" : "");
}

DecidingChart bar_chart(const Recommendation& deciding, const Column& column, bool of_means) {
  DecidingChart chart{
      .title = name_in_title(column, of_means) + ": " + column.about + case_in_title(deciding),
      .column = column};
  const auto points_of = [&](const BenchRow& row) {
    const Estimate* const e = row.estimate(column.key);
    return e == nullptr ? ChartPoints{} : ChartPoints{{0, height_of(*e, of_means)}};
  };
  add_series(deciding, points_of, chart);
  return chart;
}

bool is_among(const std::string& metric, std::initializer_list<std::string_view> metrics) {
  return metric.empty() || std::ranges::count(metrics, metric) > 0;
}

}  // namespace

OfferedLoad offered_load_of(const BenchRow& row) {
  const auto& w = row.scenario->workload;
  if (!w) return {};
  return {w->rate_millihertz.value_or(0), std::uint64_t{w->clients} * w->concurrency,
          -w->think.count()};
}

DecidingChart curve_chart(const Curves& curves, const Column& column, bool of_means) {
  constexpr double kRoomOfTick = 0.14, kLogarithmicSpan = 50;
  DecidingChart chart{.kind = DecidingChart::Kind::kCurve,
                      .title = name_in_title(column, of_means) + " against " + curves.key,
                      .column = column};
  const auto warped = [is_logarithmic = curves.numbers.are_logarithmic()](std::int64_t value) {
    return is_logarithmic ? std::log(static_cast<double>(value)) : static_cast<double>(value);
  };
  const std::vector<std::int64_t>& values = curves.numbers.values;
  const double from = warped(values.front()), span = warped(values.back()) - from;
  const auto place = [&](std::size_t i) {
    return span > 0 ? (warped(values[i]) - from) / span : 0;
  };
  for (std::size_t i = 0; i < values.size(); ++i) {
    const bool is_end = i == 0 || i + 1 == values.size();
    if (is_end || std::min(place(i) - chart.ticks.back().first, 1 - place(i)) >= kRoomOfTick)
      chart.ticks.emplace_back(place(i), curves.labels[i]);
  }
  double lowest = HUGE_VAL, highest = 0;
  for (const Curves::Line& line : curves.lines) {
    DecidingChart::Series series{.name = line.name};
    for (std::size_t i = 0; i < values.size(); ++i) {
      const Estimate* const e = line.rows[i] ? line.rows[i]->estimate(column.key) : nullptr;
      const double y = e != nullptr ? height_of(*e, of_means) : HUGE_VAL;
      if (std::isinf(y)) continue;
      series.row = line.rows[i];
      series.points.emplace_back(place(i), y);
      lowest = std::min(lowest, y);
      highest = std::max(highest, y);
    }
    if (series.row != nullptr) chart.series.push_back(std::move(series));
  }
  chart.is_logarithmic = lowest > 0 && highest >= kLogarithmicSpan * lowest;
  return chart;
}

DecidingChart deciding_chart(const std::vector<BenchRow>& rows, const Recommendation& deciding,
                             const std::optional<Curves>& curves) {
  const std::string& metric = deciding.metric;
  const Estimate* decisive = nullptr;
  for (const BenchRow* row : deciding.rows) {
    if (decisive == nullptr) decisive = row->estimate(metric.empty() ? "p50" : metric);
  }
  if (decisive == nullptr) return fault_chart(deciding);
  const Column& column = decisive->column;
  const bool of_means =
      column.unit == Column::Unit::kYesOrNo || differ_in_few_seeds(deciding.rows, column);
  DecidingChart chart;
  if (!deciding.limit && is_among(metric, {"throughput", "p50", "knee", "capacity"}))
    chart = load_chart(rows, deciding);
  if (chart.series.empty() && curves && curves->labels.size() > 2)
    chart = curve_chart(*curves, column, of_means);
  if (chart.series.empty() && !of_means &&
      is_among(metric,
               {"unanswered", "recovery", "fault_throughput", "slo.outage", "slo.recovery"}))
    chart = fault_chart(deciding);
  return chart.series.empty() ? bar_chart(deciding, column, of_means) : chart;
}

}  // namespace seedbed::host
