// Finds a real server that does not serve although clients call it.
#include <fmt/format.h>

#include <algorithm>

#include "sim/base/text.h"
#include "sim/programs/verdict/program_rules.h"
#include "sim/verdict/first_server.h"

namespace seedbed::verdict {

namespace {

Found first_program(const Case& c, auto examine) {
  Found found = first_server(c, examine);
  if (found) found->message += application_of(c.evidence).programs.at(found->node.value - 1).remark;
  return found;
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
    responds = application_of(c.evidence).programs.at(server.value - 1).last_response >= last;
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

Found idle_without_workload(const Case& c) { return because(application_of(c.evidence).idle); }

Found no_workload(const Case& c) {
  return c.promise.workload == nullptr ? because("there is no workload") : std::nullopt;
}

Found unresponsive_server(const Case& c) {
  if (!must_each_serve(c)) return std::nullopt;
  return first_program(c, [&](NodeId n, const Server&) -> Found {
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
  return first_program(c, [&](NodeId n, const Server&) -> Found {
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

/// A server that does not serve after a crash hides what it has lost. A read that is still waiting
/// at the end of the run counts too, although its timeout may not have passed.
Found no_final_read(const Case& c) {
  Operations reads;
  for (const Operation& op : c.evidence.operations) {
    if (op.invoked_at > c.evidence.clients_stop() && is_owed(c.promise, c.evidence, op))
      reads.push_back(&op);
  }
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
