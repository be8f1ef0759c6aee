#include "sim/programs/containment.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <string>
#include <vector>

#include "sim/programs/servers/spec/commands.h"
#include "sim/programs/verdict/program_rules.h"
#include "sim/protocol/observations.h"
#include "sim/run/evaluation/evidence.h"

namespace seedbed {

namespace {

/// Returns "n1 changed /x and other paths" for the first node with changes of this kind, or "".
std::string describe_changes(const World& world, const Observations& seen, os::HostChange kind) {
  std::string text;
  std::string_view first;
  for (const auto& [node, changes] : seen.host_changes) {
    for (const auto& [path, change] : changes) {
      if (change != kind || path == first) continue;
      if (!text.empty()) return text + " and other paths";
      text = fmt::format("{} changed {}", world.names()(node), path);
      first = path;
    }
  }
  return text;
}

}  // namespace

std::optional<CheckResult> check_containment(const Run& run) {
  using os::HostChange;
  const World& world = run.world();
  const auto* const program = dynamic_cast<const ObservedProgram*>(&world.prototype(NodeId{1}));
  if (program == nullptr) return std::nullopt;
  const Observations seen = program->observations_in(world);
  if (seen.host_changes.empty()) return std::nullopt;
  std::vector<std::string> notes;
  const auto note = [&](HostChange kind, std::string_view remark) {
    const std::string changes = describe_changes(world, seen, kind);
    if (!changes.empty()) notes.push_back(changes + std::string(remark));
  };
  note(HostChange::kPrivate,
       ", but only in a private copy: the host's files are intact unless `with.writable` lists "
       "them");
  note(HostChange::kMade, "");
  note(HostChange::kAllowed, ", which `writable` allows");
  verdict::Evidence evidence;
  application_of(evidence).outside_changes = fmt::to_string(fmt::join(notes, "; "));
  for (const auto& [node, changes] : seen.host_changes) {
    for (const auto& [path, change] : changes) {
      // An adapter is not under test, so its files need no faults.
      // Files of the host would carry the state of test commands from one run to the next.
      const bool is_tested =
          node.value <= world.servers() || servers::runs_commands(run.scenario().workload);
      application_of(evidence).has_state_outside |= is_tested && change != HostChange::kAllowed;
    }
  }
  evidence.observed.note = application_of(evidence).outside_changes;
  return std::get<CheckResult>(outcome_of_rules(verdict::kContainment, {{}, evidence}));
}

}  // namespace seedbed
