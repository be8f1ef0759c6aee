// What a call reads or changes: tables, keys, or the routes of another service.
#pragma once

#include <set>
#include <string>

#include "sim/programs/servers/traffic/traffic.h"

namespace seedbed::traffic {

struct Access {
  /// A script or a stored procedure has this name, because it may touch anything of its server.
  static constexpr const char* kAnything = "";

  std::set<std::string> names;  // They contain no identifiers. There is none for a BEGIN or a PING.
  bool writes = false;

  /// Both must be calls to the same service.
  bool overlaps(const Access& other) const;
};

Access access_of(const Exchange& call);
/// Returns the words of its request that have a digit.
std::set<std::string_view> identifiers_of(const Exchange& e);

/// Whether a test has sent it to the application, rather than to a database.
inline bool is_test_request(const Exchange& e, NodeId tester) {
  return e.caller == tester && (e.is_http() || e.protocol == Http2Decoder::kGrpc);
}

}  // namespace seedbed::traffic
