// Writes the system calls of each real program to a file, with simulated timestamps.
//
//   SyscallLogs logs(run.scenario(), "calls");    // calls/n1.syscalls, calls/n2.syscalls, ...
//   run.observers().add(logs);
//   run.to_end();
//   logs.close();
#pragma once

#include <deque>
#include <string>
#include <string_view>
#include <vector>

#include "sim/run/scenario.h"
#include "sim/world/observer.h"
#include "tools/cli/text/output_file.h"

namespace seedbed::cli {

/// Returns a path in `folder` for each server and each adapter, in the order of their nodes.
std::vector<std::string> node_files(const Scenario& scenario, const std::string& folder,
                                    std::string_view extension);
/// Throws BadInput for a model. `instead` completes a sentence about its protocol: "whose ...".
void require_programs(const Scenario& scenario, std::string_view what, std::string_view instead);

class SyscallLogs : public Observer {
 public:
  static constexpr std::string_view kExtension = ".syscalls";

  /// Creates the files in a folder that exists. Throws as fail_to_write does.
  SyscallLogs(const Scenario& scenario, const std::string& folder);

  bool wants_syscalls() const override { return true; }
  void on_syscall(NodeId node, Time now, std::string_view line) override;

  /// Throws LostResult if anything could not be written.
  void close();

 private:
  std::deque<OutputFile> files_;
};

}  // namespace seedbed::cli
