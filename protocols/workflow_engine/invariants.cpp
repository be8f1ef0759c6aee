#include "protocols/workflow_engine/invariants.h"

#include <fmt/format.h>

#include <algorithm>

#include "sim/base/text.h"

namespace seedbed::workflow_engine {

void Replays::after(const Servers<Worker>&, NodeId n, const Worker& s, Report& report) {
  report.examined();
  began_ = true;
  seen_[n] = s.differences();
  if (s.differences() == 0) return;  // The worker has found none since it started.
  const auto& [flow, event, had, has] = s.difference();
  report.fail("a flow's code asks for something else than its history has", {n},
              fmt::format("{} replays flow {}: after event {}, the history records `{}`, but the "
                          "code now issues `{}`",
                          to_text(n), brief_text(flow), event, brief_text(had), brief_text(has)));
}

void OneResult::after(const Servers<Engine>&, NodeId n, const Engine& s, Report& report) {
  look(s);
  const Flow& flow = s.flows().at(s.written());
  const auto is_result = [](const Event& e) {
    return e.kind == Event::Kind::kStepCompleted || e.kind == Event::Kind::kStepFailed ||
           e.kind == Event::Kind::kStepTimedOut;
  };
  const auto last = std::find_if(flow.history.rbegin(), flow.history.rend(), is_result);
  if (last == flow.history.rend()) return;
  report.examined();
  const auto other = std::find_if(last + 1, flow.history.rend(), [&](const Event& e) {
    return is_result(e) && e.step == last->step && e.undoes == last->undoes;
  });
  if (other == flow.history.rend()) return;
  report.fail("a step has two results", {n},
              fmt::format("the history of flow {} records {} after {}", brief_text(s.written()),
                          brief_text(*last), brief_text(*other)));
}

namespace {

/// Whether the flow has ended, or will make progress even if a worker crashes.
bool is_live(const Flow& flow) {
  const auto is_set = [](const Task& t) {
    return t.stage == Task::Stage::kQueued || t.timer != TimerId{};
  };
  return flow.has_ended() || (flow.waits && flow.timer != TimerId{}) ||
         std::any_of(flow.tasks.begin(), flow.tasks.end(), is_set);
}

void look_at(const SagaId& id, const Flow& flow, NodeId n, Report& report) {
  report.examined();
  if (is_live(flow)) return;
  report.fail(
      "a flow is forgotten", {n},
      fmt::format(
          "flow {} has not ended, but {} has neither a queued task nor a timer for the flow",
          brief_text(id), to_text(n)));
}

}  // namespace

void NothingForgotten::after(const Servers<Engine>& servers, NodeId n, const Engine& s,
                             Report& report) {
  look(s);
  if (std::exchange(incarnation_, servers.incarnation(n)) == servers.incarnation(n)) {
    return look_at(s.written(), s.flows().at(s.written()), n, report);
  }
  for (const auto& [id, flow] : s.flows()) look_at(id, flow, n, report);
}

void NothingForgotten::at_end(const Servers<Engine>& servers, Report& report) {
  const Engine* const engine = servers[kEngine];
  if (engine == nullptr) return;
  for (const auto& [id, flow] : engine->flows()) look_at(id, flow, kEngine, report);
}

void AttemptsAreKept::follow_workers(const Servers<Worker>& workers) {
  for (NodeId n{2}; n.value <= workers.count(); ++n.value) {
    if (workers[n] == nullptr) continue;
    Seen& seen = seen_[n];
    if (seen.incarnation != workers.incarnation(n)) seen = {workers.incarnation(n)};
    while (seen.accepted < workers[n]->accepted().last_index()) {
      const auto& [thread, command, attempt] = workers[n]->accepted()[++seen.accepted];
      const bool undoes = command.action == saga::Action::kUndo;
      std::uint32_t& highest = received_[command.key.saga].at(command.key.step)[undoes ? 1 : 0];
      highest = std::max(highest, attempt);
    }
  }
}

void AttemptsAreKept::after(const Servers<Engine>& servers, NodeId n, const Engine& s,
                            Report& report) {
  follow_workers(Servers<Worker>(servers.world()));
  if (std::exchange(incarnation_, servers.incarnation(n)) == servers.incarnation(n)) return;
  for (const auto& [id, flow] : s.flows()) {
    for (const Task& task : flow.tasks) {
      if (task.step == kNoStep || !received_.contains(id)) continue;
      const std::uint32_t received = received_.at(id).at(task.step)[task.undoes ? 1 : 0];
      if (received == 0) continue;
      report.examined();
      if (task.tries >= received) continue;
      return report.fail(
          "a restart resets the attempts of a step", {n},
          fmt::format("after a restart, the attempt count of step {} is {}, but a worker has "
                      "received attempt {}",
                      brief_text(TaskId{id, task.step}), task.tries, received));
    }
  }
}

void CompletedOrCompensated::follow_engine(const World& world, const saga::Server& any,
                                           Report& report) {
  const Engine* const engine = Servers<Engine>(world)[kEngine];
  if (engine == nullptr) return;
  if (std::exchange(incarnation_, world.incarnation(kEngine)) != world.incarnation(kEngine))
    ended_ = 0;
  while (ended_ < engine->ended().size()) {
    const SagaId& id = engine->ended()[ended_++];
    saga_.ended(id, engine->flows().at(id).outcome(), kEngine, any, report);
  }
}

void CompletedOrCompensated::after(const Servers<Participant>& servers, NodeId n,
                                   const Participant& s, Report& report) {
  follow_engine(servers.world(), s.server(), report);
  saga_.look(servers.incarnation(n), n, s.server(), report);
}

/// While a participant is down, the check waits for its restart.
void CompletedOrCompensated::after(const Servers<Engine>& servers, NodeId, const Engine& s,
                                   Report& report) {
  if (s.ended().size() == ended_) return;
  const Servers<Participant> all(servers.world());
  const NodeId last{kEngine.value + s.parameters().participants};
  std::uint32_t boots = 0;
  for (NodeId n{2}; n.value <= last.value; ++n.value) {
    if (all[n] == nullptr) return;
    boots += all.incarnation(n);
  }
  if (std::exchange(boots_, boots) != boots) saga_ = {};  // A crash may have changed a journal.
  for (NodeId n{2}; n.value <= last.value; ++n.value) {
    saga_.look(all.incarnation(n), n, all[n]->server(), report);
  }
  follow_engine(servers.world(), all[last]->server(), report);
}

}  // namespace seedbed::workflow_engine
