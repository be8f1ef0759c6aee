#include "tools/cli/commands/reproductions.h"

#include <algorithm>

#include "sim/base/command_line.h"
#include "sim/protocol/declared_actions.h"
#include "sim/protocol/word_list.h"
#include "sim/run/plugin.h"
#include "sim/scenario/keys/folders.h"
#include "sim/scenario/keys/shell_command.h"
#include "sim/scenario/yaml/yaml_line.h"
#include "tools/cli/common/command.h"

namespace seedbed::cli {

namespace {

/// The files that the scenario names are relative to its folder, and the document may go to
/// another one.
void move_files(YamlNode& node, const std::filesystem::path& from,
                const std::filesystem::path& to) {
  constexpr std::string_view kFiles[] = {"samples", "graphml", "regions"};
  for (YamlNode& child : node.children) {
    if (child.key == "place") continue;  // its keys are the names of regions
    const bool file =
        std::find(std::begin(kFiles), std::end(kFiles), child.key) != std::end(kFiles);
    if (file && child.is_scalar() && std::filesystem::path(child.text).is_relative()) {
      child.text = std::filesystem::proximate(from / child.text, to).string();
    }
    move_files(child, from, to);
  }
}

/// Moves the words of a command that name files. `resolved` has their absolute paths, which
/// are kept if the document goes to stdout, because it may be saved anywhere.
void move_command(YamlNode& command, const std::vector<std::string>& resolved,
                  const std::string& out) {
  std::vector<std::string> words;
  if (command.is_scalar()) words = split_command(command.text);
  for (const YamlNode& word : command.children) words.push_back(word.text);
  for (std::size_t i = 0; i < std::min(words.size(), resolved.size()); ++i) {
    if (words[i] == resolved[i] || std::filesystem::path(words[i]).is_absolute()) continue;
    words[i] = out.empty() ? resolved[i]
                           : std::filesystem::proximate(resolved[i], folder_of(out)).string();
    if (!command.is_scalar()) command.children[i].text = words[i];
  }
  if (!command.is_scalar()) return;
  command.text = to_text(words);
  // Without its quotes, a word such as 'a;b' would be read as shell syntax.
  if (!has_shell_syntax(command.text)) return;
  command.kind = YamlNode::Kind::kSequence;
  for (const std::string& word : words) {
    command.children.push_back({.kind = YamlNode::Kind::kScalar, .quoted = true, .text = word});
  }
}

/// Replaces the node with a list of the paths.
void move_paths(YamlNode& node, const std::vector<std::string>& resolved, const std::string& out) {
  node.kind = YamlNode::Kind::kSequence;
  node.children.assign(resolved.size(), {.kind = YamlNode::Kind::kScalar, .quoted = true});
  for (std::size_t i = 0; i < resolved.size(); ++i) {
    const bool moves = !out.empty() && resolved[i].starts_with('/');
    node.children[i].text =
        moves ? std::filesystem::proximate(resolved[i], folder_of(out)).string() : resolved[i];
  }
}

/// A script stays as it is written, except for the names of files that would no longer be found.
void move_any_command(YamlNode& node, const std::vector<std::string>& resolved,
                      const Scenario& origin, const std::string& out) {
  namespace fs = std::filesystem;
  if (!node.is_scalar() || !has_shell_syntax(node.text)) return move_command(node, resolved, out);
  const auto new_path = [&](const std::string& name, const fs::path& file) -> std::string {
    if (out.empty())
      return project_folder(origin) / file.lexically_relative(project_folder(origin));
    if (std::error_code missing; fs::equivalent(folder_of(out) / name, file, missing)) return name;
    return fs::proximate(file.parent_path(), folder_of(out)) / file.filename();
  };
  node.text = moved_script(node.text, folder_of(origin.file), new_path);
}

void move_words(const Parameter& parameter, YamlNode& node,
                const std::vector<std::string>& resolved, const Scenario& origin,
                const std::string& out) {
  if (holds(parameter, WordList::kHostPaths)) return move_paths(node, resolved, out);
  if (holds(parameter, WordList::kCommand)) move_any_command(node, resolved, origin, out);
}

/// The key may be absent only if the document stays in that folder.
void move_folder(YamlNode& with, std::string_view key, const std::string& folder,
                 const std::string& out) {
  YamlNode moved;
  moved.kind = YamlNode::Kind::kScalar;
  moved.key = key;
  moved.text = out.empty() ? folder : std::filesystem::proximate(folder, folder_of(out)).string();
  std::erase_if(with.children, [&](const YamlNode& child) { return child.key == key; });
  if (moved.text != ".") with.children.push_back(std::move(moved));
}

}  // namespace

Reproduction reproduction_of(const ScenarioOptions& options) {
  const std::shared_ptr<const Scenario> scenario = load(options);
  std::vector<Setting> drawn;
  const ScenarioSource source(options);
  if (options.swarm) drawn = source.swarm(*source.read(), scenario->world.seed).draw.settings;
  return {options.file, source.tree(drawn), scenario->world.seed, nullptr};
}

ScenarioOptions requiring_strikes(ScenarioOptions options) {
  if (!options.experiments.empty()) options.settings.emplace_back("with.requires_strikes=true");
  return options;
}

std::filesystem::path project_folder(const Scenario& scenario) {
  for (std::size_t i = 0; i < scenario.parameters.size(); ++i) {
    if (holds(scenario.protocol->parameters[i], WordList::kHostFolder))
      return CommandLine{scenario.parameters[i].lo}.words().at(0);
  }
  return folder_of(scenario.file);
}

std::filesystem::path folder_of(const std::string& file) {
  return std::filesystem::absolute(file).parent_path();
}

void move_to(const std::string& out, const Scenario& origin, Reproduction& r) {
  // The files of services are relative to `with.project`.
  if (origin.application && r.root.find("with") == nullptr) r.root = with(r.root, "with", "{}");
  YamlNode* with = r.root.find("with");
  for (std::size_t i = 0; with != nullptr && i < origin.parameters.size(); ++i) {
    const Parameter& parameter = origin.protocol->parameters[i];
    YamlNode* command = with->find(parameter.name);
    if (detail::holds_actions(parameter) && command != nullptr) {
      for (const auto& [name, text] : TextMap{origin.parameters[i].lo}.entries()) {
        move_any_command(*command->find(name), split_command(text), origin, out);
      }
    }
    if (parameter.kind != ValueKind::kCommand) continue;
    const std::vector<std::string>& words = CommandLine{origin.parameters[i].lo}.words();
    if (holds(parameter, WordList::kHostFolder)) move_folder(*with, parameter.name, words[0], out);
    else if (command != nullptr) move_words(parameter, *command, words, origin, out);
  }
  if (with != nullptr && with->children.empty()) r.root = without(r.root, "with");
  if (out.empty()) return;
  if (YamlNode* network = r.root.find("network")) {
    move_files(*network, folder_of(r.file), folder_of(out));
  }
  r.file = out;
}

std::string document_for(const std::string& out, const Scenario& origin, Reproduction r) {
  move_to(out, origin, r);
  if (const std::string plugin = plugin_of(*origin.protocol); !plugin.empty()) {
    const std::string near = std::filesystem::proximate(plugin, folder_of(r.file)).string();
    r.root = with(std::move(r.root), "plugin", text_to_line(near));
  }
  return document_of(r);
}

}  // namespace seedbed::cli
