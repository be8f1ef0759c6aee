#include "sim/servers/checks/standbys.h"

#include <algorithm>
#include <map>

#include "sim/servers/checks/request_operations.h"
#include "sim/servers/node/server_journal.h"

namespace seedbed::detail {

static Time time_of_first_fault(const Run& run) {
  Time first = Time::never();
  for (const FaultRecord& fault : run.chaos().records()) {
    if (!fault.on.empty()) first = std::min(first, fault.at);
  }
  return first;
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

void keep_requests_of_every_instance(const Run& run, std::vector<Operation>& requests) {
  struct Start {
    std::set<NodeId> served;
    bool was_refused = false;
  };
  std::map<std::pair<std::string, std::string_view>, Start> starts;
  const auto start_of = [&](const Operation& op) -> Start& {
    return starts[{service_at(run, op.server), op.function}];
  };
  const Time first_fault = time_of_first_fault(run);
  for (const Operation& op : requests) {
    if (op.returned_at >= first_fault) continue;
    if (metrics::succeeded(op)) start_of(op).served.insert(op.server);
    else start_of(op).was_refused = true;
  }
  const bool must_all_serve = run.scenario().promise.serving == PromisedServers::kAll;
  std::erase_if(requests, [&](const Operation& op) {
    const Start& start = start_of(op);
    return start.was_refused || (!must_all_serve && start.served.size() < 2);
  });
}

}  // namespace seedbed::detail
