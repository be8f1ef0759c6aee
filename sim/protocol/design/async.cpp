#include "sim/protocol/design/async.h"

#include <algorithm>

#include "sim/protocol/design/sequential_process.h"

namespace seedbed {

Async::Async(detail::SequentialProcess& process, const detail::DesignSettings& settings,
             detail::TaskCounters& counters, const Context& ctx)
    : process_(process),
      settings_(settings),
      counters_(counters),
      placement_(&ctx.placement()),
      self_(ctx.self()),
      id_(ctx.service()),
      incarnation_(ctx.incarnation()) {}

/// The destructors of the tasks' variables may still use this context, without any effect.
Async::~Async() {
  live_ = nullptr;
  suspended_.clear();
  while (!spawned_.empty()) std::exchange(spawned_, {}).clear();
}

bool Async::maybe(std::string_view fault_point) {
  if (live_ != nullptr) fault_points_.push_back(live_->maybe(fault_point));
  return fault_points_seen_ < fault_points_.size() && fault_points_[fault_points_seen_++];
}

void Async::count(std::string_view metric, std::uint64_t by) {
  if (Context* ctx = effect(metric, by)) ctx->count(metric, by);
}

void Async::work(Duration cpu) {
  if (Context* ctx = effect("work", cpu)) ctx->work(cpu);
}

void Async::respond(const detail::AnyCall& call, const Boxed& result) {
  if (Context* ctx = effect("respond", call.call, result))
    detail::respond(*ctx, call, result, /*waits_for_disk=*/true);
}

void Async::post(const detail::OutgoingCall& call) {
  if (Context* ctx = effect("post", call.to, call.operation)) process_.send(*ctx, call, {});
}

const PlacedComponent& Async::find(const ProcessType& tag, std::string_view type,
                                   const CallOptions& options) const {
  const auto is_meant = [&](const PlacedComponent& c) {
    return c.kind->tag == &tag && (options.name.empty() || c.kind->name == options.name);
  };
  const std::vector<PlacedComponent>& all = placement_->components;
  const auto first = std::ranges::find_if(all, is_meant);
  SEEDBED_ASSERT(first != all.end(), "the scenario places no {}{}{}", type,
                 options.name.empty() ? "" : " with the name ", options.name);
  const auto count = static_cast<std::uint64_t>(std::count_if(first, all.end(), is_meant));
  SEEDBED_ASSERT(first[static_cast<std::ptrdiff_t>(count - 1)].kind == first->kind,
                 "several components are a {}, so the call needs a `name`", type);
  const PlacedComponent& found = first[static_cast<std::ptrdiff_t>(options.instance % count)];
  SEEDBED_ASSERT(!options.node || found.nodes.contains(options.node), "{} does not run on {}",
                 found.name, options.node);
  return found;
}

void Async::suspend(std::coroutine_handle<> at, detail::Wait wait) {
  SEEDBED_ASSERT(!suspension_, "a task waits for two things at once");
  suspension_.emplace(at, std::move(wait));
}

void Async::start_spawned() {
  while (!spawned_.empty()) {
    Task<> task = std::move(spawned_.front());
    spawned_.pop_front();
    const std::coroutine_handle<> start = task.await_suspend(std::noop_coroutine());
    advance(0, {std::move(task), start});
  }
}

void Async::resume(std::uint32_t task) {
  auto suspended = suspended_.extract(task);
  SEEDBED_ASSERT(!suspended.empty(), "the task {} is not suspended", task);
  advance(task, std::move(suspended.mapped()));
  start_spawned();
}

/// A task gets its number when it first waits, so one that ends at once leaves no trace.
void Async::advance(std::uint32_t number, Suspended running) {
  running.at.resume();
  if (running.task.await_ready()) return running.task.await_resume();
  SEEDBED_ASSERT(suspension_.has_value(), "a task may await only other tasks and its context");
  auto [at, wait] = *std::exchange(suspension_, std::nullopt);
  if (number == 0) number = ++counters_.tasks;
  running.at = at;
  wait.first_call = running.calls + 1;
  running.calls += static_cast<std::uint32_t>(wait.calls.size());
  suspended_.emplace(number, std::move(running));
  for (const detail::OutgoingCall& call : wait.calls) effect("call", call.to, call.operation);
  if (Context* ctx = effect("wait", number, wait.kind, wait.delay))
    process_.begin_wait(*ctx, number, std::move(wait));
}

}  // namespace seedbed
