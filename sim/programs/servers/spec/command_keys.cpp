// The keys that the workloads `commands` and `http` have in common.
#include <fmt/format.h>

#include "sim/programs/servers/spec/test_folder.h"
#include "sim/scenario/forms/cursor.h"

namespace seedbed::servers {

void settle_commands(const Cursor& workload, WorkloadConfig& config) {
  const auto has = [&](std::string_view key) { return workload.node().find(key) != nullptr; };
  for (const std::string_view key : {"rate", "arrivals", "hot_client_factor", "servers"}) {
    if (has(key)) workload.nearest(key).key_error("does not apply to test commands");
  }
  if (config.suite_folder) {
    config.suite = std::make_shared<const TestSuite>(
        read_test_folder(workload.nearest("folder"), config.suite_folder.words()[0],
                         config.kind == &kCommandsWorkload));
  }
  if (has("folder") && has("command")) {
    workload.nearest("command").key_error("`command` and `folder` are mutually exclusive");
  } else if (!has("folder") && !has("command") && !has("service") &&
             config.kind == &kCommandsWorkload) {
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

}  // namespace seedbed::servers
