// What a scenario can set of the workflow engine (`with:`).
#pragma once

#include <cstdint>

#include "protocols/workflow_engine/code.h"
#include "sim/base/parameters.h"
#include "sim/base/rng.h"
#include "sim/base/time.h"

namespace seedbed::workflow_engine {

struct Parameters {
  std::uint32_t participants = 1;
  std::uint32_t threads = 20;
  Duration task_timeout = 10_s;
  Duration step_timeout = 1_s;
  Range<Duration> backoff{1_s, 100_s};
  std::uint32_t limit = 51'200;
  Duration wait;
  Duration deploy;

  static constexpr std::uint32_t kLeast = 4 + kEventsOfStep + 1;  // a run of one step

  constexpr void parameters(auto& p) {
    p("participants", participants,
      "so many nodes after the engine keep what the steps change; all others are workers", 1, 1'000,
      "1 | 4+ 2");
    p("threads", threads, "how many tasks a worker does at once", 1, 10'000, "10 | 20");
    p("task_timeout", task_timeout,
      "a worker that has not said for so long how a flow goes on is not waited for", 10_ms, 3'600_s,
      "100ms | 1s");
    p("step_timeout", step_timeout, "a step that has no result after so long is tried again", 1_ms,
      3'600_s, "100ms | 1s");
    p("backoff", backoff,
      "the pause before a step is tried again: doubled each time, from the first to the second",
      1_ms, 86'400_s, "10ms..1s | 1s..2s");
    p("limit", limit, "the most events in a history; then the flow goes on with a new one", kLeast,
      1'000'000U, "11 | 30 | 51200");
    p("wait", wait, "how long a flow waits before its pivot, on a timer that outlives crashes",
      Duration{}, Duration(86'400'000'000'000 * 365), "0s | 1s");
    p("deploy", deploy,
      "when workers get new code, which does steps one after the other instead of side by side; "
      "0s: never",
      Duration{}, 86'400_s, "0s | 5s");
  }

  CodeSettings code() const { return {limit, wait > Duration{}}; }
};

}  // namespace seedbed::workflow_engine
