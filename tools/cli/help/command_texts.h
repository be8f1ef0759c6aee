// The help texts of all commands, extracted from the parser for use in man pages and shell
// completion.
#pragma once

#include <string>
#include <vector>

namespace CLI {
class App;
}

namespace seedbed::cli {

struct OptionText {
  std::vector<std::string> names;  // "--jobs", "-j"; "scenario" for a positional.
  std::string value;               // "UINT", "PATH=VALUE"; empty for a flag.
  std::string about;
  bool is_argument = false;  // Whether it is positional.
  bool required = false;
  bool repeatable = false;
  std::string initial = {};  // The default value.
};

struct CommandText {
  std::string name;  // "seedbed", "run", "new node"
  std::string about;
  std::vector<OptionText> options;
};

/// Returns the program itself, then its commands, each followed by its subcommands.
std::vector<CommandText> command_texts(const CLI::App& app);

struct ManPage {
  std::string file;  // "seedbed-run.1"
  std::string text;
};

/// Returns the pages that `seedbed man FOLDER` writes, one for each command.
std::vector<ManPage> man_pages(const std::vector<CommandText>& commands);

/// seedbed complete WORD...: returns the completions for the last word, one per line, each followed
/// by a tab and a description. Returns nothing if a file name is expected.
std::string completions(const std::vector<CommandText>& commands, std::vector<std::string> words);

}  // namespace seedbed::cli
