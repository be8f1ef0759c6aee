#include "sim/report/comparison/comparison_page.h"

#include <map>
#include <nlohmann/json.hpp>

#include "sim/report/comparison/comparison_summary.h"
#include "sim/report/comparison/comparison_tables.h"
#include "sim/report/masking.h"
#include "sim/report/page.h"

namespace seedbed::host {

namespace {

using Json = nlohmann::ordered_json;

constexpr std::size_t kMaxSeedsPlotted = 100;  // Per row.

/// Converts a value for plotting; "never" becomes null.
Json plotted(const Column& column, std::int64_t value) {
  return value == RunFigures::kNever ? Json() : Json(column.plain(value));
}

Json plotted(Column::Unit unit, const std::vector<std::int64_t>& values) {
  Json list = Json::array();
  for (const std::int64_t value : values) list.push_back(plotted(Column{.unit = unit}, value));
  return list;
}

Json run_on_page(const BenchRow& row, const RunFigures& run) {
  constexpr Column::Unit kTime = Column::Unit::kTime, kRate = Column::Unit::kRate;
  Json json{{"seed", std::to_string(run.seed())},  // JavaScript numbers have only 53 bits.
            {"command", repeat_command(row.options, run.seed())},
            {"values", Json::object()}};
  for (const Estimate* e : row.all_estimates()) {
    const auto own = std::ranges::find(e->values, run.seed() - row.seed_offset, &SeedValue::seed);
    if (own != e->values.end()) json["values"][e->column.key] = plotted(e->column, own->value);
  }
  if (!run["quantiles"].empty()) json["quantiles"] = plotted(kTime, run["quantiles"]);
  if (!run["around.answered"].empty()) {
    json["around"] = {{"slice_ms", plotted(kTime, run["around.slice"])[0]},
                      {"lasts_ms", plotted(kTime, run["around.lasts"])[0]},
                      {"before", run.count("around.before")},
                      {"answered", run["around.answered"]}};
  }
  if (!run["load.asked"].empty()) {
    json["load"] = {{"asked", plotted(kRate, run["load.asked"])},
                    {"throughput", plotted(kRate, run["load.throughput"])},
                    {"p50", plotted(kTime, run["load.p50"])},
                    {"p99", plotted(kTime, run["load.p99"])}};
  }
  return json;
}

Json worst_on_page(const BenchRow& row, const WorstRun& worst, const std::string& text) {
  return {{"text", text},
          {"seed", std::to_string(worst.seed)},
          {"command", repeat_command(row.options, worst.seed)}};
}

Json objectives_on_page(const BenchRow& row) {
  Json json = Json::object();
  for (const Attainment& a : row.objectives) {
    json[std::string(a.objective.name())] = {
        {"text", a.objective.text_of(a.median)},
        {"worst", worst_on_page(row, a.worst, a.objective.text_of(a.worst.value))},
        {"missed", a.missed}};
  }
  return json;
}

/// Rows are given by their place in `shown`.
Json recommendations_on_page(const std::vector<BenchRow>& rows,
                             const std::vector<const BenchRow*>& shown) {
  std::map<const BenchRow*, std::size_t> places;
  for (const BenchRow* row : shown) places.emplace(row, places.size());
  Json list = Json::array();
  for (const Recommendation& r : recommend(rows)) {
    Json ranking = Json::array();
    for (const BenchRow* row : r.rows) {
      if (r.by_slo) ranking.push_back(places.at(row));
    }
    list.push_back({{"case", r.in_case},
                    {"winner", r.winner != nullptr ? Json(places.at(r.winner)) : Json()},
                    {"ranking", std::move(ranking)},
                    {"headline", r.headline},
                    {"reasons", finding_of(r).lines}});
  }
  return list;
}

Json row_on_page(const BenchRow& row) {
  Json json{
      {"contender", row.contender}, {"case", row.in_case},          {"label", row.label},
      {"levels", row.levels},       {"verdicts", verdicts_of(row)}, {"passed", row.always_passes()},
      {"seeds", row.runs.size()},   {"estimates", Json::object()},  {"runs", Json::array()}};
  json["passes"] = passes_of(row);
  json["objectives"] = objectives_on_page(row);
  for (const Estimate* estimate : row.all_estimates()) {
    const Estimate& e = *estimate;
    const MedianInterval interval = e.interval.value_or(MedianInterval{e.median, e.median});
    json["estimates"][e.column.key] = {{"median", plotted(e.column, e.median)},
                                       {"low", plotted(e.column, interval.low)},
                                       {"high", plotted(e.column, interval.high)},
                                       {"real", e.is_marked()},
                                       {"text", cell_of(&e)}};
    if (e.column.is_measure()) continue;
    json["estimates"][e.column.key]["worst"] =
        worst_on_page(row, e.worst, e.column.text(e.worst.value));
  }
  for (std::size_t i = 0; i < std::min(row.runs.size(), kMaxSeedsPlotted); ++i) {
    json["runs"].push_back(run_on_page(row, row.runs[i]));
  }
  return json;
}

Json column_on_page(const Column& c) {
  return {{"key", c.key}, {"heading", c.heading}, {"about", c.about}, {"unit", c.unit_name()}};
}

Json chart_on_page(const DecidingChart& chart) {
  constexpr const char* kKinds[] = {"load", "fault", "metric", "curve"};
  Json series = Json::array(), ticks = Json::array();
  for (const auto& [row, name, points] : chart.series)
    series.push_back({{"contender", row->contender}, {"name", name}, {"points", points}});
  for (const auto& [place, label] : chart.ticks) ticks.push_back({place, label});
  return {{"kind", kKinds[static_cast<int>(chart.kind)]},
          {"title", chart.title},
          {"column", column_on_page(chart.column)},
          {"faults", chart.faults},
          {"ticks", std::move(ticks)},
          {"log", chart.is_logarithmic},
          {"series", std::move(series)}};
}

Json answer_on_page(const std::vector<BenchRow>& rows) {
  const std::vector<Recommendation> recommendations = recommend(rows);
  if (recommendations.empty()) return nullptr;
  const Answer answer = answer_of(rows, recommendations);
  Json charts = Json::array(), cells = Json::array();
  for (const DecidingChart& chart : answer.charts) charts.push_back(chart_on_page(chart));
  for (const std::vector<std::string>& line : short_table(answer)) cells.push_back(Json(line));
  return {{"question", answer.question},
          {"sentence", answer.sentence},
          {"lines", answer.lines},
          {"case", answer.deciding_case},
          {"is_curve", answer.curves.has_value()},
          {"table", std::move(cells)},
          {"legend", answer.legend},
          {"charts", std::move(charts)}};
}

}  // namespace

std::string comparison_page(const std::vector<BenchRow>& rows) {
  const Scenario& first = *rows.front().scenario;
  const bool one_file = first.file == rows.back().scenario->file;
  const std::string title = title_of(rows);
  Json json{{"title", title},
            {"about", one_file ? first.about : ""},
            {"answer", answer_on_page(rows)},
            {"legend", legend_of(rows)},
            {"permille", RunFigures::kPermille},
            {"summary", Json::array()},
            {"columns", Json::array()}};
  for (const Finding& f : summary_of(rows)) {
    json["summary"].push_back({{"heading", f.heading}, {"lines", f.lines}, {"warns", f.warns}});
  }
  for (const Column& c : columns_in(rows)) json["columns"].push_back(column_on_page(c));
  const std::vector<const BenchRow*> shown = by_case(rows);
  for (const BenchRow* row : shown) json["rows"].push_back(row_on_page(*row));
  json["recommendations"] = recommendations_on_page(rows, shown);
  json["objectives"] = Json::array();
  for (const Objective& o : objectives_in(shown)) {
    json["objectives"].push_back({{"key", o.name()}, {"heading", heading_of(o, shown)}});
  }
  const std::string data = json.dump(-1, ' ', false, Json::error_handler_t::replace);
  const auto is_real = [](const BenchRow* row) { return row->scenario->protocol->real_programs; };
  return page(title, "comparison.js",
              std::ranges::any_of(shown, is_real) ? Masker().json(data) : data, {"comparison.css"});
}

}  // namespace seedbed::host
