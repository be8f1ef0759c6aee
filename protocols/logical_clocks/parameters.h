// What a scenario can set of a group with logical clocks (`with:`).
#pragma once

#include <cstdint>
#include <string_view>

#include "sim/base/parameters.h"
#include "sim/base/time.h"

namespace seedbed::logical_clocks {

/// Before which others a message is not delivered.
enum class Delivery : std::uint8_t { kNone, kFifo, kCausal, kTotal };
constexpr std::string_view name_of(Delivery d) {
  constexpr std::string_view kNames[] = {"none", "fifo", "causal", "total"};
  return kNames[static_cast<std::uint8_t>(d)];
}

struct Parameters {
  Delivery order = Delivery::kCausal;
  Duration beat = 500_ms;
  Duration tick = 1_ms;

  constexpr void parameters(auto& p) {
    p("order", order,
      "in which order a server delivers messages. none: as they come; fifo: each sender's as they "
      "were sent; causal: none before what its sender had delivered; total: all servers in the "
      "same order",
      Delivery::kNone, Delivery::kTotal, "none | fifo | causal | total");
    p("beat", beat, "how often servers tell each other which messages they have", 1_ms, 60_s,
      "200ms | 500ms");
    p("tick", tick, "the wall clocks' resolution, as hybrid clocks read them", 1_us, 60_s,
      "10us | 1ms | 100ms");
  }
};

}  // namespace seedbed::logical_clocks
