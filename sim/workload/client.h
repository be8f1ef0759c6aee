// The driver that all clients share. It resumes the sequence numbers after a restart, paces
// operations in an open or a closed loop, times them out, and records them in the history. A client
// supplies the operations, the requests and the handling of responses.
//
//   class EchoClient : public ClientDriver<EchoClient, EchoAttempt, Echoed> {
//    public:
//     using ClientDriver::ClientDriver;
//     using ClientDriver::on;
//     void prepare(Context& ctx);             // optional: called at every boot
//     void issue(Context& ctx);               // calls begin(), and sends the request
//     void on(Context& ctx, const Echoed& m); // calls complete()
//   };
#pragma once

#include <algorithm>
#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <utility>

#include "sim/interfaces/adapter.h"
#include "sim/workload/assigned_servers.h"
#include "sim/workload/client_timers.h"
#include "sim/workload/open_operations.h"
#include "sim/workload/plan.h"
#include "sim/workload/retry_policy.h"
#include "sim/workload/think_time.h"
#include "sim/world/context.h"
#include "sim/world/history.h"

namespace seedbed {

/// `Attempt` is the client's own state for each operation in flight. `Messages` are the responses
/// and timers that it handles, other than NextOperation and GiveUp.
template <class Derived, class Attempt, class... Messages>
class ClientDriver : public Process<Derived, NextOperation, GiveUp, Indeterminate, detail::Extend,
                                    ExtraOperation, Messages...> {
 public:
  /// `number` is the client's zero-based index.
  ClientDriver(std::shared_ptr<const ClientPlan> plan, std::uint32_t number)
      : plan_(std::move(plan)), number_(number) {}

  void start(Context& ctx, const Recovered&) {
    next_sequence_ = plan_->next_sequence(ctx.true_now(), number_, ctx.history().start(ctx.self()));
    derived().prepare(ctx);
    if (plan_->open_loop()) return await_arrival(ctx);
    ctx.after({}, NextOperation{});
  }
  void on(Context& ctx, const NextOperation&) {
    if ((Derived::kStopsAtReadBack && reading_back_) || !may_start(ctx)) return;
    if (ctx.has_membership_changed()) follow_membership(ctx);
    if (plan_->is_listed()) turn_to(ctx, scripted()->server);
    // A response to an earlier operation may have changed the preference since the audit set it.
    turn_to(ctx, std::exchange(audited_server_, kNobody));
    derived().issue(ctx);
    if (plan_->open_loop()) await_arrival(ctx);
  }
  /// In a closed loop, the end of an extra operation would start a second loop.
  void on(Context& ctx, const ExtraOperation& m) {
    if (!plan_->open_loop() || plan_->is_listed() || reading_back_ || !may_start(ctx)) return;
    turn_to(ctx, m.server);
    derived().issue(ctx);
  }
  /// By default, the outcome of an operation that times out is unknown.
  void on(Context& ctx, const GiveUp& m) { complete(ctx, m.sequence, Completion::kInfo); }
  void on(Context& ctx, const Indeterminate& m) {
    if (open_.find(m.sequence) != nullptr) derived().on(ctx, GiveUp{m.sequence});
  }
  void on(Context& ctx, const detail::Extend& extension) {
    const bool resumes = extension.moves_faults && ctx.true_now() > plan_->until;
    plan_ = plan_->extended(extension);
    if (ctx.cancel(read_back_) || (resumes && reading_back_)) await_read_back(ctx);
    if (resumes) {
      reading_back_ = false;
      ctx.cancel(next_operation_);
      next_operation_ = ctx.after({}, NextOperation{});
    }
    // The next operation was planned for rates that have changed. It now starts exactly when it
    // would have with the new rates from the beginning, so that the run can be written down.
    const bool shortens = extension.by < Duration{} && !extension.moves_faults;
    if (shortens && !plan_->config.rates.empty() && ctx.cancel(next_operation_)) {
      const Time due = awaited_since_ + plan_->wait(awaited_since_, number_, awaited_arrival_);
      next_operation_ = ctx.after(std::max(due - ctx.true_now(), Duration{}), NextOperation{});
    }
    audited_server_ = extension.try_server;
    turn_to(ctx, audited_server_);
  }

  // A client may hide these defaults with its own members.
  void prepare(Context&) {}
  /// A client that stays with a server that works hides this, and changes to the given one.
  void prefer(NodeId /*server*/) {}
  /// The class whose `prefer` the driver calls. A base class of users' clients names itself here,
  /// so that they remain free to have a member of that name.
  using PreferringClass = Derived;
  /// The index of the next arrival in an open loop, which determines its time.
  std::uint64_t next_arrival() const { return next_sequence_; }
  /// Whether the final reads end the other operations even if the client's clock made them early.
  static constexpr bool kStopsAtReadBack = false;
  /// A client with fields of its own hides this, and calls it (sim/base/identity.h).
  void identity(auto& h) const { h(number_, next_sequence_, reading_back_, open_); }

 protected:
  struct Open : Attempt {  // NOLINT(bugprone-exception-escape): moving an attempt may allocate
    std::uint64_t sequence = 0;
    OperationId operation = 0;
    TimerId ask_again;
    TimerId give_up;
    std::uint32_t retries = 0;  // They lengthen only timers, whose delays are no part of a state.
    void identity(auto& h) const {
      h(static_cast<const Attempt&>(*this), sequence, operation, ask_again, give_up);
    }
  };

  bool may_start(Context& ctx) const {
    return plan_->may_start(ctx.true_now(), number_, next_sequence_);
  }
  /// Returns the next operation of the scenario's script, or null if operations are random.
  const ListedOperation* scripted() const {
    return plan_->is_listed() ? &plan_->listed[number_][next_sequence_] : nullptr;
  }
  /// Returns the random numbers of the next operation.
  Rng draws() const { return plan_->draws(number_, next_sequence_); }

  /// Starts the timeout of an operation whose invocation is already in the history.
  Open& begin(Context& ctx, OperationId operation, Duration timeout) {
    Open& open = open_.begin(next_sequence_);
    open.sequence = next_sequence_++;
    open.operation = operation;
    ++unfinished_;
    open.give_up = ctx.after(timeout, GiveUp{open.sequence});
    return open;
  }
  /// Records the invocation of an operation, and starts its timeout.
  Open& begin(Context& ctx, std::string_view function, std::string value, Duration timeout) {
    return begin(ctx, ctx.history().invoke(ctx.true_now(), ctx.self(), function, std::move(value)),
                 timeout);
  }
  /// Sends a request to a server, through the client's adapter if it has one. `timeout` is that of
  /// the operation.
  template <Described Request>
  void send(Context& ctx, NodeId server, Request request, Duration timeout) const {
    if (!plan_->has_adapters) return ctx.send(server, std::move(request));
    ctx.send(Address{ctx.self(), kAdapterService},
             Adapted<Request>{server, timeout, reading_back_, std::move(request)});
  }
  /// Returns the server that a response is from. An adapter responds for the one that was asked.
  NodeId responder(const Envelope& from, NodeId asked) const {
    return plan_->has_adapters ? asked : from.from.node;
  }
  /// Restarts the operation's AskAgain timer, to which the backoff adds its pause.
  void retry_later(Context& ctx, Open& open, Duration delay) const {
    std::uint32_t rounds = open.retries;
    // A client that searches for a server backs off only once it has tried them all.
    if constexpr (requires { open.search; }) rounds /= ctx.initial_servers();
    if (rounds > 0) {
      const std::uint64_t draw = ctx.draw("backoff", hash_of(number_, open.sequence, open.retries));
      delay += detail::pause_before_retry(plan_->config, rounds, draw);
    }
    ctx.cancel(open.ask_again);
    open.ask_again = ctx.after(delay, AskAgain{open.sequence});
  }
  void retry_later(Context& ctx, Open& open) const {
    retry_later(ctx, open, plan_->config.retry_after());
  }
  /// Counts a retry, or postpones it and returns false if the budget is used up. The final reads
  /// begin all at once, so a budget would let some of them time out without a second attempt.
  bool begin_retry(Context& ctx, const AskAgain& due) {
    Open& open = open_.at(due.sequence);
    if (open.retries == 0 && !reading_back_ &&
        !detail::is_within_retry_budget(plan_->config, unfinished_, retried_))
      return retry_later(ctx, open), false;
    if (open.retries++ == 0) ++retried_;
    return true;
  }
  /// Records the outcome of an operation in flight, and cancels its timers.
  template <class Result>
  Open finish(Context& ctx, std::uint64_t sequence, Completion completion, Result result) {
    Open open = open_.take(sequence);
    --unfinished_;
    if (open.retries > 0) --retried_;
    ctx.cancel(open.ask_again);
    // A prompt response to the last retry may arrive just after the timeout, and is not late.
    if (!ctx.cancel(open.give_up)) {
      open_.note_timeout(sequence, ctx.true_now() + plan_->config.timeout / 20);
    }
    for (auto late = open_.take_late_responses(ctx.true_now()); late > 0; --late) {
      ctx.history().note_late_response(ctx.true_now());
    }
    ctx.history().complete(ctx.true_now(), open.operation, completion, std::move(result));
    return open;
  }
  /// In a closed loop, schedules the next operation.
  void think(Context& ctx) const {
    if (plan_->open_loop() || reading_back_) return;
    next_operation_ = ctx.after(think_time_.next(plan_->config, ctx.true_now()), NextOperation{});
  }
  /// Finishes an operation and continues the loop. A late or duplicate response has no effect.
  void complete(Context& ctx, std::uint64_t sequence, Completion completion,
                std::string value = "") {
    if (open_.find(sequence) == nullptr) return;
    finish(ctx, sequence, completion, std::move(value));
    think(ctx);
  }

  /// Schedules the timer ReadBack for the final reads.
  void await_read_back(Context& ctx) const {
    read_back_ = ctx.after(plan_->until_read_back(ctx.true_now()), ReadBack{});
  }
  /// Returns the timeout of a final read that only one server can respond to.
  Duration read_back_timeout() const {
    return std::max((plan_->read_back_at - plan_->until) / 2, plan_->config.timeout);
  }

  std::shared_ptr<const ClientPlan> plan_;
  std::uint32_t number_;
  std::uint64_t next_sequence_ = 0;
  bool reading_back_ = false;  // The handler of ReadBack sets it, which ends a closed loop.
  OpenOperations<Open> open_;

 private:
  mutable TimerId read_back_, next_operation_;
  mutable detail::ThinkTime think_time_;
  NodeId audited_server_;   // The next operation goes there, if it is set.
  NodeId assigned_server_;  // It is set once a change of the membership has moved the client.
  Time awaited_since_;      // In an open loop, `next_operation_` was set then, for this arrival.
  std::uint64_t awaited_arrival_ = 0;
  std::uint32_t unfinished_ = 0, retried_ = 0;  // The open operations, and those with a retry.

  void turn_to(const Context& ctx, NodeId server) {
    if (server && ctx.serves_clients(server)) preferring().prefer(server);
  }
  /// Another server owes the client nothing of its old session, so the history begins a new one.
  void follow_membership(Context& ctx) {
    const NodeId before =
        assigned_server_ ? assigned_server_ : detail::usual_server(ctx, *plan_, number_);
    const NodeId server = detail::assigned_server(ctx, *plan_, number_, next_sequence_);
    if (server == before) return;
    preferring().prefer(assigned_server_ = server);
    ctx.history().start(ctx.self());
  }

  Derived& derived() { return static_cast<Derived&>(*this); }
  auto& preferring() { return static_cast<typename Derived::PreferringClass&>(*this); }
  /// In an open loop, the next operation starts on schedule, regardless of responses.
  void await_arrival(Context& ctx) {
    if (plan_->is_listed() && next_sequence_ >= plan_->quota(number_)) return;
    awaited_since_ = ctx.true_now();
    awaited_arrival_ = derived().next_arrival();
    next_operation_ =
        ctx.after(plan_->wait(awaited_since_, number_, awaited_arrival_), NextOperation{});
  }
};

/// The factory for `Workload::client`.
template <class C>
std::shared_ptr<const ProcessBase> make_client(std::shared_ptr<const ClientPlan> plan,
                                               std::uint32_t number) {
  return std::make_shared<const C>(std::move(plan), number);
}

}  // namespace seedbed
