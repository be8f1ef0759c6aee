#include "sim/run/figures/run_measures.h"

#include <algorithm>
#include <array>
#include <optional>
#include <vector>

#include "sim/base/hash.h"
#include "sim/metrics/outcome.h"
#include "sim/metrics/percentile.h"

namespace seedbed {

namespace {

constexpr std::int64_t kOne = 1'000'000'000;  // Numbers are in billionths.

/// The part of a run that a measure covers.
struct Window {
  Time from;
  Time until;
  std::vector<Operation> operations;  // Operations that began in the window.
  std::uint64_t messages = 0;         // Messages sent in the window.
};

/// A measure that is computed from the history at the end of the run.
template <auto find>
class OfOperations : public Measure<OfOperations<find>> {
 public:
  void between(Time from, Time until) override { from_ = from, until_ = until; }
  void look(const World& world, NodeId) override {
    if (world.now() < from_) before_ = world.messages().sent;
    if (world.now() < until_) until_then_ = world.messages().sent;
  }
  void end(const World& world) override {
    Window window{from_, std::min(until_, world.now()), world.history().operations(),
                  until_then_ - before_};
    std::erase_if(window.operations, [this](const Operation& op) {
      return op.invoked_at < from_ || op.invoked_at >= until_;
    });
    this->value_ = find(window);
  }

 private:
  Time from_;
  Time until_ = Time::never();
  std::uint64_t before_ = 0;
  std::uint64_t until_then_ = 0;
};

std::int64_t succeeded(const Window& window) {
  return std::ranges::count_if(window.operations, metrics::succeeded);
}

/// Returns `part` / `whole` in billionths.
std::optional<std::int64_t> ratio(Int128 part, Int128 whole) {
  if (whole == 0) return std::nullopt;
  return static_cast<std::int64_t>(part * kOne / whole);
}

std::optional<std::int64_t> mean_latency(const Window& window) {
  const std::vector<Duration> latencies = metrics::success_latencies(window.operations);
  if (latencies.empty()) return std::nullopt;
  Int128 sum = 0;
  for (const Duration latency : latencies) sum += latency.count();
  return static_cast<std::int64_t>(sum / static_cast<std::int64_t>(latencies.size()));
}

template <std::uint32_t permille>
std::optional<std::int64_t> latency_quantile(const Window& window) {
  std::vector<Duration> latencies = metrics::success_latencies(window.operations);
  if (latencies.empty()) return std::nullopt;
  return metrics::percentile(latencies, metrics::permille(permille)).count();
}

std::optional<std::int64_t> success_share(const Window& window) {
  return ratio(succeeded(window), static_cast<std::int64_t>(window.operations.size()));
}

std::optional<std::int64_t> served_share(const Window& window) {
  return ratio(std::ranges::count_if(window.operations, metrics::is_served),
               std::ssize(window.operations));
}

std::optional<std::int64_t> answered_a_second(const Window& window) {
  return ratio(Int128{succeeded(window)} * (1_s).count(), (window.until - window.from).count());
}

std::optional<std::int64_t> messages_each(const Window& window) {
  return ratio(static_cast<std::int64_t>(window.messages),
               static_cast<std::int64_t>(window.operations.size()));
}

constexpr std::string_view kNearestRank = "nearest-rank percentile of successful operations";

constexpr std::array kRunMeasures = {
    MeasureInfo{"latency_mean", "mean latency of operations", "successful operations only",
                MeasureKind::kTime, &make_measure<OfOperations<mean_latency>>},
    MeasureInfo{"latency_p50", "median latency of operations", kNearestRank, MeasureKind::kTime,
                &make_measure<OfOperations<latency_quantile<500>>>},
    MeasureInfo{"latency_p99", "99th-percentile latency of operations", kNearestRank,
                MeasureKind::kTime, &make_measure<OfOperations<latency_quantile<990>>>},
    MeasureInfo{"latency_p999", "99.9th-percentile latency of operations", kNearestRank,
                MeasureKind::kTime, &make_measure<OfOperations<latency_quantile<999>>>},
    MeasureInfo{"answered", "fraction of operations that succeed or are rejected",
                "relative to all operations started", MeasureKind::kNumber,
                &make_measure<OfOperations<served_share>>},
    MeasureInfo{"succeeded", "fraction of operations that succeed",
                "relative to all operations started", MeasureKind::kNumber,
                &make_measure<OfOperations<success_share>>},
    MeasureInfo{"goodput", "successful operations per second", "counted by start time",
                MeasureKind::kNumber, &make_measure<OfOperations<answered_a_second>>},
    MeasureInfo{"messages_per_operation", "messages sent per operation",
                "all messages, including heartbeats", MeasureKind::kNumber,
                &make_measure<OfOperations<messages_each>>},
};

}  // namespace

std::span<const MeasureInfo> run_measures() { return kRunMeasures; }

}  // namespace seedbed
