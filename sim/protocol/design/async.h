// The context of sequential code. Unlike `Context`, it lives as long as the tasks that use it.
//
//   Task<> on(Async& ctx, const Envelope& from, const Order& order) {
//     const std::optional<bool> paid = co_await ctx.call<Ledger>(Charge{order.id});
//     if (!paid) co_await ctx.sleep(100_ms);
//   }
//
// A copy of a run rebuilds the suspended tasks by replaying their inputs. This context then has no
// effects, and only hashes them to show that the replay agrees.
#pragma once

#include <coroutine>
#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <source_location>
#include <string_view>
#include <utility>
#include <vector>

#include "sim/protocol/design/machine.h"
#include "sim/protocol/design/task.h"
#include "sim/protocol/design/wait.h"

namespace seedbed {

class Async;

namespace detail {

class SequentialProcess;

template <class T>
struct Unwrapped {
  using Type = Returned<T>;
};
template <class T>
struct Unwrapped<Task<T>> : Unwrapped<T> {};
template <class T>
struct Unwrapped<std::optional<T>> {
  using Type = T;
};

template <class C, class Op>
auto result_type() {
  static_assert(OperationTypes<typename C::Operation>::template kContains<Op>,
                "the component does not list this operation in its `Operation`");
  if constexpr (requires(C& c, Async& ctx, const Op& op) { c.serve(ctx, op); }) {
    using Served = decltype(std::declval<C&>().serve(std::declval<Async&>(), std::declval<Op>()));
    return std::type_identity<typename Unwrapped<Served>::Type>();
  } else {
    return std::type_identity<AppliedResult<C, Op>>();
  }
}

/// Suspends the running task, and converts the results with which it is resumed.
template <class Convert>
class [[nodiscard]] Awaiter {
 public:
  Awaiter(Async& ctx, Wait wait) : ctx_(&ctx), wait_(std::move(wait)) {}
  bool await_ready() const { return wait_.kind == Wait::Kind::kCalls && wait_.is_over(); }
  void await_suspend(std::coroutine_handle<> handle);
  auto await_resume() const;

 private:
  Async* ctx_;
  Wait wait_;
  bool has_waited_ = false;
};

struct NoResult {
  static void of(const std::vector<Boxed>& /*results*/) {}
};
template <class R>
struct FirstResult {
  static std::optional<R> of(const std::vector<Boxed>& results) {
    for (const Boxed& result : results) {
      if (!result.empty()) return result.get<CallResult<R>>().value;
    }
    return std::nullopt;
  }
};
template <class R>
struct EachResult {
  static std::vector<std::optional<R>> of(const std::vector<Boxed>& results) {
    std::vector<std::optional<R>> all(results.size());
    for (std::size_t i = 0; i < all.size(); ++i) {
      if (!results[i].empty()) all[i] = results[i].get<CallResult<R>>().value;
    }
    return all;
  }
};

/// The part of a sequential component's state that only its handlers change.
struct TaskCounters {
  Rng rng;
  std::uint32_t tasks = 0;    // The tasks that have had to wait since the boot.
  std::uint64_t effects = 0;  // The hash of all effects since the boot.
};

}  // namespace detail

/// What a call of the operation `Op` at the component `C` returns.
template <class C, class Op>
using ResultOf = typename decltype(detail::result_type<C, Op>())::type;

/// A call that has not been sent yet. Awaiting it gives its result, or nothing after the last
/// timeout. In either case, it may take effect later, and more than once.
template <class R>
class [[nodiscard]] RemoteCall {
 public:
  auto operator co_await() const {
    return detail::Awaiter<detail::FirstResult<R>>(
        *ctx_, {.where = where_, .calls = {call_}, .needed = 1});
  }

 private:
  friend class Async;
  RemoteCall(Async& ctx, detail::OutgoingCall call, std::source_location where)
      : ctx_(&ctx), call_(std::move(call)), where_(where) {}

  Async* ctx_;
  detail::OutgoingCall call_;
  std::source_location where_;
};

class Async {
  using Where = std::source_location;

 public:
  Async(const Async&) = delete;
  Async& operator=(const Async&) = delete;
  ~Async();

  NodeId self() const { return self_; }
  /// Counts the boots of this node.
  std::uint32_t incarnation() const { return incarnation_; }
  const Placement& placement() const { return *placement_; }
  const PlacedComponent& component() const { return placement()[id_]; }
  Time now() const { return now_; }
  Time wall() const { return wall_; }
  Rng& rng() { return counters_.rng; }
  template <class P>
  const P& parameters() const {
    return settings_.parameters<P>();
  }
  bool is_mutant(std::string_view name) const { return settings_.is_mutant(name); }
  /// These do what their namesakes in Context do.
  bool maybe(std::string_view fault_point);
  void count(std::string_view metric, std::uint64_t by = 1);
  void work(Duration cpu);

  // --- Calls

  template <class C, Described Op>
  RemoteCall<ResultOf<C, Op>> call(Op operation, const CallOptions& options = {},
                                   Where where = Where::current()) {
    SEEDBED_ASSERT(options.attempts > 0, "a call needs at least one attempt");
    const auto send = [](Context& ctx, Address to, CallNumber number, const Boxed& boxed) {
      ctx.send(to, CallRequest<Op>{number, boxed.get<Op>()});
    };
    return {*this,
            {find(detail::kTagOf<C>, kNameOf<C>, options).id, options.node,
             Boxed::of(std::move(operation)), send, options.timeout, options.attempts},
            where};
  }
  /// Returns the same call for each node of the instance, by rising id.
  template <class C, Described Op>
  std::vector<RemoteCall<ResultOf<C, Op>>> call_each(const Op& operation,
                                                     CallOptions options = {}) {
    std::vector<RemoteCall<ResultOf<C, Op>>> calls;
    for (const NodeId node : find(detail::kTagOf<C>, kNameOf<C>, options).nodes) {
      options.node = node;
      calls.push_back(call<C>(operation, options));
    }
    return calls;
  }
  /// Sends a call once, and does not wait for it.
  template <class R>
  void post(const RemoteCall<R>& call) {
    post(call.call_);
  }
  /// Sends the calls together, and gives the result of each once none is open any more.
  template <class R>
  auto all(const std::vector<RemoteCall<R>>& calls, Where where = Where::current()) {
    return detail::Awaiter<detail::EachResult<R>>(*this,
                                                  wait_for(calls, calls.size(), false, where));
  }
  /// The same, but it ends as soon as `needed` calls have a result, or too few are open for that.
  template <class R>
  auto quorum(std::size_t needed, const std::vector<RemoteCall<R>>& calls,
              Where where = Where::current()) {
    return detail::Awaiter<detail::EachResult<R>>(*this, wait_for(calls, needed, true, where));
  }
  /// Gives the first result, or nothing if all calls time out.
  template <class R>
  auto any(const std::vector<RemoteCall<R>>& calls, Where where = Where::current()) {
    return detail::Awaiter<detail::FirstResult<R>>(*this, wait_for(calls, 1, true, where));
  }

  // --- Time and tasks

  auto sleep(Duration delay, Where where = Where::current()) {
    return detail::Awaiter<detail::NoResult>(*this, {detail::Wait::Kind::kSleep, where, delay});
  }
  /// Waits until all that this component has written is durable.
  auto sync(Where where = Where::current()) {
    return detail::Awaiter<detail::NoResult>(*this, {detail::Wait::Kind::kSync, where});
  }
  /// Starts the task once the running one waits or ends. It may outlive that one, so it must take
  /// its arguments by value.
  void spawn(Task<> task) { spawned_.push_back(std::move(task)); }

  // --- Messages and the disk, as in Context

  template <Described M>
  void send(Address to, M message) {
    if (Context* ctx = effect("send", to, message)) ctx->send(to, std::move(message));
  }
  template <Described M>
  void send(NodeId to, M message) {
    send(Address{to, id_}, std::move(message));
  }
  template <Described M>
  void reply(const Envelope& to, M message) {
    send(to.from, std::move(message));
  }
  template <Described S>
  void save(S state) {
    if (Context* ctx = effect("save", state)) ctx->save(std::move(state));
  }
  template <Described E>
  void append(E entry) {
    if (Context* ctx = effect("append", entry)) ctx->append(std::move(entry));
  }
  template <Described E>
  void truncate(std::uint64_t index) {
    if (Context* ctx = effect("truncate", index)) ctx->truncate<E>(index);
  }
  template <Described E>
  void compact(std::uint64_t index) {
    if (Context* ctx = effect("compact", index)) ctx->compact<E>(index);
  }

  /// For the simulator: responds to a call that this component has served.
  void respond(const detail::AnyCall& call, const Boxed& result);

 private:
  friend class detail::SequentialProcess;
  template <class>
  friend class detail::Awaiter;

  struct Suspended {
    Task<> task;
    std::coroutine_handle<> at;  // The innermost coroutine.
    std::uint32_t calls = 0;     // The number of calls that it has made.
  };

  Async(detail::SequentialProcess& process, const detail::DesignSettings& settings,
        detail::TaskCounters& counters, const Context& ctx);

  const PlacedComponent& find(const ProcessType& tag, std::string_view type,
                              const CallOptions& options) const;
  template <class R>
  static detail::Wait wait_for(const std::vector<RemoteCall<R>>& calls, std::size_t needed,
                               bool ends_when_hopeless, Where where) {
    detail::Wait wait{.where = where, .needed = needed, .ends_when_hopeless = ends_when_hopeless};
    for (const RemoteCall<R>& call : calls) wait.calls.push_back(call.call_);
    return wait;
  }
  void post(const detail::OutgoingCall& call);
  void suspend(std::coroutine_handle<> at, detail::Wait wait);
  /// These run until each task that is ready has ended or waits.
  void start_spawned();
  void resume(std::uint32_t task);
  void advance(std::uint32_t number, Suspended running);

  /// Returns the context that carries out the effect, or null in a replay.
  Context* effect(std::string_view name, const auto&... arguments) {
    Digester digester(hash_of(counters_.effects, hash_text(name)));
    (digester("", arguments), ...);
    counters_.effects = digester.hash();
    return live_;
  }

  detail::SequentialProcess& process_;
  const detail::DesignSettings& settings_;
  detail::TaskCounters& counters_;
  const Placement* placement_;
  NodeId self_;
  ServiceId id_;
  std::uint32_t incarnation_;

  // The input that is being handled.
  Context* live_ = nullptr;  // It is null in a replay, and while a crash destroys the tasks.
  Time now_;
  Time wall_;
  const std::vector<Boxed>* results_ = nullptr;
  std::vector<bool> fault_points_;  // What `maybe` has returned, or will return in a replay.
  std::size_t fault_points_seen_ = 0;

  std::optional<std::pair<std::coroutine_handle<>, detail::Wait>> suspension_;
  std::deque<Task<>> spawned_;
  std::map<std::uint32_t, Suspended> suspended_;  // By the task's number.
};

template <class Convert>
void detail::Awaiter<Convert>::await_suspend(std::coroutine_handle<> handle) {
  has_waited_ = true;
  ctx_->suspend(handle, std::move(wait_));
}

template <class Convert>
auto detail::Awaiter<Convert>::await_resume() const {
  if (has_waited_) return Convert::of(*ctx_->results_);
  return Convert::of(std::vector<Boxed>(wait_.calls.size()));
}

}  // namespace seedbed
