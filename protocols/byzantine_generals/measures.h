// The cost of reaching agreement.
#pragma once

#include <cstdint>
#include <optional>

#include "protocols/byzantine_generals/general.h"
#include "sim/check/invariant.h"
#include "sim/check/measure.h"

namespace seedbed::byzantine_generals {

/// The number of messages sent in the first battle.
class Messages : public Measure<Messages> {
 public:
  void look(const World& world, NodeId touched) override {
    const Servers<General> generals(world);
    if (!touched || touched.value > world.servers()) return;
    std::uint64_t sent = 0;
    for (std::uint32_t id = 1; id <= world.servers(); ++id) {
      const General* const general = generals[{id}];
      if (general == nullptr || !general->decision()) return;
      sent += general->sent();
    }
    constexpr std::int64_t kOne = 1'000'000'000;
    value_ = static_cast<std::int64_t>(sent) * kOne;
  }
};

}  // namespace seedbed::byzantine_generals
