#include "sim/explore/shrinking/fault_draws.h"

#include <fmt/format.h>

#include <algorithm>

#include "sim/base/assert.h"
#include "sim/chaos/fault.h"

namespace seedbed::shrinking {

bool has_random_effects(const Fault& fault) {
  using namespace faults;
  // These choose bits, places on a disk or an order of links, whatever their keys say.
  constexpr const FaultInfo* kAlwaysRandom[] = {&kCorrupt, &kBitRot, &kMisdirect, &kSwizzle};
  const auto is_uncertain = [](Probability p) { return p && p.ppb < Probability::kOne; };
  const auto is_range = [](const auto& range) { return range.min != range.max; };
  const HeldBack& held = fault.own.get<detail::ReorderOptions>().held;
  return std::ranges::count(kAlwaysRandom, fault.info) > 0 ||
         is_uncertain(fault.own.get<detail::ChanceOptions>().chance) || is_uncertain(held.chance) ||
         is_range(fault.own.get<detail::TimeOptions>().time) || is_range(held.by) ||
         is_range(fault.own.get<detail::DriftOptions>().ppb) ||
         fault.own.get<detail::RestartOptions>().skew != Duration{};
}

std::string with_draws(std::string line, std::optional<std::uint64_t> draws) {
  SEEDBED_ASSERT(line.ends_with(" }"), "an entry of `chaos` is a map on one line");
  if (!draws) return line;
  return line.insert(line.size() - 2,
                     fmt::format(", draws: {}", static_cast<std::int64_t>(*draws)));
}

}  // namespace seedbed::shrinking
