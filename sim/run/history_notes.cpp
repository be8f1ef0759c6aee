#include "sim/run/history_notes.h"

#include "sim/run/run.h"
#include "sim/workload/witnesses.h"
#include "sim/workload/workload.h"

namespace seedbed::detail {

bool HistoryNotes::on_event(Run& run, const Step& step) {
  World& world = run.world();
  const auto is_server = [&](NodeId n) { return n && n.value <= world.servers(); };
  const SharedLog<RoleChange>& changes = world.role_changes();
  while (noted_ < changes.last_index()) {
    const RoleChange& change = changes[++noted_];
    if (change.role != "down" || !is_server(change.node)) continue;
    if (Witnesses* const witnesses = Witnesses::of(world.history())) {
      witnesses->note_crash(world.history(), change.at);
    } else {
      world.history().note(change.at, "crash", change.node);
    }
  }
  if (step.kind == Event::Kind::kBoot && run.scenario().workload->kind->of_members &&
      is_server(step.node) && world.is_up(step.node)) {
    world.history().note(world.now(), "join", step.node);
  }
  return true;
}

}  // namespace seedbed::detail
