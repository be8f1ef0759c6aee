#include "tools/cli/text/summaries/answer_text.h"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>

#include "sim/report/comparison/comparison_summary.h"
#include "sim/report/comparison/comparison_tables.h"
#include "tools/cli/text/table.h"
#include "tools/cli/text/terminal.h"

namespace seedbed::cli {

namespace {

struct ChartAxis {
  void include(double value) { low = std::min(low, value), high = std::max(high, value); }
  /// Returns a number below `cells`.
  std::size_t cell_of(double value, std::size_t cells) const {
    const double share = high > low ? std::clamp((value - low) / (high - low), 0.0, 1.0) : 0;
    return static_cast<std::size_t>(std::lround(share * static_cast<double>(cells - 1)));
  }

  double low = HUGE_VAL, high = -HUGE_VAL;
};

class TextChart {
 public:
  TextChart(const DecidingChart& chart, std::size_t width) : chart_(chart) {
    constexpr std::size_t kMargins = 16, kFewestCells = 20, kMostCells = 60;
    std::size_t names = 0;
    for (const auto& series : chart.series) {
      names = std::max(names, series.name.size());
      for (const auto& [x, y] : series.points) x_.include(x), y_.include(y);
    }
    cells_ = std::clamp(width - std::min(width, names + kMargins), kFewestCells, kMostCells);
  }

  /// Latency has a logarithmic axis, and each series is a letter.
  std::string scatter() const {
    constexpr std::size_t kLines = 7;
    const auto logarithm = [](double ms) { return std::log(std::max(ms, 1e-6)); };
    const ChartAxis x{0, x_.high}, y{logarithm(y_.low), logarithm(y_.high)};
    TableCells lines(kLines, {"", "|" + std::string(cells_, ' ')});
    std::string legend;
    char letter = 'a';
    for (const auto& series : chart_.series) {
      for (const auto& [rate, ms] : series.points) {
        char& cell =
            lines[kLines - 1 - y.cell_of(logarithm(ms), kLines)][1][1 + x.cell_of(rate, cells_)];
        cell = cell == ' ' || cell == letter ? letter : '*';
      }
      legend += fmt::format("{} {}, ", letter++, shown(series.name));
    }
    lines.front()[0] = time(y_.high);
    lines.back()[0] = time(y_.low);
    lines.push_back({"", fmt::format("0{:->{}}", " " + rate(x_.high), cells_)});
    return table(lines) + "  " + legend + "* several\n";
  }

  /// A cell shows the lowest of its points, so that a short outage remains visible.
  std::string timelines() const {
    constexpr std::string_view kBlocks[] = {"·", "▁", "▂", "▃", "▄", "▅", "▆", "▇", "█"};
    const std::size_t cells = std::min(cells_, chart_.series.front().points.size());
    double usual = 0;
    for (const auto& series : chart_.series) {
      for (const auto& [ms, rate] : series.points) usual = std::max(usual, ms < 0 ? rate : 0);
    }
    const double top =
        usual > 0 ? usual : y_.high;  // The burst after an outage would dwarf the rest.
    TableCells lines;
    for (const auto& series : chart_.series) {
      std::vector<ChartAxis> values(cells);
      for (const auto& [ms, rate] : series.points) values[x_.cell_of(ms, cells)].include(rate);
      std::string bars;
      for (const auto& [low, high] : values)
        bars += low > high
                    ? " "
                    : kBlocks[low > 0 ? std::lround(std::ceil(8 * std::min(low / top, 1.0))) : 0];
      lines.push_back({shown(series.name), bars});
    }
    lines.front().push_back("█ ≥" + rate(top));
    std::string marks(cells, ' ');
    for (const auto& [from, until] : chart_.faults) {
      for (auto i = x_.cell_of(from, cells); i <= x_.cell_of(until, cells); ++i) marks[i] = '^';
    }
    lines.push_back({"fault", marks, "to +" + time(x_.high)});
    return table(lines);
  }

  std::string bars() const {
    TableCells lines;
    for (const auto& series : chart_.series) {
      std::string bar;
      for (auto n = ChartAxis{0, y_.high}.cell_of(series.points[0].second, cells_); n > 0; --n)
        bar += "▇";
      lines.push_back(
          {shown(series.name), bar + " " + series.row->estimate(chart_.column.key)->median_text()});
    }
    return table(lines);
  }

 private:
  static std::string time(double ms) { return brief(Duration(std::llround(ms * 1e6))); }
  static std::string rate(double per_second) {
    return Column{.unit = Column::Unit::kRate}.text(std::llround(per_second * 1e9));
  }

  const DecidingChart& chart_;
  ChartAxis x_, y_;
  std::size_t cells_ = 0;
};

}  // namespace

std::string answer_text(const Answer& answer, std::size_t width) {
  using enum DecidingChart::Kind;
  std::string text =
      shown(answer.question) + '\n' + styled(Style::kBold, shown(answer.sentence)) + '\n';
  for (const std::string& line : answer.cases) text += "  " + shown(line) + '\n';
  if (answer.chart.series.empty()) return text;
  const TextChart chart(answer.chart, width);
  const DecidingChart::Kind kind = answer.chart.kind;
  return fmt::format("{}\n  {}\n{}", text, shown(answer.chart.title),
                     kind == kLoad    ? chart.scatter()
                     : kind == kFault ? chart.timelines()
                                      : chart.bars());
}

std::string answer_table(const Answer& answer, std::size_t width) {
  const std::string all = table(short_table(answer), width, 1);
  const std::size_t overflow = all.find("\n\n");
  return overflow == all.npos ? all : all.substr(0, overflow + 1);
}

}  // namespace seedbed::cli
