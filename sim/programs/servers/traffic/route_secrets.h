// Results and pilots store routes, so a word or a segment with a secret counts as an identifier.
#pragma once

#include <algorithm>
#include <string>
#include <string_view>

#include "sim/base/known_secrets.h"

namespace seedbed::traffic {

/// Replaces each word or segment that holds a secret, or a part of one, with `*`.
inline std::string route_without_secrets(std::string_view route) {
  std::string overwritten(route), result;
  detail::overwrite_secrets(overwritten);
  for (std::size_t at = 0, end = 0; at < route.size(); at = end + 1) {
    end = std::min(route.find_first_of(" /", at), route.size());
    const std::string_view part = route.substr(at, end - at);
    result.append(overwritten.compare(at, part.size(), part) == 0 ? part : "*")
        .append(route.substr(end, 1));
  }
  return result;
}

}  // namespace seedbed::traffic
