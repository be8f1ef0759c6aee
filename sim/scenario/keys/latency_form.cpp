#include "sim/scenario/keys/latency_form.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <optional>
#include <string>

#include "sim/base/text.h"
#include "sim/scenario/files/samples.h"
#include "sim/scenario/forms/reader.h"

namespace seedbed {

namespace {

// Laws have tails; a day is far beyond any network, and keeps their tables within int64.
constexpr DurationForm kScale = {1_ns, 3'600_s * 24};
constexpr std::int64_t kMillion = 1'000'000;

struct Exponential {
  Duration mean;
};
template <class F>
void fields(F& f, Exponential& law) {
  f("mean", law.mean, "mean of the distribution", kScale, Need::kRequired);
}

struct Lognormal {
  Duration median;
  Duration p99;
};
template <class F>
void fields(F& f, Lognormal& law) {
  f("median", law.median, "median of the distribution", kScale, Need::kRequired);
  f("p99", law.p99, "99th percentile of the distribution", kScale, Need::kRequired);
}

struct Pareto {
  Duration min;
  std::int64_t alpha_ppm = 0;
};
template <class F>
void fields(F& f, Pareto& law) {
  f("min", law.min, "minimum value", kScale, Need::kRequired);
  f("alpha", law.alpha_ppm, "tail index, such as 1.5; smaller values give a heavier tail",
    DecimalForm{6, kMillion / 10, 100 * kMillion}, Need::kRequired);
}

struct Weibull {
  Duration median;
  std::int64_t shape_ppm = kMillion / 2;
};
template <class F>
void fields(F& f, Weibull& law) {
  f("median", law.median, "median of the distribution", kScale, Need::kRequired);
  f("shape", law.shape_ppm,
    "shape parameter; below 1, the hazard rate decreases over time (default: 0.5)",
    DecimalForm{6, kMillion / 10, 100 * kMillion});
}

/// A law by its usual number alone: `exponential: 6s`.
template <class Law>
struct LawForm {
  Duration Law::*usual;
  void read(const Cursor& at, Law& out) const {
    if (at.node().is_map()) return MapForm<Law>{}.read(at, out);
    kScale.read(at, out.*usual);
  }
  Shape shape() const { return Shape::either({kScale.shape(), MapForm<Law>{}.shape()}); }
};

/// `{ 50%: 1ms, 98%: 10ms }`.
struct QuantilesForm {
  static constexpr std::string_view kWanted = "quantiles, such as { 50%: 1ms, 98%: 10ms }";
  void read(const Cursor& at, std::vector<Latency::Quantile>& out) const {
    if (!at.expect_map(kWanted)) return;
    for (const YamlNode& node : at.node().children) {
      const Cursor item = at.child(node);
      const Parsed<Probability> share = parse_percent(node.key);
      if (!share.value) return item.key_error(share.error);
      if (share.value->ppb == Probability::kOne)
        return item.key_error("the percentile must be below 100%");
      Duration value;
      kScale.read(item, value);
      if (!at.errors().clean(item.path())) return;
      out.push_back({*share.value, value});
    }
    const auto rises = [](const Latency::Quantile& a, const Latency::Quantile& b) {
      return a.share < b.share && a.value <= b.value;
    };
    for (std::size_t i = 1; i < out.size(); ++i) {
      if (rises(out[i - 1], out[i])) continue;
      return at.child(at.node().children[i])
          .error("both the percentiles and their values must increase");
    }
    if (out.size() < 2) at.error("expected at least two quantiles");
  }
  Shape shape() const {
    Shape s;
    s.kind = Shape::Kind::kMap;
    s.open = true;
    return s;
  }
};

struct Laws {
  std::optional<Exponential> exponential;
  std::optional<Lognormal> lognormal;
  std::optional<Pareto> pareto;
  std::optional<Weibull> weibull;
  std::optional<std::vector<Latency::Quantile>> quantiles;
  std::optional<std::string> samples;
  std::optional<Trip> values;
};
template <class F>
void fields(F& f, Laws& laws) {
  f("exponential", laws.exponential, "exponential (memoryless) distribution, given by its mean",
    LawForm<Exponential>{&Exponential::mean});
  f("lognormal", laws.lognormal,
    "log-normal distribution, typical of latency within a data centre");
  f("pareto", laws.pareto, "Pareto (heavy-tailed) distribution");
  f("weibull", laws.weibull,
    "Weibull distribution, given by its median; typical of session lengths in peer-to-peer "
    "networks",
    LawForm<Weibull>{&Weibull::median});
  f("quantiles", laws.quantiles,
    "distribution fitted to measured quantiles, with power-law interpolation between them",
    QuantilesForm{});
  f("samples", laws.samples,
    "file of measured values to sample uniformly, one per line: durations or numbers of "
    "milliseconds; a header line such as latency_us or 'latency (s)' sets another unit",
    TextForm{true});
  f("values", laws.values,
    "with `samples`: whether the values are one_way, or round_trip as measured by ping, which are "
    "halved (default: one_way)",
    ChoiceForm<Trip>{kTrips, "value"});
}
constexpr std::array<std::string_view, 6> kDists = {"exponential", "lognormal", "pareto",
                                                    "weibull",     "quantiles", "samples"};

constexpr std::string_view kLatencyWanted =
    "a duration, a range or a distribution (exponential, lognormal, pareto, weibull, quantiles, "
    "samples, mix)";
constexpr MapForm<Laws> kLaws = {kLatencyWanted};

std::vector<Duration> read_measured(const Cursor& at, const Laws& laws) {
  Samples samples = read_samples(at.nearest("samples"), *laws.samples);
  if (samples.round_trips && !laws.values) {
    at.missing("values", "the file's heading indicates round-trip times; set `values: round_trip`");
  }
  if (laws.values == Trip::kRound) {
    for (Duration& value : samples.values) value = value / 2;
  }
  return std::move(samples.values);
}

void read_law(const Cursor& at, Latency& out) {
  Laws laws;
  kLaws.read(at, laws);
  if (!at.errors().clean(at.path())) return;
  if (!expect_one_key(at, "distributions", {kDists.begin(), kDists.end()})) return;
  if (laws.values && !laws.samples) return at.nearest("values").key_error("requires `samples`");
  if (laws.exponential) out = Latency::exponential(laws.exponential->mean);
  if (laws.lognormal) {
    if (laws.lognormal->p99 < laws.lognormal->median) {
      return at.nearest("lognormal")
          .nearest("p99")
          .error(fmt::format("{} is below the median of {}", to_text(laws.lognormal->p99),
                             to_text(laws.lognormal->median)));
    }
    out = Latency::lognormal(laws.lognormal->median, laws.lognormal->p99);
  }
  if (laws.pareto) {
    out = Latency::pareto(laws.pareto->min, static_cast<double>(laws.pareto->alpha_ppm) / kMillion);
  }
  if (laws.weibull) {
    out = Latency::weibull(laws.weibull->median,
                           static_cast<double>(laws.weibull->shape_ppm) / kMillion);
  }
  if (laws.quantiles) out = Latency::quantiles(*laws.quantiles);
  if (laws.samples) {
    std::vector<Duration> values = read_measured(at, laws);
    if (!values.empty()) out = Latency::samples(std::move(values));
  }
}

Shape shape_of_laws() {
  Shape laws = kLaws.shape();
  laws.exactly_one.emplace_back(kDists.begin(), kDists.end());
  return laws;
}

/// All but a mix.
struct PureForm {
  void read(const Cursor& at, Latency& out) const;
  Shape shape() const { return Shape::either({RangeForm{}.shape(), shape_of_laws()}); }
};

}  // namespace

template <class F>
void fields(F& f, Latency::Part& part) {
  f("share", part.share, "fraction of samples taken from this component", Need::kRequired);
  f("latency", part.law, "distribution of this component", PureForm{}, Need::kRequired);
}

namespace {

struct Mix {
  std::vector<Latency::Part> parts;
};
template <class F>
void fields(F& f, Mix& mix) {
  f("mix", mix.parts, "mixture of distributions, whose `share` values add up to 100%",
    ListForm<MapForm<Latency::Part>>{
        "a list, such as [{ share: 99%, latency: 1ms }, { share: 1%, latency: 50ms }]"},
    Need::kRequired);
}
constexpr MapForm<Mix> kMix = {kLatencyWanted};

void read_mix(const Cursor& at, Latency& out) {
  Mix mix;
  kMix.read(at, mix);
  if (!at.errors().clean(at.path())) return;
  std::uint64_t shares = 0;
  for (const Latency::Part& part : mix.parts) shares += part.share.ppb;
  if (shares != Probability::kOne) {
    return at.nearest("mix").error(fmt::format("the `share` values add up to {}%, expected 100%",
                                               static_cast<double>(shares) / 1e7));
  }
  out = Latency::mix(mix.parts);
}

}  // namespace

void PureForm::read(const Cursor& at, Latency& out) const {
  if (at.node().is_map()) return read_law(at, out);
  if (!at.scalar(kLatencyWanted)) return;
  Range<Duration> range;
  RangeForm{{}, Latency::kLongest}.read(at, range);
  if (!at.errors().clean(at.path())) return;
  out = range.min == range.max ? Latency::constant(range.min) : Latency::uniform(range);
}

void LatencyForm::read(const Cursor& at, Latency& out) const {
  const auto& keys = at.node().children;
  const bool mixed = at.node().is_map() &&
                     std::ranges::any_of(keys, [](const YamlNode& n) { return n.key == "mix"; });
  if (mixed) return read_mix(at, out);
  PureForm{}.read(at, out);
}

Shape LatencyForm::shape() const { return Shape::either({PureForm{}.shape(), kMix.shape()}); }

void DrawnForm::read(const Cursor& at, Range<Duration>& out) const {
  if (!at.node().is_map()) return RangeForm{least}.read(at, out);
  Latency drawn;
  LatencyForm{}.read(at, drawn);
  if (!at.errors().clean(at.path())) return;
  out = {drawn.mean(), drawn.mean()};
  *law = std::move(drawn);
}

Shape DrawnForm::shape() const {
  return Shape::either({RangeForm{least}.shape(), shape_of_laws()});
}

}  // namespace seedbed
