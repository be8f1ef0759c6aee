// Copyable helpers for a process that waits for responses: Quorum waits for a majority, and Retrier
// resends a request to one node. A request and its response each have a field `CallId id`. The
// helper fills it in, the receiver copies it, and responses to earlier calls are ignored.
//
//   promises_.start(ctx, Prepare{.ballot = ballot_}, 50_ms, Timeout{});
//
//   void on(Context& ctx, const Envelope& from, const Promise& m) {
//     if (promises_.add(ctx, from, m)) choose_value(promises_.replies());
//   }
#pragma once

#include <algorithm>
#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "sim/base/identity.h"
#include "sim/base/server_set.h"
#include "sim/world/context.h"

namespace seedbed {

/// Matches responses to a request. It is random, so a node does not reuse it after a crash.
struct CallId {
  std::uint64_t value = 0;
  constexpr auto operator<=>(const CallId&) const = default;
};
/// Traces show only the low 16 bits.
inline std::string brief_text(CallId id) { return fmt::format("{:04x}", id.value & 0xffff); }

/// Collects one response per server until it has a quorum. A call ends in exactly one way: `add`
/// returns true, its timer fires, or it is cancelled.
template <class Reply>
class Quorum {
 public:
  /// Cancels the current call and sends `request` to all initial servers, including this one. If
  /// no majority responds within `timeout`, `on(ctx, timer)` is called.
  template <Described Request, Described Timer>
  void start(Context& ctx, Request request, Duration timeout, Timer timer) {
    const std::uint32_t servers = ctx.initial_servers();
    SEEDBED_ASSERT(servers <= ServerSet::kMost, "a quorum supports at most 64 servers");
    start(ctx, ServerSet::first(servers), servers / 2 + 1, std::move(request), timeout,
          std::move(timer));
  }
  /// Sends `request` to `servers`, and waits for `needed` (at least 1) of them.
  template <Described Request, Described Timer>
  void start(Context& ctx, ServerSet servers, std::size_t needed, Request request, Duration timeout,
             Timer timer) {
    ctx.cancel(timer_);
    request.id = id_ = {ctx.rng().next()};
    needed_ = needed;
    waiting_for_ = servers;
    replies_.clear();
    timer_ = ctx.after(timeout, std::move(timer));
    for (const NodeId server : servers) ctx.send(server, request);
  }

  /// Counts a response. Returns true if it completes the quorum before the timeout.
  bool add(Context& ctx, const Envelope& from, const Reply& reply) {
    if (reply.id != id_ || replies_.size() == needed_) return false;
    if (!waiting_for_.contains(from.from.node)) return false;
    waiting_for_.erase(from.from.node);
    replies_.push_back(reply);
    return replies_.size() == needed_ && ctx.cancel(timer_);
  }
  /// Cancels the call `id`, for example after a rejection. Returns false if it has already ended.
  bool cancel(Context& ctx, CallId id) { return id == id_ && ctx.cancel(timer_); }

  /// The id of the latest call.
  CallId id() const { return id_; }
  /// The responses to the latest call, in order of arrival.
  const std::vector<Reply>& replies() const { return replies_; }

 private:
  CallId id_;
  TimerId timer_;  // Pending exactly while the call is in progress.
  std::size_t needed_ = 0;
  ServerSet waiting_for_;
  std::vector<Reply> replies_;
  SEEDBED_IDENTITY(5);
};

/// Resends a request until it has a response. The receiver must tolerate duplicates. The process
/// lists `Timer` and calls `retry` from its handler.
template <class Request, class Timer>
class Retrier {
 public:
  /// Cancels the current call and sends `request`. The timeout starts at `timeout.min` and doubles
  /// after each attempt, up to `timeout.max`. If `attempts` is 0, there is no limit.
  void start(Context& ctx, NodeId to, Request request, Range<Duration> timeout,
             std::uint32_t attempts = 0, Timer timer = {}) {
    ctx.cancel(timer_);
    request_ = std::move(request);
    request_.id = {ctx.rng().next()};
    to_ = to;
    timeout_ = timeout;
    attempts_left_ = attempts;
    tag_ = std::move(timer);
    send(ctx);
  }
  /// Resends the request. Returns false instead if all attempts have timed out.
  bool retry(Context& ctx) {
    if (attempts_left_ == 1) return false;
    if (attempts_left_ > 1) --attempts_left_;
    timeout_.min = std::min(timeout_.min * 2, timeout_.max);
    send(ctx);
    return true;
  }
  /// Ends the call `id`. Returns false if it has already ended, as for a duplicate response.
  bool finish(Context& ctx, CallId id) { return id == request_.id && ctx.cancel(timer_); }

  const Request& request() const { return request_; }

 private:
  void send(Context& ctx) {
    ctx.cancel(timer_);
    timer_ = ctx.after(timeout_.min, tag_);
    ctx.send(to_, request_);
  }

  Request request_{};
  Timer tag_{};
  NodeId to_;
  Range<Duration> timeout_;
  std::uint32_t attempts_left_ = 0;  // Includes the current attempt; 0 if there is no limit.
  TimerId timer_;                    // Pending exactly while the call is in progress.
  SEEDBED_IDENTITY(6);
};

}  // namespace seedbed
