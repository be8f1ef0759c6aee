// Counts the descriptors and threads of a program, which notices none of this.
#include "sim/programs/tracer/usage.h"

#include <filesystem>
#include <set>
#include <string>

#include "sim/programs/tracer/kernel/kernel.h"
#include "sim/programs/tracer/net/socket.h"

namespace seedbed::tracer {

Usage Kernel::usage() const {
  Usage usage;
  std::set<int> counted;
  for (const auto& [unused, task] : tasks_) {
    const TracedProcess& process = task->process;
    if (task->has_left || process.job) continue;
    ++usage.threads;
    if (!counted.insert(process.number).second) continue;
    // The tracer has not seen every descriptor, but it has seen every socket.
    const std::string folder = "/proc/" + std::to_string(task->id()) + "/fd";
    std::error_code gone;
    for (const auto& entry : std::filesystem::directory_iterator(folder, gone)) {
      const auto file = process.files.find(std::stoi(entry.path().filename()));
      const Socket* const socket =
          file == process.files.end() ? nullptr : file->second->socket.get();
      const bool has_peer = socket != nullptr && socket->peer.port != 0;
      ++(has_peer ? usage.sockets[socket->peer.address] : usage.other_descriptors);
    }
  }
  return usage;
}

}  // namespace seedbed::tracer
