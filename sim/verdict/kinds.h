// Finds a kind of operation that fails while others succeed. A store that rejects every
// compare-and-set still answers reads, and its history is linearizable.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

#include "sim/verdict/findings.h"

namespace seedbed::verdict {

struct KindWithoutSuccess {
  std::string_view function;
  std::size_t attempts = 0;
  bool is_broken = false;  // Too many attempts failed for outages or contention to explain.
};

/// Returns a broken kind if there is one, or else any kind that never succeeded.
std::optional<KindWithoutSuccess> kind_without_success(const Case& c);

/// The attempts of one kind after its last success.
struct FinalFailures {
  std::string kind;
  std::size_t attempts = 0;

  Finding finding() const;
};

/// Returns the longest such series that makes up nearly all attempts of its kind. A service that
/// works only for a moment must not pass, but contention also fails some attempts.
FinalFailures final_failures(const Promise& promise, const Operations& operations);

}  // namespace seedbed::verdict
