// How faults reach the process that supervises a real program on a networked machine.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "sim/base/command_line.h"
#include "sim/base/ids.h"
#include "sim/base/time.h"

namespace seedbed {
class World;
}

namespace seedbed::servers {

/// Sends the stop signal, and SIGKILL after `grace`. A Relaunch takes effect once the server has
/// exited. A `grace` of zero leaves the time to the server's settings.
struct StopGracefully {
  Duration grace;
};

/// Changes what the server runs from its next start on.
struct Upgrade {
  CommandLine command;
  TextMap env;
  bool is_next_version = false;  // The command is that of `with.upgrade`.
};

/// The node's connections with these peers fail as if they had received a reset.
struct ResetConnections {
  std::vector<NodeId> peers;
};

/// The segments of the node's present connections with these peers vanish.
struct DropConnections {
  std::vector<NodeId> peers;
  std::uint64_t fault = 0;
};

/// From now on, a segment of the connections that this fault has dropped causes a reset.
struct EndOfDrop {
  std::uint64_t fault = 0;
};

/// The thread that waits at a point, or else the next one that reaches one, is held there.
struct StallThread {};
/// It ends the oldest stall.
struct EndOfStall {};

/// Runs one of the scenario's actions beside the server.
struct RunAction {
  std::string name;
};

/// Damages a file on the disk of a server that is not running. It cuts `bytes` from its end, and
/// then flips `bits`.
struct DamageFile {
  std::string path;
  std::uint64_t bytes = 0, bits = 0;
  std::uint64_t seed = 0;
};

class Supervisor {
 public:
  /// Whether an established TCP connection leads to that node.
  virtual bool is_connected_to(NodeId peer) const = 0;
  /// Whether the server runs and is not stopping, and has either passed its health check or,
  /// without one, been running for `margin`. A job that has completed is available, too.
  virtual bool is_available(Time /*now*/, Duration /*margin*/) const { return false; }
  /// Returns the sorted paths of the disk's files that match a shell pattern and are not empty.
  virtual std::vector<std::string> find_files(const World& /*world*/, NodeId /*self*/,
                                              const std::string& /*pattern*/) const {
    return {};
  }

 protected:
  Supervisor() = default;
  Supervisor(const Supervisor&) = default;
  Supervisor& operator=(const Supervisor&) = default;
  ~Supervisor() = default;
};

/// How long a server without a health check gets to start after a fault.
inline constexpr Duration kTimeToStart = 1_s;

/// Calls Supervisor::is_available. A server whose machine is down or paused is not available.
bool is_available(const World& world, NodeId server, Duration margin = kTimeToStart);

}  // namespace seedbed::servers
