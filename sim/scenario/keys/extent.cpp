#include "sim/scenario/keys/extent.h"

#include <fmt/format.h>

#include <algorithm>

#include "sim/base/hash.h"
#include "sim/base/text.h"
#include "sim/chaos/fault.h"
#include "sim/workload/workload.h"

namespace seedbed {

namespace {

/// Returns how many times `each` fits into `time`, or the maximum value if `each` is zero.
std::uint64_t times_in(Duration time, Duration each) {
  if (time.count() <= 0) return 0;
  if (each.count() <= 0) return std::numeric_limits<std::uint64_t>::max();
  return static_cast<std::uint64_t>(time.count() / each.count());
}

Duration middle(Range<Duration> range) { return range.min + (range.max - range.min) / 2; }

void check_open_loop(const Cursor& workload, const Scenario& s) {
  constexpr Uint128 kThousandthsOfNanoseconds = 1'000'000'000'000;
  const Uint128 interval = kThousandthsOfNanoseconds * s.workload->clients /
                           std::max<std::uint64_t>(*s.workload->rate_millihertz, 1);
  const int spread = s.workload->arrivals == Arrivals::kUniform ? 2 : 1;
  if (s.workload->rates.empty() &&
      interval > static_cast<Uint128>(Latency::kLongest.count() / spread)) {
    return workload.nearest("rate").error(
        fmt::format("too low for {} clients, each of which may wait for at most {}",
                    s.workload->clients, to_text(Latency::kLongest)));
  }
  const Uint128 asked = Uint128{*s.workload->rate_millihertz} *
                        static_cast<std::uint64_t>((s.duration + s.calm).count()) /
                        kThousandthsOfNanoseconds;
  if (std::min<Uint128>(asked, s.workload->operations.value_or(~std::uint64_t{0})) <=
      kMostOperationsInAll) {
    return;
  }
  const Cursor at = workload.nearest("rate");
  at.error(fmt::format("{} for {} exceeds the limit of {} operations per run", at.node().text,
                       to_text(s.duration + s.calm), kMostOperationsInAll));
}

/// Each client waits for its response, which takes several messages and, except for lookups,
/// fsyncs.
void check_closed_loop(const Cursor& workload, const Scenario& s) {
  constexpr std::int64_t kManySteps = 10;
  const bool writes = s.workload->kind->service != "lookup";
  const Duration sync = writes ? middle(s.world.disk.sync) : Duration{};
  const Duration each =
      s.workload->think +
      (s.world.network.latency.mean() + sync + s.world.cpu.cost_of_message()) * kManySteps;
  const Uint128 asked = Uint128{times_in(s.duration + s.calm, each)} * s.workload->clients;
  if (std::min<Uint128>(asked, s.workload->operations.value_or(~std::uint64_t{0})) <=
      kMostOperationsInAll) {
    return;
  }
  workload.error(
      fmt::format("with `clients: {}` and {} per operation, the run exceeds the limit of {} "
                  "operations; set `rate: 100/s` or `think_time: 1ms`",
                  s.workload->clients, each.count() == 0 ? "no delay" : "at most " + to_text(each),
                  kMostOperationsInAll));
}

void check_faults(const Cursor& root, const Scenario& s) {
  std::uint64_t left = kMostFaultsInAll;
  for (std::size_t i = 0; i < s.chaos.size(); ++i) {
    const ChaosEntry& entry = s.chaos[i];
    std::uint64_t count = 1;
    if (!entry.at && (entry.after.empty() || entry.repeats_after())) {
      const Time end = std::min(entry.until, Time{} + s.duration);
      count = times_in(end - entry.from, middle(entry.every));
      if (entry.session) count = std::min(count, kMostFaultsInAll + 1) * s.nodes;
    } else if (entry.one_of[0].info == &faults::kFlap) {
      const Fault& flap = entry.one_of[0];
      const Duration lasts = flap.lasts ? flap.lasts->max : s.duration;
      count =
          times_in(std::min(lasts, s.duration), middle(flap.own.get<detail::TimeOptions>().time));
    }
    if (count > left) {
      const Cursor at = root.nearest("chaos").item(i).nearest("every");
      return at.error(fmt::format("exceeds the limit of {} faults per run", kMostFaultsInAll));
    }
    left -= count;
  }
}

}  // namespace

void check_extent(const Cursor& root, const Scenario& scenario) {
  check_faults(root, scenario);
  if (!scenario.workload || !scenario.workload->listed.empty()) return;
  const Cursor workload = root.nearest("workload");
  if (scenario.workload->rate_millihertz) {
    check_open_loop(workload, scenario);
  } else {
    check_closed_loop(workload, scenario);
  }
}

}  // namespace seedbed
