#include "sim/servers/checks/request_operations.h"

#include <algorithm>
#include <map>
#include <set>
#include <tuple>

#include "sim/run/figures.h"
#include "sim/servers/node/server_journal.h"
#include "sim/servers/spec/application.h"
#include "sim/servers/spec/commands.h"
#include "sim/servers/traffic/round_report.h"

namespace seedbed::detail {

namespace {

Operation request_operation(NodeId caller, NodeId callee, std::string_view route, Time from,
                            Time until, bool is_served) {
  Operation op;
  op.client = caller, op.server = callee;
  op.function = op.asked = route;
  op.invoked_at = from, op.returned_at = until;
  op.completion = is_served ? Completion::kOk : Completion::kInfo;
  return op;
}

/// A connection that was never established shows no route. Such attempts take turns through the
/// requests that their caller has sent to that service, so each route gets its share of them. If
/// nothing on a port is decoded, each connection to it stands for one request.
std::vector<Operation> observed_requests(const Run& run,
                                         bool (*is_served)(const traffic::Exchange&)) {
  struct Destination {
    std::vector<std::string_view> routes;
    std::set<std::pair<Time, NodeId>> opens;
    std::size_t failures = 0, failovers = 0;
    bool has_accepted = false;
  };
  std::map<std::tuple<NodeId, std::string, std::uint16_t>, Destination> destinations;
  const auto destination_of = [&](const auto& sent) -> Destination& {
    return destinations[{sent.caller, service_at(run, sent.callee), sent.port}];
  };
  const auto traffic = server_journal(run.world()).shared_traffic;  // The run keeps it alive.
  std::vector<Operation> requests;
  for (const traffic::Exchange& e : traffic->exchanges()) {
    destination_of(e).routes.push_back(e.route);
    requests.push_back(request_operation(e.caller, e.callee, e.route, e.sent_at,
                                         e.received_at.value_or(Time::never()), is_served(e)));
  }
  for (const auto& [id, connect] : traffic->connects) {
    destination_of(connect).opens.emplace(connect.sent_at, connect.callee);
    destination_of(connect).has_accepted |= connect.is_accepted;
  }
  for (const auto& [id, c] : traffic->connects) {
    Destination& to = destination_of(c);
    if (!to.has_accepted || (c.is_accepted && !to.routes.empty())) continue;
    const auto next = to.opens.lower_bound({c.ended_at, kNobody});
    const bool fails_over = !c.is_accepted && next != to.opens.end() &&
                            next->first - c.ended_at < 100_us && next->second != c.callee;
    const std::string_view route =
        to.routes.empty()
            ? "connection"
            : to.routes[(fails_over ? to.failovers++ : to.failures++) % to.routes.size()];
    requests.push_back(
        request_operation(c.caller, c.callee, route, c.sent_at, c.ended_at, c.is_accepted));
    requests.back().failed_over = fails_over;
  }
  std::ranges::stable_sort(requests, {}, &Operation::invoked_at);
  return requests;
}

}  // namespace

std::string service_at(const Run& run, NodeId node) {
  const auto& application = run.scenario().application;
  const ServiceSpec* const service =
      application && node.value <= run.world().servers() ? application->of(node) : nullptr;
  return service != nullptr ? service->name : run.world().names()(node);
}

std::vector<Operation> requests_as_operations(const Run& run, std::string_view route) {
  if (route.empty()) return {};
  std::vector<Operation> requests =
      observed_requests(run, [](const traffic::Exchange& e) { return e.is_served(); });
  const Time from = clients_start(run.scenario()), until = Time{} + run.scenario().duration;
  // A service that is still starting refuses connections, and its callers wait for it.
  const auto first = std::ranges::find_if(requests, [&](const Operation& op) {
    return metrics::succeeded(op) && traffic::matches_route(route, op.function);
  });
  const Time set_up = server_journal(run.world()).phases.faults_began_at;
  const Time started = first == requests.end() ? from : std::min(first->invoked_at, set_up);
  std::erase_if(requests, [&](const Operation& op) {
    return op.failed_over || op.invoked_at < std::max(from, started) || op.invoked_at >= until ||
           !traffic::matches_route(route, op.function);
  });
  return requests;
}

std::vector<Operation> requests_of_commands(const Run& run, bool with_failovers) {
  std::vector<Operation> requests = requests_to_servers(run, with_failovers);
  std::erase_if(requests, [&](const auto& op) { return op.client.value <= run.world().servers(); });
  return requests;
}

std::vector<Operation> requests_to_servers(const Run& run, bool with_failovers) {
  std::vector<Operation> requests = observed_requests(
      run, [](const traffic::Exchange& e) { return e.received_at && !e.is_server_error(); });
  const std::uint32_t servers = run.world().servers();
  const Time set_up = server_journal(run.world()).phases.faults_began_at;
  std::erase_if(requests, [&](const Operation& op) {
    return (op.failed_over && !with_failovers) || op.server.value > servers ||
           (op.invoked_at < set_up && !metrics::succeeded(op));
  });
  return requests;
}

void add_rounds(const Run& run, bool needs_one_server, verdict::Evidence& evidence) {
  const TestSuite& suite = *run.scenario().workload->suite;
  const bool must_all_listen = run.scenario().promise.serving == PromisedServers::kAll;
  const auto traffic = server_journal(run.world()).shared_traffic;
  std::map<NodeId, std::int64_t> balance;  // Its successes less its failures, after the faults.
  std::map<std::size_t, std::set<NodeId>> active_at_first;
  for (const traffic::Attempt& a : traffic->attempts) {
    const bool is_accepted = is_accepted_status(a.status);
    std::set<NodeId>& active = active_at_first[a.request];
    if (is_accepted && a.ended_at < evidence.faults.first.value_or(Time::never()))
      active.insert(a.server);
    // If only one instance was active, the others may be standbys that do not listen.
    if (a.status == kFailedOver && !must_all_listen &&
        (active.size() < 2 || !active.contains(a.server)))
      continue;
    evidence.requests.push_back(request_operation({run.world().servers() + 1}, a.server,
                                                  suite.round[a.request].route, a.began_at,
                                                  a.ended_at, is_accepted));
    evidence.requests.back().id = a.round;
    if (a.began_at >= evidence.faults.end) balance[a.server] += is_accepted ? 1 : -1;
  }
  std::ranges::stable_sort(evidence.requests, {}, &Operation::invoked_at);
  for (const TestSuite::Request& request : suite.round) {
    const auto best =
        std::ranges::max_element(request.servers, {}, [&](NodeId n) { return balance[n]; });
    for (const NodeId n : request.servers) {
      evidence.servers.at(n.value - 1).is_addressed = true;
      evidence.servers.at(n.value - 1).is_redundant =
          needs_one_server && n != *best && balance[*best] > 0;
    }
  }
}

}  // namespace seedbed::detail
