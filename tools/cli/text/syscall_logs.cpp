#include "tools/cli/text/syscall_logs.h"

#include <fmt/format.h>

#include <filesystem>

#include "sim/base/text.h"
#include "sim/host/errors.h"
#include "sim/run/runtime.h"

namespace seedbed::cli {

std::vector<std::string> node_files(const Scenario& scenario, const std::string& folder,
                                    std::string_view extension) {
  const NodeNames names = scenario.node_names();
  const std::uint32_t nodes =
      std::max(scenario.servers(), detail::runtime_of(scenario).program_nodes(scenario));
  std::vector<std::string> paths;
  for (NodeId n{1}; n.value <= nodes; ++n.value) {
    paths.push_back((std::filesystem::path(folder) / names(n).append(extension)).string());
  }
  return paths;
}

void require_programs(const Scenario& scenario, std::string_view what, std::string_view instead) {
  if (scenario.protocol->real_programs) return;
  throw host::BadInput(fmt::format("{}: expected real programs, got the protocol {}, whose {}",
                                   what, scenario.protocol->name, instead));
}

SyscallLogs::SyscallLogs(const Scenario& scenario, const std::string& folder) {
  // A limit may kill this process, and the last calls then show where the program was.
  for (const std::string& path : node_files(scenario, folder, kExtension)) {
    files_.emplace_back(path, OutputFile::Flush::kEachLine);
  }
}

void SyscallLogs::on_syscall(NodeId node, Time now, std::string_view line) {
  if (node.value > files_.size()) return;
  files_[node.value - 1].write(fmt::format("{} {}\n", to_text(now), line));
}

void SyscallLogs::close() {
  for (OutputFile& file : files_) file.close();
}

}  // namespace seedbed::cli
