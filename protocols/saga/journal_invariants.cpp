// `entries_are_justified`: the precondition of each kind of journal entry.
#include <algorithm>
#include <utility>

#include "protocols/saga/rule_invariants.h"

namespace seedbed::saga {

namespace {

using SagaLog = EntriesAreJustified::SagaLog;

SagaLog::Fact fact_of(const Entry& entry) {
  return {entry.kind, entry.key.step, entry.happened, entry.of};
}

bool holds_for_all(StepSet steps, auto holds) {
  for (const StepNumber step : steps) {
    if (!holds(step)) return false;
  }
  return true;
}

/// Whether the event comes from a neighbour of its receiver, and is true.
bool is_true_event(const Workflow& workflow, const SagaLog& log, const Entry& heard) {
  const StepNumber to = heard.key.step;
  const StepNumber of = heard.of;
  const StepSet before = to == kNoStep ? workflow.sinks() : workflow.predecessors(to);
  const StepSet after = to == kNoStep ? workflow.sources() : workflow.successors(to);
  const bool from_home = of == kNoStep && workflow.sources().contains(to);
  const bool from_before = before.contains(of) && log.has(Kind::kPerformed, of);
  switch (heard.happened) {
    case Happened::kDone: return from_home || from_before;
    case Happened::kUndone: return after.contains(of) && log.is_undone(of);
    case Happened::kCancelled:
      return log.has_failed() && (from_home || (from_before && workflow.is_compensatable(of)));
    case Happened::kEnded: return log.has(Kind::kSagaCompleted) && log.stands(to);
  }
  return false;
}

void justify_at_home(const Server& s, const SagaLog& log, const Entry& entry, const Rules& rules) {
  const Workflow& workflow = s.workflow();
  const StepNumber step = entry.key.step;
  rules.require(
      log.has_ended() == (entry.kind == Kind::kLockReleased),
      "must release locks after a saga ends, and record all other entries before the saga ends");
  switch (entry.kind) {
    case Kind::kStepDone:
      return rules.require(log.stands(step),
                           "recorded a step as completed although the step is not in effect");
    case Kind::kPastPivot:
      return rules.require(workflow[step].pivot && log.stands(step),
                           "resumed an aborted saga, although the pivot step is not in effect");
    case Kind::kStepUndone:
      return rules.require(log.is_undone(step),
                           "recorded a step as compensated although the step was not compensated");
    case Kind::kLockReleased:
      return rules.require(log.has(Kind::kUnlocked, step), "recorded a held lock as released");
    case Kind::kAbortSaga:
      rules.require(!log.has_any(Kind::kAbortSaga), "aborted a saga twice");
      return rules.require(step == kNoStep || log.has(Kind::kRefused, step),
                           "aborted a saga for a step that was not refused");
    case Kind::kSagaCompensated: {
      // A step whose predecessors the home knows to be done may still be on its way.
      const auto is_done = [&](StepNumber p) { return log.has(Kind::kStepDone, p); };
      const auto is_safe = [&](StepNumber any) {
        return log.is_undone(any) || !holds_for_all(workflow.predecessors(any), is_done);
      };
      return rules.require(log.has_failed() && holds_for_all(workflow.all(), is_safe),
                           "ended a saga as compensated, although a step may still take effect");
    }
    default: return;
  }
}

void justify(const Server& s, const SagaLog& log, const Entry& entry, const Rules& rules) {
  const Workflow& workflow = s.workflow();
  const StepNumber step = entry.key.step;
  const auto stands = [&](StepNumber other) { return log.stands(other); };
  const auto require_first = [&] {
    rules.require(!log.has(Kind::kPerformed, step) && !log.is_undone(step),
                  "decided a step a second time");
    rules.require(entry.order == log.order,
                  "ran a step with an order that differs from the client's");
  };
  switch (entry.kind) {
    case Kind::kPerformed:
      require_first();
      rules.require(entry.order.refused != step || !workflow.may_fail(step),
                    "performed a step that it should have refused");
      return rules.require(holds_for_all(workflow.predecessors(step), stands),
                           "performed a step whose predecessors are not in effect");
    case Kind::kRefused:
      require_first();
      return rules.require(workflow.may_fail(step), "refused a step that must not fail");
    case Kind::kForgone:
      require_first();
      return rules.require(log.has_failed(), "cancelled a step of a saga that has not failed");
    case Kind::kCompensated:
      return rules.require(log.has_failed() && stands(step) && workflow.is_compensatable(step) &&
                               entry.order == log.order,
                           "compensated a step that must not be compensated");
    case Kind::kUnlocked:
      return rules.require(log.has(Kind::kSagaCompleted), "released a lock before the saga ended");
    case Kind::kHeard:
      rules.require(step != kNoStep || !log.has_ended(), "recorded an event after the saga ended");
      return rules.require(is_true_event(workflow, log, entry),
                           "recorded an event that did not occur");
    default: return justify_at_home(s, log, entry, rules);
  }
}

}  // namespace

bool SagaLog::has(Kind kind, StepNumber step) const {
  return std::ranges::any_of(facts, [&](Fact f) { return f.kind == kind && f.step == step; });
}

bool SagaLog::has_any(Kind kind) const {
  return std::ranges::find(facts, kind, &Fact::kind) != facts.end();
}

void EntriesAreJustified::after(const Servers<Server>& servers, NodeId n, const Server& s,
                                Report& report) {
  SharedLog<Entry>& seen = journals_[n];
  if (std::exchange(incarnations_[n], servers.incarnation(n)) != servers.incarnation(n)) {
    for (; seen.last_index() > s.recovered(); seen.truncate(seen.last_index())) {
      const Entry& lost = seen.back();
      if (lost.kind != Kind::kAcked) std::erase(saga_logs_[lost.key.saga].facts, fact_of(lost));
    }
  }
  const auto* start = servers.handled<workflow::Start>();
  while (seen.last_index() < s.journal().last_index()) {
    seen.append(s.journal(), seen.last_index() + 1);
    const Entry& entry = seen.back();
    if (entry.kind == Kind::kAcked) continue;
    const Rules rules(report, n, entry.key);
    SagaLog& log = saga_logs_[entry.key.saga];
    rules.require(std::ranges::count(log.facts, fact_of(entry)) == 0, "wrote an entry twice");
    if (entry.kind == Kind::kBeginSaga) {
      rules.require(start != nullptr && start->order == entry.order,
                    "began a saga that no client has requested");
      log.order = entry.order;
    } else {
      rules.require(log.has(Kind::kBeginSaga), "acted for a saga that has not begun");
      justify(s, log, entry, rules);
    }
    log.facts.push_back(fact_of(entry));
    if (entry.kind == Kind::kSagaCompleted || entry.kind == Kind::kSagaCompensated) {
      check_client(servers, n, entry.key.saga, report);
    }
  }
  if (start != nullptr) check_client(servers, n, start->id, report);
}

/// The client is told the outcome when the saga ends, and whenever it asks again after that.
void EntriesAreJustified::check_client(const Servers<Server>& servers, NodeId n, const SagaId& id,
                                       Report& report) {
  const SagaLog& log = saga_logs_[id];
  const Rules rules(report, n, {id, kNoStep});
  const auto told = [&](Outcome outcome) {
    return has_sent<workflow::Ended>(
        servers, [&](const workflow::Ended& m) { return m.id == id && m.outcome == outcome; });
  };
  rules.require(log.has(Kind::kBeginSaga), "did not begin a saga that a client requested");
  rules.require(told(Outcome::kCompleted) == log.has(Kind::kSagaCompleted) &&
                    told(Outcome::kCompensated) == log.has(Kind::kSagaCompensated),
                "did not send the client the outcome recorded in its journal");
}

}  // namespace seedbed::saga
