#include "sim/run/server_traffic.h"

#include <algorithm>
#include <map>
#include <vector>

#include "sim/base/text.h"
#include "sim/metrics/outcome.h"
#include "sim/run/recovery.h"
#include "sim/run/run.h"

namespace seedbed {

namespace {

constexpr std::uint64_t kEnoughUnanswered = 10;
constexpr std::uint64_t kEnoughRefused = 20;

/// Whether a fault has given the server a reason to stop taking part.
bool is_harmed(const Run& run, NodeId server) {
  return std::ranges::any_of(run.chaos().records(), [&](const FaultRecord& fault) {
    return fault.info->harm != Harm::kNone && std::ranges::count(fault.on, server) > 0;
  });
}

struct Attempts {
  std::uint64_t all = 0;
  std::uint64_t succeeded = 0;
  /// A failure says something about the client's own server only if other clients get responses.
  std::uint64_t outside_outages = 0;

  bool is_unserved() const { return succeeded == 0 && outside_outages >= kEnoughRefused; }
};

/// Counts by client. An outage lasts while the clients that have some success get no response.
std::map<NodeId, Attempts> count_attempts(const std::vector<const Operation*>& operations,
                                          bool (*is_success)(const Operation&)) {
  std::map<NodeId, Attempts> clients;
  for (const Operation* op : operations) clients[op->client].succeeded += is_success(*op) ? 1U : 0U;
  bool is_outage = false;
  for (const Operation* op : operations) {
    Attempts& attempts = clients[op->client];
    if (attempts.succeeded > 0) is_outage = !metrics::is_served(*op);
    ++attempts.all;
    if (!is_outage) ++attempts.outside_outages;
  }
  return clients;
}

/// Clients that do not retry stay with one server, so theirs may be one that refuses everything.
std::string describe_unserved_client(const Run& run) {
  const auto is_permanent = [](const FaultRecord& fault) {
    return fault.info->harm != Harm::kNone;
  };
  if (std::ranges::any_of(run.chaos().records(), is_permanent)) return "";
  const std::vector<Operation> operations = run.world().history().operations();
  std::vector<const Operation*> all;
  // Some functions succeed without a server, so each is also counted by itself.
  std::map<std::string_view, std::vector<const Operation*>> functions;
  for (const Operation& op : operations) {
    all.push_back(&op);
    functions[op.function].push_back(&op);
  }
  const std::map<NodeId, Attempts> clients = count_attempts(all, metrics::succeeded);
  const auto is_unserved = [](const auto& item) { return item.second.is_unserved(); };
  for (const auto& [function, of_function] : functions) {
    const std::map<NodeId, Attempts> of_clients = count_attempts(of_function, metrics::is_served);
    const auto unserved = std::ranges::find_if(of_clients, is_unserved);
    if (unserved == of_clients.end() || clients.at(unserved->first).succeeded == 0) continue;
    const auto is_served = [](const auto& item) { return item.second.succeeded > 0; };
    if (std::ranges::none_of(of_clients, is_served)) continue;
    return fmt::format(
        "none of the {} `{}` requests of {} succeeded, so its server may take no part",
        unserved->second.all, function, run.world().names()(unserved->first));
  }
  const auto unserved = std::ranges::find_if(clients, is_unserved);
  if (unserved == clients.end()) return "";
  return fmt::format("none of the {} operations of {} succeeded, so its server may take no part",
                     unserved->second.all, run.world().names()(unserved->first));
}

}  // namespace

void count_traffic(const World& world, NodeId server, std::vector<ServerTraffic>& traffic) {
  ServerTraffic& own = traffic[server.value - 1];
  if (own.incarnation != world.incarnation(server)) {
    own = {world.incarnation(server), own.has_ever_sent};
  }
  const Exchange& exchange = world.exchange();
  if (exchange.sender && exchange.sender != server) {
    ++(exchange.sender.value > world.servers() ? own.from_clients : own.from_servers);
  }
  const auto leaves = [&](const Exchange::Sent& sent) { return sent.to != server; };
  if (std::ranges::any_of(exchange.sent, leaves)) own = {own.incarnation, true, true};
}

std::string describe_silent_server(const Run& run) {
  if (run.traffic().empty() || !why_no_recovery(run).empty()) return "";
  for (NodeId n{1}; n.value <= run.traffic().size(); ++n.value) {
    const ServerTraffic& own = run.traffic()[n.value - 1];
    const bool ignores_clients = own.from_clients >= (own.has_sent ? kEnoughUnanswered : 1);
    const bool fell_silent =
        own.has_ever_sent && !own.has_sent && own.from_servers >= kEnoughUnanswered;
    if (!run.world().is_up(n) || is_harmed(run, n) || !(ignores_clients || fell_silent)) continue;
    const std::uint64_t received = own.from_clients + own.from_servers;
    return fmt::format("{} takes no part: it has received {} message{} since it {}, and sent none",
                       run.world().names()(n), received, received == 1 ? "" : "s",
                       own.has_sent ? "last responded" : "booted");
  }
  return describe_unserved_client(run);
}

std::optional<Violation> find_down_server(const Run& run, const std::string& check) {
  const World& world = run.world();
  // A server that a disk error has brought down restarts by itself.
  if (world.now() - end_of_faults(run) <= world.config().disk.restart) return std::nullopt;
  for (NodeId n{1}; n.value <= run.traffic().size(); ++n.value) {
    if (world.is_up(n) || world.is_spare(n) || is_harmed(run, n)) continue;
    return Violation{check,
                     world.now(),
                     world.events(),
                     {n},
                     fmt::format("{} has stopped, although no fault removed it", world.names()(n)),
                     "a server has stopped"};
  }
  return std::nullopt;
}

}  // namespace seedbed
