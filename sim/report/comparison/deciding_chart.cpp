#include "sim/report/comparison/deciding_chart.h"

#include <algorithm>
#include <map>

#include "sim/metrics/percentile.h"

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

}  // namespace

OfferedLoad offered_load_of(const BenchRow& row) {
  const auto& w = row.scenario->workload;
  if (!w) return {};
  return {w->rate_millihertz.value_or(0), std::uint64_t{w->clients} * w->concurrency,
          -w->think.count()};
}

DecidingChart deciding_chart(const std::vector<BenchRow>& rows, const Recommendation& deciding) {
  using enum DecidingChart::Kind;
  constexpr std::size_t kMostSeries = 8;
  const BenchRow& first = *deciding.rows.front();
  const std::string in_case = deciding.in_case.empty() ? "" : " (" + deciding.in_case + ")";
  DecidingChart chart{kLoad, "median latency against throughput"};
  const auto has_series = [&](const auto& points_of) {
    for (const BenchRow* row : deciding.rows) {
      if (chart.series.size() >= kMostSeries && row != deciding.winner) continue;
      if (ChartPoints points = points_of(*row); !points.empty())
        chart.series.push_back({row, row->contender, std::move(points)});
    }
    return !chart.series.empty();
  };
  for (std::size_t k = first.levels.size(); k-- > 0;) {
    if (!has_series([&](const BenchRow& row) { return loads_along(rows, row, k); })) continue;
    if (k == 0) chart.series = {{&first, first.scenario->name, chart.series.front().points}};
    chart.title += ", as " + first.levels[k].first + " varies";
    return chart;
  }
  chart.title += in_case;
  if (has_series(steps_of_ramp)) return chart;

  chart = {kFault, "throughput around the first fault" + in_case};
  if (has_series(around_fault)) {
    auto begins = medians_of(*chart.series.front().row, "around.begins");
    for (const auto& [i, lasts] : medians_of(*chart.series.front().row, "around.lasts"))
      chart.faults.emplace_back(in_ms(begins[i]), in_ms(begins[i] + lasts));
    return chart;
  }
  chart = {};
  has_series([&](const BenchRow& row) {
    const Estimate* const e = row.estimate(deciding.metric);
    if (e == nullptr) return ChartPoints{};
    chart.column = e->column;
    return ChartPoints{{0, e->column.plain(e->median)}};
  });
  chart.title = chart.column.about + in_case;
  return chart;
}

}  // namespace seedbed::host
