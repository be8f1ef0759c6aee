// Drives real programs on one machine without a world: syncs complete at once, and time jumps to
// the next wake-up.
#pragma once

#include <gtest/gtest.h>

#include <algorithm>
#include <cstdlib>
#include <string>
#include <vector>

#include "sim/programs/tracer/environment.h"
#include "sim/programs/tracer/real_node.h"
#include "tests/support/paths.h"
#include "tests/support/programs.h"
#include "tests/support/temporary_folder.h"

namespace seedbed::testing {

/// Compiles probes/NAME.c into the folder, and returns the program.
inline std::string compile_probe(const std::string& name, const TemporaryFolder& folder) {
  const std::string source = source_dir() + "/tests/tracer/probes/" + name + ".c";
  const std::string command = "cc -O1 -pthread -o '" + folder / name + "' '" + source + "'";
  EXPECT_EQ(std::system(command.c_str()), 0);
  return folder / name;
}

class NodeDriver {
 public:
  using Lines = std::vector<std::string>;

  explicit NodeDriver(tracer::MachineOptions machine = {})
      : node(with_probes(std::move(machine))) {}

  /// Starts a program and returns its output once it waits for nothing but input.
  Lines run(std::vector<std::string> command) {
    options.command = std::move(command);
    node.start(options, now);
    return settle();
  }
  Lines shell(const std::string& script) { return run({"sh", "-c", script}); }
  Lines python(const std::string& code) { return run({"python3", "-S", "-u", "-c", code}); }
  /// Runs probes/NAME.py, whose first argument names one of its functions.
  Lines probe(const std::string& name, std::vector<std::string> arguments) {
    arguments.insert(arguments.begin(), {"python3", "-S", "-u", "/scenario/" + name + ".py"});
    return run(std::move(arguments));
  }

  Lines settle() {
    for (;; node.run(now)) {
      const auto syncs = node.take_syncs();
      for (const auto& sync : syncs) node.persist(sync.number), node.synced(sync.number);
      if (!syncs.empty()) continue;
      if (node.program_wakes() == os::kNever) return node.take_lines();
      now.time = now.clocks.wall = now.clocks.monotonic = std::max(now.time + 1, node.wakes());
    }
  }
  void lose_power(std::uint64_t bits = 0, bool torn = false) {
    node.lose_power(now.time, bits, torn);
  }

  tracer::RealNode node;
  tracer::RealNode::Moment now;
  tracer::ProgramOptions options = {.command = {}, .environment = tracer::environment()};

 private:
  static tracer::MachineOptions with_probes(tracer::MachineOptions machine) {
    machine.scenario = source_dir() + "/tests/tracer/probes";
    return machine;
  }
};

}  // namespace seedbed::testing
