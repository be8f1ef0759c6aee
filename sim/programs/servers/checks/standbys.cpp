#include "sim/programs/servers/checks/standbys.h"

#include <algorithm>
#include <map>

#include "sim/programs/servers/checks/request_operations.h"
#include "sim/programs/servers/conversation/guesses.h"
#include "sim/programs/servers/node/server_journal.h"
#include "sim/programs/servers/spec/http_workload.h"
#include "sim/run/evaluation/disturbances.h"
#include "sim/run/evaluation/recovery.h"
#include "sim/verdict/findings.h"

namespace seedbed::servers {

std::optional<bool> is_stated_standby(const Run& run, NodeId server) {
  if (!sends_rounds(run.scenario())) return std::nullopt;
  const auto& standbys = run.scenario().workload->suite->standbys;
  return standbys ? std::optional(std::ranges::count(*standbys, server) > 0) : std::nullopt;
}

void count_declined_calls(const Run& run, verdict::Evidence& evidence) {
  constexpr Duration kPatience = 1_s;
  const auto traffic = server_journal(run.world()).shared_traffic;
  std::map<NodeId, Time> served_at;
  std::multimap<NodeId, Time> failed_at;
  std::set<NodeId> decoded;
  const auto add = [&](NodeId callee, Time at, bool is_served) {
    if (is_served) served_at[callee] = std::max(served_at[callee], at);
    else if (at >= evidence.faults.end) failed_at.emplace(callee, at);
  };
  for (const traffic::Exchange& e : traffic->exchanges()) {
    decoded.insert(e.callee);
    if (e.answered_at || (e.is_http() && e.sent_at + kPatience < evidence.now))
      add(e.callee, e.sent_at, e.answered_at && !e.is_server_error());
  }
  for (const auto& [id, connect] : traffic->connects) {
    if (connect.ended_at != Time::never() &&
        !(connect.is_accepted && decoded.contains(connect.callee)))
      add(connect.callee, connect.sent_at, connect.is_accepted);
  }
  const std::optional<PromisedServers> serving = run.scenario().promise.serving;
  for (const auto& [n, at] : failed_at) {
    const auto served = served_at.find(n);
    const std::optional<bool> is_standby = is_stated_standby(run, n);
    if (n.value > evidence.servers.size() || run.world().names()(n) == service_at(run, n) ||
        is_standby.value_or(serving == PromisedServers::kAny) ||
        (served != served_at.end() && served->second >= at))
      continue;
    verdict::Server::Declined& declined = evidence.servers[n.value - 1].declined;
    declined = {declined.calls + 1, std::max(declined.last, at), served != served_at.end(),
                is_standby.has_value() || serving == PromisedServers::kAll};
  }
  // One that has served since the faults may fail a few calls.
  for (const auto& [n, at] : served_at) {
    if (n.value > evidence.servers.size() || at < evidence.faults.end) continue;
    if (auto& declined = evidence.servers[n.value - 1].declined; declined.calls < verdict::kFew)
      declined = {};
  }
}

Time time_of_first_fault(const Run& run) {
  return detail::disturbances_of(run).first().value_or(Time::never());
}

std::set<NodeId> servers_that_must_listen(const Run& run) {
  const ServerJournal journal = server_journal(run.world());
  const Time first_fault = time_of_first_fault(run);
  std::map<std::pair<std::string, std::uint16_t>, std::set<NodeId>> listeners;
  for (NodeId n{1}; n.value <= run.world().servers(); ++n.value) {
    for (const auto& [port, since] : journal.of(n).first_listen) {
      if (since < first_fault) listeners[{service_at(run, n), port}].insert(n);
    }
  }
  std::set<NodeId> servers;
  for (const auto& [id, connect] : journal.shared_traffic->connects) {
    if (connect.is_accepted || connect.sent_at < first_fault) continue;
    const std::set<NodeId>& instances = listeners[{service_at(run, connect.callee), connect.port}];
    if (instances.size() > 1 && instances.contains(connect.callee)) servers.insert(connect.callee);
  }
  return servers;
}

std::set<RouteOfServer> routes_that_turned_away(const Run& run) {
  const Time first_fault = time_of_first_fault(run), faults_end = end_of_faults(run);
  std::map<std::pair<std::string, std::string_view>, bool> was_accepted;
  std::map<RouteOfServer, bool> is_rejected;
  for (const traffic::Exchange& e : server_journal(run.world()).shared_traffic->exchanges()) {
    if (!e.is_http() || !e.received_at) continue;
    const bool is_4xx = e.status.starts_with('4');
    if (*e.received_at < first_fault)
      was_accepted.try_emplace({service_at(run, e.callee), e.route}, true).first->second &= !is_4xx;
    if (e.sent_at >= faults_end)
      is_rejected.try_emplace({e.callee, e.route}, true).first->second &= is_4xx;
  }
  std::set<RouteOfServer> routes;
  for (const auto& [route, rejects_all] : is_rejected) {
    const std::string service = service_at(run, route.first);
    const bool has_peers = service != run.world().names()(route.first);
    if (rejects_all && has_peers && was_accepted[{service, route.second}]) routes.insert(route);
  }
  return routes;
}

/// A standby declines a request with 503, or ignores it. The status 500 reports an error.
static std::set<RouteOfServer> routes_that_end_in_errors(const Run& run) {
  std::set<RouteOfServer> routes;
  for (const traffic::Exchange& e : server_journal(run.world()).shared_traffic->exchanges()) {
    if (!e.is_http() || !e.received_at) continue;
    if (e.status == "500") routes.emplace(e.callee, e.route);
    else routes.erase({e.callee, e.route});
  }
  return routes;
}

void keep_requests_of_every_instance(const Run& run, std::vector<Operation>& requests) {
  struct Route {
    std::set<NodeId> served_at_first;
    bool failed_at_first = false;
    std::size_t last_failures = 0;  // In a row, at its end.
  };
  std::map<std::pair<std::string, std::string_view>, Route> routes;
  const auto route_of = [&](const Operation& op) -> Route& {
    return routes[{service_at(run, op.server), op.function}];
  };
  const Time first_fault = time_of_first_fault(run);
  const Time faults_end = end_of_faults(run);
  std::map<NodeId, bool> failed_last, refused_last;
  std::set<NodeId> called_again;
  for (const Operation& op : requests) {
    Route& route = route_of(op);
    const bool has_failed = !metrics::succeeded(op);
    if (op.returned_at != Time::never()) failed_last[op.server] = has_failed;
    refused_last[op.server] = op.refused;
    if (op.invoked_at >= faults_end) called_again.insert(op.server);
    route.last_failures = has_failed ? route.last_failures + 1 : 0;
    if (op.returned_at >= first_fault) continue;
    route.failed_at_first |= has_failed;
    if (!has_failed) route.served_at_first.insert(op.server);
  }
  std::map<std::string, int> instances;
  for (NodeId n{1}; n.value <= run.world().servers(); ++n.value) ++instances[service_at(run, n)];
  const bool must_all_serve = run.scenario().promise.serving == PromisedServers::kAll;
  const auto broken = routes_that_end_in_errors(run);
  const std::set<NodeId> must_listen = servers_that_must_listen(run);
  std::erase_if(requests, [&](const Operation& op) {
    const Route& route = route_of(op);
    if (route.failed_at_first) return true;
    if (instances[service_at(run, op.server)] > 1) {
      if (const std::optional<bool> is_standby = is_stated_standby(run, op.server))
        return *is_standby;
      const bool is_broken = broken.contains({op.server, op.function}) ||
                             (must_listen.contains(op.server) && refused_last[op.server]);
      // Only the next request can tell whether a former primary has become a standby.
      const bool is_awaited =
          route.served_at_first.contains(op.server) && !called_again.contains(op.server);
      // Behind a proxy, an instance may have got none of the requests before the faults by chance.
      const conversation::Instance instance = {true, route.served_at_first.size(), is_broken};
      return !must_all_serve && (route.served_at_first.empty() ||
                                 (!is_awaited && conversation::guess_standby(instance)));
    }
    // Many routes are used only once, so the audit awaits those of a lone instance only if it
    // fails.
    const bool is_failing = route.last_failures >= (failed_last[op.server] ? 1 : verdict::kFew);
    return !is_failing || (!must_all_serve && route.served_at_first.empty());
  });
}

}  // namespace seedbed::servers
