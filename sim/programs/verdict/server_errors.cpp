// Finds the errors of services that no disturbance explains.
#include <map>

#include "sim/programs/verdict/program_rules.h"

namespace seedbed::verdict {

/// A pool may notice a broken connection only when it next uses it, however late that is. Returns
/// when each connection may have broken, the earliest last.
static std::vector<Time> broken_connections(const Evidence& evidence, NodeId node) {
  const Disturbances& record = evidence.disturbances;
  std::vector<Time> broken;
  for (const Range<Time>& open : application_of(evidence).responses.connections) {
    const auto fault = std::ranges::find_if(record.faults, [&](const Disturbance& f) {
      return open.min < f.from && f.from <= open.max && record.reaches(f, node);
    });
    if (fault != record.faults.end()) broken.push_back(fault->from);
  }
  std::ranges::sort(broken, std::greater());
  return broken;
}

Found unexplained_errors(const Case& c) {
  constexpr std::size_t kMostKinds = 5;
  const Disturbances& record = c.evidence.disturbances;
  std::map<NodeId, std::vector<Time>> unnoticed;  // One error may pass through several services.
  Finding found;
  for (const auto& [request, violation, is_deadlock] :
       application_of(c.evidence).responses.errors) {
    // A fault can change only the timing of transactions, and not the order of their locks.
    if (!is_deadlock && record.explain(request, c.promise.recovery_time)) continue;
    const NodeId node = violation.nodes.at(0);
    if (!unnoticed.contains(node)) unnoticed[node] = broken_connections(c.evidence, node);
    std::vector<Time>& broken = unnoticed[node];
    if (!is_deadlock && !broken.empty() && broken.back() <= request.ended) broken.pop_back();
    else if (std::ranges::count(found.violations, violation.shape, &Violation::shape) == 0)
      found.violations.push_back(violation);
    if (found.violations.size() == kMostKinds) break;
  }
  return found.violations.empty() ? Found{} : found;
}

Found no_undisturbed_response(const Case& c) {
  const std::vector<Failure>& all = application_of(c.evidence).responses.decoded;
  if (all.empty()) return because("no response of HTTP, gRPC, PostgreSQL or MySQL was decoded");
  for (const Failure& request : all) {
    if (!c.evidence.disturbances.explain(request, c.promise.recovery_time)) return std::nullopt;
  }
  return because("faults or an unreliable network would explain any error of this run");
}

}  // namespace seedbed::verdict
