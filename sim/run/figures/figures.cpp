#include "sim/run/figures/figures.h"

#include <algorithm>

#include "sim/metrics/availability.h"
#include "sim/metrics/outcome.h"
#include "sim/metrics/percentile.h"
#include "sim/run/runtime.h"
#include "sim/workload/workload.h"

namespace seedbed {

namespace {

std::optional<LatencyFigures> latency_figures(const std::vector<Operation>& operations) {
  std::vector<Duration> latencies = metrics::success_latencies(operations);
  if (latencies.empty()) return std::nullopt;
  const auto at = [&](std::uint32_t n) {
    return metrics::percentile(latencies, metrics::permille(n));
  };
  return LatencyFigures{at(500), at(900), at(990), at(999), at(1000)};
}

MaelstromFigures maelstrom_figures(const Run& run, const std::vector<Operation>& operations) {
  MaelstromFigures figures;
  figures.operations = operations.size();
  for (const auto& [name, count] : run.world().metrics()) {
    if (name == "server_messages") figures.server_messages = count;
    if (name == "client_messages") figures.client_messages = count;
  }
  const std::string_view service = run.scenario().workload->kind->service;
  if (service == "broadcast" || service == "set") {
    figures.stable_latencies = metrics::stable_quantiles(metrics::stable_latencies(operations));
  }
  return figures;
}

}  // namespace

Time clients_start(const Scenario& scenario) {
  return Time{} + detail::runtime_of(scenario).warmup(scenario);
}

std::uint64_t throughput_of(const Run& run, const std::vector<Operation>& operations) {
  const Duration ran =
      std::min(run.world().now(), Time{} + run.scenario().duration) - clients_start(run.scenario());
  if (ran.count() <= 0) return 0;
  const auto acknowledged =
      std::count_if(operations.begin(), operations.end(), [&](const auto& op) {
        return metrics::succeeded(op) && op.invoked_at < Time{} + run.scenario().duration;
      });
  return static_cast<std::uint64_t>(acknowledged) * 1'000'000 /
         std::max<std::uint64_t>(static_cast<std::uint64_t>(ran.count()) / 1'000'000, 1);
}

std::vector<std::int64_t> latencies_after_startup(const std::vector<Operation>& operations) {
  Time first_response = Time::never(), last_request;
  for (const Operation& op : operations) {
    if (!metrics::succeeded(op)) continue;
    first_response = std::min(first_response, op.returned_at);
    last_request = op.invoked_at;
  }
  const Time from = first_response <= last_request ? first_response : Time{};
  std::vector<std::int64_t> latencies;
  for (const Operation& op : operations) {
    if (metrics::succeeded(op) && op.invoked_at >= from) {
      latencies.push_back(metrics::latency_of(op).count());
    }
  }
  return latencies;
}

std::optional<Gap> longest_gap(const Run& run, const std::vector<Operation>& operations,
                               Time from) {
  const Time end = std::min(run.world().now(), Time{} + run.scenario().duration);
  from = std::max(from, clients_start(run.scenario()));
  const auto pending = [&](const Operation& op) {
    return op.invoked_at < end && op.returned_at > from;
  };
  if (!run.scenario().workload || std::ranges::none_of(operations, pending)) return std::nullopt;
  Gap longest{from, {}};
  for (const metrics::Gap& gap :
       metrics::gaps_between(operations, from, end, run.scenario().workload->timeout)) {
    if (gap.length() > longest.length) longest = {gap.from, gap.length()};
  }
  return longest;
}

void add_figures(const Run& run, const std::vector<Operation>& operations, Result& result) {
  const Scenario& scenario = run.scenario();
  for (const Operation& op : operations) {
    result.ok += op.completion == Completion::kOk;
    result.fail += op.completion == Completion::kFail;
  }
  result.info = operations.size() - result.ok - result.fail;
  result.throughput_millihertz = throughput_of(run, operations);
  result.latency = latency_figures(operations);
  result.outcomes = metrics::count_outcomes(operations);
  for (const Operation& op : operations) {
    result.timed_out += op.timed_out;
    result.rejected += op.completion == Completion::kFail && !op.timed_out;
  }
  result.longest_gap = longest_gap(run, operations, {});
  result.curve = answered_over_time(operations, scenario.duration + scenario.calm);
  if (scenario.protocol->traits().maelstrom_workloads && !operations.empty()) {
    result.maelstrom = maelstrom_figures(run, operations);
  }
}

}  // namespace seedbed
