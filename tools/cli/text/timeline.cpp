#include "tools/cli/text/timeline.h"
#include "sim/run/evaluation/persistent_faults.h"
#include "sim/verdict/extension.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>

#include "tools/cli/text/terminal.h"

namespace seedbed::cli {

namespace {

constexpr std::size_t kRoom = 50;                // The line budget for role changes.
constexpr std::size_t kFirst = 160, kLast = 40;  // Faults shown if there are too many.

struct Moment {
  Time at;
  std::string text;
  bool is_optional = false;  // Whether it may be omitted to save space.
};

void add_faults(const Result& result, const NodeNames& name, std::vector<Moment>& moments) {
  for (const FaultRecord& fault : result.faults) {
    std::string text = fmt::format("{:<10} ", fault.name);
    text += fault.info == &faults::kPartition ? fault.detail : join_names(fault.on, name);
    if (fault.info != &faults::kPartition && !fault.detail.empty()) text += "  " + fault.detail;
    text = shown(text);
    if (fault.until && !fault.on.empty())
      text += fmt::format("  for {}", brief(*fault.until - fault.at));
    if (fault.on.empty()) {
      text = styled(Style::kDim, text + "  (skipped)");
    } else if (fault.touched == std::uint64_t{0}) {
      text = styled(Style::kDim, text + "  (no effect)");
    } else {
      if (detail::still_persists(fault)) text += "  (persists)";
      text = styled(Style::kYellow, text);
    }
    moments.push_back({fault.at, text});
  }
}

/// Tracks a server that halts itself, as many do when their disk is full or damaged. Repeated
/// restarts and halts share one line until another fault affects the server.
struct Stops {
  Time hit = Time::never();  // The time of the last fault on this server.
  Time first, last;
  std::uint64_t count = 0;
  bool awaits_restart = false;  // A rolling restart has yet to stop it.
};

Moment moment_of(const Run& run, NodeId n, const Stops& stops) {
  const bool is_byzantine = run.world().is_traitor(n);
  std::string text = fmt::format("{} {}", run.world().names()(n),
                                 is_byzantine ? "resumes honest behaviour" : "halts itself");
  if (stops.count > 1) {
    text += fmt::format(" ({} times, last at {:.3f}s)", grouped(stops.count),
                        static_cast<double>(stops.last.count()) / 1e9);
  }
  return {stops.first, styled(Style::kYellow, text)};
}

void add_stops(const Run& run, const Result& result, std::vector<Moment>& moments) {
  std::map<NodeId, Stops> stops;
  const auto tell = [&](NodeId n, const Stops& s) {
    if (s.count > 0) moments.push_back(moment_of(run, n, s));
  };
  auto fault = result.faults.begin();
  const auto& changes = run.world().role_changes();
  for (std::uint64_t i = changes.first_index(); i <= changes.last_index(); ++i) {
    const RoleChange& change = changes[i];
    if (change.role != "down" || change.node.value > run.world().servers()) continue;
    // A real server is also down while it waits for others, and some time after a stop signal.
    if (!result.servers.empty() &&
        std::ranges::count(result.servers[change.node.value - 1].exited_at, change.at) == 0)
      continue;
    for (; fault != result.faults.end() && fault->at <= change.at; ++fault) {
      for (const NodeId n : fault->on) {
        tell(n, stops[n]);
        stops[n] = {.hit = fault->at,
                    .awaits_restart = fault->info == &faults::kRollingRestartOfModel};
      }
    }
    Stops& s = stops[change.node];
    if (std::exchange(s.awaits_restart, false) || s.hit == change.at) continue;  // By the fault.
    if (s.count++ == 0) s.first = change.at;
    s.last = change.at;
  }
  for (const auto& [n, s] : stops) tell(n, s);
}

/// Adds a line whenever a node takes the protocol's first role, such as leader or coordinator.
void add_roles(const Run& run, std::vector<Moment>& moments) {
  const auto roles = run.scenario().protocol->roles;
  const auto& changes = run.world().role_changes();
  if (roles.empty()) return;
  for (std::uint64_t i = changes.first_index(); i <= changes.last_index(); ++i) {
    const RoleChange& change = changes[i];
    if (change.role != roles.front().name) continue;
    std::string text = fmt::format("{} {}", run.world().names()(change.node), change.role);
    if (const auto& placement = run.world().placement()) {
      if (placement->is_ideal(change.node)) continue;
      if (!run.scenario().protocol->counts_groups())
        text += fmt::format(" of {}", (*placement)[change.service].name);
    }
    if (change.epoch > 0 && !run.scenario().protocol->real_programs) {
      text += fmt::format(", term {}", change.epoch);
    }
    moments.push_back({change.at, styled(Style::kCyan, text), true});
  }
}

void add_violations(const Run& run, const Result& result, std::vector<Moment>& moments) {
  for (const CheckResult& check : result.checks) {
    for (const Violation& v : check.violations) {
      moments.push_back({v.at, styled(Style::kRed, fmt::format("{} violated", shown(v.check)))});
    }
  }
  const Time healed = Time{} + run.scenario().duration;
  if (run.world().now() >= healed) {
    const bool some_persist = std::ranges::any_of(result.faults, detail::still_persists);
    const std::string text = fmt::format(
        "all {}faults end; {}", some_persist ? "other " : "",
        run.scenario().calm > Duration{} ? "the clients continue" : "the workload stops");
    moments.push_back({healed, styled(Style::kDim, text)});
  }
  const auto add = [&](std::optional<Time> at, const char* text) {
    if (at) moments.push_back({*at, styled(Style::kDim, text)});
  };
  if (run.extension().calm == Duration{}) return;
  add(run.as_planned().scenario().clients_stop(),
      "final audit on a reliable network; no metric includes it");
  add(run.extension().relieved_at, "Seedbed makes the network, the disks and the CPUs fast");
  add(run.extension().unloaded_at, "Seedbed reduces the load to a tenth");
}

/// Returns how many consecutive role changes to show so that the total is about kRoom lines.
std::size_t most_in_a_row(const std::vector<Moment>& moments) {
  if (moments.size() <= kRoom) return kRoom;
  const auto lasting = static_cast<std::size_t>(
      std::count_if(moments.begin(), moments.end(), [](const auto& m) { return !m.is_optional; }));
  return std::max<std::size_t>((kRoom - std::min(lasting, kRoom)) / (lasting + 1), 1);
}

std::string omitted_line(std::size_t count, std::string_view what) {
  return styled(Style::kDim,
                fmt::format("            ... {} more {} (see --json)", grouped(count), what));
}

std::string line_of(const Moment& m) {
  return fmt::format("{:>9.3f}s  {}\n", static_cast<double>(m.at.count()) / 1e9, m.text);
}

}  // namespace

std::string join_names(const std::vector<NodeId>& nodes, const NodeNames& name) {
  if (nodes.empty()) return "no node";
  std::vector<std::string> names;
  names.reserve(nodes.size());
  for (const NodeId n : nodes) names.push_back(name(n));
  return fmt::format("{}", fmt::join(names, " "));
}

std::string timeline(const Run& run, const Result& result, bool with_roles) {
  std::vector<Moment> moments;
  add_faults(result, run.world().names(), moments);
  if (moments.size() > kFirst + kLast) {
    const std::size_t more = moments.size() - kFirst - kLast;
    moments.erase(moments.begin() + kFirst, moments.end() - kLast);
    moments[kFirst - 1].text += '\n' + omitted_line(more, "faults");
  }
  add_stops(run, result, moments);
  if (with_roles) add_roles(run, moments);
  add_violations(run, result, moments);
  std::stable_sort(moments.begin(), moments.end(),
                   [](const Moment& a, const Moment& b) { return a.at < b.at; });
  const std::size_t most = most_in_a_row(moments);
  std::string text;
  for (std::size_t i = 0; i < moments.size();) {
    std::size_t end = i;
    while (end < moments.size() && moments[end].is_optional) ++end;
    const std::size_t row = end - i;
    const std::size_t told = row <= most + 1 ? row : most;  // "1 more" would save no line.
    for (std::size_t k = i; k < i + told; ++k) text += line_of(moments[k]);
    if (told < row) text += omitted_line(row - told, "role changes") + '\n';
    if (end < moments.size()) text += line_of(moments[end]);
    i = end + 1;
  }
  return text;
}

}  // namespace seedbed::cli
