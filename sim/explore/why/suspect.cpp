#include "sim/explore/why/suspect.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <set>
#include <vector>

#include "sim/explore/why/summary.h"
#include "sim/run/check_selection.h"

namespace seedbed::detail {

namespace {

constexpr std::size_t kNoHandler = Record::kNone;

bool is_rule(const Scenario& scenario, std::string_view check) {
  return std::ranges::any_of(scenario.protocol->invariants, [&](const InvariantInfo& info) {
    return info.name == check && info.kind == InvariantKind::kRule;
  });
}

/// Runs the seed again with every rule, and returns what breaks up to an event. A theorem that the
/// scenario has turned off does not count. Of the violations in one event, those of rules come
/// first.
std::vector<Violation> broken_rules(const Record& record, std::uint64_t last) {
  const std::shared_ptr<Scenario> scenario = record.scenario_to_replay();
  const auto strict = std::make_shared<Scenario>(*scenario);
  strict->rules = true;
  strict->checks.reset();
  strict->expected_violations.clear();
  strict->on_violation = OnViolation::kContinue;
  Run run(strict), original(scenario);
  std::uint64_t shared = 0;  // Other checks can make a run differ, and only the common part counts.
  for (bool goes_on = true; goes_on && shared < last;) {
    goes_on = original.step();
    goes_on &= run.step();
    if (run.world().digest() != original.world().digest()) break;
    shared = run.world().events();
  }
  std::vector<Violation> broken = run.violations();
  std::erase_if(broken, [&](const Violation& violation) {
    const std::span<const InvariantInfo> all = scenario->protocol->invariants;
    const auto info = std::ranges::find(all, violation.check, &InvariantInfo::name);
    return violation.event > shared || info == all.end() ||
           info->kind == InvariantKind::kLiveness || info->at_end ||
           (info->kind != InvariantKind::kRule && !is_selected(*scenario, info->name));
  });
  std::ranges::stable_sort(broken, {}, [&](const Violation& violation) {
    return std::pair(violation.event, !is_rule(*scenario, violation.check));
  });
  return broken;
}

/// A rule about a message may be checked when it arrives, and one about a disk when it has synced.
std::size_t step_that_broke(const Record& record, const Violation& rule) {
  const auto is_named = [&](std::size_t h) {
    return rule.nodes.empty() || std::ranges::contains(rule.nodes, record.handlers()[h].node);
  };
  const std::size_t found_in = record.handler_of(rule.event);
  if (found_in != kNoHandler) {
    const std::size_t cause = record.handlers()[found_in].cause;
    return !is_named(found_in) && cause != kNoHandler && is_named(cause) ? cause : found_in;
  }
  for (std::size_t h = record.handlers().size(); h-- > 0;) {
    if (record.handlers()[h].event < rule.event && is_named(h)) return h;
  }
  return kNoHandler;
}

Suspect suspect_at(const Record& record, std::size_t h) {
  const auto line_of = [&](std::size_t step) {
    StoryLine line = line_of_handler(record, step);
    line.sent = sent_by(record, step);
    if (line.sent.empty()) line.sent = {"sends nothing"};
    return line;
  };
  Suspect suspect{line_of(h)};
  const Record::Handler& step = record.handlers()[h];
  if (step.cause != kNoHandler && record.is_server(record.handlers()[step.cause].node) &&
      short_name(record.handlers()[step.cause]) != short_name(step)) {
    suspect.cause = line_of(step.cause);
  }
  return suspect;
}

std::optional<Suspect> suspect_of_rule(const Record& record, const Violation& rule,
                                       const Violation& violation) {
  const std::size_t h = step_that_broke(record, rule);
  if (h == kNoHandler) return std::nullopt;
  Suspect suspect = suspect_at(record, h);
  const bool says_more = rule.check != violation.check && is_rule(record.scenario(), rule.check);
  if (rule.event == violation.event && !says_more) return suspect;
  suspect.is_cause = true;
  suspect.reason = fmt::format("Step #{} breaks a rule (`{}`): {}.", suspect.line.event, rule.check,
                               rule.problem.empty() ? rule.message : rule.problem);
  return suspect;
}

/// Whether the text names one of the violation's transactions or requests.
bool names_subject(const Focus& focus, std::string_view text) {
  return std::ranges::any_of(focus.subjects(), [&](const Subject& subject) {
    return subject.field.empty() && has_word(text, subject.value);
  });
}

Suspect suspect_of_value(const Record& record, std::size_t h) {
  Suspect suspect = suspect_at(record, h);
  suspect.is_cause = true;
  suspect.reason = fmt::format("The offending value reached {} and changed its state at #{}.",
                               record.name(suspect.line.node), suspect.line.event);
  return suspect;
}

/// A check of the history has a client as its node, and names a server only in its message.
bool is_accused(const Record& record, const Violation& violation, NodeId node) {
  return record.is_server(node) && (std::ranges::contains(violation.nodes, node) ||
                                    has_word(violation.message, record.name(node)));
}

/// Returns the step at which a subject's value changed an accused server other than `except`. If a
/// later operation contradicts an earlier one, it is the first such step between them, or else the
/// last.
std::size_t entry_of_value(const Record& record, const Focus& focus, NodeId except) {
  const auto holds_value = [&](const Change& c) { return focus.is_subject(c.field, c.after); };
  std::vector<std::uint64_t> returns;
  for (const Operation& op : focus.operations()) returns.push_back(op.returned_in);
  std::ranges::sort(returns, std::greater{});
  std::size_t found = kNoHandler;
  for (std::size_t h = record.handlers().size(); h-- > 0;) {
    const Record::Handler& step = record.handlers()[h];
    if (found != kNoHandler && (returns.size() < 2 || step.event <= returns[1])) break;
    const std::vector<Change>& changes = record.effects(h).changes;
    if (changes.empty() || step.node == except) continue;
    if (!is_accused(record, focus.violation(), step.node)) continue;
    if (focus.mentions(step.text) || std::ranges::any_of(changes, holds_value)) found = h;
  }
  return found;
}

/// A rule that breaks all the time is reported only for the first transactions. Returns the last
/// step of the same kind for one of the violation's, on one of its servers.
std::size_t same_step_for_subject(const Record& record, const Focus& focus,
                                  const StoryLine& first) {
  const std::string kind = first.what.substr(0, first.what.find(' '));
  for (std::size_t h = record.handlers().size(); h-- > 0;) {
    const Record::Handler& step = record.handlers()[h];
    if (short_name(step) == kind && is_accused(record, focus.violation(), step.node) &&
        !record.effects(h).changes.empty() && names_subject(focus, step.text)) {
      return h;
    }
  }
  return kNoHandler;
}

std::optional<Suspect> suspect_of_rules(const Record& record, const Focus& focus,
                                        const std::vector<Violation>& broken) {
  constexpr std::uint64_t kEventsBeforeRule = 1'000;
  const Violation& violation = focus.violation();
  const auto own = std::ranges::find_if(broken, [&](const Violation& rule) {
    return is_rule(record.scenario(), rule.check) && names_subject(focus, rule.message);
  });
  const Violation& rule = own != broken.end() ? *own : broken.front();
  const std::uint64_t first = rule.event - std::min(rule.event - 1, kEventsBeforeRule);
  const std::optional<Suspect> suspect =
      rule.event > record.handlers().front().event
          ? suspect_of_rule(record, rule, violation)
          : suspect_of_rule(Record(Run(record.scenario_to_replay()), first, rule.event), rule,
                            violation);
  if (!suspect || !suspect->is_cause || own != broken.end() || !has_identifier(rule.message))
    return suspect;
  const std::size_t h = same_step_for_subject(record, focus, suspect->line);
  if (h == kNoHandler || record.handlers()[h].event <= suspect->line.event) return suspect;
  Suspect same = suspect_at(record, h);
  same.is_cause = true;
  same.reason = fmt::format("{} The suspect is the same kind of step in this failure, #{}.",
                            suspect->reason, same.line.event);
  return same;
}

/// Returns the last boot that ends a necessary fault, and changes its server's state.
std::size_t restart_with_loss(const Record& record, const Mattered& mattered) {
  for (std::size_t h = record.handlers().size(); h-- > 0;) {
    const Record::Handler& step = record.handlers()[h];
    if (step.kind != "boot" || record.effects(h).changes.empty()) continue;
    for (const std::size_t f : mattered.confirmed_faults) {
      const FaultRecord& fault = record.faults()[f];
      if (fault.until == step.at && std::ranges::contains(fault.on, step.node)) return h;
    }
  }
  return kNoHandler;
}

/// Returns when the last fault ended, or else when the record begins.
Time start_of_calm(const Record& record) {
  Time since = record.handlers().front().at;
  for (const FaultRecord& fault : record.faults())
    since = std::max(since, std::min(fault.until.value_or(fault.at), record.end()));
  return since;
}

/// In a stall, it is the last step of a kind that elsewhere changes the violation's fields. If the
/// violation names none, it is the last step that still changes anything.
std::size_t step_without_progress(const Record& record, const Focus& focus) {
  const auto is_about = [&](const Change& c) { return focus.is_about(c.field); };
  std::set<std::string> writers;
  for (std::size_t h = 0; h < record.handlers().size(); ++h) {
    const Record::Handler& step = record.handlers()[h];
    if (step.kind != "boot" && std::ranges::any_of(record.effects(h).changes, is_about))
      writers.insert(short_name(step));
  }
  const Time calm = start_of_calm(record);
  for (std::size_t h = record.handlers().size(); h-- > 0 && record.handlers()[h].at >= calm;) {
    const Record::Handler& step = record.handlers()[h];
    if (!focus.involves(step.node)) continue;
    if (writers.empty() ? !record.effects(h).changes.empty() : writers.contains(short_name(step)))
      return h;
  }
  return kNoHandler;
}

/// Returns the messages that the servers can handle, but have not.
std::vector<std::string_view> never_received(const Record& record) {
  std::set<std::string, std::less<>> seen;
  for (const Record::Handler& step : record.handlers()) seen.insert(short_name(step));
  std::vector<std::string_view> names;
  const Scenario& scenario = record.scenario();
  for (const auto& process : scenario.protocol->make_each(scenario.parameters)) {
    for (std::size_t i = 0; !process->handled(i).empty(); ++i) {
      if (process->has_sender(i) && seen.emplace(process->handled(i)).second)
        names.push_back(process->handled(i));
    }
  }
  return names;
}

}  // namespace

std::optional<Suspect> find_suspect(const Record& record, const Focus& focus,
                                    const Mattered& mattered, std::uint64_t last) {
  const Violation& violation = focus.violation();
  if (record.handlers().empty()) return std::nullopt;
  if (const std::vector<Violation> broken = broken_rules(record, last); !broken.empty()) {
    // A theorem about two servers fails at the second of two steps, which is marked as the end.
    if (broken[0].event == violation.event && !is_rule(record.scenario(), broken[0].check) &&
        focus.end() != kNoHandler) {
      const std::size_t h = entry_of_value(record, focus, record.handlers()[focus.end()].node);
      if (h != kNoHandler) return suspect_of_value(record, h);
    }
    return suspect_of_rules(record, focus, broken);
  }
  if (is_liveness(record.scenario(), violation)) {
    const std::size_t h = step_without_progress(record, focus);
    return h == kNoHandler ? std::nullopt : std::optional(suspect_at(record, h));
  }
  if (const std::size_t h = entry_of_value(record, focus, kNobody); h != kNoHandler)
    return h == focus.end() ? suspect_at(record, h) : suspect_of_value(record, h);
  if (const std::size_t h = restart_with_loss(record, mattered); h != kNoHandler) {
    Suspect suspect = suspect_at(record, h);
    suspect.reason =
        fmt::format("After a fault that the failure needs, {} restarts with another state at #{}.",
                    record.name(suspect.line.node), suspect.line.event);
    return suspect;
  }
  std::size_t h = focus.end();
  while (h != kNoHandler && !record.is_server(record.handlers()[h].node))
    h = record.handlers()[h].cause;
  if (h == kNoHandler) return std::nullopt;
  Suspect suspect = suspect_at(record, h);
  if (h != focus.end()) {
    suspect.reason = fmt::format("#{} sent the offending response; the fault may lie earlier.",
                                 suspect.line.event);
  }
  return suspect;
}

std::string missing_change(const Record& record, const Focus& focus) {
  constexpr std::size_t kMostServers = 3, kMostMessages = 8;
  if (record.handlers().empty()) return "";
  const Time since = start_of_calm(record);
  std::set<std::pair<NodeId, std::string>> changed;
  for (std::size_t h = 0; h < record.handlers().size(); ++h) {
    if (record.handlers()[h].at < since) continue;
    for (const Change& c : record.effects(h).changes)
      changed.emplace(record.handlers()[h].node, c.field.substr(0, c.field.find_first_of(".[")));
  }
  std::vector<std::string> stuck;
  for (NodeId n{1}; record.is_server(n) && stuck.size() < kMostServers; ++n.value) {
    if (!is_accused(record, focus.violation(), n)) continue;
    std::vector<std::string> fields;
    for (const auto& [field, value] : record.state(n)) {
      if (focus.is_about(field) && !changed.contains({n, field})) fields.push_back(field);
    }
    if (!fields.empty())
      stuck.push_back(fmt::format("`{}` of {}", fmt::join(fields, "` and `"), record.name(n)));
  }
  if (stuck.empty()) return "";
  std::string text =
      fmt::format("Since {}.{:03}s, no step has changed {}.", since.count() / 1'000'000'000,
                  since.count() / 1'000'000 % 1'000, fmt::join(stuck, ", or "));
  if (const auto names = never_received(record); !names.empty() && names.size() <= kMostMessages)
    text +=
        fmt::format(" In the examined events, no server has received {}.", fmt::join(names, ", "));
  return text;
}

}  // namespace seedbed::detail
