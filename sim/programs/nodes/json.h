// Conversion between JSON, which programs use, and EDN, which histories use.
//
//   read_object(line, [&](const Value& message) { use(*message.get("body")); });
//   json_of(value);                       // [1 nil] becomes "[1,null]"
//   json_of_edn("{3 17}");                // {"3":17}
#pragma once

#include <functional>
#include <string>
#include <string_view>

#include "sim/check/history/value.h"

namespace seedbed::nodes {

using history::Value;

/// Parses `text` as a single object and calls `visit` with it. The value is valid only during the
/// call. Throws history::BadHistory if `text` is not exactly one object.
void read_object(std::string_view text, const std::function<void(const Value& object)>& visit);
/// Returns canonical JSON: equal values produce equal text.
std::string json_of(const Value& value);
std::string json_of_edn(std::string_view edn);
std::string json_text(std::string_view text);

}  // namespace seedbed::nodes
