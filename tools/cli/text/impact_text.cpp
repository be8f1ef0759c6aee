#include "tools/cli/text/impact_text.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "sim/report/impact_json.h"
#include "sim/run/figures/figures.h"
#include "sim/run/figures/splits.h"
#include "sim/run/result.h"
#include "tools/cli/text/screen.h"
#include "tools/cli/text/streams.h"
#include "tools/cli/text/table.h"
#include "tools/cli/text/terminal.h"

namespace seedbed::cli {

namespace {

constexpr std::size_t kMostIncidentsShown = 5;

std::string clients_hit(const Run& run, const std::set<NodeId>& clients) {
  const std::uint32_t all = run.scenario().workload->clients;
  if (clients.empty() || clients.size() == all) return clients.empty() ? "none" : "all";
  if (clients.size() > 3) return fmt::format("{} of {}", clients.size(), all);
  return fmt::format("{}", fmt::join(names_in(run, clients), " "));
}

std::string incidents_table(const Run& run, std::vector<Impact::Incident> incidents) {
  const std::size_t all = incidents.size();
  std::ranges::stable_sort(incidents, std::greater<>(), &Impact::Incident::unanswered);
  incidents.resize(std::min(all, kMostIncidentsShown));
  std::ranges::sort(incidents, {}, &Impact::Incident::from);
  std::vector<std::vector<std::string>> lines = {
      {all > incidents.size() ? fmt::format("worst of {} faults", all) : "fault", "outage",
       "90% recovery", "unavailable", "unknown", "clients"}};
  for (const Impact::Incident& i : incidents) {
    lines.push_back(
        {fmt::format("{:.3f}s {}{}", divided(i.from.count(), 1e9), shown(*i.faults.begin()),
                     i.faults.size() > 1 ? fmt::format(" and {} more", i.faults.size() - 1) : ""),
         brief(i.unanswered),
         !i.recovered   ? "-"
         : *i.recovered ? brief(i.recovery)
                        : "not reached",
         grouped(i.failed), grouped(i.unknown), clients_hit(run, i.clients)});
  }
  return table(lines, screen_width(result_stream()), 1);
}

}  // namespace

std::string load_table(const Impact& impact) {
  if (impact.load.empty()) return "";
  std::vector<std::vector<std::string>> lines = {{"from", "offered", "throughput", "p50", "p99"}};
  for (std::size_t i = 0; i < impact.load.size(); ++i) {
    const Impact::LoadStep& step = impact.load[i];
    const bool highest =
        std::ranges::max(impact.load, {}, &Impact::LoadStep::asked_millihertz).asked_millihertz ==
        step.asked_millihertz;
    lines.push_back({brief(step.from - Time{}),
                     fmt::format("{:.1f}/s", divided(step.asked_millihertz, 1e3)),
                     fmt::format("{:.1f}/s", divided(step.acknowledged_millihertz, 1e3)),
                     step.p50 ? brief(*step.p50) : "-", step.p99 ? brief(*step.p99) : "-",
                     impact.knee != i ? ""
                     : highest        ? "not saturated"
                                      : "knee"});
  }
  return table(lines);
}

std::string impact_tables(const Run& run, const Impact& impact) {
  return (impact.incidents.empty() ? "" : "\n" + incidents_table(run, impact.incidents)) +
         (impact.load.empty() ? "" : "\n" + load_table(impact));
}

std::string split_table(const Run& run, ComparisonPlan::Split by) {
  std::vector<std::vector<std::string>> lines = {
      {by == ComparisonPlan::Split::kGroup ? "group" : "operation", "served", "throughput", "p50",
       "p99"}};
  for (const auto& [name, part] : detail::splits_of(run, by)) {
    const auto latency = latency_figures(part);
    lines.push_back({shown(name), grouped(part.served()) + " of " + grouped(part.started()),
                     fmt::format("{:.1f}/s", divided(part.throughput_millihertz(), 1e3)),
                     latency ? brief(latency->p50) : "-", latency ? brief(latency->p99) : "-"});
  }
  return lines.size() > 2 ? table(lines) : "";
}

std::string impact_lines(const Impact& impact) {
  std::string text;
  if (const auto cost = cost_of_operation(impact)) {
    text = fmt::format("  cost        {:.1f} messages/op, {:.0f} bytes/op, {:.2f} fsyncs/op\n",
                       cost->messages, cost->bytes, cost->syncs);
  }
  if (impact.attempts > impact.attempted) {
    text += fmt::format("  attempts    {:.2f} per operation\n",
                        divided(impact.attempts, static_cast<double>(impact.attempted)));
  }
  if (const auto& during = impact.during_faults) {
    text += fmt::format("  with faults {:.1f}/s acknowledged",
                        divided(during->throughput_millihertz, 1e3));
    if (during->p50) {
      text += fmt::format(", p50 {}, p99 {}", brief(*during->p50), brief(*during->p99));
    }
    text += '\n';
  }
  if (const auto& capacity = impact.capacity) {
    text += fmt::format("  capacity    {}{:.1f}/s\n", capacity->at_least ? "at least " : "",
                        divided(capacity->rate, 1e3));
  }
  if (!impact.availability) return text;
  return text + fmt::format("  available   {:.2f}% of the time (outage threshold: {})\n",
                            divided(impact.availability->ppb, 1e7), brief(impact.outage_threshold));
}

}  // namespace seedbed::cli
