#include "sim/report/operations.h"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "sim/base/text.h"
#include "sim/run/figures/measured.h"
#include "sim/run/result.h"
#include "sim/workload/metrics/outcome.h"
#include "sim/workload/metrics/percentile.h"

namespace seedbed::host {

namespace {

using OperationsJson = nlohmann::ordered_json;

constexpr std::size_t kMostOfAKind = 25;
constexpr std::size_t kTimeSlices = 200;
constexpr std::uint32_t kPerTenThousand[] = {0,    2500, 5000, 7500, 9000,
                                             9500, 9900, 9990, 9999, 10000};

double seconds_of(std::int64_t ns) { return static_cast<double>(ns) / 1e9; }

/// Returns seconds, or null if there are no latencies.
OperationsJson percentile_json(std::vector<Duration>& latencies, Probability fraction) {
  if (latencies.empty()) return nullptr;
  return seconds_of(metrics::percentile(latencies, fraction).count());
}

/// Returns one array per metric, with a value for each time slice of the run.
OperationsJson over_time(std::span<const Operation> operations, const Scenario& scenario) {
  const Duration whole = scenario.end() - Time{};
  const std::int64_t slice =
      std::max<std::int64_t>(1, whole.count() / static_cast<std::int64_t>(kTimeSlices));
  const auto slice_of = [&](Time t) {
    return std::min(static_cast<std::size_t>(t.count() / slice), kTimeSlices - 1);
  };
  std::vector<std::uint64_t> asked(kTimeSlices), answered(kTimeSlices), rejected(kTimeSlices),
      failed(kTimeSlices);
  std::vector<std::vector<Duration>> latencies(kTimeSlices);
  for (const Operation& op : operations) {
    ++asked[slice_of(op.invoked_at)];
    if (op.returned_at == Time::never()) continue;
    const std::size_t returned = slice_of(op.returned_at);
    ++(metrics::succeeded(op) ? answered : metrics::is_served(op) ? rejected : failed)[returned];
    if (metrics::succeeded(op)) latencies[returned].push_back(metrics::latency_of(op));
  }
  OperationsJson p50, p99;
  for (std::vector<Duration>& slice_latencies : latencies) {
    p50.push_back(percentile_json(slice_latencies, metrics::kMedian));
    p99.push_back(percentile_json(slice_latencies, metrics::permille(990)));
  }
  return {{"slice_s", seconds_of(slice)},
          {"asked", asked},
          {"answered", answered},
          {"rejected", rejected},
          {"failed", failed},
          {"p50_s", p50},
          {"p99_s", p99}};
}

OperationsJson quantiles(std::vector<Duration> latencies) {
  OperationsJson list = OperationsJson::array();
  if (latencies.empty()) return list;
  for (const std::uint32_t n : kPerTenThousand) {
    list.push_back({n / 1e4, percentile_json(latencies, {n * (Probability::kOne / 10'000)})});
  }
  return list;
}

}  // namespace

std::vector<Operation> slowest_and_failed(const std::vector<Operation>& operations) {
  std::vector<Operation> slow, failed;
  for (const Operation& op : operations) {
    if (metrics::succeeded(op)) {
      slow.push_back(op);
    } else if (!metrics::is_served(op) && failed.size() < kMostOfAKind) {
      failed.push_back(op);
    }
  }
  const std::size_t most = std::min(slow.size(), kMostOfAKind);
  std::partial_sort(slow.begin(), slow.begin() + static_cast<std::ptrdiff_t>(most), slow.end(),
                    [](const Operation& a, const Operation& b) {
                      return std::pair(metrics::latency_of(b), a.id) <
                             std::pair(metrics::latency_of(a), b.id);
                    });
  failed.insert(failed.end(), slow.begin(), slow.begin() + static_cast<std::ptrdiff_t>(most));
  std::sort(failed.begin(), failed.end(),
            [](const Operation& a, const Operation& b) { return a.id < b.id; });
  return failed;
}

std::string operations_json(const Run& run, const std::vector<Operation>& worth_a_look,
                            const Scenario& scenario) {
  const std::vector<Operation> planned = measured_operations(run);
  const std::span<const Operation> operations = detail::load_of(run, planned);
  OperationsJson list = OperationsJson::array();
  for (const Operation& op : worth_a_look) {
    const bool returned = op.returned_at != Time::never();
    list.push_back({{"client", scenario.node_names()(op.client)},
                    {"asked", op.asked.empty() && op.function == name_of(op.command.function)
                                  ? brief_text(op.command)
                                  : std::string(op.function) + " " + std::string(op.asked)},
                    {"answer", op.answered},
                    {"completion", name_of(op.completion)},
                    {"outcome", name_of(metrics::outcome_of(op))},
                    {"timed_out", op.timed_out},
                    {"at_s", seconds_of(op.invoked_at.count())},
                    {"until_s", returned ? OperationsJson(seconds_of(op.returned_at.count()))
                                         : OperationsJson()}});
  }
  const OperationsJson json{{"operations", std::move(list)},
                            {"over_time", over_time(operations, scenario)},
                            {"quantiles", quantiles(detail::measure(run, operations).latencies())}};
  return json.dump(-1, ' ', false, OperationsJson::error_handler_t::replace);
}

}  // namespace seedbed::host
