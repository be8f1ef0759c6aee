// The state and the findings of sim/programs/servers/checks/leaks.h.
#pragma once

#include <compare>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "sim/base/time.h"

namespace seedbed::servers {

/// Something that the instances of a service hold.
struct Resource {
  /// If several leak, the first one is the likely cause of the others.
  enum class Kind : std::uint8_t { kTransaction, kSocket, kDescriptor, kThread };
  Kind kind = Kind::kSocket;
  std::string service;
  std::string peer = {};  // The other end of a transaction or a socket.

  auto operator<=>(const Resource&) const = default;
};
using ResourceLevels = std::map<Resource, std::int64_t>;

struct Leak {
  Resource resource;
  Time at;
  std::string route;
  std::int64_t before = 0, after = 0, failures = 0;
  bool grows_at_rest = false;  // The faults may then not be the cause.
};

struct LeakRecord {
  /// The fault that is being repeated.
  struct Series {
    std::size_t fault = 0;  // Its index in Traffic::faults.
    int batch = 0;
    Time began_at = {};  // Of the batch, like the next two.
    std::uint64_t earlier_strikes = 0;
    ResourceLevels before = {};
    ResourceLevels initial = {};
    ResourceLevels suspects = {};  // The lowest level of each since the end of the batch.
    std::uint64_t starts = 0;      // Of all servers.
    std::optional<Time> rests_since = {};
    Time counts_at = {};
    bool has_suspicion = false;  // It is then the last of `suspicions`.
  };
  std::optional<Series> series;
  std::size_t next_fault = 0;  // The earlier ones of Traffic::faults have been dealt with.
  bool has_examined = false;
  std::vector<Leak> leaks;
  std::vector<Leak> suspicions;  // Their series has not come to its end.
};

/// Tells a server to write what it holds to its record.
struct CountUsage {};

}  // namespace seedbed::servers
