#include "sim/programs/servers/keys/references.h"

#include <fmt/format.h>

#include "sim/base/known_secrets.h"
#include "sim/programs/servers/compose/outside_values.h"
#include "sim/programs/servers/compose/project_env.h"
#include "sim/programs/servers/spec/reference_text.h"
#include "sim/scenario/yaml/yaml_line.h"

namespace seedbed::servers {

namespace {

void resolve_entries(YamlNode* map, const std::string& path, const compose::EnvFile& dot_env,
                     Errors& errors) {
  for (std::size_t i = 0; map != nullptr && i < map->children.size(); ++i) {
    YamlNode& entry = map->children[i];
    const std::size_t from = map->is_list() ? entry.text.find('=') + 1 : 0;
    const std::string name = name_in_reference(entry.text.substr(from));
    if (name.empty()) continue;
    if (entry.text[from + 1] == '$') {
      entry.text.erase(from, 1);
      continue;
    }
    std::optional<std::string> value = compose::shell_variable(name);
    if (!value) value = dot_env.variables.value_of(name);
    if (!value) {
      const std::string problem =
          dot_env.error.empty()
              ? fmt::format(
                    "set {0} in the shell or in .env, or write $${{{0}}} for the text itself", name)
              : fmt::format("{} is not set in the shell, and .env cannot be read: {}", name,
                            dot_env.error);
      errors.add(entry.place, map->is_list() ? path_of_item(path, i) : path_of_key(path, entry.key),
                 problem);
      continue;
    }
    compose::outside_values().add_variable(name, *value);
    entry.text = entry.text.substr(0, from) + *value;
    entry.quoted = true;
  }
}

void keep_credentials_of(const YamlNode& node) {
  if (node.key == "about") return;  // A shrunk file quotes a message there.
  if (node.is_list()) detail::keep_credentials_in(to_line(node));
  if (node.is_scalar()) detail::keep_credentials_in(fmt::format("{}: {}", node.key, node.text));
  for (const YamlNode& child : node.children) keep_credentials_of(child);
}

}  // namespace

void resolve_references(YamlNode& root, ReadContext& context) {
  keep_credentials_of(root);
  YamlNode* const with = root.find("with");
  // The project of `seedbed test` is the whole host, and its working directory takes that role.
  const YamlNode* const workdir = with != nullptr ? with->find("workdir") : nullptr;
  const compose::EnvFile dot_env = compose::read_project_env(
      context.project == "/" && workdir != nullptr ? workdir->text : context.project);
  if (with != nullptr) resolve_entries(with->find("env"), "with.env", dot_env, context.errors);
  if (YamlNode* const workload = root.find("workload"))
    resolve_entries(workload->find("variables"), "workload.variables", dot_env, context.errors);
  YamlNode* const groups = root.find("groups");
  for (std::size_t i = 0; groups != nullptr && i < groups->children.size(); ++i) {
    resolve_entries(groups->children[i].find("env"), path_of_item("groups", i) + ".env", dot_env,
                    context.errors);
  }
}

}  // namespace seedbed::servers
