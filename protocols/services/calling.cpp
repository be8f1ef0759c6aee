// How an instance calls downstream services: load balancing, timeouts, retries and hedging.
#include <algorithm>

#include "protocols/services/instance.h"

namespace seedbed::services {

Instance::Callee Instance::make_callee(std::size_t index) const {
  const std::uint32_t called = service().calls[index];
  const std::uint32_t instances = (*graph_)[called].instances;
  const Policy policy = policy_of(parameters_, service(), index);
  return {.service = called,
          .policy = policy,
          .instances = instances,
          .balancer = traffic::Balancer(
              {parameters_.balance, parameters_.choices, instances, parameters_.points}),
          .ejection = traffic::Ejection(instances, ejection(policy)),
          .breaker = traffic::Breaker(policy.breaker.value_or(traffic::Breaker::Settings{})),
          .requests = std::vector<std::uint32_t>(instances),
          .loads = std::vector<std::uint32_t>(parameters_.tells_load > Duration{} ? instances : 0),
          .connections = std::vector<Connection>(policy.connections)};
}

std::uint32_t Instance::calls_in_flight() const {
  std::uint32_t sum = 0;
  for (const Callee& callee : callees_) sum += callee.in_flight;
  return sum;
}

/// Starts call number `part` of a request. If the request has an idempotency key, the call's key is
/// derived from it, so that an upstream retry is deduplicated at every leaf. Otherwise a key covers
/// only this instance's own retries.
void Instance::call(Context& ctx, std::uint64_t request, std::uint32_t part) {
  const std::uint64_t call = next_call_++;
  const auto callee = part % static_cast<std::uint32_t>(callees_.size());
  const Policy& policy = callees_[callee].policy;
  const Call& cause = requests_.at(request).call;
  Outgoing& outgoing = calls_.begin(call) = {.request = request, .callee = callee, .part = part};
  if (cause.idempotency_key || (cause.writes && policy.idempotency_keys)) {
    outgoing.idempotency_key = hash_of(cause.idempotency_key.value_or(attempt_id(cause)), part);
  }
  if (!attempt(ctx, call, false)) return end_call(ctx, call, Outcome::kRefused);
  if (policy.hedge_after > Duration{} && !cause.writes) {
    outgoing.hedge = ctx.after(policy.hedge_after, Hedge{call});
  }
}

/// The breaker is consulted last, because a call that it allows must be sent.
bool Instance::may_send(Context& ctx, Callee& callee) {
  using State = traffic::Breaker::State;
  if (callee.breaker.state() != State::kHalfOpen) callee.trials = 0;
  if (!has_room(callee)) {
    ctx.count("pool_full");
  } else if (callee.ejection.allowed(ctx.now()).empty()) {
    ctx.count("no_healthy_upstream");
  } else if (!breaker_allows(callee, ctx.now())) {
    ctx.count("short_circuits");
  } else {
    if (callee.breaker.state() == State::kHalfOpen) ++callee.trials;
    return true;
  }
  return false;
}

/// Sends one attempt. Returns false if the deadline has passed or the call is not allowed.
bool Instance::attempt(Context& ctx, std::uint64_t call, bool retry) {
  Outgoing& outgoing = calls_.at(call);
  Callee& callee = callees_[outgoing.callee];
  const Request& request = requests_.at(outgoing.request);
  const Duration timeout = std::min(callee.policy.timeout, request.deadline - ctx.now());
  if (timeout <= Duration{} || !may_send(ctx, callee)) return false;
  const std::uint32_t instance = choose(ctx, outgoing);
  const NodeId node{graph_->first_of(callee.service).value + instance};
  const std::uint64_t number = next_attempt_++;
  attempts_.begin(number) = {.call = call,
                             .callee = outgoing.callee,
                             .instance = instance,
                             .node = node,
                             .retry = retry,
                             .request = request.call.request,
                             .timeout = ctx.after(timeout, TimedOut{number})};
  ctx.send(node, Call{.number = number,
                      .request = request.call.request,
                      .part = outgoing.part,
                      .attempt = outgoing.attempts,
                      .patience = timeout,
                      .writes = request.call.writes,
                      .token = request.call.token,
                      .path = service_ == 0 ? 0 : path_of(request.call),
                      .parent = service_ == 0 ? 0 : attempt_id(request.call),
                      .idempotency_key = key_for_attempt(outgoing)});
  outgoing.last_instance = instance;
  ++outgoing.attempts;
  ++outgoing.in_flight;
  ++callee.in_flight;
  ++callee.requests[instance];
  ++call_events_;
  return true;
}

/// At layer 7, a further attempt avoids the previous attempt's instance. At layer 4, a call follows
/// its connection. A connection that is closed, or whose instance is ejected or gone, is reopened
/// to another instance.
std::uint32_t Instance::choose(Context& ctx, const Outgoing& outgoing) {
  Callee& callee = callees_[outgoing.callee];
  const auto allowed = callee.ejection.allowed(ctx.now());
  const std::uint64_t client = hash_of(requests_.at(outgoing.request).call.request.client.value);
  const auto& loads = callee.loads.empty() ? callee.requests : callee.loads;
  const auto pick_except = [&](std::optional<std::uint32_t> avoided) {
    const std::uint64_t bits = ctx.rng().next();
    if (!avoided || allowed.size() == 1) return callee.balancer.pick(allowed, loads, bits, client);
    std::vector<std::uint32_t> others(allowed.begin(), allowed.end());
    std::erase(others, *avoided);
    return callee.balancer.pick(others, loads, bits, client);
  };
  if (callee.connections.empty()) return pick_except(outgoing.last_instance);
  Connection& connection = callee.connections[callee.turn++ % callee.connections.size()];
  if (!connection.is_open || !std::ranges::binary_search(allowed, *connection.instance)) {
    connection = {pick_except(connection.instance), true};
  }
  return *connection.instance;
}

void Instance::on(Context& ctx, const Envelope& from, const Answer& m) {
  const auto attempt = attempt_of(from.from.node, m);
  if (!attempt) return ctx.count("late_answers");
  received_ = {received_.count + 1, attempts_.at(*attempt).request, m.request};
  end_attempt(ctx, *attempt, m.outcome);
}

void Instance::on(Context&, const Envelope& from, const Load& m) {
  for (Callee& callee : callees_) {
    if (callee.service != graph_->service_of(from.from.node)) continue;
    callee.loads[graph_->index_of(from.from.node)] = m.requests;
  }
}

/// The instance may be gone, so the connections to it are closed, and it counts as the most loaded
/// until it reports its load again. Connections that were closed earlier now avoid this instance
/// instead of their last peer, or each of them could fail another trial call of a breaker.
void Instance::on(Context& ctx, const TimedOut& m) {
  ctx.count("timeouts");
  const Attempt& attempt = attempts_.at(m.attempt);
  Callee& callee = callees_[attempt.callee];
  for (Connection& connection : callee.connections) {
    if (connection.instance == attempt.instance) connection.is_open = false;
    if (!connection.is_open) connection.instance = attempt.instance;
  }
  if (!callee.loads.empty()) callee.loads[attempt.instance] = std::ranges::max(callee.loads) + 1;
  end_attempt(ctx, m.attempt, Outcome::kFailed);
}

void Instance::end_attempt(Context& ctx, std::uint64_t attempt, Outcome outcome) {
  const Attempt ended = attempts_.take(attempt);
  ctx.cancel(ended.timeout);
  Callee& callee = callees_[ended.callee];
  --callee.in_flight;
  --callee.requests[ended.instance];
  if (ended.retry) --callee.retries;
  ++call_events_;
  const bool done = outcome == Outcome::kDone;
  if (callee.policy.breaker) callee.breaker.report(ctx.now(), done);
  if (callee.policy.ejection && callee.ejection.report(ctx.now(), ended.instance, done)) {
    ejected_ = {ejected_.count + 1, ended.callee, ctx.now()};
    ctx.count("ejections");
  }
  Outgoing* const outgoing = calls_.find(ended.call);
  if (outgoing == nullptr) return;  // A hedged attempt was faster.
  --outgoing->in_flight;
  if (done) return end_call(ctx, ended.call, outcome);
  if (outcome == Outcome::kFailed) outgoing->outcome = outcome;
  if (outgoing->in_flight == 0 && !outgoing->retry && !plan_retry(ctx, ended.call)) {
    end_call(ctx, ended.call, outgoing->outcome);
  }
}

bool Instance::plan_retry(Context& ctx, std::uint64_t call) {
  Outgoing& outgoing = calls_.at(call);
  Callee& callee = callees_[outgoing.callee];
  const Policy& policy = callee.policy;
  if (++outgoing.failures > policy.retries) return false;
  const bool writes = requests_.at(outgoing.request).call.writes;
  if (writes && !policy.retry_writes && !may_retry_write(outgoing)) return false;
  if (policy.retry_budget < Probability::percent(100) &&
      !traffic::RetryBudget{policy.retry_budget}.allows(callee.in_flight, callee.retries)) {
    ctx.count("over_budget");
    return false;
  }
  const traffic::Backoff backoff{.first = policy.backoff.min,
                                 .most = policy.backoff.max,
                                 .jitter = traffic::Jitter::kProportional};
  ++callee.retries;
  outgoing.retry = ctx.after(backoff.pause(outgoing.failures, ctx.rng().next()), Retry{call});
  return true;
}

void Instance::on(Context& ctx, const Retry& m) {
  Outgoing& outgoing = calls_.at(m.call);
  outgoing.retry = {};
  ctx.count("retries");
  if (attempt(ctx, m.call, true)) return;
  --callees_[outgoing.callee].retries;
  if (outgoing.in_flight == 0) end_call(ctx, m.call, outgoing.outcome);
}

/// Sends a second attempt, if there is another instance. The first successful response completes
/// the call.
void Instance::on(Context& ctx, const Hedge& m) {
  const Outgoing& outgoing = calls_.at(m.call);
  const auto is_other = [&](std::uint32_t instance) { return instance != outgoing.last_instance; };
  if (std::ranges::none_of(callees_[outgoing.callee].ejection.allowed(ctx.now()), is_other)) return;
  if (outgoing.in_flight > 0 && attempt(ctx, m.call, false)) ctx.count("hedges");
}

void Instance::end_call(Context& ctx, std::uint64_t call, Outcome outcome) {
  const Outgoing ended = calls_.take(call);
  ctx.cancel(ended.hedge);
  if (ctx.cancel(ended.retry)) --callees_[ended.callee].retries;
  Request& request = requests_.at(ended.request);
  const bool is_required = !(*graph_)[callees_[ended.callee].service].optional;
  request.has_failed |= is_required && outcome != Outcome::kDone;
  request.may_have_effect |= outcome != Outcome::kRefused;
  if (--request.open_calls > 0) return;
  const Outcome failure = request.may_have_effect ? Outcome::kFailed : Outcome::kRefused;
  finish(ctx, ended.request, request.has_failed ? failure : Outcome::kDone);
}

}  // namespace seedbed::services
