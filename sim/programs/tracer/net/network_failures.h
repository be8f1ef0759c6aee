// What the programs of a machine have tried to reach in vain.
#pragma once

#include <cstdint>
#include <set>
#include <string>

namespace seedbed::tracer {

struct NetworkFailures {
  std::set<std::string> names;         // They have no address.
  std::set<std::uint32_t> handshakes;  // The addresses of the stubs with which TLS has failed.
};

}  // namespace seedbed::tracer
