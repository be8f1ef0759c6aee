// The workload `http`: requests with fresh identifiers, and a check that these reach a stub. They
// become test commands that run the program of tools/http.
#pragma once

#include "sim/programs/servers/spec/commands.h"
#include "sim/programs/servers/traffic/round_report.h"
#include "sim/run/scenario.h"

namespace seedbed::servers {

extern const Workload kHttpWorkload;
/// In a history, the function of a request of `verify`.
inline constexpr std::string_view kVerifyFunction = "verify";
/// Adds its commands to the workload's suite, once the services are known.
void settle_http_workload(const Cursor& workload, Scenario& scenario, TestSuite& suite);

/// The pattern is written as for a fault on a request.
bool has_route(const TestSuite::Request& request, std::string_view pattern);

/// Two requests of a round, by their indexes.
struct RequestPair {
  std::size_t first = 0, second = 0;
  PairIdentifiers identifiers = PairIdentifiers::kSeparate;
  bool lacks_promise = false;  // With one, they would also be sent with one identifier.
};
/// Returns the ways in which the requests of these routes may overlap.
std::vector<RequestPair> pairs_of_requests(const TestSuite& suite, std::string_view first,
                                           std::string_view second);

/// Returns a duration as an argument of that program, rounded up.
std::string in_milliseconds(Duration length);

inline bool sends_rounds(const Scenario& scenario) {
  return scenario.workload && scenario.workload->kind == &kHttpWorkload;
}

}  // namespace seedbed::servers
