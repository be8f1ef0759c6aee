// Splits a command into words, as bash or the command prompt of Windows would.
#pragma once

#include <deque>
#include <string>
#include <string_view>

namespace seedbed::conversation {

/// It throws Refusal for all that needs a running shell, such as a variable or a pipe.
std::deque<std::string> shell_words(std::string_view text);

}  // namespace seedbed::conversation
