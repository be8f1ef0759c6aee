#include "sim/servers/compose/project.h"

#include <fmt/format.h>

#include "sim/base/text_encoding.h"
#include "sim/scenario/yaml/text_file.h"
#include "sim/servers/compose/translation.h"

namespace seedbed::compose {

namespace {

/// Keys are never interpolated.
void interpolate_values(YamlNode& node, const std::string& path, Translation& t, Errors& errors) {
  try {
    const Lookup lookup = [&](const std::string& name) { return t.variable(name); };
    node.quoted |= node.text.find('$') != std::string::npos;  // The result is always a string.
    node.text = interpolate(node.text, lookup, t.unset);
  } catch (const SyntaxError& error) {
    errors.add(node.place, path, error.what());
  }
  t.warn_of_unset(node.place);
  for (std::size_t i = 0; i < node.children.size(); ++i) {
    YamlNode& child = node.children[i];
    interpolate_values(child, node.is_map() ? path_of_key(path, child.key) : path_of_item(path, i),
                       t, errors);
  }
}

/// Compose takes the name from the shell, from the file, or from the file's folder.
void define_project_name(const YamlNode& root, Translation& t) {
  std::string given = t.folder.filename(), name;
  if (const YamlNode* own = root.is_map() ? root.find("name") : nullptr) {
    given = interpolate(
        own->text, [&](const std::string& n) { return t.variable(n); }, t.unset);
  }
  for (char c : given) {
    if (c >= 'A' && c <= 'Z') c = static_cast<char>(c - 'A' + 'a');
    const bool is_separator = !name.empty() && (c == '-' || c == '_');
    if ((c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') || is_separator) name += c;
  }
  if (!t.variable("COMPOSE_PROJECT_NAME")) t.dot_env.define("COMPOSE_PROJECT_NAME", name);
}

void translate_file(const std::filesystem::path& file, Errors& errors, Translation& t) {
  const FileText text = read_text_file(file, kMostBytes);
  if (!text.error.empty()) return errors.add_elsewhere(file, 0, 0, "", text.error);
  t.add_env_file(t.folder / ".env", false, t.dot_env, errors);
  Project::Document& document = *t.project.document;
  if (file.filename().string().starts_with("Procfile") || file.filename() == "procfile") {
    return translate_procfile(decode_text(text.text).text, t);
  }
  std::optional<YamlNode> root = parse_yaml(text.text, 0, "", errors);
  if (!root) return;
  document.root = std::move(*root);
  define_project_name(document.root, t);
  t.unset.clear();  // They are found again, with their places.
  interpolate_values(document.root, "", t, errors);
  translate_compose(Cursor(document.root, document.context), t);

  const std::string override =
      fmt::format("{}.override{}", file.stem().string(), file.extension().string());
  if (std::error_code missing; std::filesystem::exists(t.folder / override, missing)) {
    t.warn(
        {0, 0},
        override + " is not applied. To include it, name the output of `docker compose config`.");
  }
}

}  // namespace

Project read_project(const std::string& file, const Protocol& protocol) {
  Translation t = {.protocol = protocol, .file = file};
  t.folder = std::filesystem::absolute(file).lexically_normal().parent_path();
  t.project.files = {std::filesystem::absolute(file)};
  t.project.document.reset(new Project::Document{Errors({file})});
  t.project.document->context.project = t.folder;
  Errors& errors = t.project.document->errors;
  try {
    translate_file(file, errors, t);
  } catch (const SyntaxError& error) {
    errors.add({}, "", error.what());
  }
  if (errors.none() && t.project.services.empty()) errors.add({}, "", "no service would run");
  return std::move(t.project);
}

}  // namespace seedbed::compose
