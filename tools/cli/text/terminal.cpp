#include "tools/cli/text/terminal.h"

#include <fmt/format.h>
#include <unistd.h>

#include <algorithm>
#include <cstdlib>

#include "tools/cli/text/streams.h"

namespace seedbed::cli {

namespace {

/// Set, and to something: what NO_COLOR asks for (no-color.org), and TERM needs.
bool is_set(const char* variable) {
  const char* value = std::getenv(variable);
  return value != nullptr && *value != '\0';
}

}  // namespace

bool takes_escapes(int descriptor) {
  return isatty(descriptor) != 0 && is_set("TERM") &&
         std::string_view(std::getenv("TERM")) != "dumb";
}

std::string styled(Style style, std::string_view text) {
  static const bool colour = takes_escapes(fileno(result_stream())) && !is_set("NO_COLOR");
  constexpr std::string_view kCodes[] = {"", "1", "2", "31", "32", "33", "36"};
  const std::string_view code = kCodes[static_cast<std::size_t>(style)];
  if (!colour || code.empty()) return std::string(text);
  return fmt::format("\033[{}m{}\033[0m", code, text);
}

std::string styled(Verdict verdict, std::string_view text) {
  const Style style = verdict == Verdict::kPass   ? Style::kGreen
                      : verdict == Verdict::kFail ? Style::kRed
                                                  : Style::kYellow;
  return styled(style, text);
}

}  // namespace seedbed::cli
