// The script that runs a scenario's health check beside a server, until it passes.
#pragma once

#include <fmt/format.h>

#include <string>
#include <string_view>
#include <vector>

namespace seedbed::servers {

/// The script ends by writing this line to the log.
inline constexpr std::string_view kHealthCheckPassed = "seedbed: the health check has passed";
/// It logs each failure that differs from the previous one: a line with the exit code, and then
/// the output.
inline constexpr std::string_view kHealthCheckFailed =
    "seedbed: the health check exited with code ";
inline constexpr std::string_view kHealthCheckOutput = "seedbed: health check: ";

/// Returns shell commands that start the checks in the background. The server does not become their
/// parent, because some servers take the exit of any child for a failure.
inline std::string health_check_script(const std::vector<std::string>& words) {
  std::string command;
  for (const std::string& word : words) {
    command += " '";
    for (const char c : word) command += c == '\'' ? std::string("'\\''") : std::string(1, c);
    command += '\'';
  }
  return fmt::format(
      R"sh(( (while sleep 0.5; output=$({} 2>&1 </dev/null); code=$?; [ $code != 0 ]; do
  [ "$code $output" != "$last" ] || continue
  last="$code $output"
  echo "{}$code"
  [ -z "$output" ] || printf '%s\n' "$output" |
    while IFS= read -r line; do printf '{}%s\n' "$line"; done
done; echo '{}') & )
)sh",
      command, kHealthCheckFailed, kHealthCheckOutput, kHealthCheckPassed);
}

}  // namespace seedbed::servers
