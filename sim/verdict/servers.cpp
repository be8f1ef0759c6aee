// Finds a server that takes no part although the others serve.
#include <fmt/format.h>

#include <algorithm>
#include <map>

#include "sim/verdict/findings.h"

namespace seedbed::verdict {

namespace {

struct ClientAttempts {
  std::uint64_t all = 0;
  std::uint64_t succeeded = 0;
  /// A failure says something about the client's own server only if other clients get responses.
  std::uint64_t outside_outages = 0;

  bool is_unserved() const { return succeeded == 0 && outside_outages >= kEnoughOfOneKind; }
};

/// Counts by client. An outage lasts while the clients that have some success get no response.
std::map<NodeId, ClientAttempts> count_attempts(const Operations& operations,
                                                bool (*is_success)(const Operation&)) {
  std::map<NodeId, ClientAttempts> clients;
  for (const Operation* op : operations) clients[op->client].succeeded += is_success(*op) ? 1U : 0U;
  bool is_outage = false;
  for (const Operation* op : operations) {
    ClientAttempts& attempts = clients[op->client];
    if (attempts.succeeded > 0) is_outage = !metrics::is_served(*op);
    ++attempts.all;
    if (!is_outage) ++attempts.outside_outages;
  }
  return clients;
}

/// A server owes nothing after faults from which its protocol promises no recovery.
bool must_all_take_part(const Evidence& evidence) {
  const auto is_watched = [](const Server& server) { return server.traffic.has_value(); };
  return evidence.faults.beyond_recovery.empty() &&
         std::ranges::any_of(evidence.servers, is_watched);
}

}  // namespace

Found stopped_server(const Case& c) {
  const Evidence& evidence = c.evidence;
  if (evidence.now - evidence.faults.end <= evidence.conditions.restart_delay) return std::nullopt;
  for (NodeId n{1}; n.value <= evidence.servers.size(); ++n.value) {
    const Server& server = evidence.servers[n.value - 1];
    if (!server.traffic || server.is_up || server.is_spare || server.is_harmed) continue;
    return Finding{
        .message = fmt::format("{} has stopped, although no fault removed it", evidence.names(n)),
        .shape = "a server has stopped",
        .node = n};
  }
  return std::nullopt;
}

Found silent_server(const Case& c) {
  if (!must_all_take_part(c.evidence)) return std::nullopt;
  for (NodeId n{1}; n.value <= c.evidence.servers.size(); ++n.value) {
    const Server& server = c.evidence.servers[n.value - 1];
    if (!server.traffic || !server.is_up || server.is_harmed) continue;
    const Traffic& own = *server.traffic;
    const bool ignores_clients = own.from_clients >= (own.has_sent ? kEnoughUnanswered : 1);
    const bool fell_silent =
        own.has_ever_sent && !own.has_sent && own.from_servers >= kEnoughUnanswered;
    if (!ignores_clients && !fell_silent) continue;
    const std::uint64_t received = own.from_clients + own.from_servers;
    return Finding{
        fmt::format("{} takes no part: it has received {} message{} since it {}, and sent none",
                    c.evidence.names(n), received, received == 1 ? "" : "s",
                    own.has_sent ? "last responded" : "booted")};
  }
  return std::nullopt;
}

// Clients that do not retry stay with one server, so theirs may be one that refuses everything.
Found unserved_client(const Case& c) {
  if (!must_all_take_part(c.evidence) || c.evidence.faults.include_permanent) return std::nullopt;
  Operations all;
  // Some functions succeed without a server, so each is also counted by itself.
  std::map<std::string_view, Operations> functions;
  for (const Operation& op : c.evidence.operations) {
    all.push_back(&op);
    functions[op.function].push_back(&op);
  }
  const auto clients = count_attempts(all, metrics::succeeded);
  const auto is_unserved = [](const auto& item) { return item.second.is_unserved(); };
  for (const auto& [function, of_function] : functions) {
    const auto of_clients = count_attempts(of_function, metrics::is_served);
    const auto unserved = std::ranges::find_if(of_clients, is_unserved);
    if (unserved == of_clients.end() || clients.at(unserved->first).succeeded == 0) continue;
    const auto is_served = [](const auto& item) { return item.second.succeeded > 0; };
    if (std::ranges::none_of(of_clients, is_served)) continue;
    return Finding{
        fmt::format("none of the {} `{}` requests of {} succeeded, so its server may take no part",
                    unserved->second.all, function, c.evidence.names(unserved->first))};
  }
  const auto unserved = std::ranges::find_if(clients, is_unserved);
  if (unserved == clients.end()) return std::nullopt;
  return Finding{
      fmt::format("none of the {} operations of {} succeeded, so its server may take no part",
                  unserved->second.all, c.evidence.names(unserved->first))};
}

}  // namespace seedbed::verdict
