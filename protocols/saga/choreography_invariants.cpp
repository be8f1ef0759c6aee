// `choreography_rules`: an event is published only once it is durable, and is not lost afterwards.
#include "protocols/saga/rule_invariants.h"

namespace seedbed::saga {

namespace {

/// Whether the receiver's state shows the event, or it has no use for it any more.
bool has_heard(const Server& s, const Event& m) {
  const StepNumber of = m.of.step;
  if (m.to.step == kNoStep) {
    if (!s.sagas().contains(m.to.saga)) return false;
    const Saga& saga = s.sagas().at(m.to.saga);
    return !saga.is_open() ||
           (m.happened == Happened::kDone ? saga.done : saga.undone).contains(of);
  }
  const auto found = s.locals().find(m.to);
  if (found == s.locals().end()) return false;
  const Local& local = found->second;
  switch (m.happened) {
    case Happened::kDone: return local.started && (of == kNoStep || local.done.contains(of));
    case Happened::kUndone: return local.cancelled && local.undone.contains(of);
    case Happened::kCancelled: return local.cancelled;
    case Happened::kEnded: return !local.locked;
  }
  return false;
}

}  // namespace

void ChoreographyRules::after(const Servers<Server>& servers, NodeId n, const Server& s,
                              Report& report) {
  for (const auto& [to, event] : servers.sent<Event>()) {
    Rules(report, n, event->of)
        .require(!servers.overtakes_disk(n), "published an event before it was durable");
  }
  if (const auto* event = servers.handled<Event>()) {
    Rules(report, n, event->to).require(has_heard(s, *event), "dropped an event that it needs");
  }
}

}  // namespace seedbed::saga
