// Matches routes against a scenario's patterns. The reader needs this without any decoder.
#include "sim/base/ascii.h"
#include "sim/programs/servers/traffic/paths.h"
#include "sim/programs/servers/traffic/route_secrets.h"
#include "sim/programs/servers/traffic/traffic.h"

namespace seedbed::traffic {

bool matches_route(std::string_view pattern, std::string_view route) {
  std::string wanted = in_upper_case(route_without_secrets(pattern)),
              given = in_upper_case(route_without_secrets(route));
  if ((given + " ").starts_with(wanted + " ")) return true;
  const std::size_t space = wanted.find(' ');
  if (space == wanted.npos || !wanted.contains('/')) return false;
  wanted = wanted.substr(0, space + 1) +
           with_wildcards(path_in(std::string_view(wanted).substr(space + 1)), is_placeholder);
  const auto matches = [&](const std::string& text) {
    for (const char* end : {"", "/", "/*", "/*/"}) {
      if (text == wanted + end) return true;
    }
    return wanted.ends_with('/') && (text + "/" == wanted || text == wanted + "*");
  };
  // A `*` also stands for a word with a digit, such as `oauth2`.
  const auto is_word = [](std::string_view s) {
    return has_digit(s) && (!s.starts_with('V') || s.find_first_not_of("0123456789", 1) != s.npos);
  };
  return matches(given) || matches(with_wildcards(given, is_word));
}

}  // namespace seedbed::traffic
