// Comments that tools and people put before or between the values of a JSON history.
#pragma once

#include <algorithm>
#include <string_view>

namespace seedbed::history {

/// Removes leading whitespace, commas and comments: /* ... */, and lines from //, ; or "# ".
inline std::string_view skip_comments(std::string_view text) {
  for (;;) {
    text.remove_prefix(std::min(text.size(), text.find_first_not_of(" ,\t\n\v\f\r")));
    const bool is_hash =
        text.starts_with('#') && text.substr(1, 1).find_first_not_of(" \t\r\n#") == text.npos;
    if (is_hash || text.starts_with("//") || text.starts_with(';')) {
      text.remove_prefix(std::min(text.size(), text.find('\n')));
    } else if (text.starts_with("/*") && text.find("*/", 2) != text.npos) {
      text.remove_prefix(text.find("*/", 2) + 2);
    } else {
      return text;
    }
  }
}

/// Whether the first key of the first object is a string, which an EDN history's is not.
inline bool begins_as_json(std::string_view text) {
  while (text.starts_with('[')) text = skip_comments(text.substr(1));
  return text.starts_with('{') && skip_comments(text.substr(1)).starts_with('"');
}

}  // namespace seedbed::history
