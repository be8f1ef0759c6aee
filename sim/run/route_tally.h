// The requests that real programs have sent each other, as a result counts them.
#pragma once

#include <cstdint>
#include <map>
#include <string>

#include "sim/base/time.h"

namespace seedbed::detail {

struct RouteTally {
  std::string service, protocol, route;
  std::uint64_t count = 0, served = 0;
  std::map<std::string, std::uint64_t> statuses = {};  // They include "no reply".
  Duration p50 = {}, p99 = {};                         // Of those that were served.
};

/// What a service has exchanged on one port without being decoded.
struct UndecodedTraffic {
  std::string service;
  std::uint16_t port = 0;
  std::string reason;  // Such as "TLS".
  std::uint64_t bytes = 0;
};

}  // namespace seedbed::detail
