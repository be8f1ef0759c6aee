// The spelling of a reference to a variable in a scenario: `${NAME}` as a whole value.
#pragma once

#include <string>
#include <string_view>

namespace seedbed::servers {

/// Returns NAME for `${NAME}` with one or more dollar signs, and otherwise "".
inline std::string name_in_reference(std::string_view text) {
  const std::size_t brace = text.find_first_not_of('$');
  if (brace == 0 || brace == text.npos || text[brace] != '{' || !text.ends_with('}')) return "";
  const std::string_view name = text.substr(brace + 1, text.size() - brace - 2);
  const bool is_name =
      name.find_first_not_of("abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ_0123456789") ==
      name.npos;
  return is_name ? std::string(name) : "";
}

/// Whether /bin/sh would drop a variable of this name.
inline bool needs_bash(std::string_view name) {
  return name_in_reference("${" + std::string(name) + "}").empty();
}

/// Returns the text that a scenario needs for this literal value: `$${NAME}` for `${NAME}`.
inline std::string literal_value(const std::string& value) {
  return name_in_reference(value).empty() ? value : '$' + value;
}

}  // namespace seedbed::servers
