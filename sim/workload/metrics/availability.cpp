#include "sim/workload/metrics/availability.h"

#include <algorithm>
#include <optional>

#include "sim/workload/metrics/outcome.h"
#include "sim/workload/metrics/percentile.h"

namespace seedbed::metrics {

namespace {

constexpr std::int64_t kOutageInMedians = 5;

Time end_of(const Operation& op, Duration timeout) {
  return op.returned_at == Time::never() ? op.invoked_at + timeout : op.returned_at;
}

struct Response {
  Time at;
  bool success = false;
};

/// Returns the responses to served operations in order, and then the end of the last wait.
std::vector<Response> responses_between(std::span<const Operation> operations, Time from,
                                        Time until, Duration timeout) {
  std::vector<Response> responses;
  Time last = from;
  for (const Operation& op : operations) {
    if (op.invoked_at >= until) break;
    last = std::max(last, end_of(op, timeout));
    if (is_served(op) && from < op.returned_at && op.returned_at < until) {
      responses.push_back({op.returned_at, succeeded(op)});
    }
  }
  std::ranges::sort(responses, {}, &Response::at);
  responses.push_back({std::min(last, until)});
  return responses;
}

}  // namespace

/// At each response, the oldest waiting operation has waited since it began or since the last
/// success. Such waits form one gap if they overlap.
std::vector<Gap> gaps_between(std::span<const Operation> operations, Time from, Time until,
                              Duration timeout, Time opens) {
  std::vector<Gap> gaps;
  Time last_success = from;
  auto oldest = operations.begin();
  for (const Response& response : responses_between(operations, from, until, timeout)) {
    oldest = std::find_if(oldest, operations.end(), [&](const Operation& op) {
      if (!is_served(op)) return end_of(op, timeout) > last_success;
      return op.returned_at >= response.at && op.invoked_at >= opens;
    });
    if (oldest == operations.end()) break;
    const Time since = std::max(oldest->invoked_at, last_success);
    const Duration wait = response.at - since;
    if (!gaps.empty() && gaps.back().from >= last_success && since <= gaps.back().until) {
      gaps.back().until = response.at;
      gaps.back().longest_wait = std::max(gaps.back().longest_wait, wait);
    } else if (wait > Duration{}) {
      gaps.push_back({since, response.at, wait});
    }
    if (response.success) last_success = response.at;
  }
  return gaps;
}

/// A fast service has ordinary requests of many times its median latency, such as cache misses.
Duration lowest_outage_threshold(Duration timeout) { return std::min(100_ms, timeout); }

Duration outage_threshold(std::span<const Operation> operations, Time first_fault,
                          Duration timeout) {
  const auto median_latency = [&](auto counts) -> std::optional<Duration> {
    std::vector<Duration> latencies;
    for (const Operation& op : operations) {
      if (counts(op)) latencies.push_back(latency_of(op));
    }
    if (latencies.empty()) return std::nullopt;
    return percentile(latencies, kMedian);
  };
  // Rejections are the last resort, because they can be much faster than successes.
  auto median = median_latency(
      [&](const Operation& op) { return succeeded(op) && op.returned_at < first_fault; });
  if (!median) median = median_latency(succeeded);
  if (!median) median = median_latency(is_served);
  return std::clamp(median.value_or(Duration{}) * kOutageInMedians,
                    lowest_outage_threshold(timeout), timeout);
}

Probability availability(std::span<const Gap> gaps, Time from, Time until, Duration threshold) {
  SEEDBED_ASSERT(from < until, "availability requires a period that is not empty");
  Duration up = until - from;
  for (const Gap& gap : gaps) {
    if (!gap.is_outage(threshold)) continue;
    up -= std::clamp(gap.until, from, until) - std::clamp(gap.from, from, until);
  }
  return {
      static_cast<std::uint32_t>(Int128{up.count()} * Probability::kOne / (until - from).count())};
}

}  // namespace seedbed::metrics
