// What the parts of the translation share: the project so far, and ways to read values.
#pragma once

#include <filesystem>
#include <initializer_list>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "sim/programs/servers/compose/project.h"
#include "sim/programs/servers/compose/variables.h"
#include "sim/scenario/forms/cursor.h"

namespace seedbed::compose {

struct Translation {
  const Protocol& protocol;
  std::vector<std::string> sources;  // The files as they were named. See `add_source`.
  Project project = {};
  std::filesystem::path folder;  // Of the first file.
  Variables dot_env;
  std::string project_name;
  std::vector<std::string> unset;  // The variables without a value that have no warning yet.
  std::set<std::string> running;   // The services that no profile or scale leaves out.
  std::set<std::string> omitted;   // Those that the scenario leaves out.
  std::string images;              // See ComposeKey.
  /// Where a named volume or a folder of the host is mounted.
  struct Uses {
    std::vector<std::pair<std::size_t, std::string>> mounts;  // The service's index and the target.
    std::uint32_t instances = 0;
    bool is_writable = false;
  };
  std::map<std::string, Uses> uses;

  /// Returns the source for the places in this file.
  int add_source(const std::string& file);
  /// Compose takes the name from the shell, from a file, or from the folder.
  void define_project_name(const YamlNode& root);
  /// Reports an error that the scenario can avoid by removing this key, or the whole service.
  void refuse(const Cursor& service, const Cursor& at, const std::string& key,
              const std::string& reason);

  /// The shell's variables precede those of `.env`.
  std::optional<std::string> variable(const std::string& wanted) const;
  /// Resolves a path that is relative to the file, or that begins with a tilde.
  std::string host_path(const std::string& path) const;
  /// Returns false if the file does not exist. Other errors are reported in the file itself.
  /// Its values may use `others`, after the variables of the project.
  bool add_env_file(const std::string& path, bool is_raw, Variables& variables, Errors& errors,
                    const Variables& others = {});
  /// Returns a valid name for a service's group.
  std::string group_name(const std::string& service) const;
  /// Adds the service that this entry of the file defines.
  servers::ServiceDraft& add_service(const Cursor& entry);
  /// Adds a note, and a warning at its first place.
  void warn(Place place, const std::string& message, const std::string& other_file = "");
  void warn_of_unset(Place place, const std::string& other_file = "");
};

// --- The parts

YamlNode load_compose(const std::vector<std::string>& files, const detail::ComposeKey& key,
                      Translation& t);
void translate_compose(const Cursor& root, Translation& t);
void translate_procfile(std::string_view text, Translation& t);
/// Translates the command, the environment and the health check.
void translate_process(const Cursor& service, Translation& t, servers::ServiceDraft& draft);
/// Translates volumes, tmpfs, secrets and configs.
void translate_storage(const Cursor& root, const Cursor& service, Translation& t,
                       servers::ServiceDraft& draft);
/// Marks the mounts that several instances have in common.
void share_volumes(Translation& t);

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
/// Returns nothing unless the text is an integer that is not negative.
std::optional<int> number_in(std::string_view text);
/// Reads a duration such as 1m30s, and rounds it up to milliseconds.
Duration duration_of(const Cursor& at);

}  // namespace seedbed::compose
