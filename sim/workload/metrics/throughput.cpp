#include "sim/workload/metrics/throughput.h"

#include <algorithm>

#include "sim/workload/metrics/outcome.h"
#include "sim/workload/metrics/percentile.h"

namespace seedbed::metrics {

namespace {

constexpr std::int64_t kSuccessesPerWindow = 100;

std::int64_t count_in(const std::vector<Time>& times, Time from, Duration length) {
  return std::ranges::lower_bound(times, from + length) - std::ranges::lower_bound(times, from);
}

std::vector<Int128> prefix_sums(const std::vector<Time>& times) {
  std::vector<Int128> sums{0};
  for (const Time time : times) sums.push_back(sums.back() + time.count());
  return sums;
}

/// Returns whether these rejections among `served` operations are at most three standard errors
/// above the baseline's fraction.
bool is_usual(std::int64_t rejected, std::int64_t served, const Throughput::Baseline& usual) {
  const Int128 excess = Int128{rejected} * usual.served - Int128{usual.rejected} * served;
  const Int128 variance = Int128{served} * usual.rejected * (usual.served - usual.rejected) *
                          (usual.served + served) / usual.served;
  return excess <= 0 || excess * excess <= 9 * variance;
}

}  // namespace

Throughput::Throughput(std::span<const Operation> operations, Load load)
    : operations_(operations), load_(load) {
  for (const Operation& op : operations) {
    invoked_.push_back(op.invoked_at);
    if (load.waiting_clients > 0) returned_.push_back(op.returned_at);
    if (!is_served(op)) continue;
    served_.push_back(op.returned_at);
    if (!succeeded(op)) rejected_.push_back(op.returned_at);
  }
  for (auto* times : {&served_, &rejected_, &returned_}) std::ranges::sort(*times);
  if (load.waiting_clients == 0) return;
  invoked_sums_ = prefix_sums(invoked_);
  returned_sums_ = prefix_sums(returned_);
}

std::optional<Throughput::Baseline> Throughput::baseline(Time from, Time until) const {
  const Duration period = until - from;
  Baseline usual;
  usual.served = count_in(served_, from, period);
  usual.rejected = count_in(rejected_, from, period);
  if (usual.served == usual.rejected) return std::nullopt;
  usual.window = std::max(1_s, period * kSuccessesPerWindow / (usual.served - usual.rejected));

  // The latest operations are enough for a median, and a run may have thousands of faults.
  const std::int64_t sample = std::min<std::int64_t>(usual.served, 1000);
  std::vector<Duration> latencies;
  auto op = std::ranges::lower_bound(operations_, until, {}, &Operation::invoked_at);
  while (std::ssize(latencies) < sample) {
    --op;
    if (is_served(*op) && op->returned_at < until) latencies.push_back(latency_of(*op));
  }
  usual.latency = percentile(latencies, kMedian);

  const Duration length = std::min(usual.window, period);
  std::vector<std::int64_t> counts, fractions;
  for (Time at = until - length; at >= from; at = at - length) {
    const std::int64_t served = count_in(served_, at, length);
    const std::int64_t offered = count_in(invoked_, at - usual.latency, length);
    counts.push_back(served * usual.window.count() / length.count());
    fractions.push_back(served >= offered ? 1000 : served * 1000 / offered);
  }
  usual.served_per_window = percentile(counts, kMedian);
  usual.served_permille = percentile(fractions, kMedian);
  if (usual.served_per_window == 0) return std::nullopt;
  return usual;
}

Int128 Throughput::waited_before(Time at) const {
  const auto time_since = [at](const std::vector<Time>& times, const std::vector<Int128>& sums) {
    const auto count = std::ranges::lower_bound(times, at) - times.begin();
    return Int128{at.count()} * count - sums[static_cast<std::size_t>(count)];
  };
  return time_since(invoked_, invoked_sums_) - time_since(returned_, returned_sums_);
}

/// A slow service holds waiting clients back, so the requests that they would have made in their
/// additional waiting time count as offered too.
std::int64_t Throughput::expected(Time from, const Baseline& usual) const {
  const std::int64_t offered = count_in(invoked_, from - usual.latency, usual.window);
  std::int64_t count = offered * usual.served_permille / 1000;
  if (load_.waiting_clients > 0) {
    const Int128 delay = waited_before(from + usual.window) - waited_before(from) -
                         Int128{usual.latency.count()} * offered;
    count += static_cast<std::int64_t>(std::max<Int128>(delay, 0) * usual.served_per_window /
                                       usual.window.count() / load_.waiting_clients);
  }
  // The service has not shown that it could serve a higher rate even without the fault.
  const bool may_rise = load_.waiting_clients > 0 || load_.rate_changes;
  return may_rise ? std::min(count, usual.served_per_window) : count;
}

bool Throughput::keeps_up(Time from, const Baseline& usual) const {
  std::int64_t served = count_in(served_, from, usual.window);
  const std::int64_t rejected = count_in(rejected_, from, usual.window);
  if (served == rejected) return false;
  // A service that aborts its transactions has not recovered, however quickly it responds.
  if (!is_usual(rejected, served, usual)) {
    served = (served - rejected) * usual.served / (usual.served - usual.rejected);
  }
  return 10 * served >= 9 * expected(from, usual);
}

}  // namespace seedbed::metrics
