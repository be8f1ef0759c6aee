// Finds a server that takes no part although the others serve.
#include <fmt/format.h>

#include <algorithm>

#include "sim/base/text.h"
#include "sim/verdict/findings.h"
#include "sim/verdict/first_server.h"

namespace seedbed::verdict {

Found halted_server(const Case& c) {
  const Evidence& evidence = c.evidence;
  if (evidence.now - evidence.faults.end <= evidence.conditions.restart_delay) return std::nullopt;
  return first_server(c, [](NodeId, const Server& server) -> Found {
    if (server.is_up) return std::nullopt;
    return Finding{"has stopped, although no fault removed it", "a server has stopped"};
  });
}

Found stopped_server(const Case& c) {
  if (Found found = halted_server(c); found && c.promise.serving == PromisedServers::kAll)
    return found;
  return first_server(c, [&](NodeId, const Server& server) -> Found {
    const auto& [calls, last, has_served, must_serve] = server.declined;
    if (!must_serve || calls < kFew || (has_served && last <= c.due)) return std::nullopt;
    return Finding{fmt::format("must serve, but has failed its last {} calls", calls),
                   "a server does not serve any more"};
  });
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
        "takes no part: it has received {} message{} since it {}, and sent none", received,
        received == 1 ? "" : "s", own.has_sent ? "last responded" : "booted")};
  });
}

Found passive_server(const Case& c) {
  Found found = halted_server(c).or_else([&] { return silent_server(c); });
  if (found && c.promise.serving != PromisedServers::kAny) {
    found->message += " (if that is correct, set `promise: { serving: any }`)";
    return found;
  }
  if (doubtful_duty(c) || avoided_server(c)) return std::nullopt;  // These say more.
  return first_server(c, [](NodeId, const Server& server) -> Found {
    if (server.declined.calls == 0) return std::nullopt;
    return Finding{server.declined.must_serve
                       ? "does not serve yet, and the run ended too soon to tell whether it will"
                       : "does not serve; name its service in `workload.standbys` if it is a "
                         "standby, or else set `standbys: none`"};
  });
}

}  // namespace seedbed::verdict
