#include "sim/report/analysis/exhaust_report.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cmath>
#include <nlohmann/json.hpp>
#include <ranges>
#include <sstream>
#include <vector>

#include "sim/chaos/fault.h"
#include "sim/host/format.h"

namespace seedbed::host {

namespace {

using ExhaustJson = nlohmann::ordered_json;

/// Any two fingerprints are equal with probability 2^-64, under each renaming.
double collision_probability(const ExhaustResult& result) {
  const auto count = static_cast<double>(result.fingerprints);
  return std::min(1.0, std::ldexp(count * count * static_cast<double>(result.renamings), -65));
}

/// The faults that no order of events imitates. A new fault is among them until it is listed here.
std::vector<std::string_view> unexplored_faults(const Protocol& protocol) {
  using namespace faults;
  constexpr const FaultInfo* kImitated[] = {
      &kCrash,     &kKill, &kPause,   &kSlow,     &kIsolate,   &kPartition, &kOneWay,
      &kCut,       &kFlap, &kSwizzle, &kLoss,     &kDelay,     &kDuplicate, &kReorder,
      &kBandwidth, &kHold, &kReplay,  &kDiskSlow, &kTornWrite, &kHeal};
  std::vector<std::string_view> names;
  for (const FaultInfo* fault : all_faults()) {
    if (protocol.admits(*fault) && std::ranges::count(kImitated, fault) == 0)
      names.push_back(fault->name);
  }
  return names;
}

std::vector<std::string> exclusions(const ExhaustResult& result) {
  std::vector<std::string> lines = {
      "the passage of time: clocks stand still, so leases do not expire",
      "other random draws than those of the seed",
      "delays of messages to oneself, and of timers without a delay",
      result.tears_writes ? "torn files: a crash keeps a file's sync whole or not at all"
                          : "torn writes, which are outside the protocol's fault model",
      "crashes of clients, and fault points",
      fmt::format("the faults {}", fmt::join(unexplored_faults(*result.scenario->protocol), ", "))};
  if (!result.untaken_actions.empty()) {
    lines.push_back(fmt::format("the administrative actions {}{}",
                                fmt::join(result.untaken_actions, ", "),
                                result.scenario->exhaust.actions == 0 ? "; add --actions 1" : ""));
  }
  // If any message may be lost, a node that is down is no different from one that is not chosen.
  if (result.scenario->exhaust.losses != ExhaustBounds::kAny) {
    lines.emplace_back("nodes that stay down, and partitions beyond the lost messages");
  }
  if (!result.ignored.empty()) {
    lines.push_back(fmt::format("the scenario's `{}`", fmt::join(result.ignored, "`, `")));
  }
  return lines;
}

std::string bounds_text(const ExhaustResult& result) {
  const Scenario& scenario = *result.scenario;
  const ExhaustBounds& bounds = scenario.exhaust;
  std::vector<std::string> parts = {count_of(scenario.nodes, "server")};
  std::vector<std::string_view> unbounded;
  if (const auto& workload = scenario.workload) {
    parts.push_back(count_of(
        workload->listed.empty() ? workload->operations.value_or(0) : workload->listed.size(),
        "operation"));
  }
  const auto add = [&](std::uint8_t bound, std::string_view one, std::string_view many) {
    if (bound == ExhaustBounds::kAny) return unbounded.push_back(many);
    parts.push_back(fmt::format("{} {}", bound, bound == 1 ? one : many));
  };
  add(bounds.timeouts, "timeout", "timeouts");
  add(bounds.crashes, "crash", "crashes");
  add(bounds.duplicates, "duplicate", "duplicates");
  add(bounds.slow_syncs, "slow sync", "slow syncs");
  if (bounds.actions > 0) add(bounds.actions, "action", "actions");
  add(bounds.losses.value_or(0), "loss", "losses");
  std::string text = fmt::format("{}", fmt::join(parts, ", "));
  if (!unbounded.empty()) text += fmt::format(", any number of {}", fmt::join(unbounded, " and "));
  if (bounds.ordered) text += "; links are ordered, and a loss resets one";
  if (result.tears_writes && bounds.crashes > 0) text += "; a crash may tear writes";
  if (!bounds.timers.empty()) {
    text += fmt::format("; only these timers fire: {}", fmt::join(bounds.timers, ", "));
  }
  if (!bounds.action_names.empty()) {
    text +=
        fmt::format("; only these actions are called: {}", fmt::join(bounds.action_names, ", "));
  }
  if (bounds.synchronous) text += "; timers fire only when no message or sync is pending";
  return text;
}

std::vector<std::string> names_in(const std::vector<NodeId>& servers, const ExhaustResult& result) {
  std::vector<std::string> names;
  names.reserve(servers.size());
  for (const NodeId n : servers) names.push_back(result.scenario->node_names()(n));
  return names;
}

std::string reductions_text(const ExhaustResult& result) {
  std::vector<std::string> parts;
  const ExhaustBounds& bounds = result.scenario->exhaust;
  if (bounds.partial_order && !bounds.synchronous) parts.emplace_back("partial order");
  for (const std::vector<NodeId>& group : result.interchangeable) {
    parts.push_back(fmt::format("symmetry of {}", fmt::join(names_in(group, result), ", ")));
  }
  return parts.empty() ? "none" : fmt::format("{}", fmt::join(parts, "; "));
}

/// Wraps `text` at 80 columns. Its first line follows `label`, and the others are indented.
std::string labelled(std::string_view label, std::size_t indent, const std::string& text) {
  std::string out = fmt::format("{:<{}}", label, indent);
  std::size_t column = out.size();
  std::istringstream words(shown(text));
  bool is_first = true;
  for (std::string word; words >> word; is_first = false) {
    if (!is_first && column + 1 + word.size() > 80) {
      column = indent + 2;
      out += '\n' + std::string(column, ' ');
    } else if (!is_first) {
      out += ' ';
      ++column;
    }
    out += word;
    column += word.size();
  }
  return out + '\n';
}

std::string steps_text(const ExhaustResult& result,
                       const std::vector<std::vector<ScheduleStep>>& steps) {
  std::string out;
  for (std::size_t i = 0; i < steps.size(); ++i) {
    std::vector<std::string> parts;
    for (const ScheduleStep& step : steps[i]) {
      // The text leaves out the syncs that complete at once, which are the normal case.
      const bool is_joined = i == 0 || &step != &steps[i].front();
      if (is_joined && step.action == Stepper::Action::kSync) continue;
      parts.push_back(text_of(step, result.scenario->node_names()) +
                      (is_joined && step.kept == 0 ? " before its disk syncs" : ""));
    }
    if (parts.empty()) continue;
    out += labelled(fmt::format("{:>4}", i), 6, fmt::format("{}", fmt::join(parts, "; ")));
  }
  return out;
}

/// One line for each reason, with the checks that it applies to.
std::vector<std::string> not_checked_lines(const ExhaustResult& result) {
  std::vector<std::string> lines;
  std::vector<std::string_view> reasons;
  for (const NotChecked& first : result.not_checked) {
    if (std::ranges::count(reasons, first.reason) > 0) continue;
    reasons.push_back(first.reason);
    std::vector<std::string_view> names;
    for (const NotChecked& check : result.not_checked) {
      if (check.reason == first.reason) names.push_back(check.name);
    }
    lines.push_back(fmt::format("{} ({})", fmt::join(names, ", "), first.reason));
  }
  return lines;
}

ExhaustJson bounds_json(const ExhaustBounds& bounds) {
  const auto bound = [](std::uint8_t n) {
    return n == ExhaustBounds::kAny ? ExhaustJson("any") : ExhaustJson(n);
  };
  return {{"timeouts", bound(bounds.timeouts)},     {"crashes", bound(bounds.crashes)},
          {"duplicates", bound(bounds.duplicates)}, {"losses", bound(bounds.losses.value_or(0))},
          {"slow_syncs", bound(bounds.slow_syncs)}, {"timers", bounds.timers},
          {"synchronous", bounds.synchronous},      {"symmetry", bounds.symmetry},
          {"partial_order", bounds.partial_order},  {"ordered", bounds.ordered},
          {"actions", bound(bounds.actions)},       {"action_names", bounds.action_names}};
}

ExhaustJson counterexample_json(const ExhaustResult& result, const ExhaustExtras& extras) {
  if (!result.violation) return nullptr;
  ExhaustJson schedule = ExhaustJson::array();
  for (const ScheduleStep& step : result.scenario->schedule.value()) {
    schedule.push_back(text_of(step, result.scenario->node_names()));
  }
  return {{"check", result.violation->check},
          {"message", result.violation->message},
          {"steps", result.steps.size() - 1},
          {"schedule", schedule},
          {"document", extras.document},
          {"file", extras.file.empty() ? ExhaustJson(nullptr) : ExhaustJson(extras.file)}};
}

}  // namespace

std::string exhaust_headline(const ExhaustResult& result) {
  const auto stopped = [&](std::string_view by) {
    return fmt::format("stopped by {}; no violation in up to {}", by,
                       count_of(result.progress.depth, "step"));
  };
  switch (result.end) {
    case ExhaustEnd::kComplete:
      if (!result.gaps.empty()) return "no violation within the bounds, but " + result.gaps[0];
      if (result.undecided.empty() && !result.untaken_actions.empty()) {
        return fmt::format("no violation within the bounds; actions not taken: {}",
                           fmt::join(result.untaken_actions, ", "));
      }
      if (result.undecided.empty()) return "no violation within the bounds";
      return fmt::format("no violation within the bounds, but not checked: {}",
                         fmt::join(result.undecided, ", "));
    case ExhaustEnd::kViolation:
      return fmt::format("{} is violated after {}", result.violation.value().check,
                         count_of(result.steps.size() - 1, "step"));
    case ExhaustEnd::kDepth: return stopped("the depth limit");
    case ExhaustEnd::kTime: return stopped("the time limit");
    case ExhaustEnd::kMemory: return stopped("the memory limit");
    case ExhaustEnd::kNotReproduced:
      return "this schedule fails only while simulated time stands still";
  }
  return "";
}

std::string exhaust_details(const ExhaustResult& result) {
  std::string out = steps_text(result, result.steps);
  if (result.violation) out += labelled("", 6, "=> " + result.violation->message);
  for (const ExhaustResult::Goal& goal : result.goals) {
    if (result.violation) break;
    out += steps_text(result, goal.steps) + labelled("", 6, fmt::format("=> {} holds", goal.name));
  }
  if (!out.empty()) out += '\n';
  const auto add = [&](std::string_view label, const std::vector<std::string>& lines) {
    for (const std::string& line : lines) {
      out += labelled(&line == &lines.front() ? label : "", 15, line);
    }
  };
  const ExhaustProgress& progress = result.progress;
  if (result.given_steps > 0)
    add("  start",
        {fmt::format("after the {} of `schedule`", count_of(result.given_steps, "step"))});
  add("  bounds", {bounds_text(result)});
  add("  explored", {fmt::format("{}, {}, depth {}", count_of(progress.states, "state"),
                                 count_of(progress.transitions, "transition"), progress.depth)});
  add("  reductions", {reductions_text(result)});
  if (result.violation) return out;
  add("  not a pass", result.gaps);
  add("  checked", {fmt::format("{}", fmt::join(result.checked, ", "))});
  add("  not checked", not_checked_lines(result));
  add("  not covered", exclusions(result));
  add("  hashing", {fmt::format("the probability that a collision hid a state is about {:.0e}",
                                collision_probability(result))});
  return out;
}

std::string exhaust_json(const ExhaustResult& result, const ExhaustExtras& extras) {
  constexpr const char* kEnds[] = {"complete", "violation", "depth",
                                   "time",     "memory",    "not_reproduced"};
  const Scenario& scenario = *result.scenario;
  ExhaustJson not_checked = ExhaustJson::array();
  for (const NotChecked& check : result.not_checked) {
    not_checked.push_back({{"name", check.name}, {"kind", check.kind}, {"reason", check.reason}});
  }
  ExhaustJson interchangeable = ExhaustJson::array();
  for (const auto& group : result.interchangeable)
    interchangeable.push_back(names_in(group, result));
  ExhaustJson goals = ExhaustJson::array();
  for (const ExhaustResult::Goal& goal : result.goals) {
    goals.push_back({{"name", goal.name}, {"schedule", ExhaustJson::array()}});
    for (const ScheduleStep& step : goal.steps | std::views::join)
      goals.back()["schedule"].push_back(text_of(step, scenario.node_names()));
  }
  const ExhaustJson json = {{"scenario", scenario.name},
                            {"protocol", scenario.protocol->name},
                            {"mutant", scenario.mutant},
                            {"seed", scenario.world.seed},
                            {"verdict", name_of(result.verdict)},
                            {"as_expected", result.as_expected},
                            {"end", kEnds[static_cast<std::size_t>(result.end)]},
                            {"bounds", bounds_json(scenario.exhaust)},
                            {"torn_writes", result.tears_writes},
                            {"depth", result.progress.depth},
                            {"states", result.progress.states},
                            {"unexpanded", result.progress.unexpanded},
                            {"transitions", result.progress.transitions},
                            {"executed", result.executed},
                            {"audits", result.audits},
                            {"visited_bytes", result.progress.visited_bytes},
                            {"cpu_s", extras.cpu_seconds},
                            {"collision_probability", collision_probability(result)},
                            {"interchangeable", interchangeable},
                            {"checked", result.checked},
                            {"not_checked", not_checked},
                            {"gaps", result.gaps},
                            {"goals", goals},
                            {"actions_not_taken", result.untaken_actions},
                            {"not_covered", exclusions(result)},
                            {"counterexample", counterexample_json(result, extras)}};
  return json.dump(2, ' ', false, ExhaustJson::error_handler_t::replace) + '\n';
}

}  // namespace seedbed::host
