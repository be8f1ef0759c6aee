// The protocol's parameters in one swarm run.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "sim/explore/swarm_draws.h"

namespace seedbed {

/// One of the parameter's swarm values; or, if it lists none, sometimes `present` scaled within the
/// parameter's bounds. "" leaves it as it is.
std::string draw_parameter(const Parameter& parameter, Value present, std::uint32_t nodes, Rng rng);

/// The value of such a text; none if it is not one.
std::optional<Value> parse_parameter(const Parameter& parameter, std::string_view text);

}  // namespace seedbed
