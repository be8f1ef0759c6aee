#include "sim/programs/servers/compose/project.h"

#include <algorithm>
#include <sstream>

#include "sim/base/list_text.h"
#include "sim/base/text_encoding.h"
#include "sim/programs/servers/compose/translation.h"
#include "sim/scenario/yaml/text_file.h"

namespace seedbed::compose {

namespace {

/// Compose takes the two variables that replace `.env` only from the shell.
void read_dot_env(const std::filesystem::path& folder, Translation& t, Errors& errors) {
  std::istringstream listed(shell_variable("COMPOSE_ENV_FILES").value_or(""));
  const bool is_disabled = list_contains("1, t, T, true, True, TRUE",
                                         shell_variable("COMPOSE_DISABLE_ENV_FILE").value_or("0"));
  if (listed.view().empty() && !is_disabled)
    t.add_env_file(folder / ".env", false, t.dot_env, errors);
  for (std::string name; std::getline(listed, name, ',');) {
    if (name.empty() || t.add_env_file(folder / name, false, t.dot_env, errors)) continue;
    errors.add({}, "", "COMPOSE_ENV_FILES: " + in_quotes(name) + ": no such file");
  }
}

std::vector<std::string> listed_files(const Translation& t) {
  std::vector<std::string> names;
  std::istringstream listed(t.variable("COMPOSE_FILE").value_or(""));
  const char separator = (t.variable("COMPOSE_PATH_SEPARATOR").value_or("") + ":")[0];
  for (std::string name; std::getline(listed, name, separator);) names.push_back(name);
  return names;
}

/// Returns the files that `docker compose up` would read in the folder of this one.
std::vector<std::string> files_beside(const std::filesystem::path& file, const Translation& t) {
  const bool is_default = std::ranges::count(kDefaultNames, file.filename()) > 0;
  std::vector<std::string> files;
  for (const std::string& name : listed_files(t))
    files.push_back((file.parent_path() / name).lexically_normal());
  if (!files.empty() && (is_default || files[0] == file)) return files;
  for (const char* name : {"compose.override.yml", "compose.override.yaml",
                           "docker-compose.override.yml", "docker-compose.override.yaml"}) {
    if (std::error_code missing; is_default && std::filesystem::exists(t.folder / name, missing))
      return {file, file.parent_path() / name};
  }
  return {file};
}

std::filesystem::path folder_of_file(const std::string& file) {
  return std::filesystem::absolute(file).lexically_normal().parent_path();
}

void translate_files(const detail::ComposeKey& key, Errors& errors, Translation& t) {
  const std::filesystem::path first = key.files[0];
  t.folder = folder_of_file(first);
  read_dot_env(t.folder, t, errors);
  Project::Document& document = *t.project.document;
  document.context.project = t.folder;
  if (first.filename().string().starts_with("Procfile") || first.filename() == "procfile") {
    t.add_source(first);
    t.project.files.push_back(std::filesystem::absolute(first));
    const FileText text = read_text_file(first, kMostBytes);
    if (!text.error.empty()) return errors.add_elsewhere(first, 0, 0, "", text.error);
    if (key.files.size() > 1 || !key.without.empty() || key.overrides.is_map() ||
        !key.images.empty())
      return errors.add({}, "", "a Procfile cannot be merged or changed; use `groups`");
    const DecodedText decoded = decode_text(text.text);
    if (!decoded.error.empty()) return errors.add_elsewhere(first, 0, 0, "", decoded.error);
    return translate_procfile(decoded.text, t);
  }
  const std::vector<std::string> files = key.is_exact ? key.files : files_beside(first, t);
  document.context.project = t.folder = folder_of_file(files[0]);
  document.root = load_compose(files, key, t);
  if (!errors.none()) return;
  t.images = key.images;
  for (std::size_t i = 1; i < files.size(); ++i)
    t.project.notes.insert(std::filesystem::path(files[i]).filename().string() + " is applied.");
  translate_compose(Cursor(document.root, document.context), t);
}

}  // namespace

std::string first_listed_file(const std::string& folder, const Protocol& protocol) {
  Translation t = {.protocol = protocol};
  Errors found_again_later({""});
  read_dot_env(folder, t, found_again_later);
  const std::vector<std::string> files = listed_files(t);
  return files.empty() ? "" : files[0];
}

Project read_project(const std::string& file, const Protocol& protocol) {
  return read_project(detail::ComposeKey{{file}}, protocol);
}

Project read_project(const detail::ComposeKey& key, const Protocol& protocol) {
  Translation t = {.protocol = protocol};
  t.project.document.reset(new Project::Document{Errors({key.files[0]})});
  Errors& errors = t.project.document->errors;
  try {
    translate_files(key, errors, t);
  } catch (const SyntaxError& error) {
    errors.add({}, "", error.what());
  }
  if (errors.none() && t.project.services.empty())
    errors.add({}, "",
               t.omitted.empty()
                   ? "no service would run"
                   : "no service would run without those that need the host, such as " +
                         *t.omitted.begin());
  return std::move(t.project);
}

}  // namespace seedbed::compose
