// Counts the messages of each server, to find one that takes no part although the others serve.
#pragma once

#include <cstdint>
#include <vector>

#include "sim/world/world.h"

namespace seedbed {

/// All counts begin when the server boots, except for `has_ever_sent`.
struct ServerTraffic {
  std::uint32_t incarnation = 0;
  std::uint64_t from_clients = 0;
  std::uint64_t from_servers = 0;
  std::uint64_t sent = 0;
  bool has_ever_sent = false;
};

/// Adds the exchange of the last event, which happened on `server`, to that server's entry.
void count_traffic(const World& world, NodeId server, std::vector<ServerTraffic>& traffic);

}  // namespace seedbed
