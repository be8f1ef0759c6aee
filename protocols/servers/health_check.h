// The script that runs a scenario's health check beside a server, until it passes.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace seedbed::servers {

/// The script ends by writing this line to the log.
inline constexpr std::string_view kHealthCheckPassed = "seedbed: the health check has passed";

/// Returns shell commands that start the checks in the background. The server does not become their
/// parent, because some servers take the exit of any child for a failure.
inline std::string health_check_script(const std::vector<std::string>& words) {
  std::string command;
  for (const std::string& word : words) {
    command += " '";
    for (const char c : word) command += c == '\'' ? std::string("'\\''") : std::string(1, c);
    command += '\'';
  }
  return "( (until sleep 0.5; output=$(" + command +
         " 2>&1 </dev/null); do\n"
         "  [ \"$output\" = \"$last\" ] || printf 'seedbed: health check: %s\\n' \"$output\"\n"
         "  last=$output\n"
         "done; echo '" +
         std::string(kHealthCheckPassed) + "') & )\n";
}

}  // namespace seedbed::servers
