#include "sim/programs/servers/checks/missing_responses.h"

#include <algorithm>
#include <map>
#include <utility>

#include "sim/programs/servers/node/server_journal.h"
#include "sim/programs/servers/traffic/round_report.h"
#include "sim/verdict/disturbances.h"

namespace seedbed::servers {

std::deque<traffic::Exchange> requests_without_response(const Run& run) {
  const ServerJournal journal = server_journal(run.world());
  const traffic::Traffic& traffic = *journal.shared_traffic;
  std::map<std::pair<NodeId, Time>, Time> vain_waits;  // When each began, by its server and end.
  for (const traffic::Attempt& a : traffic.attempts) {
    if (a.status == kNoResponse) vain_waits[{a.server, a.ended_at}] = a.began_at;
  }
  const std::uint32_t servers = run.world().servers();
  std::deque<traffic::Exchange> requests;
  for (const traffic::Exchange& e : traffic.exchanges()) {
    if (!e.is_http() || e.caller.value <= servers || e.callee.value > servers) continue;
    if (e.answered_at && e.status != traffic::kBrokenOff) continue;
    const auto connect = traffic.connects.find(e.connection);
    if (connect == traffic.connects.end()) continue;
    const Time end = connect->second.closed_at;
    // A server may close an idle connection while a request is on its way.
    if (end == Time::never() || end < e.arrived_at) continue;
    const auto wait = vain_waits.lower_bound({e.callee, end});
    const bool was_awaited =
        wait != vain_waits.end() && wait->first.first == e.callee && wait->second <= e.sent_at;
    const bool has_exited = std::ranges::any_of(journal.of(e.callee).exits, [&](const auto& exit) {
      return e.sent_at <= exit.at && exit.at <= end + verdict::kShortestTimeout;
    });
    if (has_exited || !(connect->second.is_closed_by_callee || was_awaited)) continue;
    requests.push_back(e);
    requests.back().status = kNoStatus, requests.back().answered_at = end;
  }
  return requests;
}

}  // namespace seedbed::servers
