// The defaults of the keys that say what an application means. Scenarios that are older than these
// keys rest on them, and their results say so. Add no case here: a better guess belongs in the
// draft that `seedbed new app` writes, where the user can correct it.
#pragma once

#include <algorithm>
#include <span>
#include <string>
#include <vector>

#include "sim/programs/servers/conversation/request.h"
#include "sim/programs/servers/traffic/paths.h"

namespace seedbed::conversation {

/// `refusable`: the first request of a round that writes its identifier.
inline Request* guess_refusable(std::span<Request> requests) {
  const auto found = std::ranges::find_if(requests, [](const Request& request) {
    return request.stage == Stage::kRound && !request.reads() && request.sends_identifier();
  });
  return found == requests.end() ? nullptr : &*found;
}

/// `logged_out`: a redirect to a page of `login`, up to the one that takes the password.
inline std::vector<std::string> guess_logged_out(std::span<const Request> requests) {
  std::vector<std::string> paths;
  for (const Request& request : requests) {
    if (request.stage != Stage::kLogin) continue;
    const std::string path(traffic::path_in(request.url));
    if (path.size() > 1 && std::ranges::count(paths, path) == 0) paths.push_back(path);
    if (!request.reads()) break;
  }
  return paths;
}

/// What is known of an instance that fails a request.
struct Instance {
  bool has_served = false;  // It served that request before the faults.
  std::size_t instances_that_served = 0;
  /// It does what no standby does: it responds with 500, or no longer listens where it did together
  /// with another instance.
  bool is_broken = false;
};
/// `standbys`: any instance, unless it is broken, or served side by side with another one before
/// the faults.
inline bool guess_standby(const Instance& instance) {
  return !instance.is_broken && (!instance.has_served || instance.instances_that_served < 2);
}

/// `idempotency_key`: this header. `identifier_field` defaults to every part of a call.
inline constexpr const char* kGuessedKey = "Idempotency-Key";

/// The note of a result that rests on a guess.
inline std::string guess_note(const std::string& key, const std::string& guess,
                              const std::string& value) {
  return "guessed: " + guess + "; to confirm that, add `" + key + ": " + value + "` to `workload`";
}

}  // namespace seedbed::conversation
