#include "sim/run/figures/impact.h"

#include <algorithm>

#include "sim/run/figures/measured.h"
#include "sim/workload/metrics/percentile.h"
#include "sim/workload/metrics/throughput.h"

namespace seedbed {

namespace {

using Incident = Impact::Incident;
using metrics::Throughput;

constexpr Duration kBeforeFault = 10_s;
constexpr std::int64_t kWindowsInARow = 3;
constexpr std::int64_t kUnusualGap = 3;  // A multiple of the longest gap before the fault.

/// The service as its clients saw it.
class ServiceRecord {
 public:
  /// `operations` must be ordered by invocation.
  ServiceRecord(const std::vector<Operation>& operations, Time first_fault, Time begin, Time end,
                Duration timeout)
      : begin_(begin < end ? std::min(begin, first_fault) : Time{}),
        end_(end),
        threshold_(metrics::outage_threshold(operations, first_fault, timeout)),
        gaps_(metrics::gaps_between(operations, {}, end, timeout,
                                    begin_ < first_fault ? begin_ : Time{})) {
    Time first_served = end;
    for (const Operation& op : operations) {
      if (!metrics::is_served(op) || op.returned_at >= end) continue;
      first_served = std::min(first_served, op.returned_at);
      if (metrics::succeeded(op)) acknowledged_.push_back(op.returned_at);
    }
    std::sort(acknowledged_.begin(), acknowledged_.end());
    has_never_served_ = first_served == end && !gaps_.empty();
    for (const metrics::Gap& gap : gaps_) {
      if (gap.is_outage(threshold_)) outages_.push_back(gap);
    }
  }

  void add_availability(Duration timeout, Impact& impact) const {
    impact.observed = {begin_, end_};
    impact.outage_threshold = threshold_;
    for (const metrics::Gap& gap : gaps_) {
      if (gap.is_outage(metrics::lowest_outage_threshold(timeout))) impact.long_gaps.push_back(gap);
    }
    // The time before the first request, such as a warm-up, is no sign of service.
    impact.availability = has_never_served_
                              ? Probability{}
                              : metrics::availability(outages_, begin_, end_, threshold_);
  }

  /// Returns the longest gap after cutting all gaps to this period.
  metrics::Gap longest_gap(Time from, Time until) const {
    metrics::Gap longest;
    for (auto gap = std::ranges::upper_bound(gaps_, from, {}, &metrics::Gap::until);
         gap != gaps_.end() && gap->from < until; ++gap) {
      const metrics::Gap part{std::max(gap->from, from), std::min(gap->until, until)};
      if (part.length() > longest.length()) longest = part;
    }
    return longest;
  }

  /// Windows begin at the fault or at an acknowledgement. The first window must contain no outage,
  /// or the backlog from a short one would fill it and hide the interruption. The same applies to
  /// the incident's longest gap if it is unusually long, so that a slow system with a high outage
  /// threshold does not appear to recover sooner than a fast one.
  void find_recovery(Incident& incident, Time next, const Throughput& throughput) const {
    const Time before = std::max(incident.from - kBeforeFault, Time{});
    const auto usual = throughput.baseline(before, incident.from);
    if (!usual) return;
    const Duration needed = usual->window * kWindowsInARow;
    const metrics::Gap worst = longest_gap(incident.from, next);
    const Duration usual_gap = longest_gap(std::max(before, begin_), incident.from).length();
    const bool stalled = worst.length() > usual_gap * kUnusualGap;
    auto later = std::ranges::upper_bound(acknowledged_, incident.from);
    for (Time at = incident.from; at < next && needed <= end_ - at; at = *later++) {
      const bool in_stall = stalled && at < worst.until && worst.from < at + usual->window;
      if (!in_stall && is_back(at, throughput, *usual)) {
        incident.recovered = true;
        incident.recovery = at - incident.from;
        return;
      }
      if (later == acknowledged_.end()) break;
    }
    if (needed <= next - incident.from) incident.recovered = false;
  }

 private:
  bool is_back(Time at, const Throughput& throughput, const Throughput::Baseline& usual) const {
    const auto outage = std::ranges::upper_bound(outages_, at, {}, &metrics::Gap::until);
    if (outage != outages_.end() && outage->from < at + usual.window) return false;
    for (std::int64_t i = 0; i < kWindowsInARow; ++i) {
      if (!throughput.keeps_up(at + usual.window * i, usual)) return false;
    }
    return true;
  }

  Time begin_, end_;
  bool has_never_served_ = false;
  Duration threshold_;
  std::vector<Time> acknowledged_;
  std::vector<metrics::Gap> gaps_, outages_;
};

Throughput::Load load_of(const WorkloadConfig& workload) {
  const bool has_schedule = workload.rate_millihertz || !workload.listed.empty();
  const bool overlaps = !workload.maelstrom.is_used || workload.maelstrom.open_loop;
  return {has_schedule && overlaps ? 0 : workload.clients, workload.rates.size() > 1};
}

std::vector<Incident> incidents_of(const std::vector<FaultRecord>& records, Time end) {
  std::vector<Incident> incidents;
  for (const FaultRecord& fault : records) {
    if (fault.on.empty() || fault.at >= end || fault.info == &faults::kHeal) continue;
    if (incidents.empty() || fault.at > incidents.back().until) incidents.push_back({fault.at});
    Incident& incident = incidents.back();
    incident.until = std::max(incident.until, std::min(fault.until.value_or(fault.at), end));
    incident.faults.insert(fault.name);
    incident.on.insert(fault.on.begin(), fault.on.end());
  }
  return incidents;
}

/// `over` holds, for each incident, the time when the fault had ended and the service had
/// recovered.
void count_victims(const std::vector<Operation>& operations, Duration slow,
                   const std::vector<Time>& over, std::vector<Incident>& incidents) {
  std::size_t i = 0;
  for (const Operation& op : operations) {
    while (i < over.size() && over[i] < op.invoked_at) ++i;
    if (i == over.size()) return;
    Incident& incident = incidents[i];
    if (op.returned_at < incident.from) continue;
    const metrics::Outcome outcome = metrics::outcome_of(op);
    incident.failed += outcome == metrics::Outcome::kUnavailable;
    incident.unknown += outcome == metrics::Outcome::kUnknown;
    if (!metrics::is_served(op) || metrics::latency_of(op) > slow) {
      incident.clients.insert(op.client);
    }
  }
}

std::uint64_t rate_in_millihertz(std::size_t count, Duration time) {
  return static_cast<std::uint64_t>(Int128{(1'000_s).count()} * count / time.count());
}

/// A permanently lost server counts as a fault until the end of the run. Other faults without an
/// end, such as a clock jump, have no duration.
std::vector<Impact::Period> fault_periods(const std::vector<FaultRecord>& records, Time end) {
  std::vector<Impact::Period> periods;
  for (const FaultRecord& fault : records) {
    if (fault.on.empty()) continue;
    const bool lasts = fault.info->harm == Harm::kGone || fault.info->end != nullptr;
    const Time until = std::min(fault.until.value_or(lasts ? end : fault.at), end);
    if (until <= fault.at) continue;
    if (periods.empty() || fault.at > periods.back().until) periods.push_back({fault.at, until});
    periods.back().until = std::max(periods.back().until, until);
  }
  return periods;
}

std::optional<Impact::DuringFaults> during(const std::vector<Impact::Period>& periods,
                                           const std::vector<Operation>& operations) {
  if (periods.empty()) return std::nullopt;
  Impact::DuringFaults figures{periods};
  std::vector<Duration> latencies;
  std::size_t successes = 0;
  for (const Operation& op : operations) {
    if (!metrics::succeeded(op)) continue;
    if (figures.covers(op.invoked_at)) latencies.push_back(metrics::latency_of(op));
    if (figures.covers(op.returned_at)) ++successes;
  }
  Duration length;
  for (const Impact::Period& period : periods) length += period.until - period.from;
  figures.throughput_millihertz = rate_in_millihertz(successes, length);
  if (latencies.empty()) return figures;
  figures.p50 = metrics::percentile(latencies, metrics::kMedian);
  figures.p99 = metrics::percentile(latencies, metrics::permille(990));
  return figures;
}

struct StepCounts {
  std::size_t started = 0, served = 0;
  std::vector<Duration> latencies;  // For operations that succeeded in the step.
};

std::vector<StepCounts> count_by_step(const std::vector<Operation>& operations,
                                      const std::vector<RateStep>& rates, metrics::Window window) {
  std::vector<StepCounts> steps(rates.size());
  const auto step_at = [&](Time at) -> StepCounts& {
    const auto next = std::ranges::upper_bound(rates, at - Time{}, {}, &RateStep::from);
    return steps[static_cast<std::size_t>(next - rates.begin() - 1)];
  };
  for (const Operation& op : operations) {
    if (op.invoked_at < window.from) continue;
    ++step_at(op.invoked_at).started;
    if (!metrics::is_served(op) || op.returned_at >= window.until) continue;
    StepCounts& step = step_at(op.returned_at);
    ++step.served;
    if (metrics::succeeded(op)) step.latencies.push_back(metrics::latency_of(op));
  }
  return steps;
}

void add_load(const std::vector<Operation>& operations, const std::vector<RateStep>& rates,
              Time end, Impact& impact) {
  std::vector<StepCounts> counts = count_by_step(operations, rates, impact.window);
  std::vector<metrics::StepRates> step_rates;
  Int128 most_power = 0;  // Kleinrock's power: throughput divided by latency.
  for (std::size_t i = 0; i < rates.size() && Time{} + rates[i].from < end; ++i) {
    Impact::LoadStep& step = impact.load.emplace_back();
    step = {Time{} + rates[i].from, rates[i].millihertz};
    const Time until = i + 1 < rates.size() ? std::min(Time{} + rates[i + 1].from, end) : end;
    const Duration length = until - std::max(step.from, impact.window.from);
    if (length <= Duration{}) continue;
    auto& [started, served, latencies] = counts[i];
    step_rates.push_back({step.asked_millihertz, rate_in_millihertz(started, length),
                          rate_in_millihertz(served, length)});
    if (latencies.empty()) continue;
    step.acknowledged_millihertz = rate_in_millihertz(latencies.size(), length);
    step.p50 = metrics::percentile(latencies, metrics::kMedian);
    step.p99 = metrics::percentile(latencies, metrics::permille(990));
    const Int128 power = Int128{step.acknowledged_millihertz} * (1'000_s).count() /
                         std::max(*step.p50, 1_ns).count();
    if (power > most_power) most_power = power, impact.knee = i;
  }
  impact.capacity = metrics::capacity_of(step_rates);
}

}  // namespace

bool Impact::DuringFaults::covers(Time at) const {
  const auto period = std::ranges::upper_bound(periods, at, {}, &Period::until);
  return period != periods.end() && period->from <= at;
}

Impact impact_of(const Run& run) {
  const Time end = std::min(run.world().now(), Time{} + run.scenario().duration);
  std::vector<Operation> operations = measured_operations(run);
  const metrics::Measurement measurement = detail::measure(run, operations);
  Impact impact{.outcomes = metrics::count_outcomes(detail::load_of(run, operations)),
                .window = measurement.window(),
                .acknowledged = measurement.acknowledged(),
                .costs = detail::CostMeter::of(run).since(measurement.window().from, run)};
  std::erase_if(operations, [&](const Operation& op) { return op.invoked_at >= end; });
  if (operations.empty() || !run.scenario().workload) return impact;
  for (const Operation& op : operations) {
    if (op.attempts == 0 || op.invoked_at < impact.window.from) continue;
    ++impact.attempted, impact.attempts += op.attempts;
  }
  const WorkloadConfig& workload = *run.scenario().workload;
  for (Operation& op : operations) {  // Time out the operations of crashed clients.
    if (op.returned_at == Time::never()) op.returned_at = op.invoked_at + workload.timeout;
  }
  impact.incidents = incidents_of(run.chaos().records(), end);
  const ServiceRecord service(operations, impact.incidents.empty() ? end : impact.incidents[0].from,
                              impact.window.from, end, workload.timeout);
  service.add_availability(workload.timeout, impact);
  impact.during_faults = during(fault_periods(run.chaos().records(), end), operations);
  if (workload.rates.size() > 1) add_load(operations, workload.rates, end, impact);
  if (impact.incidents.empty()) return impact;
  const Throughput throughput(operations, load_of(workload));
  std::vector<Time> over;
  for (std::size_t i = 0; i < impact.incidents.size(); ++i) {
    Incident& incident = impact.incidents[i];
    const Time next = i + 1 < impact.incidents.size() ? impact.incidents[i + 1].from : end;
    incident.unanswered = service.longest_gap(incident.from, next).length();
    service.find_recovery(incident, next, throughput);
    const Time back = incident.recovered == true ? incident.from + incident.recovery : next;
    over.push_back(std::max(incident.until, back));
  }
  count_victims(operations, impact.outage_threshold, over, impact.incidents);
  return impact;
}

}  // namespace seedbed
