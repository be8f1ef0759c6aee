#include "sim/programs/servers/compose/project_env.h"

#include <algorithm>
#include <string>
#include <vector>

#include "sim/base/list_text.h"
#include "sim/base/text_encoding.h"
#include "sim/programs/servers/compose/outside_values.h"
#include "sim/scenario/yaml/text_file.h"
#include "sim/scenario/yaml/yaml_tree.h"

namespace seedbed::compose {

namespace {

/// The file may be in a program's own dialect, so a line that Compose would refuse is skipped.
EnvFile read_any_env_file(const std::filesystem::path& path) {
  std::error_code missing;
  const std::string file = std::filesystem::canonical(path, missing);
  Variables variables;
  if (!std::filesystem::is_regular_file(file, missing)) return {};
  const DecodedText decoded = decode_text(read_text_file(file, kMostBytes).text);
  const std::string text = with_line_feeds(decoded.text) + '\n';
  std::vector<std::string> unset;
  for (std::string_view rest = text; !rest.empty();) {
    try {
      read_env_file(rest, false, shell_variable, variables, unset);
      break;
    } catch (const SyntaxError& error) {
      for (int line = 0; line < error.line; ++line) rest.remove_prefix(rest.find('\n') + 1);
    }
  }
  for (const auto& [name, value] : variables.entries())
    outside_values().add_definition(file, name, value);
  return {std::move(variables), decoded.error};
}

bool is_env_file_name(const std::filesystem::path& name) {
  if (list_contains(".example, .sample, .template, .dist", name.extension().string())) return false;
  return name.string().starts_with(".env.") || name.string().ends_with(".env");
}

void read_env_files_below(const std::filesystem::path& folder, int levels) {
  std::error_code unreadable;
  std::vector<std::filesystem::directory_entry> entries(
      std::filesystem::directory_iterator(folder, unreadable), {});
  std::sort(entries.begin(), entries.end());  // A value keeps the first name that it had.
  for (const std::filesystem::directory_entry& entry : entries) {
    const std::string name = entry.path().filename();
    if (is_env_file_name(name)) read_any_env_file(entry);
    if (levels > 0 && !name.starts_with('.') && name != "node_modules" &&
        entry.is_directory(unreadable) && !entry.is_symlink(unreadable))
      read_env_files_below(entry, levels - 1);
  }
}

}  // namespace

EnvFile read_project_env(const std::filesystem::path& folder) {
  constexpr int kLevels = 3;
  EnvFile own = read_any_env_file(folder / ".env");
  std::error_code missing;
  const std::string top = std::filesystem::canonical(folder / ".", missing);
  // A search reads its scenario once for each run.
  if (top != "/" && outside_values().searched_folders.insert(top).second)
    read_env_files_below(top, kLevels);
  return own;
}

}  // namespace seedbed::compose
