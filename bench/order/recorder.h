// Runs a sample of a bug's experiments. The sample does not depend on the order under test.
#pragma once

#include <cstdint>

#include "bench/order/bug_record.h"

namespace seedbed::bench {

/// Adds boots to the record until they have taken this CPU time in all. `installed` is the record's
/// scenario, with the paths of its programs on this machine.
void extend_record(const std::filesystem::path& file, host::ScenarioOptions installed,
                   std::int64_t budget_ms, std::uint64_t first_seed);

}  // namespace seedbed::bench
