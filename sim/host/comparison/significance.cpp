#include "sim/host/comparison/significance.h"

#include <algorithm>
#include <boost/math/distributions/binomial.hpp>
#include <cmath>
#include <set>

#include "sim/workload/metrics/percentile.h"

namespace seedbed::host {

namespace {

using Binomial = boost::math::binomial_distribution<>;

/// For a share, it is the missing part that matters, and the offset makes an effect of 3% a tenth
/// of a percentage point near 100%.
double magnitude_of(const Column& column, double value) {
  constexpr double kWhole = Probability::kOne;
  if (column.unit == Column::Unit::kShare) return kWhole - value + kWhole / 30;
  return std::abs(value) + 1 / kWhole;
}

/// Returns the two-sided p-value of the sign test.
double p_of_signs(std::size_t higher, std::size_t lower) {
  if (higher == lower) return 1;
  const Binomial fair(static_cast<double>(higher + lower), 0.5);
  return 2 * cdf(fair, static_cast<double>(std::min(higher, lower)));
}

double smallest_p(std::size_t signs) { return std::exp2(1 - static_cast<double>(signs)); }

std::size_t count_signs(const auto& signs, bool is_higher) {
  return static_cast<std::size_t>(
      std::ranges::count_if(signs, [&](const auto& sign) { return sign.second == is_higher; }));
}

/// "Never" counts as twice the longest time, so that it does not drown all other seeds.
std::pair<double, double> means_of(const std::vector<std::int64_t>& a,
                                   const std::vector<std::int64_t>& b) {
  double longest = 1;
  for (const auto* values : {&a, &b}) {
    for (const std::int64_t value : *values)
      if (value != RunFigures::kNever) longest = std::max(longest, static_cast<double>(value));
  }
  const auto mean_of = [&](const std::vector<std::int64_t>& values) {
    double sum = 0;
    for (const std::int64_t value : values)
      sum += std::min(static_cast<double>(value), kLargeRatio * longest);
    return sum / static_cast<double>(values.size());
  };
  return {mean_of(a), mean_of(b)};
}

}  // namespace

double ratio_between(const Column& column, double a, double b) {
  return 1 + std::abs(a - b) / std::min(magnitude_of(column, a), magnitude_of(column, b));
}

PairedSample::PairedSample(const Column& column, const BySeed& a, const BySeed& b,
                           double min_effect) {
  const double small = 1 + min_effect, large = std::max(small, kLargeRatio);
  const auto differ = [&](auto x, auto y, double factor) {
    return x != y &&
           ratio_between(column, static_cast<double>(x), static_cast<double>(y)) >= factor;
  };
  std::vector<std::int64_t> xs, ys;
  auto other = b.begin();
  for (const auto& [seed, x] : a) {
    while (other != b.end() && other->seed < seed) ++other;
    if (other == b.end() || other->seed != seed) continue;
    const std::int64_t y = other->value;
    if (differ(x, y, small)) signs_[0].emplace_back(seed, x > y);
    if (differ(x, y, large)) signs_[1].emplace_back(seed, x > y);
    xs.push_back(x);
    ys.push_back(y);
  }
  if (xs.empty()) return;
  const auto [x, y] = means_of(xs, ys);
  const std::int64_t x50 = metrics::percentile(xs, metrics::kMedian);
  const std::int64_t y50 = metrics::percentile(ys, metrics::kMedian);
  effect_ = {.ratio = ratio_between(column, x, y),
             .is_higher = x > y,
             .is_relevant = differ(x, y, small),
             .is_typical = differ(x50, y50, small) && (x50 > y50) == (x > y),
             .seeds = xs.size(),
             .agreeing = count_signs(signs_[0], x > y),
             .opposing = count_signs(signs_[0], x <= y)};
}

Difference PairedSample::test(double level) const {
  Difference d = effect_;
  for (const Signs& signs : signs_) {
    const std::size_t agreeing = count_signs(signs, d.is_higher), others = signs.size() - agreeing;
    if (agreeing > others) d.p = std::min(d.p, p_of_signs(agreeing, others));
  }
  d.is_significant = d.is_relevant && d.p <= level;
  d.is_decidable = d.is_significant || smallest_p(d.seeds) <= level;
  return d;
}

bool PairedSample::is_tie(double error_rate) const {
  if (effect_.is_relevant || effect_.seeds == 0) return false;
  const auto seeds = static_cast<double>(effect_.seeds);
  const auto counts = [](const Signs& signs) -> std::pair<double, double> {
    return std::minmax({static_cast<double>(count_signs(signs, true)),
                        static_cast<double>(count_signs(signs, false))});
  };
  const auto at_most = [&](double n) {
    return Binomial::find_upper_bound_on_p(seeds, n, error_rate);
  };
  const auto [fewer, more] = counts(signs_[1]);
  return at_most(counts(signs_[0]).second) < 0.5 &&
         at_most(more) - Binomial::find_lower_bound_on_p(seeds, fewer, error_rate) < kUnseenHarm;
}

/// This is Bonferroni's correction with two refinements. Metrics that differ in the same seeds and
/// directions are one test. A test that has too few signs to reach the level does not count, as
/// Tarone proposed. Neither depends on which row is which, so both keep the error rate.
double PairedSample::level_for(std::span<const PairedSample> samples, double error_rate) {
  SEEDBED_ASSERT(error_rate > 0 && error_rate < 1, "an error rate is a probability");
  std::set<Signs> tests;
  for (const PairedSample& sample : samples) {
    for (Signs signs : sample.signs_) {
      const bool flips = !signs.empty() && signs.front().second;
      for (auto& [seed, is_higher] : signs) is_higher = is_higher != flips;
      tests.insert(std::move(signs));
    }
  }
  for (std::ptrdiff_t shares = 1;; ++shares) {
    const double level = error_rate / static_cast<double>(shares);
    const auto can_reach = [&](const Signs& signs) { return smallest_p(signs.size()) <= level; };
    if (std::ranges::count_if(tests, can_reach) <= shares) return level;
  }
}

}  // namespace seedbed::host
