// The keys and values that stored scenarios may hold, and that are more than renamed.
#include <algorithm>

#include "sim/base/list_text.h"
#include "sim/protocol/protocol.h"
#include "sim/scenario/migration/migration.h"

namespace seedbed::migration {

namespace {

/// `scope` precedes the keys of `node` in their paths.
void drop_keys_below(YamlNode& node, const std::string& scope,
                     const std::vector<std::string_view>& retired) {
  for (YamlNode& child : node.children) {
    const std::string path = scope + child.key;
    if (path == "disk.strict_names" && child.text == "true") {
      const std::string successor = scope.empty() ? "disk.file_system" : "file_system";
      if (node.find(successor) == nullptr) child.key = successor, child.text = "posix";
    }
    if (node.is_list()) drop_keys_below(child, scope, retired);
    else if (path == "swarm.set" || path == "groups") drop_keys_below(child, "", retired);
    else if (list_contains("disk, swarm, with, workload", path))
      drop_keys_below(child, path + ".", retired);
  }
  std::erase_if(node.children, [&](const YamlNode& child) {
    return std::ranges::contains(retired, scope + child.key);
  });
}

bool has_retired_serving(const Protocol* protocol) {
  return protocol != nullptr && protocol->name == "servers";
}

/// `with.serving: all` was the default, which is weaker than `promise.serving: all`.
void move_serving(YamlNode& root) {
  const YamlNode* const with = root.find("with");
  const YamlNode* const found = with == nullptr ? nullptr : with->find("serving");
  if (found == nullptr || found->text == "all") return;
  const YamlNode serving = *found;
  if (root.find("promise") == nullptr)
    root.children.push_back({.kind = YamlNode::Kind::kMap, .key = "promise"});
  YamlNode& promise = *root.find("promise");
  if (promise.is_map() && promise.find("serving") == nullptr) promise.children.push_back(serving);
}

/// A plugin may have a key of the same name.
void drop_keys(YamlNode& root, const Protocol* protocol) {
  std::vector<std::string_view> retired = {"disk.strict_names"};
  const YamlNode* const workload = root.find("workload");
  const YamlNode* const kind = workload == nullptr ? nullptr : workload->find("kind");
  if (kind == nullptr || kind->text == "kv") retired.emplace_back("workload.rereads");
  if (protocol != nullptr &&
      !std::ranges::contains(protocol->parameters, "durable_warmup", &Parameter::name))
    retired.emplace_back("with.durable_warmup");
  if (has_retired_serving(protocol))
    retired.insert(retired.end(), {"with.serving", "with.reports_points"});
  drop_keys_below(root, "", retired);
}

/// Swarms wrote `progress: off` and ids with a prefix, instead of `optional: true`.
void mark_faults_of_swarms(YamlNode& root) {
  const YamlNode* const progress = root.find("progress");
  YamlNode* const chaos = root.find("chaos");
  if (progress == nullptr || progress->text != "off" || chaos == nullptr) return;
  for (YamlNode& entry : chaos->children) {
    const YamlNode* const id = entry.find("id");
    if (id == nullptr || !id->text.starts_with("swarm-") || entry.find("optional") != nullptr)
      continue;
    YamlNode mark = *id;
    mark.key = "optional", mark.text = "true", mark.quoted = false;
    entry.children.push_back(std::move(mark));
  }
}

/// In release 0.6.0, the names of these assertions had a prefix.
void drop_prefixes_of_assertions(YamlNode& expected) {
  constexpr std::string_view kPrefix = "assertion ";
  if (list_contains("assertion actions, assertion upgrades", expected.text))
    expected.text.erase(0, kPrefix.size());
  for (YamlNode& child : expected.children) drop_prefixes_of_assertions(child);
}

}  // namespace

void replace_retired_keys(YamlNode& root, const Protocol* protocol) {
  if (has_retired_serving(protocol)) move_serving(root);
  drop_keys(root, protocol);
  mark_faults_of_swarms(root);
  if (YamlNode* const expected = root.find("expect")) drop_prefixes_of_assertions(*expected);
}

void update_experiment(YamlNode& steps, Errors& errors) {
  rename_keys(steps, "chaos", nullptr, errors);
  drop_keys_below(steps, "", {"background"});
}

}  // namespace seedbed::migration
