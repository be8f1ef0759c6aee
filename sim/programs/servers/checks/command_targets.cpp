#include "sim/programs/servers/checks/command_targets.h"

#include <fmt/format.h>

#include <algorithm>

#include "sim/base/text.h"
#include "sim/programs/servers/checks/request_operations.h"
#include "sim/programs/servers/node/server_journal.h"
#include "sim/programs/servers/spec/commands.h"
#include "sim/run/figures/figures.h"
#include "sim/run/figures/measured.h"
#include "sim/verdict/rules.h"
#include "sim/workload/metrics/percentile.h"

namespace seedbed::servers {

namespace {

/// Each function returns how the requests miss a target, or "".
class RequestsOfCommands {
 public:
  explicit RequestsOfCommands(const Run& run) : run_(run), requests_(requests_of_commands(run)) {
    // The end of the faults kills the drivers, with their requests.
    std::erase_if(requests_, [end = Time{} + run.scenario().duration](const Operation& op) {
      return op.invoked_at >= (op.returned_at == Time::never() ? end - 1_s : end);
    });
    served_ = std::ranges::count_if(requests_, metrics::succeeded);
  }

  std::string below(std::int64_t part, std::int64_t whole = Probability::kOne) const {
    if (Int128{served_} * whole >= Int128{part} * std::ssize(requests_)) return "";
    return fmt::format("only {} of their {} requests were served", served_, requests_.size());
  }

  std::string outage_beyond(Duration limit, Time from = {}) const {
    const std::optional<Gap> gap = longest_gap(run_, requests_, from);
    if (!gap || gap->length <= limit) return "";
    return fmt::format("none of their requests was served for {}, starting at {}",
                       to_text(gap->length), to_text(gap->from));
  }

  std::string miss_of(const Objective& objective) const {
    using enum Objective::Metric;
    if (!objective.route.empty() || objective.metric == kAmplification) return "";
    if (objective.metric == kP50 || objective.metric == kP99) return slower_than(objective);
    if (objective.metric == kSuccessRate) return below(objective.target);
    if (objective.metric != kThroughput) return outage_beyond(Duration(objective.target));
    const std::uint64_t millihertz =
        detail::measure(run_, measured_operations(run_)).throughput_millihertz();
    return below(objective.target, static_cast<std::int64_t>(millihertz) * 1'000'000);
  }

 private:
  /// A command that meets a refusal ends quickly, which flatters the latency.
  std::string slower_than(const Objective& objective) const {
    const auto latency =
        detail::measure(run_, requests_)
            .latency(metrics::permille(objective.metric == Objective::Metric::kP50 ? 500 : 990));
    if (!latency || served_ == std::ssize(requests_) || objective.is_met_by(latency->count()))
      return "";
    return fmt::format("the {} of their served requests is {}", objective.name(),
                       objective.text_of(latency->count()));
  }

  const Run& run_;
  std::vector<Operation> requests_;
  std::int64_t served_ = 0;
};

/// No operation measures a service until it has booted and accepted its first request.
std::string why_load_is_late(const Run& run, std::string_view check) {
  const Scenario& s = run.scenario();
  const Duration half = (Time{} + s.duration - clients_start(s)) / 2;
  std::optional<Duration> limit =
      check == verdict::kAvailability ? std::optional(half) : std::nullopt;
  for (const Objective& o : s.slo) {
    if (check != verdict::kSlo || o.metric == Objective::Metric::kAmplification) continue;
    limit = std::min(limit.value_or(half),
                     o.metric == Objective::Metric::kOutage ? Duration(o.target) : half);
  }
  if (!limit) return "";
  const Time began = server_journal(run.world()).phases.faults_began_at;
  if (began - clients_start(s) <= *limit) return "";
  return fmt::format(
      "the load began only at {}; if the services may take that long to start, raise `with.warmup`",
      to_text(began));
}

}  // namespace

std::string why_requests_miss(const Run& run, std::string_view check) {
  const Scenario& s = run.scenario();
  if (!runs_commands(s.workload)) return "";
  std::string miss = why_load_is_late(run, check);
  if (!miss.empty() || s.workload->kind != &kCommandsWorkload) return miss;
  for (const Objective& objective : s.slo) {
    if (check == verdict::kSlo && miss.empty()) miss = RequestsOfCommands(run).miss_of(objective);
  }
  if (check == verdict::kAvailability && s.availability)
    miss = RequestsOfCommands(run).below(s.availability->ppb);
  if (check == verdict::kProgress && s.steady)
    miss = RequestsOfCommands(run).outage_beyond(s.steady->within, Time{} + s.steady->from);
  if (miss.empty()) return "";
  return "the test commands meet the target, but " + miss + "; use `slo.route` to measure requests";
}

}  // namespace seedbed::servers
