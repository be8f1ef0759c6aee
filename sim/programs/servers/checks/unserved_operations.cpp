#include "sim/programs/servers/checks/unserved_operations.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>

#include "sim/base/text.h"
#include "sim/programs/servers/checks/request_operations.h"
#include "sim/programs/servers/node/server_journal.h"
#include "sim/programs/servers/spec/application.h"
#include "sim/programs/servers/spec/commands.h"
#include "sim/programs/verdict/program_rules.h"
#include "sim/run/evaluation/disturbances.h"
#include "sim/run/evaluation/recovery.h"
#include "sim/verdict/findings.h"
#include "sim/workload/metrics/outcome.h"

namespace seedbed::servers {

namespace {

/// All concurrent operations but one may lose a conflict, and they end within a shorter time.
constexpr Duration kShortestOutage = 1_s;

/// Returns the finished operations of each service, in the order in which they began.
std::map<std::string, std::vector<Operation>> operations_by_service(const Run& run) {
  const Scenario& s = run.scenario();
  const bool has_adapters = !runs_commands(s.workload);
  std::map<std::string, std::vector<Operation>> all;
  for (Operation& op :
       has_adapters ? run.world().history().operations() : requests_of_commands(run)) {
    if (op.returned_at == Time::never() || !op.server) continue;
    // The traffic tells what became of a request that got a connection.
    if (!has_adapters && !op.refused) op.completion = Completion::kOk;
    op.refused &= has_adapters;
    all[s.application ? service_at(run, op.server) : "the cluster"].push_back(op);
  }
  return all;
}

/// Removes the failures of a server that may be starting or a standby. It is neither after it has
/// served that kind of operation if it is alone, or else between two such successes without a
/// fault.
void omit_idle_servers(const Run& run, const verdict::Disturbances& record,
                       std::vector<Operation>& operations) {
  std::map<std::pair<NodeId, std::string_view>, std::vector<Time>> successes;
  for (const Operation& op : operations) {
    if (metrics::is_served(op)) successes[{op.server, op.function}].push_back(op.invoked_at);
  }
  const Scenario& s = run.scenario();
  std::erase_if(operations, [&](const Operation& op) {
    if (metrics::is_served(op)) return false;
    const std::vector<Time>& served = successes[{op.server, op.function}];
    const auto next = std::ranges::upper_bound(served, op.invoked_at);
    if (next == served.begin()) return true;
    if ((s.application ? s.application->of(op.server)->count : s.servers()) == 1) return false;
    return next == served.end() || record.any([&](const verdict::Disturbance& fault) {
      return fault.counts() && fault.from <= *next && *std::prev(next) <= fault.from;
    });
  });
}

/// Returns the first outage that no fault explains, or else the operations without a response that
/// no disturbance explains. It returns none if they are too few.
verdict::Operations unexplained_among(const std::vector<Operation>& operations,
                                      const verdict::Disturbances& record, Duration recovery) {
  // A lost message may cause an election, for which the service has its recovery time.
  const Duration tolerated =
      std::max(kShortestOutage, record.has_background_loss() ? recovery : 0_s);
  verdict::Operations outage, unanswered;
  for (const Operation& op : operations) {
    const verdict::Failure failure = {op.invoked_at, op.returned_at, false, op.server};
    if (metrics::is_served(op) || record.faults_explain(failure, recovery)) {
      outage.clear();
      continue;
    }
    outage.push_back(&op);
    if (outage.size() >= verdict::kFew && op.invoked_at - outage.front()->invoked_at > tolerated)
      return outage;
    if (!op.refused && !record.explain(failure, recovery)) unanswered.push_back(&op);
  }
  return unanswered.size() >= verdict::kFew ? unanswered : verdict::Operations{};
}

}  // namespace

std::vector<Violation> unserved_operations(const Run& run) {
  const auto has_exits = [](const ServerRecord& server) { return !server.exits.empty(); };
  const Scenario& s = run.scenario();
  // A swarm may choose hardware that is too slow for the load, and `running` decides about exits.
  if (!s.workload || detail::has_drawn_faults(s) ||
      std::ranges::any_of(server_journal(run.world()).servers, has_exits))
    return {};
  const verdict::Disturbances record = detail::disturbances_of(run);
  std::vector<Violation> violations;
  for (auto& [service, operations] : operations_by_service(run)) {
    omit_idle_servers(run, record, operations);
    const verdict::Operations failed =
        unexplained_among(operations, record, recovery_time(run).value_or(Duration{}));
    if (failed.empty()) continue;
    const std::string shape =
        fmt::format("{} leaves operations unserved, and no fault explains that", service);
    const std::string message = fmt::format(
        "{}: from {} to {}, {} of them were refused or got no response", shape,
        to_text(failed.front()->invoked_at), to_text(failed.back()->returned_at), failed.size());
    for (const Operation* op : failed) {
      violations.push_back({.check = std::string(verdict::kServerErrors),
                            .at = op->returned_at,
                            .event = run.world().events(),
                            .nodes = {op->server},
                            .message = message,
                            .shape = shape});
    }
  }
  return violations;
}

}  // namespace seedbed::servers
