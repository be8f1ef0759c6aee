// What the audits can do with a scenario, and what they have done to a run. The checks need both.
#pragma once

#include <string>

#include "sim/run/run.h"

namespace seedbed::servers {

bool is_set_or_counter(const Scenario& s);
/// Whether the scenario has several servers with data that the audit knows how to compare.
bool has_replicas(const Scenario& scenario);
bool has_view(const Scenario& scenario);
/// Whether the scenario lets its workload stop for an audit, and go on afterwards.
bool can_repeat_workload(const Scenario& scenario);
/// Returns "the audit had taken n1 away, ...", or "" if no member is away.
std::string note_on_absent_members(const Run& run);

}  // namespace seedbed::servers
