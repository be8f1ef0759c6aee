#include "sim/scenario/keys/application_rules.h"

#include <fmt/format.h>

#include <algorithm>

#include "sim/chaos/server_faults.h"
#include "sim/protocol/application.h"
#include "sim/protocol/declared_actions.h"
#include "sim/scenario/forms/reader.h"
#include "sim/workload/commands.h"

namespace seedbed::detail {

namespace {

void resolve_called_servers(const Cursor& root, Draft& draft) {
  WorkloadConfig& config = *draft.scenario.workload;
  const Cursor at = root.nearest("workload").nearest("servers");
  if (config.server_names.empty()) return;
  if (draft.scenario.protocol->network_servers == nullptr) {
    return at.key_error("requires `protocol: servers`");
  }
  const Who who = who_of(draft);
  Selector selector;
  SelectorForm{&who}.read(at, selector);
  if (!root.errors().clean(at.path()) || !who.certain) return;
  if (selector.kind != Selector::Kind::kNodes || selector.nodes.back().value > who.nodes) {
    return at.error("expected the names of services, groups or initial servers");
  }
  config.servers = selector.nodes;
}

/// The commands keep their records on their machine, which must therefore stay up.
void check_faults_of_commands(const Cursor& root, const Scenario& s) {
  for (std::size_t i = 0; i < s.chaos.size(); ++i) {
    for (const Fault& fault : s.chaos[i].one_of) {
      const bool hits_them = std::ranges::count(fault.who.nodes, NodeId{s.servers() + 1}) > 0;
      if (!hits_them || fault.info->cuts) continue;
      root.nearest("chaos").item(i).error("only network faults can affect the test commands");
    }
  }
}

void check_server_faults(const Cursor& root, const Scenario& s) {
  if (!root.errors().none()) return;
  const std::vector<std::string> names = action_names(s.protocol->parameters, s.parameters);
  for (std::size_t i = 0; i < s.chaos.size(); ++i) {
    const Cursor at = root.nearest("chaos").item(i);
    for (const Fault& fault : s.chaos[i].one_of) {
      const std::string& name = fault.*kSubjectOfFault;
      if (fault.info == &kRunAction && std::ranges::count(names, name) == 0) {
        const std::vector<std::string_view> known(names.begin(), names.end());
        at.nearest("action").error(fmt::format("`with.actions` does not declare {}{}",
                                               in_quotes(name), suggestion(name, known)));
      }
      if ((fault.info == &kCorruptFile || fault.info == &kTruncateFile) && !name.starts_with('/')) {
        at.nearest("file").error("expected an absolute path, such as /data/wal/*.log");
      }
    }
  }
}

}  // namespace

void settle_commands(const Cursor& workload, WorkloadConfig& config) {
  const auto has = [&](std::string_view key) { return workload.node().find(key) != nullptr; };
  for (const std::string_view key : {"rate", "arrivals", "busiest", "servers"}) {
    if (has(key)) workload.nearest(key).key_error("does not apply to test commands");
  }
  if (has("folder") && has("command")) {
    workload.nearest("command").key_error("`command` and `folder` are mutually exclusive");
  } else if (!has("folder") && !has("command")) {
    workload.missing("folder", "folder of test commands; or `command`, for a single one");
  } else if (config.only_command) {
    const TestCommand only = {"command", TestCommand::Kind::kSingletonDriver,
                              config.only_command.words()};
    config.suite = std::make_shared<const TestSuite>(TestSuite{"", {{only}}});
  }
  config.concurrency = has("clients") ? config.clients : 2;
  config.clients = 1;
  constexpr std::uint32_t kMostAtOnce = 100;
  if (config.concurrency > kMostAtOnce) {
    workload.nearest("clients").error(
        fmt::format("at most {} drivers can run at once", kMostAtOnce));
  }
}

void settle_application(const Cursor& root, Draft& draft) {
  Scenario& s = draft.scenario;
  if (s.protocol == nullptr) return;
  check_server_faults(root, s);
  if (s.application && s.spares > 0)
    root.nearest("spares").key_error("cannot be combined with services");
  if (s.workload && !runs_commands(s.workload)) resolve_called_servers(root, draft);
  if (!runs_commands(s.workload) || !root.errors().none()) return;
  check_faults_of_commands(root, s);
  // Each invocation starts a process, which costs far more than an adapter's request.
  const YamlNode& keys = root.nearest("workload").node();
  if (keys.find("think") == nullptr) s.workload->think = 1_s;
  if (keys.find("timeout") == nullptr) s.workload->timeout = 120_s;
  if (root.node().find("settle") == nullptr) s.settle = 5_s;  // Final commands extend it.
}

}  // namespace seedbed::detail
