// Finds the assertions in Python source. Antithesis's SDK for Python reports one only when it is
// reached, so without this a sweep could not tell that one never is.
#pragma once

#include <string>
#include <string_view>

namespace seedbed::tracer {

/// Returns a line of the SDK's JSON for each call of `always`, `sometimes` or `reachable` whose
/// message is a plain string literal.
std::string python_declarations(std::string_view source);

}  // namespace seedbed::tracer
