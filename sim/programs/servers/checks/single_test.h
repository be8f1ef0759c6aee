// The verdict of a scenario with `with.test`, whose only program is a test and no server.
#pragma once

#include <vector>

#include "sim/programs/servers/node/server_journal.h"
#include "sim/run/result.h"
#include "sim/run/run.h"

namespace seedbed::servers {

inline constexpr std::string_view kTestCheck = "test";

/// The time during which any thread, packet or call was held.
Duration time_of_holds(const ServerJournal& journal);
bool is_single_test(const Scenario& scenario);
/// Ends the run together with its test, or fails it if that has not ended in time.
void advance_single_test(Run& run, const ServerJournal& journal);
/// Adds the check of the exit code, which takes the place of those for servers.
void add_single_test_outcome(const Run& run, std::vector<CheckOutcome>& outcomes);

}  // namespace seedbed::servers
