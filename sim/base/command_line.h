// A command from a scenario: a list of words, the first of which names a program. Parameter values
// are numbers, so commands are interned for the lifetime of the process.
//
//   CommandLine command;                                  // no command
//   command = keep_command({"./node.py", "--fast"});
//   command.words()[0];
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace seedbed {

struct CommandLine {
  std::int64_t number = 0;  // 0 means no command.
  const std::vector<std::string>& words() const;
  constexpr explicit operator bool() const { return number != 0; }
};

/// Interns a command. Equal commands get the same number.
CommandLine keep_command(std::vector<std::string> words);

/// A map from names to texts, interned as a command whose words alternate between the two.
struct TextMap {
  std::int64_t number = 0;
  /// In the order in which the scenario lists them.
  std::vector<std::pair<std::string, std::string>> entries() const;
};

/// Splits words as a shell does, honouring quotes. Returns no words if a quote is unterminated.
std::vector<std::string> split_command(std::string_view text);
/// The inverse of split_command().
std::string to_text(const std::vector<std::string>& words);

}  // namespace seedbed
