#include "sim/explore/exhaust/supported.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <string_view>
#include <vector>

namespace seedbed::exhaustive {

namespace {

bool has_identities(const Protocol& protocol) {
  std::vector<Value> defaults;
  for (const Parameter& parameter : protocol.parameters) defaults.push_back(parameter.initial);
  return std::ranges::all_of(protocol.make_each(defaults), [](const auto& process) {
    StateHasher hasher({});
    process->identify(hasher);
    return hasher.rejected() == nullptr;
  });
}

/// Returns "" if it is supported.
std::string_view reason_against(const Protocol& protocol) {
  if (protocol.helper != nullptr) return detail::kStateIsOutside;
  if (!protocol.hooks.not_explorable.empty()) return protocol.hooks.not_explorable;
  if (!is_built_in(protocol) || has_identities(protocol)) return "";
  return "the search has to recognise equal states, and this model does not define its own";
}

}  // namespace

void require_supported(const Protocol& protocol) {
  const std::string_view reason = reason_against(protocol);
  if (reason.empty()) return;
  std::vector<std::string_view> supported;
  for (const Protocol* other : all_protocols()) {
    if (is_built_in(*other) && reason_against(*other).empty()) supported.push_back(other->name);
  }
  throw CannotRun(
      fmt::format("exhaust cannot explore {}, because {}. Use `sweep --swarm` instead.\n"
                  "It supports plugins and these built-in protocols: {}.",
                  protocol.name, reason, fmt::join(supported, ", ")));
}

}  // namespace seedbed::exhaustive
