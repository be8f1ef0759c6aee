// Finds the identifiers in a request that a stub has recorded.
#pragma once

#include <map>
#include <set>
#include <string>

#include "tools/http/commands.h"

namespace seedbed::http {

using Identifiers = std::set<std::string, std::less<>>;
using Mentions = std::map<std::string, int>;

/// Returns how often the call delivers each of the sent identifiers. That is once, however many
/// fields repeat it, unless it occurs only within a list: in several objects, or in equal items.
Mentions mentions_in(const Call& call, const Identifiers& sent);

}  // namespace seedbed::http
