#include "sim/programs/servers/compose/merge.h"

#include <algorithm>
#include <map>
#include <utility>

#include "sim/base/list_text.h"
#include "sim/scenario/yaml/tagged_yaml.h"

namespace seedbed::compose {

namespace {

using NodeKind = YamlNode::Kind;

std::string path_below(const std::string& path, const std::string& key) {
  return path.empty() ? key : path + "." + (path == "services" ? "*" : key);
}

/// Whether the path is one of these keys of a service.
bool is_service_key(std::string_view path, std::string_view keys) {
  constexpr std::string_view kService = "services.*.";
  return path.starts_with(kService) && list_contains(keys, path.substr(kService.size()));
}

void replace_value(YamlNode& node, YamlNode value) {
  value.key = node.key;
  node = std::move(value);
}

/// Turns the short spelling of a key, a list of NAME or NAME=VALUE, into a map.
void spell_as_map(YamlNode& node, bool is_dependencies) {
  if (!node.is_list() || !std::ranges::all_of(node.children, &YamlNode::is_scalar)) return;
  node.kind = NodeKind::kMap;
  for (YamlNode& item : std::exchange(node.children, {})) {
    const std::size_t equals = item.text.find('=');
    item.key = item.text.substr(0, equals), item.key_place = item.place;
    item.text.erase(0, equals == item.text.npos ? equals : equals + 1);
    item.kind = equals == item.text.npos ? NodeKind::kNull : NodeKind::kScalar, item.quoted = true;
    if (is_dependencies) {
      YamlNode setting = item;
      setting.kind = NodeKind::kScalar, item.kind = NodeKind::kMap;
      for (const auto& [key, value] :
           {std::pair{"condition", "service_started"}, std::pair{"required", "true"}}) {
        setting.key = key, setting.text = value;
        item.children.push_back(setting);
      }
    }
    put_entry(node, std::move(item));
  }
}

void spell_as_list(YamlNode& node) {
  if (node.is_scalar()) node.children = {node};
  for (YamlNode& item : node.children) {
    if (node.is_map()) item.text = item.key + "=" + item.text;
  }
  node.kind = NodeKind::kSequence;
}

/// Of two items with the same identity, the later one takes the place of the first.
std::string identity_of(const YamlNode& item, std::string_view path) {
  const auto field = [&](const char* key) {
    return item.find(key) != nullptr ? item.find(key)->text : "";
  };
  if (is_service_key(path, "volumes")) {
    std::string target =
        item.is_map() ? field("target") : item.text.substr(item.text.find(':') + 1);
    target.resize(std::min(target.find(':'), target.size()));
    return target.ends_with('/') ? target : target + "/";
  }
  if (is_service_key(path, "env_file")) return item.is_map() ? field("path") : item.text;
  if (!field("target").empty()) return field("target");
  return (is_service_key(path, "secrets") ? "/run/secrets/" : "/") +
         (item.is_map() ? field("source") : item.text);
}

}  // namespace

YamlNode& put_entry(YamlNode& map, YamlNode entry) {
  YamlNode* const old = map.find(entry.key);
  return old != nullptr ? *old = std::move(entry) : map.children.emplace_back(std::move(entry));
}

void erase_entry(YamlNode& map, std::string_view key) {
  if (map.is_map()) std::erase_if(map.children, [&](const YamlNode& n) { return n.key == key; });
}

void merge(YamlNode& base, YamlNode later, const std::string& path) {
  if (YamlNode* const value = base.find(detail::kOverrideTag)) replace_value(base, *value);
  const bool is_tagged = base.find(detail::kResetTag) != nullptr ||
                         later.find(detail::kResetTag) != nullptr ||
                         later.find(detail::kOverrideTag) != nullptr;
  if (is_tagged || is_service_key(path, "command, entrypoint, healthcheck.test") ||
      path.starts_with("services.*.environment."))
    return replace_value(base, std::move(later));
  if (later.kind == NodeKind::kNull) return;
  for (YamlNode* node : {&base, &later}) {
    if (is_service_key(path, "environment, depends_on, networks"))
      spell_as_map(*node, path.ends_with("depends_on"));
    if (is_service_key(path, "env_file, extra_hosts, tmpfs")) spell_as_list(*node);
  }
  if (base.kind != later.kind || later.is_scalar()) return replace_value(base, std::move(later));
  for (YamlNode& child : later.children) {
    YamlNode* const old = base.find(child.key);
    if (old == nullptr) base.children.push_back(std::move(child));
    else merge(*old, std::move(child), path_below(path, old->key));
  }
}

void finish_merging(YamlNode& node, const std::string& path) {
  if (YamlNode* const value = node.find(detail::kOverrideTag)) replace_value(node, *value);
  std::erase_if(node.children,
                [](const YamlNode& child) { return child.find(detail::kResetTag) != nullptr; });
  for (YamlNode& child : node.children) finish_merging(child, path_below(path, child.key));
  if (!node.is_list() || !is_service_key(path, "volumes, env_file, secrets, configs")) return;
  std::map<std::string, std::size_t> places;
  for (YamlNode& item : std::exchange(node.children, {})) {
    const auto [place, is_new] = places.try_emplace(identity_of(item, path), node.children.size());
    (is_new ? node.children.emplace_back() : node.children[place->second]) = std::move(item);
  }
}

}  // namespace seedbed::compose
