// Waits for the final reads of many keys, and repeats them while a write with an unknown outcome
// may explain why they disagree.
#pragma once

#include "sim/run/run.h"

namespace seedbed::detail {

bool is_reading_many_keys(const Run& run);
bool needs_another_round(const Run& run);
Duration time_for_final_reads(const Scenario& scenario);

}  // namespace seedbed::detail
