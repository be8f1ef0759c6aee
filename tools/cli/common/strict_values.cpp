#include "tools/cli/common/strict_values.h"

#include <fmt/format.h>

#include <charconv>
#include <cstdint>
#include <limits>
#include <string_view>

namespace seedbed::cli {

namespace {

/// Returns an error message, or "". CLI11 alone would read 010 as 8 and wrap -1 around.
std::string as_decimal(std::string& value) {
  std::uint64_t number = 0;
  const char* const end = value.data() + value.size();
  const auto [rest, error] = std::from_chars(value.data(), end, number);
  if (rest != end || error == std::errc::invalid_argument) {
    return fmt::format("expected a non-negative integer, got '{}'", value);
  }
  if (error == std::errc::result_out_of_range) {
    return fmt::format("{} is too large; the maximum is {}", value,
                       std::numeric_limits<std::uint64_t>::max());
  }
  value = std::to_string(number);
  return "";
}

}  // namespace

void read_strictly(CLI::App& command) {
  for (CLI::Option* option : command.get_options()) {
    if (option->get_items_expected_max() == 0) continue;  // It is a flag.
    const bool number = option->get_type_name().starts_with("UINT");
    const auto read = [number](std::string& value) -> std::string {
      if (value.empty()) return "the value must not be empty";
      return number ? as_decimal(value) : "";
    };
    option->transform(CLI::Validator(read, ""));
  }
}

std::vector<std::string> arguments_to_parse(int argc, const char* const* argv) {
  std::vector<std::string> words;
  bool is_verbatim = false;
  for (int i = 1; i < argc; ++i) {
    words.push_back(is_verbatim ? kVerbatim + std::string(argv[i]) : argv[i]);
    is_verbatim |= words.front() == "test" && words.back() == "--";
  }
  return {words.rbegin(), words.rend()};
}

std::string empty_value(int argc, const char* const* argv) {
  for (int i = 1; i < argc; ++i) {
    const std::string_view word = argv[i];
    if (word == "--") break;
    if (word.starts_with("--") && word.find('=') == word.size() - 1) {
      return fmt::format("{}: the value must not be empty", word.substr(0, word.size() - 1));
    }
  }
  return "";
}

}  // namespace seedbed::cli
