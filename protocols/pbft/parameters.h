// What PBFT can be told.
#pragma once

#include <cstdint>

#include "sim/base/parameters.h"
#include "sim/base/time.h"

namespace seedbed::pbft {

struct Parameters {
  std::uint32_t checkpoint = 100;
  std::uint32_t window = 200;
  Duration timeout = 500_ms;
  Duration beat = 50_ms;

  constexpr void parameters(auto& p) {
    p("checkpoint", checkpoint, "after so many requests the state is agreed on, and their log ends",
      1U, 10'000U, "1 | 10 | 100");
    p("window", window, "how many requests may be under way beyond the last checkpoint", 2U,
      20'000U);
    p("timeout", timeout,
      "how long a replica waits for a request before it asks for another primary; doubles each "
      "time",
      10_ms, 60'000_ms, "200ms | 300ms | 500ms");
    p("beat", beat, "what is missing is asked for after so long, then less and less often", 1_ms,
      10'000_ms);
  }
};

}  // namespace seedbed::pbft
