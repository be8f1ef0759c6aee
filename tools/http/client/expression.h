// Evaluates the captures and assertions that sim/programs/servers/conversation/expression.cpp has
// read.
#pragma once

#include <map>
#include <nlohmann/json.hpp>

#include "tools/http/client/transfer.h"

namespace seedbed::http {

using Variables = std::map<std::string, nlohmann::json>;

/// Returns the value of the query and its filters, or nothing if the response has none.
std::optional<nlohmann::json> evaluate(const conversation::Expression& expression,
                                       const Response& response, const Variables& variables);
/// Returns why an assertion does not hold, or "". One that cannot be evaluated does not hold.
std::string refute(const conversation::Expression& assertion, const Response& response,
                   const Variables& variables);

}  // namespace seedbed::http
