// What a scenario can set of HotStuff (`with:`).
#pragma once

#include <cstdint>

#include "sim/base/parameters.h"
#include "sim/base/time.h"

namespace seedbed::hotstuff {

struct Parameters {
  Duration view = 500_ms;
  std::uint32_t turn = 1;

  constexpr void parameters(auto& p) {
    p("view", view,
      "how long a replica waits for a block; doubles when a view fails, and halves with a commit",
      1_ms, 60_s, "10ms | 50ms | 100ms | 200ms | 500ms");
    p("turn", turn, "so many views in a row have the same leader", 1U, 1'000'000U, " | 1 | 2 | 5");
  }
};

}  // namespace seedbed::hotstuff
