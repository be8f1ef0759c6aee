// Finds out whether a fault of a minority has kept the other servers from serving.
#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <utility>

#include "sim/base/text.h"
#include "sim/verdict/findings.h"

namespace seedbed::verdict {

namespace {

/// A swarm may choose slow hardware. The first requests may also have waited for an election.
Duration slowest_before_faults(const Case& c) {
  std::vector<Duration> waits;
  for (const Operation& op : c.evidence.attempts()) {
    if (op.returned_at < c.evidence.faults.first && metrics::is_served(op))
      waits.push_back(metrics::latency_of(op));
  }
  const auto later_half = std::span(waits).subspan(waits.size() / 2);
  return later_half.empty() ? Duration{} : std::ranges::max(later_half);
}

Found interruption_by(const Case& c, const MinorityFault& fault, Duration limit) {
  std::map<std::pair<NodeId, std::string_view>, Time> failing_since;
  for (const Operation& op : c.evidence.attempts()) {
    if (!fault.spares(op) || std::ranges::contains(c.promise.unsupported, op.function)) continue;
    const std::pair kind(op.server, op.function);
    if (metrics::is_served(op)) failing_since.erase(kind);
    const auto streak = failing_since.try_emplace(kind, std::max(op.invoked_at, fault.from)).first;
    const Time from = streak->second;
    const Time until =
        std::min({op.returned_at, op.invoked_at + c.promise.timeout, fault.until, c.evidence.now});
    if (metrics::is_served(op)) failing_since.erase(streak);
    if (until - from <= limit || follows_lost_message(c.evidence.disturbances, from, until))
      continue;
    return Finding{
        fmt::format("{} hit only a minority, but {} left a `{}` request unserved from {} to {}; "
                    "`promise.interruption` is {}",
                    fault.name, c.evidence.names(op.server), op.function, to_text(from),
                    to_text(until), to_text(*c.promise.longest_interruption)),
        "a minority has interrupted the others",
        until,
        op.server,
        {op.id}};
  }
  return std::nullopt;
}

}  // namespace

bool MinorityFault::spares(const Operation& op) const {
  return op.server && !impaired.contains(op.server) && op.invoked_at < until &&
         op.returned_at > from;
}

bool follows_lost_message(const Disturbances& record, Time from, Time until) {
  constexpr Duration kElection = 2_s;  // Lost heartbeats cause one only after a timeout.
  return record.lost_message(from - kElection, until);
}

Found interrupted_majority(const Case& c) {
  if (!c.promise.longest_interruption) return std::nullopt;
  const Duration limit = *c.promise.longest_interruption + slowest_before_faults(c);
  for (const MinorityFault& fault : c.evidence.faults.of_minority) {
    if (Found found = interruption_by(c, fault, limit)) return found;
  }
  return std::nullopt;
}

}  // namespace seedbed::verdict
