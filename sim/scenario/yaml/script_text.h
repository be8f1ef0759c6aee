// Writes a command with shell syntax back as text. keys/shell_command.h describes its wrapper.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

namespace seedbed {

/// The index of the first file in a wrapped command, after /bin/sh, -c, the script and its name.
inline constexpr std::size_t kFirstShellFile = 4;

namespace detail {

inline constexpr std::string_view kEndOfFileAssignments = "set --; ";

inline std::string variable_of_file(std::size_t index) {
  return "seedbed_file_" + std::to_string(index - kFirstShellFile + 1);
}

inline std::string path_in_script(const std::string& path) {
  constexpr std::string_view kPlain =
      "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789_./-";
  if (path.find_first_not_of(kPlain) == path.npos) return path;
  std::string quoted = "'";
  for (const char c : path) quoted += c == '\'' ? R"('"'"')" : std::string(1, c);
  return quoted + "'";
}

/// Returns the script of a wrapped command with the paths of its files in it, or "" for any other.
inline std::string unwrapped_script(const std::vector<std::string>& command) {
  if (command.size() <= kFirstShellFile ||
      !command[2].starts_with(variable_of_file(kFirstShellFile) + '='))
    return "";
  std::string script = command[2];
  script.erase(0, script.find(kEndOfFileAssignments) + kEndOfFileAssignments.size());
  for (std::size_t i = kFirstShellFile; i < command.size(); ++i) {
    const std::string use = "\"$" + variable_of_file(i) + '"';
    if (const std::size_t at = script.find(use); at != script.npos)
      script.replace(at, use.size(), path_in_script(command[i]));
  }
  return script;
}

}  // namespace detail
}  // namespace seedbed
