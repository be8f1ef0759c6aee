// An instance of a service. It has two halves: one serves requests (serving.cpp), the other calls
// services further down (calling.cpp). Where services are scaled, n1 starts and stops instances
// (scaling.cpp). What protects the one from the other is in sim/traffic.
#pragma once

#include <cstdint>
#include <deque>
#include <memory>
#include <optional>
#include <vector>

#include "protocols/services/load.h"
#include "protocols/services/parameters.h"
#include "protocols/services/scaler.h"
#include "protocols/services/timers.h"
#include "sim/base/flat_map.h"
#include "sim/base/shared_log.h"
#include "sim/interfaces/calls.h"
#include "sim/traffic/backoff.h"
#include "sim/traffic/balancer.h"
#include "sim/traffic/breaker.h"
#include "sim/traffic/ejection.h"
#include "sim/traffic/retry_budget.h"
#include "sim/traffic/token_bucket.h"
#include "sim/workload/open_operations.h"
#include "sim/workload/service_graph.h"
#include "sim/world/context.h"
#include "sim/world/process.h"

namespace seedbed::services {

using calls::Answer;
using calls::Call;
using calls::Outcome;
using calls::RequestId;
using calls::ServiceGraph;

class Instance : public Process<Instance, Call, Answer, Worked, TimedOut, Retry, Hedge, Load,
                                TellLoad, Scale, Use, Rescale> {
 public:
  void configure(const Parameters& parameters) { parameters_ = parameters; }
  void use(std::shared_ptr<const ServiceGraph> graph) { graph_ = std::move(graph); }

  void start(Context& ctx, const Recovered&);
  void on(Context& ctx, const Envelope& from, const Call& m);
  void on(Context& ctx, const Worked& m);
  void on(Context& ctx, const Envelope& from, const Answer& m);
  void on(Context& ctx, const TimedOut& m);
  void on(Context& ctx, const Retry& m);
  void on(Context& ctx, const Hedge& m);
  void on(Context& ctx, const TellLoad& m);
  void on(Context& ctx, const Envelope& from, const Load& m);
  void on(Context& ctx, const Rescale& m);
  void on(Context& ctx, const Envelope& from, const Scale& m);
  void on(Context& ctx, const Envelope& from, const Use& m);

  /// Only where services are scaled.
  std::string_view role() const override {
    return parameters_.use.ppb == 0 ? "" : running_ ? "running" : "idle";
  }
  void describe(auto& d) const {
    d("working", working_)("queue", static_cast<std::uint64_t>(queue_.size()))("calls",
                                                                               calls_under_way());
  }

  /// A service that this instance calls, and what it knows of its instances.
  struct Callee {
    std::uint32_t service = 0;
    std::uint32_t instances = 0;  // that may be called: the first of them
    traffic::Balancer balancer;
    traffic::Ejection ejection;
    traffic::Breaker breaker;
    std::vector<std::uint32_t> requests;     // under way, by instance
    std::vector<std::uint32_t> loads;        // as each has told; empty: nobody tells
    std::vector<std::uint32_t> connections;  // layer 4: each one's instance
    std::uint64_t turn = 0;                  // of the connections, which take turns
    std::uint32_t under_way = 0;             // all together
    std::uint32_t retries = 0;               // of these, and those that are about to be made
    std::uint32_t trials = 0;                // under way, sent while the breaker was half-open
  };

  // What the invariants look at.

  struct Begun {
    std::uint64_t count = 0;
    Time at;        // on this node's clock, as the next
    Time deadline;  // when its caller stops waiting
  };
  struct Checked {
    std::uint64_t count = 0;
    NodeId client;
    Time at;  // on this node's wall clock
    std::optional<calls::Token> token;
  };
  struct LetIn {
    std::uint64_t count = 0;
    NodeId caller;
    Time at;
  };
  struct Received {
    std::uint64_t count = 0;
    RequestId asked;     // for whom the call was made
    RequestId answered;  // whom the answer is about
  };
  const Parameters& parameters() const { return parameters_; }
  const ServiceGraph& graph() const { return *graph_; }
  const Begun& last_begun() const { return begun_; }
  const Checked& last_checked() const { return checked_; }
  const LetIn& last_let_in() const { return let_in_; }
  const Received& last_received() const { return received_; }
  /// A write that took effect: of which request, which of the calls that it needs, made by whom.
  struct Effect {
    RequestId request;
    std::uint32_t part = 0;
    std::uint32_t caller = 0;  // the service
    auto operator<=>(const Effect&) const = default;
  };
  /// Those of this life.
  const SharedLog<Effect>& effects() const { return effects_; }
  std::uint32_t service_number() const { return service_; }
  const std::vector<Callee>& callees() const { return callees_; }
  std::uint32_t calls_under_way() const;
  /// Changes whenever `callees` do; and when that was, on this node's clock.
  std::uint64_t calls_made() const { return calls_made_; }
  Time last_call_at() const { return last_call_at_; }
  const SharedLog<Scaler::Decision>& scaling() const { return scaler_.decisions(); }

 protected:
  // The rules; a mutant breaks one.

  /// Nobody begins what nobody waits for any more.
  virtual bool is_worth_it(Time now, Time deadline) const { return now < deadline; }
  /// Nobody works for a client without a token, or with one that has expired.
  virtual bool may_ask(const Call& m, Time wall) { return m.token && wall < *m.token; }
  /// A caller is let in so often, and no more.
  virtual bool lets_in(NodeId caller, Time now);
  /// A write that may have taken effect is not repeated.
  virtual bool may_repeat(bool writes, Outcome outcome) const {
    return !writes || outcome == Outcome::kRefused;
  }
  /// Calls to one service leave room for those to others.
  virtual bool has_room(const Callee& callee) const { return callee.under_way < parameters_.pool; }
  /// An open breaker lets nobody through, and a half-open one a single call.
  virtual bool lets_through(Callee& callee, Time now) const { return callee.breaker.allows(now); }
  /// Some instances are always asked.
  virtual traffic::Ejection::Settings ejection() const { return {}; }
  /// Instances are stopped only when for five minutes nobody has wanted them.
  virtual std::uint32_t settle(traffic::Stabilizer& stabilizer, Time now, std::uint32_t current,
                               std::uint32_t wanted) const {
    return stabilizer.limit(now, current, wanted);
  }
  struct Attempt {
    std::uint64_t call = 0;
    std::uint32_t callee = 0;    // in callees_
    std::uint32_t instance = 0;  // of that service, from 0
    NodeId node;                 // the same
    bool retry = false;
    bool trial = false;  // sent while the breaker was half-open
    RequestId request;
    TimerId timed_out;
  };
  /// An answer is for the attempt that it names, if that still waits.
  virtual std::optional<std::uint64_t> attempt_of(NodeId /*from*/, const Answer& m) {
    return attempts_.find(m.number) != nullptr ? std::optional(m.number) : std::nullopt;
  }
  OpenOperations<Attempt> attempts_;

 private:
  friend class AllAnswered;
  friend class InstanceModel;
  template <class Open>
  static const Open* find(const OpenOperations<Open>& all, std::uint64_t number) {
    return const_cast<OpenOperations<Open>&>(all).find(number);
  }

  /// A century. The time left until `Time::never()` would overflow on a clock that is before zero.
  static constexpr Duration kNoDeadline = 86'400_s * 36'500;

  struct Request {
    Call call;
    Address caller;
    Time deadline;      // far away, without `deadlines`
    Time wanted_until;  // when its caller stops waiting
    std::uint32_t open_calls = 0;
    bool failed = false;  // one of its calls has
    bool begun = false;   // one of them was not refused
  };
  /// A call of a request to a service, with all attempts at it.
  struct Made {
    std::uint64_t request = 0;
    std::uint32_t callee = 0;
    std::uint32_t part = 0;
    std::uint32_t attempts = 0;
    std::uint32_t failures = 0;
    std::uint32_t waiting = 0;            // attempts without an answer so far
    std::optional<std::uint32_t> asked;   // the instance of the last one
    Outcome outcome = Outcome::kRefused;  // of the last one that failed
    TimerId hedge;
    TimerId retry;
  };

  // serving.cpp
  const calls::Service& service() const { return (*graph_)[service_]; }
  std::uint64_t key_of(const Call& call) const;
  void refuse_without_token(Context& ctx, const Envelope& from, const Call& m);
  void begin_next(Context& ctx);
  void keep_busy(Time now, std::int32_t workers);
  void begin(Context& ctx, std::uint64_t request);
  void finish(Context& ctx, std::uint64_t request, Outcome outcome);

  // calling.cpp
  std::uint32_t retries() const { return service().retries.value_or(parameters_.retries); }
  void call(Context& ctx, std::uint64_t request, std::uint32_t part);
  bool attempt(Context& ctx, std::uint64_t call, bool retry);
  std::uint32_t choose(Context& ctx, const Made& made);
  void end_attempt(Context& ctx, std::uint64_t attempt, Outcome outcome);
  bool plan_retry(Context& ctx, std::uint64_t call);
  void end_call(Context& ctx, std::uint64_t call, Outcome outcome);

  // scaling.cpp
  static constexpr NodeId kScaler{1};
  void start_scaling(Context& ctx, const Recovered& durable);
  void adopt(Context& ctx, const Scale& scale);
  static void resize(Context& ctx, Callee& callee, std::uint32_t instances);

  Parameters parameters_;
  std::shared_ptr<const ServiceGraph> graph_;
  std::uint32_t service_ = 0;

  std::uint64_t next_request_ = 0;
  OpenOperations<Request> requests_;
  std::deque<std::uint64_t> queue_;  // wait for a worker
  std::uint32_t working_ = 0;
  FlatMap<std::uint32_t, std::optional<traffic::TokenBucket>> buckets_;  // by caller

  std::vector<Callee> callees_;
  std::uint64_t next_call_ = 0;
  OpenOperations<Made> calls_;
  std::uint64_t next_attempt_ = 0;  // drawn when it starts: late answers are of another life

  bool running_ = true;
  Duration worked_;  // by all workers, since it last told how much, until `working_since_`
  Time working_since_;
  Time told_at_;
  Scaler scaler_;  // of n1

  Begun begun_;
  Checked checked_;
  LetIn let_in_;
  Received received_;
  SharedLog<Effect> effects_;
  std::uint64_t calls_made_ = 0;
  Time last_call_at_;
};

}  // namespace seedbed::services
