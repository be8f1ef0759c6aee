// Runs commands of a user on the machines of a world. That changes the world, which must therefore
// be discarded afterwards. Meanwhile no fault begins or ends, and the other clients are paused.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>

#include "sim/programs/tracer/real_node.h"
#include "sim/world/world.h"

namespace seedbed::nodes {

/// Returns the machine of a server or a client, or null if it has none.
const tracer::RealNode* machine_of(const World& world, NodeId node);

class Inspection {
 public:
  static constexpr Duration kTimeout = 60_s;
  struct Outcome {
    std::optional<int> status;  // That of waitpid. There is none if the command has not ended.
    Duration took;
    bool was_alone = false;  // The node's program was not running, so there was no network.
  };
  /// Receives the output after each event, even if that is empty. It may throw.
  using Sink = std::function<void(std::string_view)>;

  /// The node must have started a program at some time.
  Inspection(World& world, NodeId node);

  /// Runs a line of the shell, in the environment of the node's program.
  Outcome run(const std::string& line, const Sink& sink);

 private:
  tracer::RealNode& machine() const;
  std::vector<std::string> words_of(const std::string& line) const;
  Outcome run_beside_program(const std::string& line, const Sink& sink);
  Outcome run_alone(const std::string& line, const Sink& sink);
  void finish_instant();

  World& world_;
  NodeId node_;
  bool is_alone_;
  std::uint64_t commands_ = 0;
};

}  // namespace seedbed::nodes
