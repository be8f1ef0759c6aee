// One run of a test outside its sweep, for what a sweep does not keep.
#pragma once

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "sim/host/scenario_source.h"
#include "sim/programs/tracer/thread_switches.h"
#include "sim/run/result.h"

namespace seedbed::cli {

struct TestRun {
  Verdict verdict = Verdict::kUnknown;
  std::vector<std::pair<bool, std::string>> output;  // Whether each part is of standard error.
  std::vector<std::string> notes;
  tracer::CallCounts calls;
};

/// Returns nothing if the run exceeds a limit or the budget, or cannot start.
std::optional<TestRun> run_test(host::ScenarioOptions options, std::uint64_t seed,
                                std::optional<std::chrono::nanoseconds> budget = {});

}  // namespace seedbed::cli
