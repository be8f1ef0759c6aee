// Finds the identifiers in a request that a stub has recorded.
#pragma once

#include <map>
#include <set>
#include <string>

#include "tools/http/commands.h"

namespace seedbed::http {

using Identifiers = std::set<std::string, std::less<>>;

/// Returns those that the client has recorded with this prefix.
Identifiers recorded_identifiers(std::string_view prefix);

/// A body that repeats an identifier may be a batch, or may list the parts of one order.
struct Deliveries {
  int least = 0, most = 0;  // They differ unless `workload.batches` says what a repetition means.
  int repeats = 0;          // It also counts the fields that seem to be the parts of one order.
};
using Mentions = std::map<std::string, Deliveries>;

/// Returns how often a call with these parts delivers each of the sent identifiers.
Mentions mentions_in(const std::string& target, const std::string& key, const std::string& body,
                     const Identifiers& sent);

}  // namespace seedbed::http
