#include "protocols/services/rule_invariants.h"

#include <fmt/format.h>

#include <algorithm>

#include "sim/base/text.h"

namespace seedbed::services {

using Flaw = InstanceModel::Flaw;

Flaw InstanceModel::follow(const Event& e) {
  const Servers<Instance>& servers = e.servers;
  const bool has_booted = !servers.exchange().handled;
  if (has_booted) *this = {};
  if (has_booted || servers.handled<Scale>() != nullptr || servers.handled<Rescale>() != nullptr) {
    for (std::size_t c = 0; c < e.instance.callees().size(); ++c) {
      if (has_booted) callees_.push_back({.ejection = traffic::Ejection(1)});
      callees_[c].ejection.resize(e.now, e.instance.callees()[c].instances);
    }
  }
  Flaw flaw;
  if (const auto* call = servers.handled<Call>()) {
    flaw = admit(e, *call);
  } else if (const auto* worked = servers.handled<Worked>()) {
    flaw = begin_calls(e, worked->request);
  } else if (const auto* response = servers.handled<Answer>()) {
    flaw = end_attempt(e, response->number, response->outcome);
  } else if (const auto* timeout = servers.handled<TimedOut>()) {
    flaw = end_attempt(e, timeout->attempt, Outcome::kFailed);
  } else if (const auto* pause = servers.handled<Retry>()) {
    flaw = retry(e, pause->call);
  } else if (servers.handled<Hedge>() != nullptr) {
    for (const auto& [to, m] : servers.sent<Call>()) {
      flaw = m->writes ? "a write is hedged" : send(e, to, *m);
    }
  }
  return flaw.empty() ? compare(e) : flaw;
}

// --- serving

Flaw InstanceModel::admit(const Event& e, const Call& m) {
  const Instance& i = e.instance;
  const Parameters& p = i.parameters();
  const World& world = e.servers.world();
  const auto responses = e.servers.sent<Answer>();
  if (responses.empty()) {
    const auto needed = std::ranges::count_if(
        i.service().calls, [&](std::uint32_t service) { return !i.graph()[service].optional; });
    requests_[i.next_request_ - 1] = {m, e.now + (p.deadlines ? m.patience : Instance::kNoDeadline),
                                      static_cast<std::uint32_t>(needed) * i.service().fan_out};
    return "";
  }
  const Answer& response = *responses.front().second;
  if (response.outcome != Outcome::kRefused) return "a request is answered without work";
  const Time wall = world.clock(e.node).wall(world.now());
  if (p.token_life > Duration{} && !(m.token && wall < *m.token)) {
    return i.service_ > 0 || response.token == wall + p.token_life ? ""
                                                                   : "a client gets no new token";
  }
  const bool is_full = i.working_ == i.service().workers && i.queue_.size() >= p.queue;
  const bool may_refuse = (p.limit && i.service_ == 0) || world.config().fault_points.chance;
  return is_full || may_refuse ? "" : "a request is refused without cause";
}

/// Call this in each event that may finish the request.
Flaw InstanceModel::answer(const Event& e, std::uint64_t request) {
  const auto responses = e.servers.sent<Answer>();
  if (responses.empty()) return "";
  const Request r = requests_.extract(request).mapped();
  const Answer& m = *responses.front().second;
  if (m.number != r.call.number) return "a response names another call";
  if (m.outcome == Outcome::kDone)
    return r.missing == 0 ? "" : "a request succeeds although a needed call failed";
  if (m.outcome == Outcome::kRefused && r.call.writes && r.may_have_effect) {
    return "a write that may have taken effect is reported as refused";
  }
  const bool may_fail = e.instance.service().fails && e.servers.handled<Worked>() != nullptr;
  return r.missing > 0 || may_fail ? "" : "a request fails although all needed calls succeeded";
}

// --- calling

bool InstanceModel::may_call(const Event& e, const Request& request, std::uint32_t callee) const {
  const Parameters& p = e.instance.parameters();
  traffic::Breaker breaker = callees_[callee].breaker;
  return e.now < request.deadline && callees_[callee].under_way < p.pool &&
         (!p.breaker || breaker.allows(e.now));
}

Flaw InstanceModel::begin_calls(const Event& e, std::uint64_t request) {
  for (Callee& callee : callees_) callee.sent = 0;
  for (const auto& [to, m] : e.servers.sent<Call>()) {
    if (const Flaw flaw = send(e, to, *m); !flaw.empty()) return flaw;
  }
  const calls::Service& service = e.instance.service();
  for (std::uint32_t c = 0; c < callees_.size() && !service.fails; ++c) {
    const bool is_short = callees_[c].sent < service.fan_out;
    if (is_short && may_call(e, requests_.at(request), c)) return "a call is not made";
  }
  return answer(e, request);
}

Flaw InstanceModel::retry(const Event& e, std::uint64_t call) {
  const auto sent = e.servers.sent<Call>();
  if (!sent.empty()) return send(e, sent.front().first, *sent.front().second);
  const Made made = calls_.take(call);
  --callees_[made.callee].retries;
  if (may_call(e, requests_.at(made.request), made.callee)) return "a retry is not made";
  return answer(e, made.request);
}

Flaw InstanceModel::send(const Event& e, NodeId to, const Call& m) {
  const Instance& i = e.instance;
  const Parameters& p = i.parameters();
  const Instance::Attempt* const attempt = Instance::find(i.attempts_, m.number);
  if (attempt == nullptr) return "an instance does not wait for its call";
  const bool is_first = calls_.find(attempt->call) == nullptr;
  if (is_first) {
    calls_.begin(attempt->call) = {Instance::find(i.calls_, attempt->call)->request,
                                   attempt->callee};
  }
  Made& made = calls_.at(attempt->call);
  Callee& callee = callees_[made.callee];
  if (p.breaker && !callee.breaker.allows(e.now))
    return "an open circuit breaker lets a call through";
  const std::uint32_t instance =
      to.value - i.graph().first_of(i.callees()[made.callee].service).value;
  const auto allowed = callee.ejection.allowed(e.now);
  if (!std::ranges::binary_search(allowed, instance))
    return "an ejected or stopped instance is called";
  if (!is_first && instance == made.instance && allowed.size() > 1 && p.connections == 0) {
    return "another attempt goes to the same instance";
  }
  const Request& request = requests_.at(made.request);
  if (m.request != request.call.request || m.writes != request.call.writes ||
      m.token != request.call.token) {
    return "a call does not pass its request on";
  }
  const World& world = e.servers.world();
  if (m.patience != std::min(p.timeout, request.deadline - e.now) ||
      world.timer_due(e.node, attempt->timed_out) !=
          world.clock(e.node).due(world.now(), m.patience)) {
    return "a call has the wrong timeout";
  }
  attempts_.begin(m.number) = {attempt->call, made.callee, instance,
                               e.servers.handled<Retry>() != nullptr};
  made.instance = instance;
  ++made.waiting;
  ++callee.under_way;
  ++callee.sent;
  return "";
}

Flaw InstanceModel::end_attempt(const Event& e, std::uint64_t number, Outcome outcome) {
  if (attempts_.find(number) == nullptr) return "";  // The response is late.
  const Instance& i = e.instance;
  const Attempt attempt = attempts_.take(number);
  const bool is_done = outcome == Outcome::kDone;
  Callee& callee = callees_[attempt.callee];
  --callee.under_way;
  if (attempt.retry) --callee.retries;
  callee.breaker.report(e.now, is_done);
  if (i.parameters().eject) callee.ejection.report(e.now, attempt.instance, is_done);
  Made* const made = calls_.find(attempt.call);
  if (made == nullptr) return "";  // A hedged attempt was faster.
  const std::uint64_t id = made->request;
  Request& request = requests_.at(id);
  request.may_have_effect |= outcome != Outcome::kRefused;
  --made->waiting;
  if (is_done) {
    if (!i.graph()[i.callees()[attempt.callee].service].optional) --request.missing;
    calls_.take(attempt.call);
  } else if (made->waiting == 0) {
    if (const Flaw flaw = decide_retry(e, attempt.call, outcome); !flaw.empty()) return flaw;
  } else if (Instance::find(i.calls_, attempt.call) == nullptr) {
    return "a call fails while a hedged attempt is in flight";
  }
  return answer(e, id);
}

Flaw InstanceModel::decide_retry(const Event& e, std::uint64_t call, Outcome outcome) {
  const Parameters& p = e.instance.parameters();
  Made& made = calls_.at(call);
  Callee& callee = callees_[made.callee];
  const bool is_safe = !requests_.at(made.request).call.writes || outcome == Outcome::kRefused;
  const bool is_in_budget =
      p.retry_budget == Probability::percent(100) ||
      traffic::RetryBudget{p.retry_budget}.allows(callee.under_way, callee.retries);
  const bool is_allowed = ++made.failures <= e.instance.service().retries.value_or(p.retries) &&
                          is_safe && is_in_budget;
  const Instance::Made* const actual = Instance::find(e.instance.calls_, call);
  if (actual == nullptr) return calls_.take(call), is_allowed ? "a failed call is not retried" : "";
  if (!is_allowed) return "a call is retried against the policy";
  ++callee.retries;
  const World& world = e.servers.world();
  const auto after = [&](Duration pause) { return world.clock(e.node).due(world.now(), pause); };
  const Duration pause =
      traffic::Backoff{p.backoff.min, p.backoff.max}.without_jitter(made.failures);
  const std::optional<Time> due = world.timer_due(e.node, actual->retry);
  const bool is_on_time = due >= after(pause - pause / 5) && due <= after(pause + pause / 5);
  return is_on_time ? "" : "a retry has the wrong backoff";
}

Flaw InstanceModel::compare(const Event& e) {
  const Instance& i = e.instance;
  while (!requests_.empty() && Instance::find(i.requests_, requests_.begin()->first) == nullptr) {
    if (e.now < requests_.begin()->second.deadline)
      return "a request is dropped before its deadline";
    requests_.erase(requests_.begin());
  }
  const std::uint32_t workers = i.service().workers;
  if (i.working_ > workers || i.queue_.size() > i.parameters().queue) {
    return "an instance takes more requests than it has room for";
  }
  if (!i.queue_.empty() && i.working_ < workers) return "a request waits although a worker is idle";
  for (std::size_t c = 0; c < callees_.size(); ++c) {
    const Instance::Callee& actual = i.callees()[c];
    if (actual.under_way != callees_[c].under_way) return "a pool miscounts the calls in flight";
    if (actual.retries != callees_[c].retries) return "a retry budget miscounts the retries";
    if (actual.breaker.state() != callees_[c].breaker.state()) {
      return "a circuit breaker does not follow the outcomes of its calls";
    }
  }
  return "";
}

void CallsFollowPolicy::after(const Servers<Instance>& servers, NodeId n, const Instance& i,
                              Report& report) {
  if (is_broken_) return;
  if (servers.handled<Call>() != nullptr) report.examined();
  const World& world = servers.world();
  const Flaw flaw = models_[n].follow({servers, i, n, world.clock(n).monotonic(world.now())});
  if (flaw.empty()) return;
  is_broken_ = true;
  report.fail(std::string(flaw), {n}, fmt::format("{} at {}", flaw, to_text(n)));
}

void AllAnswered::when_settled(const Servers<Instance>& servers, Report& report) const {
  if (has_worked_) report.examined();
  const Duration idle = servers.world().now() - progress_at_;
  for (NodeId n{1}; n.value <= servers.count(); ++n.value) {
    const Instance* const i = servers[n];
    if (i == nullptr) continue;
    std::uint64_t in_use = 0;
    for (const Instance::Callee& callee : i->callees()) {
      in_use += callee.under_way + callee.retries + callee.trials;
      for (const std::uint32_t requests : callee.requests) in_use += requests;
    }
    if (in_use == 0 && i->working_ == 0 && i->queue_.empty()) continue;
    const Parameters& p = i->parameters();
    const Duration longest_work = i->service().takes.draw(~std::uint64_t{0}) * i->working_;
    if (idle <= p.timeout + p.backoff.max * 2 + longest_work) {
      return report.skip("requests were still in progress when the run ended");
    }
    report.fail(i->working_ > 0 ? "a request is never answered" : "a call is counted for ever", {n},
                fmt::format("no request has moved for {}, but {} still counts {} busy workers and "
                            "{} calls or retries",
                            to_text(idle), to_text(n), i->working_, in_use));
  }
}

}  // namespace seedbed::services
