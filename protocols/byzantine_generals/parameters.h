// What the generals can be told.
#pragma once

#include <cstdint>

#include "sim/base/parameters.h"
#include "sim/base/time.h"

namespace seedbed::byzantine_generals {

struct Parameters {
  std::uint32_t traitors = 1;
  bool is_signed = false;
  Duration round = 100_ms;

  constexpr void parameters(auto& p) {
    // It must fit the numbers of generals and of traitors, so swarm.yaml sets the three together.
    p("traitors", traitors, "how many they are prepared for: m of the paper", 0U, 4U, kNotDrawn);
    p("signed", is_signed, "orders are signed, so that nobody can change what he passes on",
      "false | true");
    p("round", round, "how long messengers are waited for; the network must be faster", 1_ms,
      3'600'000_ms);
  }
};

}  // namespace seedbed::byzantine_generals
