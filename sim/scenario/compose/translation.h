// What the parts of the translation share: the project so far, and ways to read and build values.
#pragma once

#include <filesystem>
#include <initializer_list>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "sim/scenario/compose/project.h"
#include "sim/scenario/compose/variables.h"
#include "sim/scenario/forms/cursor.h"

namespace seedbed::compose {

struct Translation {
  Project project;
  std::filesystem::path folder;  // Of the file.
  Variables dot_env;
  std::vector<std::string> unset;             // The variables that were used without a value.
  std::map<std::string, std::string> names;   // The group of each service that runs.
  std::map<std::string, std::string> owners;  // The service that uses each named volume.
  std::function<bool(std::string_view)> is_reserved;

  /// The shell's variables precede those of `.env`.
  std::optional<std::string> variable(const std::string& name) const;
  /// Resolves a path that is relative to the file, or that begins with a tilde.
  std::string host_path(const std::string& path) const;
  /// Returns false if the file does not exist. Other errors are reported in the file itself.
  bool add_env_file(const std::string& path, bool is_raw, Variables& variables, Errors& errors);
  /// Returns a valid name for a service's group.
  std::string group_name(const std::string& service) const;
};

// --- The parts, which add their keys to `group`

void translate_compose(const Cursor& root, Translation& t);                      // services.cpp
void translate_procfile(std::string_view text, Errors& errors, Translation& t);  // procfile.cpp
/// Translates the command, the environment and the health check. It is in process.cpp.
void translate_process(const Cursor& service, Translation& t, YamlNode& group);
/// Translates volumes, tmpfs, secrets and configs. It is in storage.cpp.
void translate_storage(const Cursor& root, const Cursor& service, int replicas, Translation& t,
                       YamlNode& group);

// --- Reading. Each function reports a value of the wrong kind, and then returns a default.

/// A key whose value is null counts as missing.
std::optional<Cursor> find(const Cursor& map, std::string_view key);
std::string text_of(const Cursor& at);
std::string text_of(const Cursor& map, std::string_view key, std::string_view otherwise = "");
bool flag_of(const Cursor& map, std::string_view key, bool otherwise = false);
/// Returns the items of a list, or a single string as one item.
std::vector<Cursor> items_of(const Cursor& map, std::string_view key);
std::vector<Cursor> entries_of(const Cursor& map);
/// Refuses all other keys of the map, except for extensions.
void allow_only(const Cursor& map, std::initializer_list<std::string_view> keys);
/// Converts a duration such as 1m30s to a scenario's spelling.
std::string duration_of(const Cursor& at);

// --- Building

YamlNode node_of(std::string text);
YamlNode node_of(const std::vector<std::string>& items);
YamlNode node_of(const Variables& entries);
/// A number or a boolean, which has no quotes.
YamlNode plain_node(std::string text);
/// Makes `map` a map, and adds or replaces the key.
void put(YamlNode& map, std::string key, YamlNode value);

}  // namespace seedbed::compose
