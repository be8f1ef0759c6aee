// An instance of a service. It serves requests (serving.cpp) and calls downstream services
// (calling.cpp). With autoscaling, n1 also starts and stops instances (scaling.cpp). The building
// blocks, such as the circuit breaker, are in sim/lib/traffic.
#pragma once

#include <cstdint>
#include <deque>
#include <memory>
#include <optional>
#include <vector>

#include "protocols/services/ledger.h"
#include "protocols/services/messages.h"
#include "protocols/services/parameters.h"
#include "protocols/services/policy.h"
#include "protocols/services/scaler.h"
#include "protocols/services/timers.h"
#include "sim/base/flat_map.h"
#include "sim/base/shared_log.h"
#include "sim/interfaces/calls.h"
#include "sim/lib/traffic/backoff.h"
#include "sim/lib/traffic/balancer.h"
#include "sim/lib/traffic/breaker.h"
#include "sim/lib/traffic/ejection.h"
#include "sim/lib/traffic/retry_budget.h"
#include "sim/lib/traffic/token_bucket.h"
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
                                TellLoad, Scale, Use, Rescale, Leaving> {
 public:
  void configure(const Parameters& parameters) { parameters_ = parameters; }
  void use(std::shared_ptr<const ServiceGraph> graph) { graph_ = std::move(graph); }

  void start(Context& ctx, const Recovered&);
  void leave(Context& ctx) override;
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
  void on(Context& ctx, const Envelope& from, const Leaving& m);

  /// Instances have roles only with autoscaling.
  std::string_view role() const override {
    return parameters_.use.ppb == 0 ? "" : running_ ? "running" : "idle";
  }
  void describe(auto& d) const {
    d("working", working_)("queue", static_cast<std::uint64_t>(queue_.size()));
    d("calls", calls_in_flight());
  }

  /// A persistent connection (layer 4).
  struct Connection {
    std::optional<std::uint32_t> instance;  // its peer; if closed, the instance to avoid
    bool is_open = false;
  };
  /// A service that this instance calls. Its instances are numbered from 0.
  struct Callee {
    std::uint32_t service = 0;
    Policy policy;
    std::uint32_t instances = 0;      // Only instances below this number are called.
    std::vector<std::uint32_t> gone;  // instances that have left or were replaced
    traffic::Balancer balancer;
    traffic::Ejection ejection;
    traffic::Breaker breaker;
    std::vector<std::uint32_t> requests;  // calls in flight, by instance
    std::vector<std::uint32_t> loads;     // reported loads, by instance; empty without reports
    std::vector<Connection> connections;
    std::uint64_t turn = 0;       // Connections are used in rotation.
    std::uint32_t in_flight = 0;  // sum of `requests`
    std::uint32_t retries = 0;    // retries that are in flight or scheduled
    std::uint32_t trials = 0;     // calls sent since the breaker last became half-open
  };

  // --- state for the invariants and the meter; counts restart with each incarnation

  struct Begun {
    std::uint64_t count = 0;
    Time at;        // on this node's monotonic clock
    Time deadline;  // when the caller times out, on the same clock
  };
  struct Checked {
    std::uint64_t count = 0;
    NodeId client;
    Time at;  // on this node's wall clock
    std::optional<calls::Token> token;
  };
  struct Admitted {
    std::uint64_t count = 0;
    NodeId caller;
    Time at;
  };
  struct Received {
    std::uint64_t count = 0;
    RequestId expected;  // the request that made the call
    RequestId actual;    // the request that the response names
  };
  struct Ejected {
    std::uint64_t count = 0;
    std::uint32_t callee = 0;  // index in `callees`
    Time at;
  };
  struct Usage {
    std::uint64_t received = 0;  // all calls
    std::uint64_t offered = 0;   // calls that passed the token check and the rate limit
    std::uint64_t begun = 0;     // requests that got a worker
    std::uint32_t queued = 0;    // requests that wait for a worker
    std::uint32_t working = 0;   // requests that hold a worker
    std::uint32_t on_cpu = 0;    // requests that hold a core or wait for one
    bool is_running = true;
  };
  const Parameters& parameters() const { return parameters_; }
  const ServiceGraph& graph() const { return *graph_; }
  const std::shared_ptr<const ServiceGraph>& shared_graph() const { return graph_; }
  const Begun& last_begun() const { return begun_; }
  const Checked& last_checked() const { return checked_; }
  const Admitted& last_admitted() const { return admitted_; }
  const Received& last_received() const { return received_; }
  const Ejected& last_ejected() const { return ejected_; }
  Usage usage() const;
  const SharedLog<Effect>& effects() const { return effects_; }
  std::uint32_t service_number() const { return service_; }
  const std::vector<Callee>& callees() const { return callees_; }
  std::uint32_t calls_in_flight() const;
  /// Increases whenever an attempt starts or ends.
  std::uint64_t call_events() const { return call_events_; }
  const SharedLog<Scaler::Decision>& scaling() const { return scaler_.decisions(); }

 protected:
  /// A call that a request makes to a service, across all of its attempts.
  struct Outgoing {
    std::uint64_t request = 0;
    std::uint32_t callee = 0;  // index in `callees_`
    std::uint32_t part = 0;
    std::optional<std::uint64_t> idempotency_key;
    std::uint32_t attempts = 0;
    std::uint32_t failures = 0;
    std::uint32_t in_flight = 0;
    std::optional<std::uint32_t> last_instance;
    Outcome outcome = Outcome::kRefused;  // kFailed once any attempt may have taken effect
    TimerId hedge;
    TimerId retry;
  };
  struct Attempt {
    std::uint64_t call = 0;
    std::uint32_t callee = 0;  // index in `callees_`
    std::uint32_t instance = 0;
    NodeId node;
    bool retry = false;
    RequestId request;
    TimerId timeout;
  };

  // --- the rules; each mutant overrides one

  /// A request is started only before its deadline.
  virtual bool may_begin(Time now, Time deadline) const { return now < deadline; }
  /// A request needs a token that has not expired.
  virtual bool is_authorized(const Call& m, Time wall) { return m.token && wall < *m.token; }
  /// Each client is admitted at a limited rate.
  virtual bool admits(NodeId caller, Time now);
  /// A write that may have taken effect is retried only with an idempotency key.
  virtual bool may_retry_write(const Outgoing& call) const {
    return call.outcome == Outcome::kRefused || call.idempotency_key.has_value();
  }
  /// All attempts at a call carry the same idempotency key.
  virtual std::optional<std::uint64_t> key_for_attempt(const Outgoing& call) const {
    return call.idempotency_key;
  }
  /// Each called service has its own pool.
  virtual bool has_room(const Callee& callee) const {
    return callee.in_flight < callee.policy.pool;
  }
  /// An open breaker allows no calls, and a half-open one only its trial calls.
  virtual bool breaker_allows(Callee& callee, Time now) const { return callee.breaker.allows(now); }
  /// No more instances are ejected than the settings allow.
  virtual traffic::Ejection::Settings ejection(const Policy& policy) const {
    return policy.ejection.value_or(traffic::Ejection::Settings{});
  }
  /// An instance is stopped only after it has not been needed for five minutes.
  virtual std::uint32_t stabilize(traffic::Stabilizer& stabilizer, Time now, std::uint32_t current,
                                  std::uint32_t wanted) const {
    return stabilizer.limit(now, current, wanted);
  }
  /// A response belongs to the attempt that it names, if that attempt is still in flight.
  virtual std::optional<std::uint64_t> attempt_of(NodeId /*from*/, const Answer& m) {
    return attempts_.find(m.number) != nullptr ? std::optional(m.number) : std::nullopt;
  }

  OpenOperations<Attempt> attempts_;

 private:
  friend class AllAnswered;
  friend class CallsFollowPolicy;
  template <class Open>
  static const Open* find(const OpenOperations<Open>& all, std::uint64_t number) {
    return const_cast<OpenOperations<Open>&>(all).find(number);
  }

  /// A century. The time left until `Time::never()` would overflow on a clock that is negative.
  static constexpr Duration kNoDeadline = 86'400_s * 36'500;

  struct Request {
    Call call;
    Address caller;
    Time deadline;          // far in the future without `deadlines`
    Time caller_times_out;  // regardless of `deadlines`
    std::uint32_t open_calls = 0;
    bool has_failed = false;       // A required call has failed.
    bool may_have_effect = false;  // Some call was not refused.
  };

  // serving.cpp
  const calls::Service& service() const { return (*graph_)[service_]; }
  std::uint32_t queue_limit() const { return service().queue.value_or(parameters_.queue); }
  std::uint64_t path_of(const Call& call) const;
  std::uint64_t attempt_id(const Call& call) const;
  void refuse_without_token(Context& ctx, const Envelope& from, const Call& m);
  void begin_next(Context& ctx);
  void add_busy_workers(Time now, std::int32_t workers);
  void begin(Context& ctx, std::uint64_t request);
  void finish(Context& ctx, std::uint64_t request, Outcome outcome);

  // calling.cpp
  Callee make_callee(std::size_t index) const;
  void call(Context& ctx, std::uint64_t request, std::uint32_t part);
  bool may_send(Context& ctx, Callee& callee);
  bool attempt(Context& ctx, std::uint64_t call, bool retry);
  std::uint32_t choose(Context& ctx, const Outgoing& outgoing);
  void end_attempt(Context& ctx, std::uint64_t attempt, Outcome outcome);
  bool plan_retry(Context& ctx, std::uint64_t call);
  void end_call(Context& ctx, std::uint64_t call, Outcome outcome);

  // scaling.cpp
  static constexpr NodeId kScaler{1};
  void start_scaling(Context& ctx, const Recovered& durable);
  void adopt(Context& ctx, const Scale& scale);

  Parameters parameters_;
  std::shared_ptr<const ServiceGraph> graph_;
  std::uint32_t service_ = 0;

  std::uint64_t next_request_ = 0;
  OpenOperations<Request> requests_;
  std::deque<std::uint64_t> queue_;  // requests that wait for a worker
  std::uint32_t working_ = 0;
  std::uint32_t on_cpu_ = 0;
  FlatMap<std::uint32_t, std::optional<traffic::TokenBucket>> buckets_;  // by caller

  std::vector<Callee> callees_;
  std::uint64_t next_call_ = 0;
  OpenOperations<Outgoing> calls_;
  /// Starts at a random number, so that responses to an earlier incarnation match no attempt.
  std::uint64_t next_attempt_ = 0;

  bool running_ = true;
  Duration busy_time_;  // sum over all workers, from `reported_at_` to `counted_until_`
  Time counted_until_;
  Time reported_at_;
  Scaler scaler_;  // used only on n1

  std::uint64_t calls_received_ = 0;
  std::uint64_t calls_offered_ = 0;
  std::uint64_t call_events_ = 0;
  Begun begun_;
  Checked checked_;
  Admitted admitted_;
  Received received_;
  Ejected ejected_;
  SharedLog<Effect> effects_;
};

}  // namespace seedbed::services
