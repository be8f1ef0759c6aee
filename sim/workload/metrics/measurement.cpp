#include "sim/workload/metrics/measurement.h"

#include <algorithm>

namespace seedbed::metrics {

/// At a load of 80%, a backlog takes four times as long to clear as it took to build up. A fault or
/// a failure ends the allowance, so that it hides no bad start.
static Time end_of_backlog(std::span<const Operation> operations, const LoadPeriod& load,
                           Time from) {
  if (!load.has_queues) return {};
  Time until = std::min(
      {from + (from - load.start) * 4, load.start + (load.end - load.start) / 2, load.first_fault});
  for (const Operation& op : operations) {
    if (op.invoked_at >= load.end) break;
    if (op.invoked_at >= until && succeeded(op)) return until;
    if (!is_served(op)) until = std::min(until, op.returned_at);
  }
  return {};
}

Window window_of(std::span<const Operation> operations, const LoadPeriod& load) {
  const Time start = std::min(load.start, load.end);
  Time from = load.first_fault;
  for (const Operation& op : operations) {
    if (op.invoked_at >= load.end) break;
    if (op.invoked_at >= from && from - start > load.end - from)
      break;  // That is no mere start-up.
    if (op.invoked_at >= from) {
      from = std::clamp(from, start, load.end);
      return {from, load.end, end_of_backlog(operations, load, from)};
    }
    from = std::min(from, op.returned_at);
  }
  return {start, load.end};
}

Measurement::Measurement(Window window, const LoadPeriod& load) : window_(window), load_(load) {
  SEEDBED_ASSERT(window.from <= window.until, "a window cannot end before it begins");
}

Measurement::Measurement(std::span<const Operation> operations, const LoadPeriod& load)
    : Measurement(window_of(operations, load), load) {
  for (const Operation& op : operations) add(op);
}

void Measurement::add(const Operation& op) {
  if (op.invoked_at >= window_.until || op.returned_at < window_.from) return;
  const bool ends_inside = op.returned_at <= window_.until, is_success = metrics::succeeded(op);
  const bool begins_inside = op.invoked_at >= window_.from;
  if (is_success && ends_inside && (begins_inside || op.returned_at > window_.from))
    ++acknowledged_;
  const bool is_of_start_up = !begins_inside && ends_inside;
  if (!is_of_start_up || !is_served(op)) ++started_;
  if (is_of_start_up) return;
  if (is_served(op)) ++served_;
  if (is_success || !ends_inside) ++offered_;
  succeeded_ += is_success;
  if (is_success && (op.invoked_at >= window_.cleared || !ends_inside))
    latencies_.push_back(latency_of(op));
  // An older operation without an end belongs to a client that has crashed.
  const Duration wait = load_.observed_until - op.invoked_at;
  if (op.returned_at == Time::never() && wait <= load_.timeout) open_waits_.push_back(wait);
}

/// A backlog is no throughput, whether it remains at the end or was there at the start.
std::uint64_t Measurement::throughput_millihertz() const {
  if (window_.length() == Duration{}) return 0;
  return static_cast<std::uint64_t>(Int128{(1'000_s).count()} * std::min(acknowledged_, offered_) /
                                    window_.length().count());
}

/// An operation that the end of the run has cut off must not appear to be a fast one.
std::vector<Duration> Measurement::latencies() const {
  std::vector<Duration> all = latencies_;
  if (all.empty() || open_waits_.empty()) return all;
  const Duration median = percentile(all, kMedian);
  for (const Duration wait : open_waits_) all.push_back(std::max(wait, median));
  return all;
}

std::optional<Duration> Measurement::latency(Probability rank) const {
  std::vector<Duration> all = latencies();
  return all.empty() ? std::nullopt : std::optional(percentile(all, rank));
}

}  // namespace seedbed::metrics
