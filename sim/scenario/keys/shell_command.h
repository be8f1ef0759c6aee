// Commands that a scenario writes with shell syntax, as in a Dockerfile.
//
//   rm -f pid && sh start.sh
//     becomes  /bin/sh -c 'seedbed_file_1=${1}; set --; rm -f pid && exec sh "$seedbed_file_1"'
//     sh start.sh
//
// The scenario's files are arguments, so they are found and moved as those of any other command.
#pragma once

#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/scenario/yaml/script_text.h"

namespace seedbed {

/// Whether the text means something else to a shell than a list of words.
bool has_shell_syntax(std::string_view text);

/// Lets the last command of a simple script replace the shell, so that it receives the signals.
std::string with_final_exec(std::string_view text);

/// Whether a word names one of the scenario's files, which must be executable if it stands where a
/// program does.
using IsFile = std::function<bool(const std::string& path, bool is_program)>;

/// Returns a command that runs the text in a shell.
std::vector<std::string> shell_command(std::string_view written, const IsFile& is_file);

/// Returns the text with other paths for its files. All else stays as it is written.
std::string with_files_renamed(std::string_view written, const IsFile& is_file,
                               const std::function<std::string(const std::string&)>& new_path);

}  // namespace seedbed
