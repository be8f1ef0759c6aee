// Recognises credentials in text: JSON, YAML, forms, URLs, XML, command lines and logs. It goes by
// the name that a value has, and by a few well-known forms, so it cannot find all of them.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace seedbed::detail {

inline constexpr std::string_view kMask = "***";

/// Whether a field, variable, header or column of this name holds a credential.
bool is_secret_name(std::string_view name);
/// Returns parts of the text, in order and without overlaps.
std::vector<std::string_view> credentials_in(std::string_view text);
std::string without_credentials(std::string_view text);

}  // namespace seedbed::detail
