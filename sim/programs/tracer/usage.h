// What the processes of a program hold at one moment. Its jobs, such as a health check, are
// omitted.
#pragma once

#include <cstdint>
#include <map>

namespace seedbed::tracer {

struct Usage {
  std::map<std::uint32_t, std::int64_t> sockets;  // Those with a peer, by its IP address.
  std::int64_t other_descriptors = 0;
  std::int64_t threads = 0;
};

}  // namespace seedbed::tracer
