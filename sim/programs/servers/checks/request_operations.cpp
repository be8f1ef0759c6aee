#include "sim/programs/servers/checks/request_operations.h"

#include <algorithm>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <tuple>
#include <utility>

#include "sim/base/url.h"
#include "sim/programs/servers/checks/standbys.h"
#include "sim/programs/servers/conversation/guesses.h"
#include "sim/programs/servers/node/server_journal.h"
#include "sim/programs/servers/spec/application.h"
#include "sim/programs/servers/spec/commands.h"
#include "sim/programs/servers/spec/http_workload.h"
#include "sim/programs/servers/traffic/round_report.h"
#include "sim/run/evaluation/recovery.h"
#include "sim/run/figures/figures.h"

namespace seedbed::servers {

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

/// The connections of one caller to one port of a service.
struct Destination {
  std::vector<std::string_view> routes;  // One for each request.
  std::set<std::pair<Time, NodeId>> opens;
  std::optional<Duration> fastest_handshake;  // It is empty if no connection was accepted.
  std::size_t failures = 0, failovers = 0;
  bool has_left_setup = false;  // The routes of the set-up, such as a login, are then dropped.
};

/// Whether the caller went on to another instance. Most clients do so at once, but curl does so
/// about 200 ms after its first attempt, even if that was refused sooner.
bool fails_over(const traffic::Connect& c, const Destination& to) {
  const auto opens_another = [&](Time from, Duration within) {
    if (from == Time::never()) return false;
    return std::any_of(to.opens.lower_bound({from, kNobody}),
                       to.opens.lower_bound({from + within, kNobody}),
                       [&](const auto& open) { return open.second != c.callee; });
  };
  return !c.is_accepted &&
         (opens_another(c.ended_at, 100_us) || opens_another(c.sent_at + 198_ms, 4_ms));
}

/// A request that had to wait for its connection, as at a paused server, began with that wait.
Time start_of_request(const traffic::Exchange& e, const traffic::Connect& c, Duration usual) {
  constexpr Duration kNoticeable = 100_ms;
  const bool has_waited =
      c.ended_at - c.sent_at > usual + kNoticeable && e.sent_at - c.ended_at < kNoticeable;
  return has_waited ? c.sent_at : e.sent_at;
}

/// A caller that closes at once may want no reply, or may have closed only its sending half.
bool has_given_up(const traffic::Exchange& e, const traffic::Connect& c) {
  constexpr Duration kShortestWait = 100_ms;
  return c.closed_at < e.answered_at && c.closed_at >= e.sent_at + kShortestWait;
}

bool has_good_reply(const traffic::Exchange& e) { return e.received_at && !e.is_server_error(); }

/// How a check looks at an exchange.
struct View {
  bool (*is_served)(const traffic::Exchange&) = has_good_reply;
  bool ends_at_close = false;  // Otherwise a request without a reply never ends.
};

/// A connection that was never established shows no route. Such attempts take turns through the
/// requests that their caller has sent to that service, so each route gets its share of them. If
/// nothing on a port is decoded, each connection to it stands for one request.
std::vector<Operation> observed_requests(const Run& run, View view) {
  std::map<std::tuple<NodeId, std::string, std::uint16_t>, Destination> destinations;
  const auto destination_of = [&](const auto& sent) -> Destination& {
    return destinations[{sent.caller, service_at(run, sent.callee), sent.port}];
  };
  const auto traffic = server_journal(run.world()).shared_traffic;  // The run keeps it alive.
  for (const auto& [id, c] : traffic->connects) {
    Destination& to = destination_of(c);
    to.opens.emplace(c.sent_at, c.callee);
    if (!c.is_accepted) continue;
    const Duration handshake = c.ended_at - c.sent_at;
    to.fastest_handshake = std::min(handshake, to.fastest_handshake.value_or(handshake));
  }
  std::vector<Operation> requests;
  std::set<std::uint64_t> used;
  const Time set_up = server_journal(run.world()).phases.faults_began_at;
  for (const traffic::Exchange& e : traffic->exchanges()) {
    Destination& to = destination_of(e);
    if (e.sent_at >= set_up && !std::exchange(to.has_left_setup, true)) to.routes.clear();
    to.routes.push_back(e.route);
    const auto connect = traffic->connects.find(e.connection);
    const bool is_first = used.insert(e.connection).second && connect != traffic->connects.end() &&
                          connect->second.is_accepted && to.fastest_handshake;
    const Time from =
        is_first ? start_of_request(e, connect->second, *to.fastest_handshake) : e.sent_at;
    const Time closed_at = view.ends_at_close && connect != traffic->connects.end()
                               ? std::max(connect->second.closed_at, e.sent_at)
                               : Time::never();
    requests.push_back(request_operation(e.caller, e.callee, e.route, from,
                                         e.received_at.value_or(closed_at), view.is_served(e)));
    if (connect != traffic->connects.end() && has_given_up(e, connect->second)) {
      requests.back().returned_at = connect->second.closed_at;
      requests.back().completion = Completion::kInfo;
    }
  }
  for (const auto& [id, c] : traffic->connects) {
    Destination& to = destination_of(c);
    if (!to.fastest_handshake || (c.is_accepted && !to.routes.empty())) continue;
    const bool is_failover = fails_over(c, to);
    const std::string_view route =
        to.routes.empty()
            ? "connection"
            : to.routes[(is_failover ? to.failovers++ : to.failures++) % to.routes.size()];
    requests.push_back(
        request_operation(c.caller, c.callee, route, c.sent_at, c.ended_at, c.is_accepted));
    requests.back().failed_over = is_failover;
    requests.back().refused = !c.is_accepted;
  }
  std::ranges::stable_sort(requests, {}, &Operation::invoked_at);
  return requests;
}

/// Services may refuse requests while they start, so those failures are omitted.
std::vector<Operation> requests_after_setup(const Run& run, View view = {}) {
  std::vector<Operation> requests = observed_requests(run, view);
  const Time set_up = server_journal(run.world()).phases.faults_began_at;
  std::erase_if(requests, [&](const Operation& op) {
    return op.server.value > run.world().servers() ||
           (op.invoked_at < set_up && !metrics::succeeded(op));
  });
  return requests;
}

bool is_of_command(const Run& run, const Operation& op) {
  return op.client.value > run.world().servers();
}

/// Returns the requests between services that show whether an instance serves, such as one behind a
/// proxy. Outside HTTP, a request without a reply may be one that blocks, as BLPOP does.
std::vector<Operation> requests_to_backends(const Run& run) {
  const auto is_served = [](const traffic::Exchange& e) {
    return e.is_http() ? has_good_reply(e) : !e.is_server_error();
  };
  std::vector<Operation> requests = requests_after_setup(run, {is_served, /*ends_at_close=*/true});
  std::erase_if(requests, [&](const Operation& op) {
    return is_of_command(run, op) || service_at(run, op.client) == service_at(run, op.server);
  });
  const Time first_fault = time_of_first_fault(run);
  if (sends_rounds(run.scenario())) {  // Test commands may expect a 4xx, but rounds do not.
    const std::set<RouteOfServer> turned_away = routes_that_turned_away(run);
    const Time faults_end = end_of_faults(run);
    for (Operation& op : requests) {
      if (op.invoked_at >= faults_end && turned_away.contains({op.server, op.function}))
        op.completion = Completion::kInfo;
    }
  }
  // The route of a failed connection is a guess, so any later success of its server settles it.
  std::map<NodeId, Time> last_success;
  for (const Operation& op : requests) {
    if (metrics::succeeded(op)) last_success[op.server] = op.invoked_at;
  }
  std::erase_if(requests, [&](const Operation& op) {
    return op.refused && op.invoked_at >= first_fault && op.invoked_at < last_success[op.server];
  });
  keep_requests_of_every_instance(run, requests);
  for (Operation& op : requests) op.failed_over = false;  // None of these servers is a standby.
  return requests;
}

/// Whether the route is no URL, or is one whose host is a name of this server.
bool is_host_of(const Run& run, std::string_view route, NodeId server) {
  const UrlParts url = split_url(route, ":/");
  if (url.scheme.empty()) return true;
  const std::string_view host = url.authority;
  if (host == service_at(run, server) || host == run.world().names()(server)) return true;
  const auto& application = run.scenario().application;
  const ServiceSpec* const service =
      application && server.value <= run.world().servers() ? application->of(server) : nullptr;
  return service != nullptr && std::ranges::count(service->aliases, host) > 0;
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
      observed_requests(run, {[](const traffic::Exchange& e) { return e.is_served(); }});
  const Time from = clients_start(run.scenario()), until = Time{} + run.scenario().duration;
  // A service that is still starting refuses connections, and its callers wait for it.
  const auto first = std::ranges::find_if(requests, [&](const Operation& op) {
    return metrics::succeeded(op) && traffic::matches_route(route, op.function);
  });
  const Time set_up = server_journal(run.world()).phases.faults_began_at;
  const Time started = first == requests.end() ? from : std::min(first->invoked_at, set_up);
  std::erase_if(requests, [&](const Operation& op) {
    return op.failed_over || op.invoked_at < std::max(from, started) || op.invoked_at >= until ||
           !traffic::matches_route(route, op.function) || !is_host_of(run, route, op.server);
  });
  return requests;
}

std::vector<Operation> requests_to_servers(const Run& run) {
  std::vector<Operation> requests = requests_after_setup(run);
  std::erase_if(requests, std::mem_fn(&Operation::failed_over));
  return requests;
}

std::vector<Operation> requests_of_commands(const Run& run) {
  std::vector<Operation> requests = requests_to_servers(run);
  std::erase_if(requests, [&](const Operation& op) { return !is_of_command(run, op); });
  return requests;
}

std::vector<Operation> requests_for_recovery(const Run& run, bool needs_one_server) {
  std::vector<Operation> requests = requests_after_setup(run);
  std::erase_if(requests, [&](const Operation& op) { return !is_of_command(run, op); });
  // The drivers may never call what the final commands of an earlier audit have called.
  const Time resumed = server_journal(run.world()).phases.resumed_at;
  for (const Operation& command : run.world().history().operations()) {
    if (command.invoked_at >= resumed) break;
    if (command.function != "eventually" && command.function != "finally") continue;
    requests.erase(
        std::ranges::lower_bound(requests, command.invoked_at, {}, &Operation::invoked_at),
        std::ranges::lower_bound(requests, command.returned_at, {}, &Operation::invoked_at));
  }
  if (needs_one_server) return requests;
  const std::set<NodeId> must_listen = servers_that_must_listen(run);
  for (Operation& op : requests) op.failed_over &= !must_listen.contains(op.server);
  std::ranges::copy(requests_to_backends(run), std::back_inserter(requests));
  std::ranges::stable_sort(requests, {}, &Operation::invoked_at);
  return requests;
}

void add_rounds(const Run& run, bool needs_one_server, verdict::Evidence& evidence) {
  const TestSuite& suite = *run.scenario().workload->suite;
  const bool must_all_listen = run.scenario().promise.serving == PromisedServers::kAll;
  const auto traffic = server_journal(run.world()).shared_traffic;
  std::map<NodeId, std::int64_t> balance;  // Its successes less its failures, after the faults.
  const std::set<NodeId> must_listen = servers_that_must_listen(run);
  std::map<std::size_t, std::set<NodeId>> active_at_first;
  for (const traffic::Attempt& a : traffic->attempts) {
    const bool is_accepted = a.is_accepted;
    std::set<NodeId>& active = active_at_first[a.request];
    if (is_accepted && a.ended_at < evidence.faults.first.value_or(Time::never()))
      active.insert(a.server);
    const bool may_be_standby =
        !must_all_listen && conversation::guess_standby({active.contains(a.server), active.size(),
                                                         must_listen.contains(a.server)});
    if (a.status == kFailedOver && is_stated_standby(run, a.server).value_or(may_be_standby))
      continue;
    evidence.requests.push_back(request_operation({run.world().servers() + 1}, a.server,
                                                  suite.round[a.request].route, a.began_at,
                                                  a.ended_at, is_accepted));
    evidence.requests.back().id = a.round;
    if (a.began_at >= evidence.faults.end) balance[a.server] += is_accepted ? 1 : -1;
  }
  if (!needs_one_server && !evidence.requests.empty())
    std::ranges::copy(requests_to_backends(run), std::back_inserter(evidence.requests));
  std::ranges::stable_sort(evidence.requests, {}, &Operation::invoked_at);
  // A request between services is attributed to the latest round.
  for (OperationId round = traffic->attempts.empty() ? 0 : traffic->attempts.front().round;
       Operation& op : evidence.requests) {
    if (is_of_command(run, op)) round = op.id;
    op.id = round;
  }
  for (const TestSuite::Request& request : suite.round) {
    const auto best =
        std::ranges::max_element(request.servers, {}, [&](NodeId n) { return balance[n]; });
    for (const NodeId n : request.servers) {
      evidence.servers.at(n.value - 1).is_addressed = true;
      evidence.servers.at(n.value - 1).is_redundant =
          is_stated_standby(run, n).value_or(needs_one_server) && n != *best && balance[*best] > 0;
    }
  }
}

}  // namespace seedbed::servers
