#include "sim/explore/results/run_figures.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <charconv>
#include <numeric>

#include "sim/explore/results/trials.h"
#include "sim/run/evaluation/write_audit.h"
#include "sim/run/figures/figures.h"
#include "sim/run/figures/impact.h"
#include "sim/run/figures/measured.h"
#include "sim/run/figures/objectives.h"
#include "sim/run/figures/splits.h"
#include "sim/run/measures.h"
#include "sim/workload/metrics/outcome.h"

namespace seedbed {

namespace {

constexpr std::string_view kCheckPrefix = "check.";

/// Such an invariant has nothing to examine if a setting turns its feature off. Unlike one about
/// the end of a run, it says nothing about work that was left undone.
bool is_about_single_steps(const Result& result, std::string_view check) {
  const Protocol* const protocol = find_protocol(result.protocol);
  if (protocol == nullptr) return false;
  return std::ranges::any_of(protocol->invariants, [&](const InvariantInfo& info) {
    return info.name == check && !info.at_end && info.kind != InvariantKind::kLiveness;
  });
}

std::int64_t billionths(Int128 part, Int128 whole = 1) {
  return static_cast<std::int64_t>(
      std::min<Int128>(part * Quantity::kOne / whole, RunFigures::kNever - 1));
}

void add_result(const Run& run, const Result& r, RunFigures& out) {
  out.add("seed", r.seed);
  out.add("verdict", static_cast<int>(r.verdict));
  out.add("as_expected", r.as_expected);
  for (const CheckResult& check : r.checks) {
    if (check.verdict != Verdict::kFail) out.add_check(check.name, check.verdict == Verdict::kPass);
  }
  for (const NotChecked& check : r.not_checked) {
    if (!is_about_single_steps(r, check.name)) out.add_check(check.name, false);
  }
  // A test command succeeds even if its requests fail, and is often faster then.
  std::uint64_t requests = 0, served = 0;
  for (const ServerStatus& server : r.servers) requests += server.requests, served += server.served;
  if (const auto& w = run.scenario().workload; w && w->suite_folder && requests > 0)
    out.add("served_requests", billionths(served, requests));
  out.add("ok", r.ok);
  out.add("timed_out", r.timed_out);
  if (r.longest_gap) out.add("longest_gap", r.longest_gap->length);
  out.add("curve.slice", r.curve.slice);
  for (const std::uint64_t n : r.curve.asked) out.add("curve.asked", n);
  for (const std::uint64_t n : r.curve.answered) out.add("curve.answered", n);
  if (run.scenario().workload) out.add("throughput", billionths(r.throughput_millihertz, 1000));
  if (r.ok == 0) return;
  if (const metrics::WriteCounts writes = audit_writes(ended_as_planned(run));
      writes.acknowledged > 0) {
    out.add("lost_writes", billionths(writes.lost));
    out.add("duplicated_writes", billionths(writes.duplicated));
  }
}

void add_costs(const Impact& impact, RunFigures& out) {
  out.add("sent", impact.costs.messages);
  out.add("acknowledged", impact.acknowledged);
  if (impact.attempted > 0) out.add("attempts", billionths(impact.attempts, impact.attempted));
  if (impact.acknowledged == 0) return;
  out.add("messages", billionths(impact.costs.messages, impact.acknowledged));
  out.add("bytes", billionths(impact.costs.bytes, impact.acknowledged));
  out.add("syncs", billionths(impact.costs.syncs, impact.acknowledged));
}

/// With several incidents, the worst one counts.
void add_incidents(const std::vector<Impact::Incident>& incidents, RunFigures& out) {
  Duration unanswered;
  std::optional<std::int64_t> recovery;
  std::uint64_t failed = 0;
  for (const Impact::Incident& incident : incidents) {
    unanswered = std::max(unanswered, incident.unanswered);
    failed += incident.failed + incident.unknown;
    if (!incident.recovered) continue;
    recovery = std::max(recovery.value_or(0),
                        *incident.recovered ? incident.recovery.count() : RunFigures::kNever);
  }
  out.add("unanswered", unanswered);
  if (recovery) out.add("recovery", *recovery);
  out.add("failed", billionths(failed));
}

/// Counts acknowledgements in time slices that are aligned with the start of the first fault.
void add_around(const Run& run, const std::vector<Impact::Incident>& faults,
                const std::vector<Operation>& ok, RunFigures& out) {
  constexpr std::int64_t kBefore = 10, kAfter = 50;
  const Impact::Incident& fault = faults.front();
  const Duration duration = run.scenario().duration;
  const Duration slice = std::max(duration / 120, 1_ns);
  const Time end = std::min(run.world().now(), Time{} + duration);
  const std::int64_t before = std::min(kBefore, fault.from.count() / slice.count());
  const std::int64_t after = std::min(kAfter, (end - fault.from).count() / slice.count());
  const Time begin = fault.from - slice * before;
  std::vector<std::int64_t> counts(static_cast<std::size_t>(before + after));
  for (const Operation& op : ok) {
    const auto i = static_cast<std::size_t>((op.returned_at - begin).count() / slice.count());
    if (op.returned_at >= begin && i < counts.size()) ++counts[i];
  }
  out.add("around.slice", slice);
  out.add("around.before", before);
  for (const Impact::Incident& each : faults) {
    if (each.from > fault.from + slice * after) break;
    out.add("around.begins", each.from - fault.from);
    out.add("around.lasts", each.until - each.from);
  }
  for (const std::int64_t n : counts) out.add("around.answered", n);
}

void add_load_steps(const Impact& impact, RunFigures& out) {
  for (const Impact::LoadStep& step : impact.load) {
    out.add("load.asked", billionths(step.asked_millihertz, 1000));
    out.add("load.throughput", billionths(step.acknowledged_millihertz, 1000));
    out.add("load.p50", step.p50 ? step.p50->count() : RunFigures::kNever);
    out.add("load.p99", step.p99 ? step.p99->count() : RunFigures::kNever);
  }
  out.add("capacity", billionths(impact.capacity->rate, 1000));
  out.add("capacity.at_least", impact.capacity->at_least);
  const std::int64_t knee = impact.knee ? out["load.asked"][*impact.knee] : 0;
  out.add("knee", knee);
  out.add("knee.at_least", knee == std::ranges::max(out["load.asked"]));
}

void add_availability(const Impact& impact, RunFigures& out) {
  out.add("availability", impact.availability->ppb);
  out.add("outage.threshold", impact.outage_threshold);
  out.add("outage.observed", impact.observed.from.count());
  out.add("outage.observed", impact.observed.until.count());
  for (const metrics::Gap& outage : impact.long_gaps) {
    out.add("outage.from", outage.from.count());
    out.add("outage.until", outage.until.count());
    out.add("outage.wait", outage.longest_wait);
  }
}

/// The totals of a run at one time.
struct Totals {
  Time at;
  std::uint64_t messages = 0, successes = 0;
};

/// Runs to the end. The faults are not known in advance, so the totals are sampled at even steps.
std::vector<Totals> run_and_sample(Run& run) {
  constexpr std::int64_t kSamples = 2000;
  std::vector<Totals> samples;
  const Duration duration = run.scenario().duration;
  for (std::int64_t i = 0; i <= kSamples && run.scenario().has_faults(); ++i) {
    const Time at = Time{} + duration / kSamples * i;
    if (!run.to(at)) break;
    samples.push_back(
        {at, run.world().messages().sent, run.world().history().count(Completion::kOk)});
  }
  run.to_end();
  return samples;
}

void add_during_faults(const Impact::DuringFaults& during, const std::vector<Totals>& samples,
                       RunFigures& out) {
  out.add("fault_throughput", billionths(during.throughput_millihertz, 1000));
  if (during.p50) out.add("fault_p50", *during.p50);
  std::uint64_t messages = 0, successes = 0;
  for (std::size_t i = 1; i < samples.size(); ++i) {
    if (!during.covers(samples[i - 1].at) || !during.covers(samples[i].at)) continue;
    messages += samples[i].messages - samples[i - 1].messages;
    successes += samples[i].successes - samples[i - 1].successes;
  }
  if (successes > 0) out.add("fault_messages", billionths(messages, successes));
}

void add_latencies(std::vector<Duration> latencies, RunFigures& out) {
  if (latencies.empty()) return;
  std::ranges::sort(latencies);
  const auto at = [&](std::uint32_t n) {
    return metrics::percentile_of_sorted(latencies, metrics::permille(n));
  };
  out.add("p50", at(500));
  out.add("p99", at(990));
  out.add("mean_latency", metrics::mean(latencies));
  for (const auto permille : RunFigures::kPermille) out.add("quantiles", at(permille));
  // Deltas are shorter to store.
  std::adjacent_difference(latencies.begin(), latencies.end(), latencies.begin());
  for (const Duration step : latencies) out.add("latency_steps", step);
}

constexpr std::string_view kPartPrefix = "throughput ";

void add_parts(const Run& run, RunFigures& out) {
  for (const auto& [name, part] : detail::splits_of(run, run.scenario().compare.split)) {
    out.add(std::string(kPartPrefix) + name, billionths(part.throughput_millihertz(), 1000));
    if (const auto latency = latency_figures(part)) {
      out.add("p50 " + name, latency->p50);
      out.add("p99 " + name, latency->p99);
    }
  }
}

void add_objectives(const Run& run, RunFigures& out) {
  for (const MeasuredObjective& m : measure_slo(run)) {
    if (m.value) out.add(key_of(m.objective), *m.value);
  }
}

void add_measures(const Run& run, const Result& result, const std::vector<Measurable>& wanted,
                  RunFigures& out) {
  std::size_t measure = result.measured.size();  // The scenario's own measures come first.
  for (const Measurable& what : wanted) {
    if (what.measure != nullptr) {
      if (const auto value = detail::measured_value(ended_as_planned(run), measure++))
        out.add(key_of(what), *value);
      continue;
    }
    for (const auto& [name, count] : result.metrics) {
      if (name == what.name) out.add(key_of(what), billionths(count));
    }
  }
}

}  // namespace

std::string key_of(const Measurable& what) { return fmt::format("measure.{}", what.name); }
std::string key_of(const Objective& objective) { return fmt::format("slo.{}", objective.name()); }

const std::vector<std::int64_t>& RunFigures::operator[](std::string_view name) const {
  static const std::vector<std::int64_t> kNone;
  const auto found = lists_.find(name);
  return found == lists_.end() ? kNone : found->second;
}

std::optional<std::int64_t> RunFigures::value(std::string_view name) const {
  const std::vector<std::int64_t>& list = (*this)[name];
  return list.empty() ? std::nullopt : std::optional(list.front());
}

void RunFigures::add_check(std::string_view check, bool passed) {
  add(fmt::format("{}{}", kCheckPrefix, check), passed);
}

bool RunFigures::passed(std::string_view check) const {
  return count(fmt::format("{}{}", kCheckPrefix, check)) != 0;
}

std::vector<std::string> RunFigures::open_checks() const {
  std::vector<std::string> checks;
  for (const auto& [name, list] : lists_) {
    if (name.starts_with(kCheckPrefix) && count(name) == 0) {
      checks.push_back(name.substr(kCheckPrefix.size()));
    }
  }
  return checks;
}

std::set<std::string> RunFigures::parts() const {
  std::set<std::string> names;
  for (const auto& [name, list] : lists_) {
    if (name.starts_with(kPartPrefix)) names.insert(name.substr(kPartPrefix.size()));
  }
  return names;
}

std::vector<std::int64_t> RunFigures::latencies() const {
  std::vector<std::int64_t> all = (*this)["latency_steps"];
  std::partial_sum(all.begin(), all.end(), all.begin());
  return all;
}

void RunFigures::set_outage_threshold(Duration threshold) {
  const RunFigures& run = *this;
  const auto& observed = run["outage.observed"];
  if (observed.size() != 2 || observed[0] >= observed[1]) return;
  const auto &from = run["outage.from"], &until = run["outage.until"], &wait = run["outage.wait"];
  const auto time = [](std::int64_t ns) { return Time{} + Duration(ns); };
  std::vector<metrics::Gap> outages(std::min({from.size(), until.size(), wait.size()}));
  for (std::size_t i = 0; i < outages.size(); ++i) {
    outages[i] = {time(from[i]), time(until[i]), Duration(wait[i])};
  }
  lists_["availability"] = {
      metrics::availability(outages, time(observed[0]), time(observed[1]), threshold).ppb};
}

std::string RunFigures::text() const {
  std::string text;
  for (const auto& [name, list] : lists_)
    text += fmt::format("{}\t{}\n", name, fmt::join(list, "\t"));
  return text;
}

RunFigures RunFigures::parse(std::string_view text) {
  RunFigures figures;
  const char* const end = text.data() + text.size();
  for (const char* at = text.data(); at != end; at += at != end) {
    const char* const name = std::exchange(at, std::find(at, end, '\t'));
    std::vector<std::int64_t>& list = figures.lists_[{name, at}];
    while (at != end && *at == '\t') at = std::from_chars(at + 1, end, list.emplace_back()).ptr;
  }
  return figures;
}

MeasuredRun measure_to_end(Run& run, const std::vector<Measurable>& wanted) {
  for (const Measurable& what : wanted) {
    if (what.measure != nullptr) detail::add_measure(run, *what.measure);
  }
  const std::vector<Totals> samples = run_and_sample(run);
  MeasuredRun measured{judge(run), {}};
  RunFigures& out = measured.figures;
  add_result(run, measured.result, out);
  add_measures(run, measured.result, wanted, out);
  if (!run.stopped_early()) add_objectives(run, out);
  for (std::size_t s = 0; s < measured.result.services.size(); ++s) {
    if (measured.result.services[s].overloaded) out.add("overloaded_services", s);
  }
  std::vector<Operation> ok = measured_operations(run);
  const metrics::Measurement window = detail::measure(run, ok);
  if (window.started() > 0) out.add("success_rate", billionths(window.served(), window.started()));
  add_latencies(window.latencies(), out);
  std::erase_if(ok, [](const Operation& op) { return !metrics::succeeded(op); });
  const Impact impact = impact_of(run);
  add_costs(impact, out);
  add_parts(run, out);
  if (impact.availability) add_availability(impact, out);
  if (impact.during_faults) add_during_faults(*impact.during_faults, samples, out);
  if (!impact.incidents.empty()) {
    add_incidents(impact.incidents, out);
    add_around(run, impact.incidents, ok, out);
  }
  if (!impact.load.empty()) add_load_steps(impact, out);
  return measured;
}

}  // namespace seedbed
