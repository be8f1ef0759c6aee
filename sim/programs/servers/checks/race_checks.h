// The results of the search for races.
#pragma once

#include <vector>

#include "sim/programs/servers/races/race_record.h"
#include "sim/run/result.h"
#include "sim/run/run.h"
#include "sim/verdict/notes.h"

namespace seedbed::races {

bool promises_serial_orders(const Scenario& s);
void add_outcomes(const Run& run, std::vector<CheckOutcome>& outcomes);
/// Adds the anomalies that break no promise.
void add_notes(const Run& run, std::vector<verdict::Note>& notes);

}  // namespace seedbed::races
