#include "tools/cli/commands/new_compose.h"

#include <fmt/format.h>

#include "sim/scenario/scenario_reader.h"
#include "sim/scenario/yaml/yaml_line.h"
#include "sim/servers/compose/project.h"
#include "tools/cli/common/command.h"

namespace seedbed::cli {

namespace {

namespace fs = std::filesystem;

void make_relative_to(const fs::path& project, YamlNode& path) {
  const std::string relative = fs::path(path.text).lexically_relative(project);
  if (!path.text.starts_with('/') || relative.starts_with("../../")) return;
  path.text = relative.starts_with('.') ? relative : "./" + relative;
}

std::string groups_text(YamlNode groups, const fs::path& project) {
  std::string text;
  for (YamlNode& group : groups.children) {
    for (YamlNode& key : group.children) {
      if (key.key == "image") make_relative_to(project, key);
      for (YamlNode& child : key.children) {
        if (key.key == "mounts") make_relative_to(project, child);
      }
      const bool is_long = key.is_map() && to_line(key).size() > 80;
      text += fmt::format("\n  {} {}:", key.key == "name" ? '-' : ' ', key.key);
      if (!is_long) text += " " + to_line(key);
      for (const YamlNode& child : key.children) {
        if (is_long) text += fmt::format("\n      {}: {}", text_to_line(child.key), to_line(child));
      }
    }
  }
  return text;
}

[[noreturn]] void refuse_with(const std::vector<ScenarioError>& errors) {
  std::string text;
  for (const ScenarioError& error : errors) text += (text.empty() ? "" : "\n") + error.text();
  throw BadInput(text);
}

}  // namespace

std::optional<fs::path> find_compose_file(const std::string& argument) {
  std::error_code missing;
  const bool is_file_name = argument.find_first_of("./") != argument.npos || argument == "Procfile";
  if (is_file_name && !fs::is_directory(argument, missing)) return argument;
  if (!is_file_name && !argument.empty()) return std::nullopt;
  for (const char* name :
       {"compose.yaml", "compose.yml", "docker-compose.yaml", "docker-compose.yml", "Procfile"}) {
    if (fs::is_regular_file(fs::path(argument) / name, missing)) return fs::path(argument) / name;
  }
  if (argument.empty()) return std::nullopt;
  throw BadInput(fmt::format("new app: {} has no compose.yaml and no Procfile", argument));
}

std::string fill_in_services(const fs::path& file, const fs::path& folder,
                             std::vector<NewFile>& templates) {
  // The scenario reader has further rules, such as that dependencies form no cycle.
  const std::string check = "protocol: servers\ncompose: " + text_to_line(file.filename().string());
  const ReadResult read = read_scenario(file, check, {});
  if (!read.scenario) refuse_with(read.errors);
  const compose::Project project = compose::read_project(file, *read.scenario->protocol);

  const fs::path home = fs::absolute(file).lexically_normal().parent_path();
  std::string ports, notes;
  for (const auto& [name, port] : project.ports)
    ports += fmt::format("    (\"{}\", {}),\n", name, port);
  const std::pair<std::string_view, std::string> values[] = {
      {"@project@", text_to_line(fs::proximate(home, fs::absolute(folder)).string())},
      {"@tests@", text_to_line(fs::proximate(fs::absolute(folder) / "tests", home).string())},
      {"@file@", text_to_line(file.filename().string())},
      {"    # @ports@\n", ports},
      {" @groups@", groups_text(detail::groups_from(project.services), canonical(home))}};
  for (NewFile& each : templates) {
    for (const auto& [placeholder, value] : values) {
      const std::size_t at = each.text.find(placeholder);
      if (at != std::string::npos) each.text.replace(at, placeholder.size(), value);
    }
  }
  for (const std::string& note : project.notes) notes += "  " + note + "\n";
  if (ports.empty()) notes += "  No service declares a port. List them in tests/helper_ports.py.\n";
  return notes;
}

}  // namespace seedbed::cli
