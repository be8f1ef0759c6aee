#include "sim/world/latency.h"

#include <fmt/format.h>

#include <algorithm>
#include <bit>
#include <string_view>

#include "sim/base/assert.h"
#include "sim/base/fixed_math.h"
#include "sim/base/text.h"

namespace seedbed {

struct Latency::Law {
  std::vector<std::int64_t> values;  // ns: the samples in order, or both halves of the table
  Duration mean;
  std::string text;
};

namespace {

// The table. A draw's 64 bits are a probability u = bits / 2^64. Its distance to the nearer end of
// [0, 1), as a 64-bit `tail`, is below 2^63; tails lie in octaves [2^k, 2^(k+1)), k in
// kFirstOctave..62, each cut into 64 equal cells, so that the cells are finer the rarer the value.
// A tail below the first octave (one draw in 2^40) counts as its first point. Point i of a half is
// the quantile at the lower end of cell i % 64 of octave i / 64; between points, draws are linear.
constexpr unsigned kFirstOctave = 23;
constexpr unsigned kOctaves = 63 - kFirstOctave;
constexpr unsigned kCellBits = 6;
constexpr std::size_t kPoints = (std::size_t{kOctaves} << kCellBits) + 1;
constexpr std::uint64_t kSmallestTail = std::uint64_t{1} << kFirstOctave;

/// The tail of point `i`, as a probability: exact, and so is 1 minus it.
double tail_at(std::size_t i) {
  const std::uint64_t cell = i & ((1U << kCellBits) - 1);
  const std::uint64_t leading_one = std::uint64_t{1} << kCellBits;
  return static_cast<double>((leading_one + cell)
                             << ((i >> kCellBits) + kFirstOctave - kCellBits)) *
         0x1p-64;
}

/// Rounded to a nanosecond and kept within 0..kLongest.
std::int64_t to_ns(double ns) {
  constexpr std::int64_t kMost = Latency::kLongest.count();
  return ns < static_cast<double>(kMost) ? static_cast<std::int64_t>(ns + 0.5) : kMost;
}

/// `quantile(u, v)`, v = 1 - u, in ns. Whichever of the two is small has all its digits.
template <class Quantile>
std::vector<std::int64_t> tabulate(Quantile quantile) {
  std::vector<std::int64_t> points(2 * kPoints);
  for (std::size_t i = 0; i < kPoints; ++i) {
    const double tail = tail_at(i);
    points[i] = to_ns(quantile(tail, 1 - tail));
    points[kPoints + i] = to_ns(quantile(1 - tail, tail));
  }
  return points;
}

/// The same for a `quantile(log(v))`. The logarithms are computed once, because every run needs an
/// exponential table for its clients.
template <class Quantile>
std::vector<std::int64_t> tabulate_by_log(Quantile quantile) {
  static const std::vector<double> kLogs = [] {
    std::vector<double> logs(2 * kPoints);
    for (std::size_t i = 0; i < kPoints; ++i) {
      logs[i] = fixed::log(1 - tail_at(i));
      logs[kPoints + i] = fixed::log(tail_at(i));
    }
    return logs;
  }();
  std::vector<std::int64_t> points(kLogs.size());
  std::ranges::transform(kLogs, points.begin(), [&](double log) { return to_ns(quantile(log)); });
  return points;
}

/// The mean of what `interpolate` draws: a trapezium a cell, and the two clipped tails.
double mean_of(const std::vector<std::int64_t>& points) {
  const auto both = [&](std::size_t i) {
    return static_cast<double>(points[i]) + static_cast<double>(points[kPoints + i]);
  };
  double sum = tail_at(0) * both(0);
  for (std::size_t i = 1; i < kPoints; ++i) {
    sum += (tail_at(i) - tail_at(i - 1)) * (both(i - 1) + both(i)) / 2;
  }
  return sum;
}

Duration interpolate(const std::int64_t* points, std::uint64_t bits) {
  const bool upper = (bits >> 63) != 0;
  const std::uint64_t tail = std::max(upper ? ~bits : bits, kSmallestTail);
  const auto octave = static_cast<unsigned>(std::bit_width(tail)) - 1;
  const std::uint64_t below_leading_one = tail << (64 - octave);
  const std::int64_t* point = points + (upper ? kPoints : 0) +
                              ((octave - kFirstOctave) << kCellBits) +
                              (below_leading_one >> (64 - kCellBits));
  const std::uint64_t fraction = below_leading_one << kCellBits;
  const Int128 step = Int128{point[1] - point[0]} * fraction + (Int128{1} << 63);
  return Duration(point[0] + static_cast<std::int64_t>(step >> 64));
}

Duration checked(Duration d, std::string_view what) {
  SEEDBED_ASSERT(d >= Duration{} && d <= Latency::kLongest,
                 "a latency's {} of {} is outside 0s..{}", what, to_text(d),
                 to_text(Latency::kLongest));
  return d;
}

}  // namespace

Latency::Latency(Range<Duration> range, std::string text)
    : kind_(Kind::kRange),
      range_(range),
      law_(std::make_shared<Law>(
          Law{{}, range.min + (range.max - range.min) / 2, std::move(text)})) {}

Latency::Latency(Kind kind, std::vector<std::int64_t> values, Duration mean, std::string text)
    : kind_(kind), law_(std::make_shared<Law>(Law{std::move(values), mean, std::move(text)})) {}

Latency Latency::constant(Duration d) {
  checked(d, "value");
  return {{d, d}, to_text(d)};
}

Latency Latency::uniform(Range<Duration> range) {
  checked(range.min, "minimum");
  checked(range.max, "maximum");
  SEEDBED_ASSERT(range.min <= range.max,
                 "invalid latency range {}..{}: the minimum exceeds the maximum",
                 to_text(range.min), to_text(range.max));
  return {range, fmt::format("{}..{}", to_text(range.min), to_text(range.max))};
}

Latency Latency::exponential(Duration mean) {
  const auto scale = static_cast<double>(checked(mean, "mean").count());
  return {Kind::kTable, tabulate_by_log([&](double log) { return -scale * log; }), mean,
          fmt::format("{{ exponential: {{ mean: {} }} }}", to_text(mean))};
}

Latency Latency::lognormal(Duration median, Duration p99) {
  checked(median, "median");
  checked(p99, "99th percentile");
  SEEDBED_ASSERT(
      median > Duration{} && median <= p99,
      "a lognormal latency requires 0s < median <= p99, got a median of {} and a p99 of {}",
      to_text(median), to_text(p99));
  const auto scale = static_cast<double>(median.count());
  const double sigma =
      fixed::log(static_cast<double>(p99.count()) / scale) / fixed::normal_quantile(0.99);
  auto points = tabulate([&](double u, double v) {
    const double z = u < v ? fixed::normal_quantile(u) : -fixed::normal_quantile(v);
    return scale * fixed::exp(sigma * z);
  });
  return {Kind::kTable, std::move(points), Duration(to_ns(scale * fixed::exp(sigma * sigma / 2))),
          fmt::format("{{ lognormal: {{ median: {}, p99: {} }} }}", to_text(median), to_text(p99))};
}

Latency Latency::pareto(Duration min, double alpha) {
  checked(min, "minimum");
  SEEDBED_ASSERT(min > Duration{} && alpha > 0,
                 "a Pareto latency requires min > 0s and alpha > 0, got {} and {}", to_text(min),
                 alpha);
  const auto scale = static_cast<double>(min.count());
  auto points = tabulate_by_log([&](double log) { return scale * fixed::exp(-1 / alpha * log); });
  const double mean = alpha > 1 ? scale / (1 - 1 / alpha) : mean_of(points);
  return {Kind::kTable, std::move(points), Duration(to_ns(mean)),
          fmt::format("{{ pareto: {{ min: {}, alpha: {} }} }}", to_text(min), alpha)};
}

Latency Latency::weibull(Duration median, double shape) {
  checked(median, "median");
  SEEDBED_ASSERT(median > Duration{} && shape > 0,
                 "a Weibull latency requires median > 0s and shape > 0, got {} and {}",
                 to_text(median), shape);
  const auto scale = static_cast<double>(median.count());
  auto points = tabulate([&](double, double v) {
    return scale * fixed::pow(fixed::log(v) / fixed::log(0.5), 1 / shape);
  });
  const double mean = mean_of(points);
  return {Kind::kTable, std::move(points), Duration(to_ns(mean)),
          fmt::format("{{ weibull: {{ median: {}, shape: {} }} }}", to_text(median), shape)};
}

Latency Latency::samples(std::vector<Duration> values) {
  SEEDBED_ASSERT(!values.empty(), "an empirical latency distribution requires at least one sample");
  std::string text;
  std::vector<std::int64_t> sorted;
  Int128 sum = 0;
  for (const Duration d : values) {
    sorted.push_back(checked(d, "sample").count());
    sum += d.count();
    text += fmt::format("{}{}", text.empty() ? "" : ", ", to_text(d));
  }
  std::sort(sorted.begin(), sorted.end());
  const auto count = static_cast<std::int64_t>(sorted.size());
  return {Kind::kSamples, std::move(sorted), Duration(static_cast<std::int64_t>(sum / count)),
          fmt::format("{{ samples: [{}] }}", text)};
}

Latency Latency::quantiles(const std::vector<Quantile>& measured) {
  SEEDBED_ASSERT(measured.size() >= 2,
                 "a latency distribution requires at least two quantiles, got {}", measured.size());
  struct Point {
    double tail;  // the share of what takes longer
    double ns;
  };
  std::vector<Point> known;
  std::string text;
  for (const Quantile& q : measured) {
    checked(q.value, "quantile");
    const double tail = 1 - static_cast<double>(q.share.ppb) / Probability::kOne;
    const auto ns = static_cast<double>(q.value.count());
    SEEDBED_ASSERT(ns > 0 && tail > 0 &&
                       (known.empty() || (tail < known.back().tail && ns >= known.back().ns)),
                   "quantiles must be positive, increasing and below 100%, got {} at {}",
                   to_text(q.value), to_text(q.share));
    known.push_back({tail, ns});
    text += fmt::format("{}{}: {}", text.empty() ? "" : ", ", to_text(q.share), to_text(q.value));
  }
  auto points = tabulate([&](double, double v) {
    std::size_t i = 0;
    while (i + 1 < known.size() && known[i + 1].tail >= v) ++i;
    if (i + 1 == known.size() || v >= known[i].tail) return known[i].ns;
    const double slope =
        fixed::log(known[i + 1].ns / known[i].ns) / fixed::log(known[i].tail / known[i + 1].tail);
    return known[i].ns * fixed::pow(known[i].tail / v, slope);
  });
  const double mean = mean_of(points);
  return {Kind::kTable, std::move(points), Duration(to_ns(mean)),
          fmt::format("{{ quantiles: {{ {} }} }}", text)};
}

Latency Latency::mix(const std::vector<Part>& parts) {
  std::uint64_t shares = 0;
  double mean = 0;
  std::string text;
  for (const Part& part : parts) {
    shares += part.share.ppb;
    mean += static_cast<double>(part.share.ppb) / Probability::kOne *
            static_cast<double>(part.law.mean().count());
    text += fmt::format("{}{{ share: {}, latency: {} }}", text.empty() ? "" : ", ",
                        to_text(part.share), part.law.text());
  }
  SEEDBED_ASSERT(shares == Probability::kOne,
                 "the fractions of a mixture add up to {} ppb, expected 100%", shares);
  // How many of the 2^64 draws of a law do not exceed a value.
  const auto below = [](const Latency& law, Duration value) {
    std::uint64_t count = 0;
    for (std::uint64_t step = std::uint64_t{1} << 63; step != 0; step >>= 1) {
      if (law.draw((count | step) - 1) <= value) count |= step;
    }
    return count;
  };
  // The quantile of the whole lies between those of the parts.
  auto points = tabulate([&](double u, double v) {
    const std::uint64_t bits =
        u < v ? static_cast<std::uint64_t>(u * 0x1p64) : ~static_cast<std::uint64_t>(v * 0x1p64);
    std::int64_t low = Latency::kLongest.count();
    std::int64_t high = 0;
    for (const Part& part : parts) {
      low = std::min(low, part.law.draw(bits).count());
      high = std::max(high, part.law.draw(bits).count());
    }
    while (low < high) {
      const std::int64_t middle = low + (high - low) / 2;
      Uint128 all = 0;
      for (const Part& part : parts) {
        all += Uint128{part.share.ppb} * below(part.law, Duration(middle));
      }
      if (all > Uint128{bits} * Probability::kOne) {
        high = middle;
      } else {
        low = middle + 1;
      }
    }
    return static_cast<double>(low);
  });
  return {Kind::kTable, std::move(points), Duration(to_ns(mean)),
          fmt::format("{{ mix: [{}] }}", text)};
}

Duration Latency::look_up(std::uint64_t bits) const {
  const auto& values = law_->values;
  if (kind_ == Kind::kSamples) return Duration(values[scale(bits, values.size())]);
  return interpolate(values.data(), bits);
}

Duration Latency::quantile(Probability p) const {
  if (p.ppb >= Probability::kOne) return draw(~std::uint64_t{0});
  return draw(static_cast<std::uint64_t>((Uint128{p.ppb} << 64) / Probability::kOne));
}

Duration Latency::mean() const { return law_->mean; }
const std::string& Latency::text() const { return law_->text; }

}  // namespace seedbed
