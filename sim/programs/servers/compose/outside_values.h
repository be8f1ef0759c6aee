// What the scenarios of this process have taken from the shell and from env files. Those values are
// secrets (sim/base/known_secrets.h), and a replay elsewhere must supply them.
#pragma once

#include <map>
#include <set>
#include <string>

namespace seedbed::compose {

struct OutsideValues {
  struct EnvFile {
    std::set<std::string> names;
    /// Otherwise it is a project's `.env`, which only supplies those that are asked for.
    bool is_passed_on = false;
  };

  void add_variable(const std::string& name, const std::string& value);
  void add_definition(const std::string& file, const std::string& name, const std::string& value);
  /// Returns null unless the path leads to one of `files`.
  const EnvFile* find_file(const std::string& path) const;
  /// Returns the names of all variables that a run needs.
  std::set<std::string> needed_names() const;

  std::map<std::string, std::string> variables;  // Those that were asked for by name.
  std::map<std::string, EnvFile> files;          // By canonical path.
  std::set<std::string> searched_folders;        // Their env files are among those.
};

OutsideValues& outside_values();

}  // namespace seedbed::compose
