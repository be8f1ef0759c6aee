#include "sim/scenario/keys/slo_form.h"

#include <algorithm>
#include <optional>

#include "sim/scenario/forms/reader.h"

namespace seedbed {

namespace {

struct SloKeys {
  std::optional<Probability> success_rate;
  std::optional<std::uint64_t> throughput_millihertz;
  std::optional<Duration> p50, p99, outage, recovery;
  std::optional<std::int64_t> amplification;
  std::string route;
};

template <class F>
void fields(F& f, SloKeys& keys) {
  f("success_rate", keys.success_rate,
    "lowest fraction of the operations issued during `duration` that must be served");
  f("throughput", keys.throughput_millihertz, "lowest mean rate of successful operations",
    RateForm{});
  f("p50", keys.p50, "highest median latency of successful operations", DurationForm{1_ns});
  f("p99", keys.p99, "highest 99th percentile latency of successful operations",
    DurationForm{1_ns});
  f("outage", keys.outage, "longest time in which clients wait and no operation is served",
    DurationForm{1_ns});
  f("recovery", keys.recovery,
    "longest time from the start of a fault until throughput returns to 90%", DurationForm{1_ns});
  f("amplification", keys.amplification,
    "for real servers: most calls or connection attempts that a service may make for each incoming "
    "request while its callee fails; a swarm keeps this objective",
    IntegerForm{1, 1'000'000});
  f("route", keys.route,
    "for real servers: measure the requests of this route, such as `POST /orders`, instead of "
    "the operations");
}

constexpr MapForm<SloKeys> kSloKeys = {"a map such as { success_rate: 99%, p99: 300ms }"};

}  // namespace

void SloForm::read(const Cursor& at, std::vector<Objective>& out) const {
  using Metric = Objective::Metric;
  constexpr std::uint64_t kMaxMillihertz = Objective::kNotReached / 1'000'000;
  SloKeys keys;
  kSloKeys.read(at, keys);
  if (keys.success_rate) out.push_back({Metric::kSuccessRate, keys.success_rate->ppb});
  if (keys.throughput_millihertz) {
    const std::uint64_t rate = std::min(*keys.throughput_millihertz, kMaxMillihertz);
    out.push_back({Metric::kThroughput, static_cast<std::int64_t>(rate) * 1'000'000});
  }
  if (keys.p50) out.push_back({Metric::kP50, keys.p50->count()});
  if (keys.p99) out.push_back({Metric::kP99, keys.p99->count()});
  if (keys.outage) out.push_back({Metric::kOutage, keys.outage->count()});
  if (keys.recovery) out.push_back({Metric::kRecovery, keys.recovery->count()});
  for (Objective& objective : out) objective.route = keys.route;
  if (keys.amplification)
    out.push_back({Metric::kAmplification, *keys.amplification * Probability::kOne});
  if (!keys.route.empty() && keys.recovery)
    at.nearest("recovery").key_error("cannot be combined with `route`");
}

Shape SloForm::shape() const { return kSloKeys.shape(); }

}  // namespace seedbed
