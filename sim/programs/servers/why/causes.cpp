#include "sim/programs/servers/why/causes.h"

#include <fmt/format.h>

#include <algorithm>
#include <set>

#include "sim/programs/servers/checks/request_operations.h"
#include "sim/programs/servers/faults/server_faults.h"
#include "sim/programs/servers/node/server_journal.h"

namespace seedbed::servers {

namespace {

std::string describe_struck_request(const Run& run, const traffic::Traffic& traffic,
                                    std::size_t record) {
  const auto& exchanges = traffic.exchanges();
  const auto is_struck = [record](const traffic::Exchange& e) { return e.fault == record; };
  const auto first = std::ranges::find_if(exchanges, is_struck);
  if (first == exchanges.end()) return "";
  const std::string caller = service_at(run, first->caller),
                    callee = service_at(run, first->callee);
  const FaultInfo* const kind = run.chaos().records()[record].info;
  const auto count = std::ranges::count_if(exchanges, is_struck);
  const auto is_next_call = [&](const traffic::Exchange& e) {
    return e.caller == first->caller && e.route == first->route && !is_struck(e);
  };
  const char* const sequel =
      std::any_of(first, exchanges.end(), is_next_call) ? "" : ", and never made that call again";
  if (kind == &kHangRequest)
    return fmt::format("{} got no reply from {} to {}{}.", caller, callee, first->route, sequel);
  if (kind == &kTruncateReply)
    return fmt::format("{} got only a part of the reply from {} to {}{}.", caller, callee,
                       first->route, sequel);
  if (kind != &kFailRequest && count == 1) return "";
  return fmt::format("{} got {} from {} for {}{}{}.", caller,
                     kind == &kFailRequest ? "the error " + first->status : "no timely reply",
                     callee, first->route, count > 1 ? fmt::format(" {} times", count) : "",
                     sequel);
}

std::string describe_fault(const Run& run, const traffic::Traffic& traffic, std::size_t record) {
  const FaultRecord& fault = run.chaos().records()[record];
  if (fault.on.empty()) return "";
  const Duration by = fault.exact->own.get<detail::TimeOptions>().time.min;
  if (fault.info == &kSkipTime)
    return fmt::format(
        "The services were running while {} passed, so tokens, leases or cached "
        "values may have expired.",
        fault.detail);
  if (fault.info == &kSkipTo)
    return fmt::format("The services were running when the date passed {}.", fault.detail);
  if (fault.info == &faults::kClockJump && fault.on.size() == 1) {
    return fmt::format("The wall clock of {} was set {} by {}.", run.world().names()(fault.on[0]),
                       by < Duration{} ? "back" : "ahead", calendar_text(std::max(by, -by)));
  }
  if (fault.info == &kTakeAway)
    return "The audit took healthy members away, so that the cluster needed all the others.";
  if (fault.info == &kAbandonRequest)
    return fmt::format("A client stopped within the body of {}.", fault.detail);
  if (fault.info == &kRepeatRequest) {
    const auto& options = fault.exact->own.get<RequestOptions>();
    return fmt::format("A client sent the same {} {}.", options.route,
                       options.delay.min == Duration{} ? "twice at once, as in a double click"
                                                       : "again after its response, as in a retry");
  }
  return describe_struck_request(run, traffic, record);
}

}  // namespace

std::vector<std::string> describe_causes(const Run& run, std::span<const std::size_t> faults) {
  const ServerJournal journal = server_journal(run.world());
  std::vector<std::string> sentences;
  const auto add = [&](std::string sentence) {
    if (!sentence.empty() && std::ranges::count(sentences, sentence) == 0)
      sentences.push_back(std::move(sentence));
  };
  for (NodeId n{1}; n.value <= journal.servers.size(); ++n.value) {
    if (!journal.of(n).is_start_delayed) continue;
    add(fmt::format("{} started slowly, so other services may have called it before it was ready.",
                    service_at(run, n)));
    std::set<NodeId> callers;
    for (const traffic::Exchange& e : journal.shared_traffic->exchanges()) {
      if (e.sent_at >= journal.available_at.value_or(Time::never())) break;
      if (e.callee != n || !callers.insert(e.caller).second) continue;
      add(fmt::format(
          "During that start, {} sent it {} and got {}.", service_at(run, e.caller), e.route,
          e.received_at
              ? "`" + traffic::masked_text(e.status + " " + e.response).substr(0, 60) + "`"
              : "no reply"));
    }
  }
  for (const std::size_t fault : faults) add(describe_fault(run, *journal.shared_traffic, fault));
  return sentences;
}

}  // namespace seedbed::servers
