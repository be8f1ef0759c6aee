#include "tools/cli/commands/new_compose.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <sstream>

#include "sim/base/known_secrets.h"
#include "sim/programs/servers/compose/outside_values.h"
#include "sim/programs/servers/compose/project.h"
#include "sim/scenario/scenario_reader.h"
#include "sim/scenario/yaml/yaml_line.h"
#include "tools/cli/common/command.h"
#include "tools/cli/text/screen.h"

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
        if (key.key == "mounts" || key.key == "shared") make_relative_to(project, child);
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

std::string wrapped_comment(const std::string& text) {
  std::string comment;
  std::istringstream lines(wrapped(text, kUsualWidth));
  for (std::string line; std::getline(lines, line);)
    comment += "# " + line.erase(0, line.find_first_not_of(' ')) + '\n';
  return comment;
}

[[noreturn]] void refuse_with(const std::vector<ScenarioError>& errors) {
  std::string text;
  for (const ScenarioError& error : errors) text += (text.empty() ? "" : "\n") + error.text();
  throw BadInput(detail::without_secrets(text));
}

/// Returns the key `compose` with these repairs, and applies them to `key`.
std::string repairs_text(const std::vector<compose::Project::Repair>& repairs,
                         detail::ComposeKey& key) {
  std::string without, overrides;
  for (const auto& [service, name, reason] : repairs) {
    if (!name.empty() || std::ranges::count(key.without, service) > 0) continue;
    key.without.push_back(service);
    without += fmt::format("\n    - {}    # Not supported: {}.", text_to_line(service), reason);
  }
  key.overrides.kind = YamlNode::Kind::kMap;
  for (const auto& [service, name, reason] : repairs) {
    if (std::ranges::count(key.without, service) > 0) continue;
    if (key.overrides.find(service) == nullptr) {
      YamlNode& added = key.overrides.children.emplace_back();
      added.kind = YamlNode::Kind::kMap, added.key = service;
      overrides += fmt::format("\n    {}:", text_to_line(service));
    }
    if (key.overrides.find(service)->find(name) != nullptr) continue;
    key.overrides.find(service)->children.emplace_back().key = name;
    overrides += fmt::format("\n      {}: null    # Not supported: {}.", name, reason);
  }
  return fmt::format("compose:\n  file: {}{}{}{}{}",
                     text_to_line(fs::path(key.files[0]).filename().string()),
                     without.empty() ? "" : "\n  without:", without,
                     overrides.empty() ? "" : "\n  override:", overrides);
}

}  // namespace

std::optional<fs::path> find_compose_file(const std::string& argument) {
  std::error_code missing;
  const bool is_file_name = argument.find_first_of("./") != argument.npos || argument == "Procfile";
  if (is_file_name && !fs::exists(argument, missing)) {
    throw BadInput(
        fmt::format("{}: no such file; expected a Compose file, a Procfile, or a name such "
                    "as shop for the example",
                    shown(argument)));
  }
  if (is_file_name && !fs::is_directory(argument, missing)) return argument;
  if (!is_file_name && !argument.empty()) return std::nullopt;
  std::vector<std::string> names(std::begin(compose::kDefaultNames),
                                 std::end(compose::kDefaultNames));
  if (const auto listed = compose::first_listed_file(argument, *find_protocol("servers"));
      !listed.empty())
    names.push_back(listed);
  names.emplace_back("Procfile");
  for (const std::string& name : names) {
    if (fs::is_regular_file(fs::path(argument) / name, missing)) return fs::path(argument) / name;
  }
  if (argument.empty()) return std::nullopt;
  throw BadInput(fmt::format("new app: {} has no compose.yaml and no Procfile", argument));
}

std::string fill_in_services(const fs::path& file, const fs::path& folder,
                             std::vector<NewFile>& templates, JobNeeds& needs) {
  const Protocol& protocol = *find_protocol("servers");
  detail::ComposeKey key = {{file}};
  const std::vector<compose::Project::Repair> repairs =
      compose::read_project(key, protocol).repairs;
  const std::string named = repairs.empty() ? "compose: " + text_to_line(file.filename().string())
                                            : repairs_text(repairs, key);
  // The scenario reader has further rules, such as that dependencies form no cycle.
  const ReadResult read = read_scenario(file, "protocol: servers\n" + named, {});
  if (!read.scenario) refuse_with(read.errors);
  const compose::Project project = compose::read_project(key, protocol);

  const fs::path home = fs::absolute(file).lexically_normal().parent_path();
  std::string ports, notes;
  for (const auto& [name, port] : project.ports)
    ports += fmt::format("    (\"{}\", {}),\n", name, port);
  // A list of the services would hold the values of these, and the original only refers to them.
  const std::set<std::string> variables = compose::outside_values().needed_names();
  const std::string references =
      variables.empty()
          ? ""
          : wrapped_comment(fmt::format(
                "These stay in the shell or in env files, so a CI job must supply them: ${{{}}}",
                fmt::join(variables, "}, ${")));
  const std::pair<std::string_view, std::string> values[] = {
      {"@project@", text_to_line(fs::proximate(home, fs::absolute(folder)).string())},
      {"@tests@", text_to_line(fs::proximate(fs::absolute(folder) / "tests", home).string())},
      {"    # @ports@\n", ports},
      {"groups: @groups@",
       repairs.empty() && variables.empty()
           ? fmt::format("# To follow the changes of the original, replace `groups` with "
                         "`{}`.\ngroups:{}",
                         named,
                         groups_text(servers::groups_from(project.services), canonical(home)))
           : references + named}};
  for (NewFile& each : templates) {
    for (const auto& [placeholder, value] : values) fill_in(each.text, placeholder, value);
  }
  const YamlNode groups = servers::groups_from(project.services);
  for (const YamlNode& group : groups.children) {
    const YamlNode *image = group.find("image"), *pull = group.find("pull");
    needs.has_images |= image != nullptr && image->text != "host";
    if (pull != nullptr && pull->text == "false") needs.compose_file_to_build = file;
  }
  std::set<std::string> changes;
  for (const auto& [service, name, reason] : repairs) {
    if (name.empty()) changes.insert(fmt::format("{} is omitted: {}.", service, reason));
    else if (std::ranges::count(key.without, service) == 0)
      changes.insert(fmt::format("{} runs without `{}`: {}.", service, name, reason));
  }
  for (const std::string& change : changes) notes += "  " + change + "\n";
  for (const std::string& note : project.notes) notes += "  " + note + "\n";
  needs.ports = project.ports;
  return notes;
}

}  // namespace seedbed::cli
