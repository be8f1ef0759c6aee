#include "sim/report/sweep/features.h"

#include <algorithm>
#include <cmath>
#include <set>

namespace seedbed::host {

namespace {

constexpr std::size_t kMaxFeaturesShown = 8;
/// The G-test's critical value for p = 0.001 at one degree of freedom. It is strict because a swarm
/// has hundreds of features.
constexpr double kCriticalValue = 10.83;

/// Extracts "crash" and "{ at: 3s, ... }" from "[{ id: swarm-crash, ... }, { at: 3s, ... }]".
void add_faults(std::string_view list, std::set<std::string>& out) {
  int depth = 0;
  std::size_t begin = 0;
  for (std::size_t i = 0; i < list.size(); ++i) {
    if (list[i] == '{' && depth++ == 0) begin = i;
    if (list[i] != '}' || --depth != 0) continue;
    std::string_view entry = list.substr(begin, i + 1 - begin);
    constexpr std::string_view kSwarmPrefix = "{ id: swarm-";
    if (entry.starts_with(kSwarmPrefix)) {
      entry.remove_prefix(kSwarmPrefix.size());
      // A fault from the scenario's `swarm:` has a number for a name, so its text stands for it.
      const std::size_t comma = entry.find(',');
      if (entry.find_first_not_of("0123456789") == comma) {
        out.emplace("{" + std::string(entry.substr(comma + 1)));
        continue;
      }
      entry = entry.substr(0, comma);
    }
    out.emplace(entry);
  }
}

/// Returns twice the log-likelihood ratio of two separate proportions to one common proportion.
double g_statistic(double a, double of_a, double b, double of_b) {
  const double share = (a + b) / (of_a + of_b);
  const auto part = [](double seen, double expected) {
    return seen > 0 ? seen * std::log(seen / expected) : 0;
  };
  return 2 * (part(a, share * of_a) + part(of_a - a, (1 - share) * of_a) + part(b, share * of_b) +
              part(of_b - b, (1 - share) * of_b));
}

}  // namespace

void Features::add(std::string_view settings) {
  ++runs;
  std::set<std::string> all;
  while (!settings.empty()) {
    const std::size_t end = std::min(settings.find('\n'), settings.size());
    const std::string_view line = settings.substr(0, end);
    settings.remove_prefix(std::min(end + 1, settings.size()));
    if (line.starts_with("chaos=")) {
      add_faults(line, all);
    } else if (!line.empty()) {
      all.emplace(line);
    }
  }
  for (const std::string& feature : all) ++with[feature];
}

std::vector<Telling> telling(const Features& failed, const Features& passed) {
  std::vector<std::pair<double, Telling>> found;
  for (const auto& [feature, count] : failed.with) {
    const auto other = passed.with.find(feature);
    const Telling t{feature, count, other == passed.with.end() ? 0 : other->second};
    const auto a = static_cast<double>(t.failed), of_a = static_cast<double>(failed.runs);
    const auto b = static_cast<double>(t.passed), of_b = static_cast<double>(passed.runs);
    if (passed.runs == 0 || a / of_a <= b / of_b) continue;
    const double g = g_statistic(a, of_a, b, of_b);
    if (g >= kCriticalValue) found.emplace_back(g, t);
  }
  std::stable_sort(found.begin(), found.end(),
                   [](const auto& a, const auto& b) { return a.first > b.first; });
  std::vector<Telling> list;
  for (std::size_t i = 0; i < std::min(found.size(), kMaxFeaturesShown); ++i) {
    list.push_back(std::move(found[i].second));
  }
  return list;
}

}  // namespace seedbed::host
