// Reads the files of a Compose project into one document: their variables, `extends` and `include`,
// and then what the scenario changes.
#include <fmt/format.h>

#include <algorithm>
#include <span>
#include <sstream>
#include <utility>

#include "sim/base/text_encoding.h"
#include "sim/programs/servers/compose/merge.h"
#include "sim/programs/servers/compose/translation.h"
#include "sim/scenario/yaml/tagged_yaml.h"
#include "sim/scenario/yaml/text_file.h"

namespace seedbed::compose {

namespace {

using HostPath = std::filesystem::path;

/// Returns the entries or items under a key. A single value stands for a list of one.
std::span<YamlNode> parts_under(YamlNode& map, std::string_view key) {
  YamlNode* const node = map.find(key);
  if (node == nullptr) return {};
  YamlNode& value = node->find(detail::kOverrideTag) != nullptr ? node->children[0] : *node;
  return value.is_scalar() ? std::span(&value, 1) : std::span(value.children);
}

/// The paths of a file that is extended or included are relative to its own folder.
void anchor_paths(YamlNode& root, const HostPath& folder) {
  const auto anchor = [&](YamlNode* path) {
    if (path != nullptr && path->is_scalar() && !path->text.starts_with('~'))
      path->text = folder / path->text;
  };
  for (YamlNode& service : parts_under(root, "services")) {
    for (YamlNode& file : parts_under(service, "env_file"))
      anchor(file.is_map() ? file.find("path") : &file);
    for (YamlNode& volume : parts_under(service, "volumes")) {
      const YamlNode* const type = volume.find("type");
      if (type != nullptr && type->text == "bind") anchor(volume.find("source"));
      if (volume.text.starts_with('.')) anchor(&volume);
    }
  }
  for (const char* section : {"secrets", "configs"}) {
    for (YamlNode& entry : parts_under(root, section)) anchor(entry.find("file"));
  }
}

/// Returns the YAML documents that have any content. Empty lines keep each at its place in the
/// file.
std::vector<std::string> documents_in(const std::string& bytes) {
  constexpr std::size_t kMostDocuments = 100;
  const DecodedText decoded = decode_text(bytes);
  if (!decoded.error.empty() || bytes.size() > kMostBytes) return {bytes};  // The parser says why.
  std::vector<std::string> documents(1);
  std::istringstream lines(with_line_feeds(decoded.text));
  bool has_content = false;
  std::size_t number = 0;
  for (std::string line; std::getline(lines, line); ++number) {
    const bool begins = line.substr(0, line.find_first_of(" \t\r")) == "---";
    if (begins && std::exchange(has_content, false)) documents.emplace_back(number, '\n');
    if (documents.size() > kMostDocuments) throw SyntaxError("there are more than 100 documents");
    const std::size_t first = line.find_first_not_of(" \t\r", begins ? 3 : 0);
    has_content |= first != line.npos && line[first] != '#' && line[0] != '%';
    documents.back().append(line).append(lines.eof() ? "" : "\n");
  }
  if (!has_content) documents.pop_back();
  return documents;
}

class Loader {
 public:
  explicit Loader(Translation& t) : t_(t), errors_(t.project.document->errors) {}

  YamlNode load(const std::vector<std::string>& files, const HostPath& folder,
                const Lookup& lookup) {
    YamlNode all;
    for (YamlNode& root : read(files, lookup)) {
      for (YamlNode& service : parts_under(root, "services")) extend(service, root, folder, lookup);
      if (folder != t_.folder) anchor_paths(root, folder);
      YamlNode included;
      for (YamlNode& entry : parts_under(root, "include"))
        merge(included, include(entry, folder, lookup));
      erase_entry(root, "include");
      if (included.is_map()) std::swap(root, included), merge(root, std::move(included));
      merge(all, std::move(root));
    }
    finish_merging(all);
    return all;
  }

 private:
  /// Returns their documents. A later one may name the project that an earlier one refers to.
  std::vector<YamlNode> read(const std::vector<std::string>& files, const Lookup& lookup) {
    std::vector<YamlNode> roots;
    for (const std::string& file : files) {
      const int source = t_.add_source(file);
      const FileText text = read_text_file(file, kMostBytes);
      if (!text.error.empty()) return errors_.add_elsewhere(file, 0, 0, "", text.error), roots;
      t_.project.files.push_back(std::filesystem::absolute(file).lexically_normal());
      std::vector<std::string> documents = documents_in(text.text);
      if (source == 0 && documents.empty()) documents.emplace_back();  // The parser refuses that.
      for (const std::string& document : documents) {
        roots.push_back(detail::parse_tagged_yaml(document, source, errors_).value_or(YamlNode()));
        if (depth_ == 0) t_.define_project_name(roots.back());
      }
    }
    for (YamlNode& root : roots) interpolate_values(root, "", lookup);
    return roots;
  }

  YamlNode read_merged(const std::string& file, const Lookup& lookup) {
    std::vector<YamlNode> roots = read({file}, lookup);
    for (std::size_t i = 1; i < roots.size(); ++i) merge(roots[0], std::move(roots[i]));
    return roots.empty() ? YamlNode() : std::move(roots[0]);
  }

  /// Keys are never interpolated.
  void interpolate_values(YamlNode& node, const std::string& path, const Lookup& lookup) {
    try {
      node.quoted |= node.text.contains('$');  // The result is always a string.
      node.text = interpolate(node.text, lookup, t_.unset);
    } catch (const SyntaxError& error) {
      errors_.add(node.place, path, error.what());
    }
    t_.warn_of_unset(node.place);
    for (std::size_t i = 0; i < node.children.size(); ++i) {
      YamlNode& child = node.children[i];
      interpolate_values(
          child, node.is_map() ? path_of_key(path, child.key) : path_of_item(path, i), lookup);
    }
  }

  /// Returns false if the references may form a cycle.
  bool may_follow(const YamlNode& reference, const std::string& path) {
    constexpr int kDeepest = 20, kMostReferences = 2'000;
    if (!errors_.none()) return false;
    if (depth_ < kDeepest && ++references_ <= kMostReferences) return true;
    errors_.add(reference.place, path, "the references form a cycle, or are too many");
    return false;
  }

  void extend(YamlNode& service, const YamlNode& root, const HostPath& folder,
              const Lookup& lookup) {
    if (service.find("extends") == nullptr) return;
    const YamlNode reference = *service.find("extends");
    const std::string path = "services." + service.key + ".extends";
    if (!may_follow(reference, path)) return;
    const YamlNode *name = reference.is_map() ? reference.find("service") : &reference,
                   *file = reference.find("file");
    if (name == nullptr) return errors_.add(reference.place, path, "expected the key `service`");
    ++depth_;
    const HostPath other_file = file != nullptr ? (folder / file->text).lexically_normal() : "";
    const YamlNode other = file != nullptr ? read_merged(other_file, lookup) : YamlNode();
    const YamlNode& home = file != nullptr ? other : root;
    const YamlNode* const services = home.find("services");
    if (const YamlNode* found = services != nullptr ? services->find(name->text) : nullptr) {
      YamlNode alone = {.kind = YamlNode::Kind::kMap};
      put_entry(alone, {.kind = YamlNode::Kind::kMap, .key = "services", .children = {*found}});
      YamlNode& base = alone.children[0].children[0];
      extend(base, home, file != nullptr ? other_file.parent_path() : folder, lookup);
      if (file != nullptr) anchor_paths(alone, other_file.parent_path());
      erase_entry(service, "extends");
      base.key = service.key, base.key_place = service.key_place;
      merge(base, std::move(service), "services.*");
      service = std::move(base);
    } else if (errors_.none()) {
      errors_.add(name->place, path, "there is no service " + in_quotes(name->text));
    }
    --depth_;
  }

  YamlNode include(YamlNode& entry, const HostPath& folder, const Lookup& lookup) {
    if (!may_follow(entry, "include")) return {};
    std::vector<std::string> files;
    for (const YamlNode& path : entry.is_map() ? parts_under(entry, "path") : std::span(&entry, 1))
      files.push_back((folder / path.text).lexically_normal());
    if (files.empty()) return errors_.add(entry.place, "include", "expected `path`"), YamlNode();
    const YamlNode* const given = entry.find("project_directory");
    const HostPath home =
        given != nullptr ? folder / given->text : HostPath(files[0]).parent_path();
    Variables own;
    if (entry.find("env_file") == nullptr) t_.add_env_file(home / ".env", false, own, errors_);
    for (const YamlNode& file : parts_under(entry, "env_file")) {
      if (!t_.add_env_file(folder / file.text, false, own, errors_) && file.text != "/dev/null")
        errors_.add(file.place, "include", in_quotes(file.text) + ": no such file");
    }
    const Lookup inner = [&](const std::string& name) {
      return lookup(name) ? lookup(name) : own.value_of(name);
    };
    ++depth_;
    YamlNode root = load(files, home, inner);
    --depth_;
    erase_entry(root, "name");
    for (const char* section : {"secrets", "configs"}) {
      for (YamlNode& file : parts_under(root, section)) {
        YamlNode* const variable = file.find("environment");
        const auto value = variable != nullptr ? inner(variable->text) : std::nullopt;
        if (value) variable->key = "content", variable->text = *value, variable->quoted = true;
      }
    }
    for (YamlNode& service : parts_under(root, "services")) {
      for (YamlNode& variable : parts_under(service, "environment")) {
        const bool is_item = variable.key.empty();
        const std::optional<std::string> value = inner(is_item ? variable.text : variable.key);
        if (!value || (!is_item && variable.kind != YamlNode::Kind::kNull)) continue;
        variable.text += (is_item ? "=" : "") + *value;
        variable.kind = YamlNode::Kind::kScalar, variable.quoted = true;
      }
    }
    return root;
  }

  Translation& t_;
  Errors& errors_;
  int depth_ = 0, references_ = 0;
};

void assign_source(YamlNode& node, int source) {
  node.place.source = node.key_place.source = source;
  for (YamlNode& child : node.children) assign_source(child, source);
}

void apply_changes(YamlNode& services, const detail::ComposeKey& key, Translation& t) {
  const auto require = [&](const std::string& name, const char* path) {
    YamlNode* const service = services.find(name);
    if (service == nullptr)
      t.project.document->errors.add_elsewhere(
          t.sources[0], 0, 0, "",
          fmt::format("there is no service {}, which `{}` names", in_quotes(name), path));
    return service;
  };
  YamlNode overrides = key.overrides;
  if (overrides.is_map()) assign_source(overrides, t.add_source("the scenario"));
  for (const YamlNode& changes : overrides.children) {
    YamlNode* const service = require(changes.key, "compose.override");
    if (service == nullptr || !service->is_map()) continue;
    for (const YamlNode& entry : changes.children) {
      if (entry.kind == YamlNode::Kind::kNull) erase_entry(*service, entry.key);
      else put_entry(*service, entry);
    }
  }
  for (const std::string& name : key.without) {
    if (require(name, "compose.without") != nullptr) t.omitted.insert(name);
  }
}

}  // namespace

YamlNode load_compose(const std::vector<std::string>& files, const detail::ComposeKey& key,
                      Translation& t) {
  YamlNode root =
      Loader(t).load(files, t.folder, [&](const std::string& name) { return t.variable(name); });
  if (YamlNode* const services = root.find("services")) apply_changes(*services, key, t);
  return root;
}

}  // namespace seedbed::compose
