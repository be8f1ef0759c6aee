// The half of an instance that serves requests: who is let in, who waits, who is worked for.
#include <algorithm>

#include "protocols/services/fault_points.h"
#include "protocols/services/instance.h"

namespace seedbed::services {

void Instance::start(Context& ctx, const Recovered& durable) {
  if (!graph_) {
    graph_ = std::make_shared<const ServiceGraph>(ServiceGraph::gateway(ctx.initial_servers()));
  }
  service_ = std::min(graph_->service_of(ctx.self()), graph_->size() - 1);
  next_attempt_ = ctx.rng().next() >> 2;
  const bool tells_load = parameters_.tells_load > Duration{};
  for (const std::uint32_t called : service().calls) {
    const std::uint32_t instances = (*graph_)[called].instances;
    callees_.push_back(
        {.service = called,
         .instances = instances,
         .balancer = traffic::Balancer(
             {parameters_.balance, parameters_.choices, instances, parameters_.points}),
         .ejection = traffic::Ejection(instances, ejection()),
         .requests = std::vector<std::uint32_t>(instances),
         .loads = std::vector<std::uint32_t>(tells_load ? instances : 0),
         .connections = std::vector<std::uint32_t>(parameters_.connections, instances)});
  }
  working_since_ = told_at_ = ctx.now();
  if (tells_load) ctx.after(parameters_.tells_load, TellLoad{});
  if (parameters_.use) start_scaling(ctx, durable);
}

void Instance::on(Context& ctx, const Envelope& from, const Call& m) {
  const Time now = ctx.now();
  const auto refuse = [&](std::string_view why) {
    ctx.count(why);
    ctx.reply(from, Answer{m.number, m.request, Outcome::kRefused});
  };
  if (parameters_.token_life > Duration{}) {
    if (!may_ask(m, ctx.wall())) return refuse_without_token(ctx, from, m);
    checked_ = {checked_.count + 1, m.request.client, ctx.wall(), m.token};
  }
  if (parameters_.limit && service_ == 0) {
    if (!lets_in(from.from.node, now)) return refuse("limited");
    let_in_ = {let_in_.count + 1, from.from.node, now};
  }
  const bool full = working_ == service().workers && queue_.size() >= parameters_.queue;
  if (full || ctx.maybe(fault_points::kRefuse)) return refuse("overloaded");
  const std::uint64_t request = next_request_++;
  const Time deadline = now + (parameters_.deadlines ? m.patience : kNoDeadline);
  requests_.begin(request) = {m, from.from, deadline, now + m.patience};
  queue_.push_back(request);
  begin_next(ctx);
}

void Instance::on(Context& ctx, const TellLoad&) {
  const Load load{working_ + static_cast<std::uint32_t>(queue_.size())};
  for (const NodeId caller : graph_->callers_of(service_)) ctx.send(caller, load);
  ctx.after(parameters_.tells_load, TellLoad{});
}

/// Whoever asks the first service is a client, which shows there who it is.
void Instance::refuse_without_token(Context& ctx, const Envelope& from, const Call& m) {
  ctx.count("without_token");
  Answer answer{m.number, m.request, Outcome::kRefused};
  if (service_ == 0) answer.token = ctx.wall() + parameters_.token_life;
  ctx.reply(from, answer);
}

bool Instance::lets_in(NodeId caller, Time now) {
  auto& bucket = buckets_[caller.value];
  if (!bucket) bucket.emplace(traffic::RateLimit{parameters_.limit.millihertz, parameters_.burst});
  return bucket->take(now);
}

void Instance::begin_next(Context& ctx) {
  while (working_ < service().workers && !queue_.empty()) {
    const std::uint64_t request = queue_.front();
    queue_.pop_front();
    const Time deadline = requests_.at(request).deadline;
    if (is_worth_it(ctx.now(), deadline)) {
      begun_ = {begun_.count + 1, ctx.now(), requests_.at(request).wanted_until};
      begin(ctx, request);
    } else {
      requests_.take(request);
      ctx.count("given_up");
    }
  }
}

/// What it takes, and whether it fails, belongs to the attempt: the same whatever was tried before.
std::uint64_t Instance::key_of(const Call& call) const {
  return hash_of(call.request.client.value, call.request.sequence, service_,
                 std::uint64_t{call.part} << 32 | call.attempt);
}

void Instance::keep_busy(Time now, std::int32_t workers) {
  worked_ += (now - working_since_) * working_;
  working_since_ = now;
  working_ += static_cast<std::uint32_t>(workers);
}

void Instance::begin(Context& ctx, std::uint64_t request) {
  keep_busy(ctx.now(), +1);
  const std::uint64_t draw = ctx.draw("takes", key_of(requests_.at(request).call));
  const Duration takes = service().takes.draw(draw);
  ctx.compute(takes, Worked{request});
}

void Instance::on(Context& ctx, const Worked& m) {
  Request& request = requests_.at(m.request);
  if (decide(ctx.draw("fails", key_of(request.call)), service().fails)) {
    return finish(ctx, m.request, Outcome::kFailed);
  }
  if (callees_.empty()) {
    const NodeId caller = request.caller.node;
    if (request.call.writes) {
      effects_.append({request.call.request, request.call.part, graph_->service_of(caller)});
    }
    return finish(ctx, m.request, Outcome::kDone);
  }
  const auto calls = static_cast<std::uint32_t>(callees_.size()) * service().fan_out;
  request.open_calls = calls;
  for (std::uint32_t part = 0; part < calls; ++part) call(ctx, m.request, part);
}

void Instance::finish(Context& ctx, std::uint64_t request, Outcome outcome) {
  const Request done = requests_.take(request);
  keep_busy(ctx.now(), -1);
  Answer answer{done.call.number, done.call.request, outcome};
  // A service whose clock is ahead may have refused a token that is still valid here.
  const bool renews = service_ == 0 && parameters_.token_life > Duration{};
  if (renews && outcome != Outcome::kDone) answer.token = ctx.wall() + parameters_.token_life;
  ctx.send(done.caller, answer);
  begin_next(ctx);
}

}  // namespace seedbed::services
