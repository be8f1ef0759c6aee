#include "sim/explore/swarm_parameters.h"

#include <algorithm>

#include "sim/scenario/yaml/units.h"

namespace seedbed {

namespace {

Value scaled(const Parameter& parameter, Value value, Rng& rng) {
  constexpr std::int64_t kQuarters[] = {1, 2, 8, 16};
  const std::int64_t quarters = kQuarters[rng.below(std::size(kQuarters))];
  const auto scale = [&](std::int64_t number) {
    const Int128 product = std::max<Int128>(Int128{number} * quarters / 4, 1);
    return static_cast<std::int64_t>(
        std::clamp<Int128>(product, parameter.bounds.lo, parameter.bounds.hi));
  };
  return {scale(value.lo), parameter.kind == ValueKind::kDurationRange ? scale(value.hi) : 0};
}

template <class T>
std::optional<Value> value_of(const Parsed<T>& parsed) {
  return parsed.value ? std::optional(detail::bits_of(*parsed.value)) : std::nullopt;
}

}  // namespace

std::string draw_parameter(const Parameter& parameter, Value present, std::uint32_t nodes,
                           Rng rng) {
  if (!parameter.swarm.empty()) return std::string(draw_value(parameter.swarm, nodes, rng));
  const ValueKind kind = parameter.kind;
  const bool has_range =
      kind != ValueKind::kBoolean && kind != ValueKind::kWord && kind != ValueKind::kCommand;
  // A value of 0 usually turns a feature off, and has no scale.
  if (!has_range || present.lo <= 0 || !rng.chance(Probability::percent(25))) return "";
  const Value value = scaled(parameter, present, rng);
  return value == present ? "" : to_text(parameter, value);
}

std::optional<Value> parse_parameter(const Parameter& parameter, std::string_view text) {
  const auto [least, most] = parameter.bounds;
  switch (parameter.kind) {
    case ValueKind::kInteger: return value_of(parse_integer(text, least, most));
    case ValueKind::kBoolean: return value_of(parse_boolean(text));
    case ValueKind::kDuration: return value_of(parse_duration(text));
    case ValueKind::kDurationRange: return value_of(parse_range(text));
    case ValueKind::kProbability: return value_of(parse_percent(text));
    case ValueKind::kRate: return value_of(parse_rate(text));
    case ValueKind::kWord:
      for (std::int64_t number = least; number <= most; ++number) {
        if (parameter.word(number) == text) return Value{number, 0};
      }
      break;
    case ValueKind::kCommand:
    case ValueKind::kTextMap: break;
  }
  return std::nullopt;
}

}  // namespace seedbed
