#include "sim/scenario/forms/retired_keys.h"

#include <algorithm>

#include "sim/base/list_text.h"
#include "sim/protocol/protocol.h"

namespace seedbed::detail {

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
    return std::ranges::count(retired, scope + child.key) > 0;
  });
}

}  // namespace

/// A plugin may have a key of the same name.
void drop_retired_keys(YamlNode& root, const Protocol* protocol) {
  std::vector<std::string_view> retired = {"disk.strict_names"};
  const YamlNode* const workload = root.find("workload");
  const YamlNode* const kind = workload == nullptr ? nullptr : workload->find("kind");
  if (kind == nullptr || kind->text == "kv") retired.emplace_back("workload.rereads");
  if (protocol != nullptr &&
      std::ranges::count(protocol->parameters, "durable_warmup", &Parameter::name) == 0)
    retired.emplace_back("with.durable_warmup");
  drop_keys_below(root, "", retired);
}

}  // namespace seedbed::detail
