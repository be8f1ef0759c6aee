// The results of the search for races.
#pragma once

#include <vector>

#include "sim/run/result.h"
#include "sim/servers/races/race_record.h"

namespace seedbed::races {

void add_outcomes(const Run& run, std::vector<CheckOutcome>& outcomes);
/// Adds the anomalies that break no promise.
void add_warnings(const Run& run, Result& result);
/// Whether the search itself may have caused this error, by a delay that is as long as a timeout or
/// by an order of requests that the scenario does not have. A race is no excuse.
bool explains_error(const RaceRecord& record, const traffic::Exchange& error);

}  // namespace seedbed::races
