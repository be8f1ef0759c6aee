// Describes a run of real servers that is over in the terms of sim/verdict.
#pragma once

#include <string_view>

#include "sim/programs/servers/checks/route_tallies.h"
#include "sim/programs/servers/node/server_journal.h"
#include "sim/programs/verdict/program_rules.h"
#include "sim/run/evaluation/disturbances.h"
#include "sim/run/evaluation/evidence.h"

namespace seedbed::servers {

class ApplicationCase {
 public:
  explicit ApplicationCase(const Run& run);

  CheckOutcome outcome_of(std::string_view check) const;
  /// Returns the rule that decides the check, or null if it passes.
  const verdict::Rule* rule_of(std::string_view check) const;
  const verdict::Evidence& evidence() const { return evidence_; }

  bool awaits_drivers() const { return verdict::awaits_drivers({promise_, evidence_}); }

 private:
  const Run& run_;
  MergedRoutes routes_;  // The requests of `evidence_` refer to these names.
  verdict::Promise promise_;
  verdict::Evidence evidence_;
};

/// Whether test commands must get some service. `progress: off` lifts that, except in a swarm,
/// which sets it by itself.
inline bool must_be_served(const Scenario& scenario) {
  return scenario.progress || detail::has_optional_faults(scenario);
}

/// Returns "" unless the promised recovery time begins well after the last fault.
std::string note_on_postponed_deadline(const Run& run);

}  // namespace seedbed::servers
