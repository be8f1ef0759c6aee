// The secrets of a run's requests, which its result and its reports must not show.
#pragma once

#include "sim/base/secrets.h"
#include "sim/programs/servers/spec/commands.h"
#include "sim/protocol/observations.h"
#include "sim/run/result.h"
#include "sim/run/run.h"
#include "sim/verdict/notes.h"

namespace seedbed::servers {

/// Returns those that the scenario's requests hold.
inline detail::Secrets secrets_of(const Scenario& scenario) {
  const bool has_suite = scenario.workload && scenario.workload->suite;
  return has_suite ? scenario.workload->suite->secrets : detail::Secrets{};
}

/// Also returns those that the client has received so far.
inline detail::Secrets secrets_of(const Run& run) {
  detail::Secrets secrets = secrets_of(run.scenario());
  const World& world = run.world();
  if (const auto* const program = dynamic_cast<const ObservedProgram*>(&world.prototype({1}))) {
    const Observations seen = program->observations_in(world);
    for (const std::string& value : seen.secrets) secrets.add(value);
  }
  return secrets;
}

/// A sweep stores these messages without the run that knows their secrets.
inline void mask_messages(const Run& run, std::vector<CheckOutcome>& outcomes) {
  for (CheckOutcome& outcome : outcomes) {
    auto* const check = std::get_if<CheckResult>(&outcome);
    if (check == nullptr || check->verdict == Verdict::kPass) continue;
    const detail::Secrets secrets = secrets_of(run);
    check->note = secrets.masked(check->note);
    for (Violation& violation : check->violations)
      violation.message = secrets.masked(violation.message);
  }
}

inline void mask_notes(const Run& run, std::vector<verdict::Note>& notes) {
  for (verdict::Note& note : notes)
    note.finding.message = secrets_of(run).masked(note.finding.message);
}

}  // namespace seedbed::servers
