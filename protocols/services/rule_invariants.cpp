#include "protocols/services/rule_invariants.h"

#include <fmt/format.h>

#include <algorithm>

#include "sim/base/text.h"

namespace seedbed::services {

void CallsFollowPolicy::after(const Servers<Instance>& servers, NodeId n, const Instance& i,
                              Report& report) {
  const HandledEvent<Instance> event{servers, n, i, report};
  Attempts& open = open_[n];
  if (event.is_boot()) open = {{}, std::vector<std::uint32_t>(i.callees().size())};
  const auto end = [&](std::uint64_t number) {
    if (const auto ended = open.callees.extract(number)) --open.in_flight[ended.mapped()];
  };
  if (const auto* response = event.handled<Answer>()) end(response->number);
  if (const auto* timeout = event.handled<TimedOut>()) end(timeout->attempt);
  for (const auto& [to, m] : servers.sent<Call>()) {
    const Instance::Attempt* const attempt = Instance::find(i.attempts_, m->number);
    if (attempt == nullptr) return event.require(false, "does not wait for its call");
    open.callees[m->number] = attempt->callee;
    ++open.in_flight[attempt->callee];
    check_call(event, *m, *attempt);
  }
  for (std::size_t c = 0; c < open.in_flight.size(); ++c) {
    if (i.callees()[c].in_flight == open.in_flight[c]) continue;
    event.require(false, "miscounts the calls in flight of a pool");
  }
  if (event.handled<Call>() == nullptr) return;
  event.require(i.working_ <= i.service().workers && i.queue_.size() <= i.queue_limit(),
                "took more requests than it has room for");
}

void CallsFollowPolicy::check_call(const HandledEvent<Instance>& event, const Call& m,
                                   const Instance::Attempt& attempt) {
  const Instance& i = event.process;
  const Policy& policy = i.callees()[attempt.callee].policy;
  const Instance::Outgoing& call = *Instance::find(i.calls_, attempt.call);
  event.require(
      i.parameters().deadlines ? m.patience <= policy.timeout : m.patience == policy.timeout,
      "made a call with the wrong timeout");
  event.require(call.failures <= policy.retries, "retried a call too often");
  event.require(!m.writes || event.handled<Hedge>() == nullptr, "hedged a write");
  event.require(m.idempotency_key == call.idempotency_key, "changed the idempotency key of a call");
}

void AllAnswered::when_settled(const Servers<Instance>& servers, Report& report) const {
  if (has_worked_) report.examined();
  const Duration idle = servers.world().now() - progress_at_;
  for (NodeId n{1}; n.value <= servers.count(); ++n.value) {
    const Instance* const i = servers[n];
    if (i == nullptr) continue;
    std::uint64_t in_use = 0;
    Duration longest_wait = i->parameters().timeout + i->parameters().backoff.max * 2;
    for (const Instance::Callee& callee : i->callees()) {
      in_use += callee.in_flight + callee.retries;
      longest_wait = std::max(longest_wait, callee.policy.timeout + callee.policy.backoff.max * 2);
      for (const std::uint32_t requests : callee.requests) in_use += requests;
    }
    if (in_use == 0 && i->working_ == 0 && i->queue_.empty()) continue;
    const Duration longest_work = i->service().takes.draw(~std::uint64_t{0}) * i->working_;
    if (idle <= longest_wait + longest_work) {
      return report.skip("requests were still in progress when the run ended");
    }
    report.fail(
        i->working_ > 0 ? "a request is never answered" : "a call is counted for ever", {n},
        fmt::format("no request has made progress for {}, but {} still counts {} busy workers and "
                    "{} calls or retries",
                    to_text(idle), to_text(n), i->working_, in_use));
  }
}

}  // namespace seedbed::services
