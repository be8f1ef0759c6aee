#include "sim/explore/why/why.h"

#include <algorithm>

#include "sim/explore/runtime_search.h"
#include "sim/explore/why/but_for.h"
#include "sim/explore/why/call_story.h"
#include "sim/explore/why/confirmation.h"
#include "sim/explore/why/editing.h"

namespace seedbed {

namespace {

constexpr std::uint64_t kWindow = 30'000;          // The number of final events to examine,
constexpr std::uint64_t kLongestWindow = 200'000;  // unless the subjects began earlier.
constexpr std::size_t kMostOperations = 4;
constexpr std::string_view kNoCopies =
    "the critical event is unknown, because runs of real programs do not support reseeded replays";
constexpr std::string_view kSharedState =
    "A process shares state with its copies, so each replay started from the first event, and "
    "fewer causes may have been tested.";

std::uint64_t window_before(std::uint64_t last, std::uint64_t size) {
  return last > size ? last - size : 1;
}

/// Returns the number of events before this time.
std::uint64_t events_before(const std::shared_ptr<const Scenario>& scenario, Time at) {
  Run run(scenario);
  run.to(at - 1_ns);
  return run.world().events();
}

Mattered nothing(const Record& record) {
  return {std::vector<bool>(record.messages().size(), false),
          std::vector<bool>(record.faults().size(), false)};
}

/// Without replays, the suspects are the faults during the subjects' operations and those that hit
/// one node between them, or else the last faults.
Mattered suspects(const Record& record, const Focus& focus) {
  constexpr std::size_t kLastFaults = 3;
  Mattered mattered = nothing(record);
  const std::vector<Operation>& operations = focus.operations();
  for (std::size_t f = 0; f < record.faults().size(); ++f) {
    const FaultRecord& fault = record.faults()[f];
    const auto disturbs = [&](const Operation& op) {
      if (!fault.exact->persists && fault.until.value_or(fault.at) < op.invoked_at) return false;
      return fault.at <= op.returned_at || fault.on.size() == 1;
    };
    const bool is_late = operations.empty() && f + kLastFaults >= record.faults().size();
    mattered.faults[f] =
        !fault.on.empty() && (is_late || std::ranges::any_of(operations, disturbs));
  }
  return mattered;
}

bool needs_clocks(const Record& record, const Mattered& mattered, Recurrence& recurs) {
  for (std::size_t f = 0; f < record.faults().size(); ++f) {
    const FaultInfo* const kind = record.faults()[f].info;
    const bool is_of_clocks = kind == &faults::kClockJump || kind == &faults::kClockDrift ||
                              kind == &faults::kClockFreeze;
    if (mattered.faults[f] && is_of_clocks) return true;
  }
  const ClockConfig& clocks = record.scenario().world.clocks;
  if (clocks.skew == Duration{} && clocks.drift_ppb == 0) return false;
  const auto exact = record.scenario_to_replay();
  exact->world.clocks = {.skew = {}, .ntp = {}, .start = clocks.start};
  return !recurs.in(Run(exact));
}

/// Decides what the summary may call a cause. These replays have a budget of their own.
void confirm_causes(const Past& past, const Record& record, const Recurrence& recurs,
                    std::uint64_t budget, Mattered& mattered) {
  constexpr std::ptrdiff_t kMostFaults = 2;  // More are easier to read in the trace.
  const std::ptrdiff_t count = std::ranges::count(mattered.faults, true);
  if (count == 0)
    mattered.confirmed_clocks = mattered.clocks && confirms_clocks(record, recurs, budget);
  for (std::size_t f = 0; f < mattered.faults.size() && count <= kMostFaults; ++f) {
    if (!mattered.faults[f]) continue;
    const bool is_cause = confirms_fault(past, record, f, recurs, budget);
    (is_cause ? mattered.confirmed_faults : mattered.doubtful_faults).push_back(f);
  }
}

/// Tests faults first, because there are few, then the messages of the subjects' operations, and
/// then the other messages, latest first, within the budget.
Mattered find_out(const Past& past, const Record& record, const Focus& focus, Recurrence& recurs,
                  std::uint64_t budget, bool tests_messages) {
  Mattered mattered = nothing(record);
  mattered.tested = true;
  ButFor but_for(past, record, recurs);
  const auto is_left = [&](std::uint64_t share) { return recurs.spent() < share; };
  for (std::size_t f = record.faults().size(); f-- > 0 && is_left(budget / 2);) {
    if (!record.faults()[f].on.empty()) mattered.faults[f] = but_for.fault_mattered(f);
  }
  mattered.clocks = needs_clocks(record, mattered, recurs);
  confirm_causes(past, record, recurs, budget, mattered);
  if (!tests_messages || detail::is_about_calls(record, focus)) return mattered;
  for (const bool of_subjects : {true, false}) {
    for (std::size_t m = record.messages().size(); m-- > 0 && is_left(budget);) {
      const Record::Message& message = record.messages()[m];
      if ((focus.operation_of(message.handler) != nullptr) != of_subjects) continue;
      if (message.from == message.to || message.cut || message.sent > record.end()) continue;
      // Changing a response shifts the client's later requests, which changes the whole run.
      if (!record.is_server(message.to) || record.sent(m).event > focus.violation().event) continue;
      mattered.messages[m] = but_for.message_mattered(m);
    }
  }
  return mattered;
}

void explain(const Record& record, const Focus& focus, const Mattered& mattered,
             const std::vector<Operation>& history, const WhyBudget& budget, std::uint64_t last,
             Why& found) {
  const bool has_calls = detail::is_about_calls(record, focus);
  std::vector<StoryLine> repeats;
  if (is_liveness(record.scenario(), focus.violation())) {
    found.summary = stall_of(record, focus, history);
    if (!has_calls) repeats = repeats_of(record, focus);
  }
  const std::vector<std::string> causes = causes_of(record, focus, mattered);
  found.summary.insert(found.summary.begin(), causes.begin(), causes.end());
  found.subjects = focus.subjects();
  const std::size_t lines = budget.lines - std::min(budget.lines, repeats.size());
  found.story = has_calls ? detail::tell_calls(record, focus, mattered, lines)
                          : tell(record, focus, mattered, lines, budget.is_brief);
  for (StoryLine& repeat : repeats) {
    const auto at = std::ranges::lower_bound(found.story, repeat.event, {}, &StoryLine::event);
    if (at == found.story.end() || at->event != repeat.event)
      found.story.insert(at, std::move(repeat));
  }
  found.states = states_of(record, focus);
  if (budget.is_brief || has_calls || !record.has_states() || focus.violation().is_doubt) return;
  const std::optional<detail::Suspect> suspect =
      detail::find_suspect(record, focus, mattered, last);
  if (suspect && !suspect->reason.empty()) found.summary.push_back(suspect->reason);
  const bool is_stall = is_liveness(record.scenario(), focus.violation());
  const std::string missing = is_stall ? detail::missing_change(record, focus) : "";
  if (!missing.empty()) found.summary.push_back(missing);
  detail::edit_story(record, focus, suspect, !missing.empty(), budget.lines, found.story);
}

Why why_with(const std::shared_ptr<const Scenario>& scenario, const Violation& violation,
             const std::vector<Operation>& history, const WhyBudget& budget) {
  const std::uint64_t shortening = budget.is_brief && budget.story == 0 ? 30 : 1;
  std::vector<Operation> operations;
  std::uint64_t last = violation.event;
  for (const OperationId id : violation.subjects.operations) {
    if (operations.size() == kMostOperations ||
        std::ranges::count(operations, id, &Operation::id) > 0)
      continue;
    operations.push_back(history.at(id));
    last = std::max(last, history[id].returned_in);
  }
  Why found;
  const bool can_replay = !scenario->protocol->real_programs;
  found.first_event = can_replay ? window_before(last, kWindow / shortening) : 1;
  if (found.first_event > 1 && !operations.empty() && shortening == 1) {
    const Time begin = std::ranges::min(operations, {}, &Operation::id).invoked_at;
    found.first_event = std::min(found.first_event, events_before(scenario, begin) + 1);
    last = std::min(last, found.first_event + kLongestWindow);
  }
  const Record record(Run(scenario), found.first_event, last);
  const Focus focus(record, violation, std::move(operations));
  // A schedule leaves nothing to chance, and it cannot go on if one of its messages is missing.
  if (!can_replay || scenario->schedule || budget.story + budget.no_return == 0) {
    explain(record, focus, suspects(record, focus), history, budget, last, found);
    if (!can_replay) found.missing = kNoCopies;
    return found;
  }
  Recurrence recurs(scenario, violation);
  const Past past(scenario, last);
  explain(record, focus, find_out(past, record, focus, recurs, budget.story, !budget.is_brief),
          history, budget, last, found);
  if (!past.has_independent_copies()) found.summary.emplace_back(kSharedState);
  if (budget.no_return == 0) return found;
  found.no_return = no_return(past, recurs, last, budget.no_return);
  if (const auto& decided = found.no_return.decided) {
    const std::uint64_t event = decided->event();
    found.turn = line_of_last(Record(past.before(event), event, event), event);
  }
  return found;
}

}  // namespace

Why why(const std::shared_ptr<const Scenario>& scenario, const Violation& violation,
        const WhyBudget& budget) {
  if (Why own; budget.story + budget.no_return > 0 &&
               detail::runtime_search(*scenario).explain(scenario, violation, std::nullopt, own)) {
    return own;
  }
  Run whole(scenario);  // It owns the texts of the operations.
  if (!violation.subjects.operations.empty() || is_liveness(*scenario, violation)) whole.to_end();
  return why_with(scenario, violation, whole.world().history().operations(), budget);
}

Why why_briefly(const Run& finished, const Violation& violation) {
  // Confirming one cause takes about ten replays, and all of them should go unnoticed.
  constexpr std::uint64_t kUnnoticed = 300'000;
  const bool replays = finished.world().events() <= kUnnoticed / 15;
  return why_with(initial_scenario(finished), violation, finished.world().history().operations(),
                  {.story = replays ? kUnnoticed : 0, .no_return = 0, .is_brief = true});
}

Why why(const std::shared_ptr<const Scenario>& scenario, std::uint64_t event,
        const WhyBudget& budget) {
  Why found;
  found.first_event = window_before(event, kWindow);
  const Record record(Run(scenario), found.first_event, event);
  const std::size_t handler = record.handler_of(event);
  if (handler == Record::kNone) {  // A fault, a disk event, or an undelivered message.
    found.story = {line_of_last(record, event)};
    return found;
  }
  const Focus focus(record, {.event = event, .nodes = {record.handlers()[handler].node}}, {});
  found.story = tell(record, focus, nothing(record), budget.lines, true);
  return found;
}

}  // namespace seedbed
