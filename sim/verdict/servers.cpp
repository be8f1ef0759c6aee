// Finds a server that takes no part although the others serve.
#include <fmt/format.h>

#include <algorithm>

#include "sim/base/text.h"
#include "sim/verdict/findings.h"

namespace seedbed::verdict {

namespace {

/// Returns the first finding of `examine` about a server that no fault has harmed.
Found first_server(const Case& c, auto examine) {
  for (NodeId n{1}; n.value <= c.evidence.servers.size(); ++n.value) {
    const Server& server = c.evidence.server(n);
    if (server.is_harmed || server.is_spare) continue;
    Found found = examine(n, server);
    if (!found) continue;
    found->message = fmt::format("{} {}", c.evidence.names(n), found->message);
    if (!c.evidence.programs.empty()) found->message += c.evidence.programs[n.value - 1].remark;
    found->node = n;
    return found;
  }
  return std::nullopt;
}

/// The requests that one server received.
struct Requests {
  std::size_t count = 0;
  Time last;
  std::optional<Time> last_served;
  bool responds = false;  // It has sent some data since the last one.

  Requests(const Case& c, NodeId server) {
    for (const Operation& op : c.evidence.operations) {
      if (op.server != server) continue;
      ++count;
      last = op.invoked_at;
      if (has_worked(c.promise, op)) last_served = op.returned_at;
    }
    responds = c.evidence.programs.at(server.value - 1).last_response >= last;
  }
  /// For how long after the faults it was called in vain.
  Duration in_vain(const Case& c) const {
    return last - std::max(c.evidence.faults.end, last_served.value_or(Time{}));
  }
  std::string text() const {
    if (!last_served) return fmt::format("served none of its requests ({} in total)", count);
    return fmt::format("has served no request since {}, although clients called it until {}",
                       to_text(*last_served), to_text(last));
  }
};

bool must_each_serve(const Case& c) {
  if (no_server_called(c)) return !c.evidence.faults.lost_a_node;
  return c.promise.serving != PromisedServers::kAny;
}

}  // namespace

Found idle_without_workload(const Case& c) { return because(c.evidence.application.idle); }

Found no_workload(const Case& c) {
  return c.promise.workload == nullptr ? because("there is no workload") : std::nullopt;
}

Found halted_server(const Case& c) {
  const Evidence& evidence = c.evidence;
  if (evidence.now - evidence.faults.end <= evidence.conditions.restart_delay) return std::nullopt;
  return first_server(c, [](NodeId, const Server& server) -> Found {
    if (server.is_up) return std::nullopt;
    return Finding{"has stopped, although no fault removed it", "a server has stopped"};
  });
}

Found stopped_server(const Case& c) {
  return c.promise.serving == PromisedServers::kAll ? halted_server(c) : std::nullopt;
}

Found unexpected_halt(const Case& c) {
  Found found = c.promise.serving == PromisedServers::kAny ? std::nullopt : halted_server(c);
  if (found) found->message += " (if that is correct, set `promise: { serving: any }`)";
  return found;
}

Found silent_server(const Case& c) {
  if (!c.promise.is_audited || c.promise.serving == PromisedServers::kAny) return std::nullopt;
  if (c.evidence.traffic.empty()) return std::nullopt;
  return first_server(c, [&](NodeId n, const Server& server) -> Found {
    const detail::ServerTraffic& own = c.evidence.traffic[n.value - 1];
    if (!server.is_up || own.follows_peers) return std::nullopt;
    const bool ignores_clients = own.from_clients >= (own.has_sent ? kEnough : 1);
    const bool fell_silent = own.has_ever_sent && !own.has_sent && own.from_servers >= kEnough;
    if (!ignores_clients && !fell_silent) return std::nullopt;
    const std::uint64_t received = own.from_clients + own.from_servers;
    return Finding{fmt::format(
        "takes no part: it has received {} message{} since it {}, and sent none (if that is "
        "correct, set `promise: {{ serving: any }}`)",
        received, received == 1 ? "" : "s", own.has_sent ? "last responded" : "booted")};
  });
}

Found unresponsive_server(const Case& c) {
  if (!must_each_serve(c)) return std::nullopt;
  return first_server(c, [&](NodeId n, const Server&) -> Found {
    const Requests requests(c, n);
    const Duration bound = c.promise.recovery_time;
    if (!requests.last_served || requests.responds) return std::nullopt;
    if (requests.in_vain(c) < bound) return std::nullopt;
    return Finding{
        fmt::format("{}; it had {} without faults to recover", requests.text(), to_text(bound)),
        "a server does not serve any more", requests.last};
  });
}

Found idle_server(const Case& c) {
  if (!must_each_serve(c)) return std::nullopt;
  return first_server(c, [&](NodeId n, const Server&) -> Found {
    const Requests requests(c, n);
    if (requests.count == 0) return std::nullopt;
    const auto is_met = [&](const Duty& duty) {
      return duty.subject == Subject::kServer && duty.id == n.value && duty.is_met;
    };
    const bool has_stopped =
        requests.in_vain(c) > Duration{} && !std::ranges::any_of(c.duties, is_met) &&
        (requests.last_served < c.evidence.faults.end || requests.in_vain(c) >= c.promise.timeout);
    if (requests.last_served && !has_stopped) return std::nullopt;
    return Finding{requests.text() + (requests.responds
                                          ? " (if that is correct, set `promise: { serving: any }`)"
                                          : "")};
  });
}

// A server that does not serve after a crash hides what it has lost.
Found no_final_read(const Case& c) {
  const Operations reads = c.since(c.evidence.clients_stop());
  const auto succeeded = [](const Operation* op) { return metrics::succeeded(*op); };
  if (reads.empty() || std::ranges::any_of(reads, succeeded)) return std::nullopt;
  if (std::ranges::any_of(c.evidence.servers, &Server::is_harmed)) return std::nullopt;
  return Finding{"no final read succeeded: the servers did not recover, or need a longer `settle`"};
}

Found no_server_called(const Case& c) {
  const auto is_service = [&](const Operation& op) {
    return op.returned_at >= c.evidence.faults.end && has_worked(c.promise, op);
  };
  if (std::ranges::any_of(c.evidence.operations, is_service)) return std::nullopt;
  return Finding{c.evidence.faults.lost_a_node ? "the servers may need one that is permanently lost"
                                               : "no client called a server after the last fault"};
}

}  // namespace seedbed::verdict
