// The key under `with:` that limits how long a real program may compute.
#pragma once

#include "sim/base/parameters.h"
#include "sim/base/time.h"

namespace seedbed::nodes {

constexpr void declare_cpu_limit(auto& p, Duration& limit) {
  p("cpu_limit", limit,
    "CPU time of the host that a program may use without waiting; more makes the run unknown", 1_s,
    86'400_s, kNotDrawn);
}

/// Rounds up.
constexpr int whole_seconds(Duration limit) {
  return static_cast<int>((limit + 1_s - 1_ns).count() / (1_s).count());
}

}  // namespace seedbed::nodes
