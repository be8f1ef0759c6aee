#include "sim/programs/servers/checks/retry_storms.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>
#include <utility>
#include <vector>

#include "sim/base/text.h"
#include "sim/programs/servers/checks/request_operations.h"
#include "sim/programs/servers/node/server_journal.h"

namespace seedbed::servers {

namespace {

/// A call, or an attempt to connect.
struct Contact {
  enum class Result : std::uint8_t { kFailure, kSuccess, kUndecided };
  Time at;
  bool is_call = false;
  Result result = Result::kUndecided;
};
using ContactsByLink = std::map<std::pair<NodeId, NodeId>, std::vector<Contact>>;

ContactsByLink contacts_of(const traffic::Traffic& traffic) {
  using enum Contact::Result;
  ContactsByLink contacts;
  std::set<std::pair<NodeId, std::uint16_t>> decoded;
  for (const traffic::Exchange& e : traffic.exchanges()) {
    const bool has_failed = e.fault || !e.received_at || e.is_server_error() || e.status == "429";
    contacts[{e.caller, e.callee}].push_back({e.sent_at, true, has_failed ? kFailure : kSuccess});
    decoded.emplace(e.callee, e.port);
  }
  for (const auto& [number, c] : traffic.connects) {
    const Contact::Result if_accepted =
        decoded.contains({c.callee, c.port}) ? kUndecided : kSuccess;
    contacts[{c.caller, c.callee}].push_back(
        {c.sent_at, false, c.is_accepted ? if_accepted : kFailure});
  }
  for (auto& [link, all] : contacts) std::ranges::stable_sort(all, {}, &Contact::at);
  return contacts;
}

std::vector<CalleeOutage> outages_of(const traffic::Traffic& traffic, std::uint32_t servers,
                                     Time since) {
  std::vector<CalleeOutage> outages;
  for (const auto& [link, contacts] : contacts_of(traffic)) {
    if (link.first.value > servers) continue;
    bool is_failing = false;
    for (std::size_t i = 0; i < contacts.size(); ++i) {
      const Contact& contact = contacts[i];
      // A database that is recovering accepts connections, and ends them before any call.
      const bool is_in_vain =
          i + 1 < contacts.size() && contacts[i + 1].result != Contact::Result::kSuccess;
      if (contact.at < since || (contact.result == Contact::Result::kUndecided && !is_in_vain))
        continue;
      if (contact.result == Contact::Result::kSuccess) is_failing = false;
      if (contact.result == Contact::Result::kFailure && !std::exchange(is_failing, true))
        outages.push_back({link.first, link.second, contact.at, contact.at});
      if (!is_failing) continue;
      ++(contact.is_call ? outages.back().calls : outages.back().connection_attempts);
      outages.back().until = contact.at;
    }
  }
  return outages;
}

/// When the requests to one server began and ended. Both are sorted.
struct IncomingRequests {
  std::int64_t count_during(Time from, Time until) const {
    return (std::ranges::upper_bound(begins, until) - begins.begin()) -
           (std::ranges::lower_bound(ends, from) - ends.begin());
  }
  std::vector<Time> begins, ends;
};

std::map<NodeId, IncomingRequests> incoming_requests(const traffic::Traffic& traffic) {
  std::map<NodeId, IncomingRequests> all;
  for (const traffic::Exchange& e : traffic.exchanges()) {
    all[e.callee].begins.push_back(e.sent_at);
    all[e.callee].ends.push_back(e.answered_at.value_or(e.sent_at));
  }
  for (auto& [node, requests] : all) std::ranges::sort(requests.ends);
  return all;
}

}  // namespace

std::int64_t CalleeOutage::amplification() const {
  const std::int64_t seconds = (until - from).count() / (1_s).count() + 1;
  return std::max(calls, connection_attempts) * Probability::kOne / std::max(incoming, seconds);
}

std::optional<CalleeOutage> worst_outage(const Run& run) {
  const ServerJournal journal = server_journal(run.world());
  if (journal.phases.phase < Phase::kFaults) return std::nullopt;
  std::vector<CalleeOutage> outages =
      outages_of(*journal.shared_traffic, run.world().servers(), journal.phases.faults_began_at);
  if (outages.empty()) return std::nullopt;
  std::map<NodeId, IncomingRequests> incoming = incoming_requests(*journal.shared_traffic);
  for (CalleeOutage& outage : outages)
    outage.incoming = incoming[outage.caller].count_during(outage.from, outage.until);
  return std::ranges::max(outages, {}, &CalleeOutage::amplification);
}

Violation describe_storm(const Run& run, const CalleeOutage& outage) {
  const auto counted = [](std::int64_t n, std::string_view noun) {
    return fmt::format("{} {}{}", n, noun, n == 1 ? "" : "s");
  };
  const std::string shape = fmt::format("{} floods {} with retries", service_at(run, outage.caller),
                                        service_at(run, outage.callee));
  return {.check = std::string(kSloCheck),
          .at = outage.until,
          .event = run.world().events(),
          .nodes = {outage.caller},
          .message = fmt::format("{}: during an outage from {} to {}, it made {} and {} for {}",
                                 shape, to_text(outage.from), to_text(outage.until),
                                 counted(outage.calls, "call"),
                                 counted(outage.connection_attempts, "connection attempt"),
                                 counted(outage.incoming, "incoming request")),
          .shape = shape};
}

}  // namespace seedbed::servers
