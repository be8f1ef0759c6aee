// The registry entry of the protocol `services`.
#include "sim/protocol/builder.h"

#include <algorithm>
#include <array>
#include <string>
#include <vector>

#include "protocols/services/fault_points.h"
#include "protocols/services/invariants.h"
#include "protocols/services/measures.h"
#include "protocols/services/meter.h"
#include "protocols/services/mutants.h"
#include "protocols/services/rule_invariants.h"
#include "sim/chaos/fault.h"
#include "sim/workload/config.h"

namespace seedbed::services {

namespace {

constexpr std::array kMeasures = {
    measure<OfSpread<busiest>>("busiest_instance",
                               "ratio of the busiest instance's load to the mean load",
                               "requests to the last service"),
    measure<OfSpread<idle>>("idle_instances", "fraction of instances that receive no request",
                            "requests to the last service"),
};

constexpr std::array kRoles = {RoleInfo{"running", ""}, RoleInfo{"idle", ""}};

/// After the last fault, a breaker may still be open, and earlier attempts must time out.
Duration recovery_after(Duration open_for, Duration timeout, std::uint32_t retries) {
  return 5_s + open_for + timeout * (1 + std::int64_t{retries}) * 2;
}

Duration default_recovery(const Parameters& p) {
  return recovery_after(traffic::Breaker::Settings{}.open_for, p.timeout, p.retries);
}

std::optional<Duration> recovery(std::span<const Value> parameters, const WorldConfig&, bool) {
  return default_recovery(bind_parameters<Parameters>(parameters));
}

/// Services may override the parameters.
Duration recovery_under(std::span<const Value> parameters, const WorkloadConfig& workload) {
  const auto p = bind_parameters<Parameters>(parameters);
  Duration longest = default_recovery(p);
  if (!workload.calls.services) return longest;
  const ServiceGraph& graph = *workload.calls.services;
  for (std::uint32_t s = 0; s < graph.size(); ++s) {
    for (std::size_t call = 0; call < graph[s].calls.size(); ++call) {
      const Policy policy = policy_of(p, graph[s], call);
      const Duration open_for = policy.breaker.value_or(traffic::Breaker::Settings{}).open_for;
      longest = std::max(longest, recovery_after(open_for, policy.timeout, policy.retries));
    }
  }
  return longest;
}

/// Callers avoid a lost instance, unless a ring keeps sending them there. The autoscaler replaces
/// it, but that takes longer than the recovery time. A token must be valid on all clocks.
faults::Tolerance tolerance(const Deployment& d, const WorldConfig&) {
  using namespace faults;
  const auto p = bind_parameters<Parameters>(d.parameters);
  const auto own = d.workload != nullptr ? d.workload->calls.services : nullptr;
  const ServiceGraph graph = own ? *own : ServiceGraph::gateway(d.nodes);
  using enum traffic::Balance;
  const bool cannot_avoid =
      p.use || p.balance == kRing || p.balance == kBoundedRing || (p.breaker && !p.eject);
  // A healthy instance may hold the only ejection. One of the others must then stay below half of
  // the calls, or it keeps the breaker open.
  const bool is_blind =
      p.breaker && p.connections == 0 && (p.balance == kRoundRobin || p.balance == kRandom);
  Tolerance t{.rebuilds_data = true};
  for (std::uint32_t s = 0; s < graph.size(); ++s) {
    const std::uint32_t first = graph.first_of(s).value, size = graph[s].instances;
    Need need = Need::majority(fmt::format("the service '{}'", graph[s].name),
                               server_range(first, first + size - 1));
    // Without a recovery phase, the scenario tests whether its own settings recover.
    if (d.has_recovery_phase)
      need.count = cannot_avoid || (is_blind && size == 3) ? size : size - size / 3;
    t.needs.push_back(std::move(need));
  }
  if (d.has_recovery_phase && p.token_life > Duration{}) t.most_clock_skew = p.token_life / 2;
  return t;
}

void deploy(ProcessBase& process, const Deployment& deployment) {
  if (deployment.workload == nullptr || !deployment.workload->calls.services) return;
  static_cast<Instance&>(process).use(deployment.workload->calls.services);
}

std::unique_ptr<calls::Meter> make_meter(Time clients_stop) {
  return std::make_unique<LoadMeter>(clients_stop);
}

constexpr std::array kTopics = {
    TopicInfo{"synchronous communication", "request-response, RPC, remote procedure call",
              "A service waits for the response to each call, so the service is available only "
              "while all of its dependencies are available. The longer the chain of services, the "
              "fewer requests succeed.",
              "scenarios/services/chain.yaml: thirty services each fail once in 10,000 requests, "
              "so three requests in a thousand fail"},
    TopicInfo{"temporal coupling", "",
              "A synchronous call requires the caller and the called service to be up at the same "
              "time. When the called service is down, the caller can at best fail fast.",
              "scenarios/services/breaker.yaml: a service is down for a minute, and its callers "
              "wait for timeouts until a circuit breaker opens"},
    TopicInfo{"API gateway", "gateway, backend for frontend, request aggregation",
              "One service calls several other services in parallel and combines their responses. "
              "A distant client then needs one round trip instead of several.",
              "scenarios/services/far-away.yaml: a client 100 ms away receives the responses of "
              "three services in 202 ms"},
    TopicInfo{"load balancing",
              "load balancer, layer 4, layer 7, layer-4 load balancing, layer-7 load balancing, "
              "power of two choices",
              "A load balancer chooses the instance of a service that receives a call (layer 7) or "
              "a connection (layer 4). See the parameters `balance`, `choices` and `connections`.",
              "scenarios/services/balancing.yaml --vary with.balance=random,least_requests: "
              "latency with a random instance, and with the less loaded of two instances"},
    TopicInfo{
        "persistent connection",
        "keep-alive, long-lived connection, connection reuse, gRPC load balancing",
        "A load balancer with persistent connections (layer 4) sends all calls to the instances "
        "that existed when the connections were opened. See the parameter `connections`.",
        "scenarios/services/kept-connections.yaml --vary with.connections=0,10: new "
        "instances either take over part of the load or stay idle"},
    TopicInfo{
        "session affinity", "sticky session, bounded loads, consistent hashing with bounded loads",
        "Consistent hashing sends all requests of a client to one instance, unless that "
        "instance is ejected or overloaded. See the parameters `balance` and `virtual_nodes`.",
        "scenarios/services/one-falls.yaml --vary with.balance=ring,bounded_ring: the "
        "clients of a crashed instance move to one other instance, or to several"},
    TopicInfo{"stale load information", "herd behaviour, herd effect",
              "When load reports are stale, all callers choose the instance that was least loaded "
              "and overload that instance. Choosing the less loaded of two random instances avoids "
              "the overload. See the parameter `load_report_interval`.",
              "scenarios/services/stale-loads.yaml --vary "
              "with.balance=least_requests,random,least_of_all: latency when load reports are 500 "
              "ms old"},
    TopicInfo{
        "circuit breaker", "circuit-breaker pattern",
        "A circuit breaker rejects calls to a failing service, so that callers fail fast, "
        "and periodically allows trial calls to detect recovery. See the parameter "
        "`breaker`, and the per-service or per-call `breaker` key, which sets the thresholds.",
        "scenarios/services/breaker.yaml --vary with.breaker=true,false: latency while an "
        "optional service is down"},
    TopicInfo{"fallback", "graceful degradation, last known good answer",
              "When a call fails, the caller omits the call's result or uses the last successful "
              "result. See the per-service `optional` key.",
              "scenarios/services/breaker.yaml: the recommendations service is down for a minute, "
              "and all orders succeed"},
    TopicInfo{
        "access token", "bearer token, JWT, session expiry, expired session, authentication",
        "A client sends a token with each request, and every service checks the token. When the "
        "token expires, the client must obtain a new one. See the parameter `token_lifetime`.",
        "scenarios/services/expired-session.yaml --vary with.token_lifetime=10s,1s: the number of "
        "rejected requests"},
    TopicInfo{
        "bulkhead", "bulkhead pattern, thread pool isolation, connection pool",
        "The caller keeps a separate pool for each downstream service, so that a slow service "
        "cannot exhaust the "
        "caller's capacity. See the parameter `pool`.",
        "scenarios/services/slow-dependency.yaml --vary with.pool=20,1000: one of two dependencies "
        "stalls, and the pool size determines whether all requests succeed or all fail"},
    TopicInfo{
        "retry storm", "metastable failure, retry budget, retry amplification",
        "Retries keep a service overloaded long after the original fault has ended. A retry budget "
        "or a bounded queue lets the service recover. See the parameter `retry_budget`.",
        "scenarios/services/retry-storm.yaml --vary with.retry_budget=1%,100%: whether a "
        "database recovers from a ten-second network outage"},
    TopicInfo{"rate limiting", "rate limiter, token bucket, throttling",
              "A rate limiter admits a fixed number of requests per second from each client, plus "
              "short bursts. See the parameters `rate_limit` and `burst`.",
              "scenarios/services/limit.yaml: clients exceed their rate limit, and the first "
              "service rejects the excess requests"},
    TopicInfo{"load shedding", "backpressure, admission control, bounded queue",
              "An overloaded service rejects some requests immediately instead of delaying all "
              "requests. See the parameter `queue`.",
              "scenarios/services/overload.yaml --vary with.queue=10,100000: the latency of "
              "successful requests"},
    TopicInfo{"hedged request", "tail latency, tail at scale, request hedging",
              "After a delay, the caller sends a backup request to another instance and uses the "
              "first response. See the parameter `hedge_after`.",
              "scenarios/services/hedge.yaml --vary with.hedge_after=0s,10ms: tail latency and "
              "messages/op"},
    TopicInfo{"deadline propagation", "timeout, request deadline",
              "Each call carries its caller's timeout, and a service drops requests whose deadline "
              "has passed. See the parameter `deadlines`.",
              "scenarios/services/mutants/forgets-deadlines.yaml: a service processes requests "
              "whose callers have timed out"},
    TopicInfo{
        "autoscaling", "autoscaler, horizontal pod autoscaler, HPA, elasticity",
        "An autoscaler starts and stops instances to keep their utilization near a target, and "
        "replaces lost instances. Capacity lags behind the load by the time needed to detect a "
        "change and start an instance. See the parameters `target_utilization` and `startup_time`.",
        "scenarios/services/rush-hour.yaml: the time until enough instances run after the "
        "load grows eightfold"},
    TopicInfo{
        "redundancy",
        "creating redundancy, failover, high availability, replica set, no single point of failure",
        "With two instances where one would suffice, requests succeed unless both instances are "
        "down, which is rare if failures are independent.",
        "scenarios/services/redundancy.yaml: each of two instances is down 10% of the time, and 1% "
        "of the requests fail"},
    TopicInfo{"scalability", "scaling up, scaling out, vertical scaling, horizontal scaling",
              "A service can scale up to a faster server or out to more servers. At the same load, "
              "requests wait less in one shared queue than in four separate queues. See the keys "
              "`cores` and `instances`.",
              "scenarios/services/up-or-out.yaml --vary with.balance=random,least_of_all: four "
              "servers with separate queues, and with an approximately shared queue"},
    TopicInfo{"distributed tracing", "tracing, span, OpenTelemetry, OTLP, Jaeger, Zipkin",
              "A trace follows a request through all services to show where its time was spent. "
              "Each service's work is a span, nested in its caller's span. For any protocol, `run "
              "--spans FILE` writes traces in the OpenTelemetry format, which Jaeger reads.",
              "scenarios/services/trace.yaml: one database call in fifty is slow, and --spans "
              "trace.json shows which span took longest"},
    TopicInfo{
        "outlier detection", "outlier ejection, passive health check, panic threshold",
        "A caller temporarily stops using instances that return consecutive errors. See the "
        "parameter `ejection`, and the per-service or per-call `ejection` key, which sets the "
        "thresholds.",
        "scenarios/services/ejection-thresholds.yaml: two of four instances are down, and the "
        "ejection limit determines whether both are ejected"},
    TopicInfo{"safe retries", "idempotent request, duplicate charge",
              "A write that timed out may have taken effect. A retry is safe only if it carries "
              "the same idempotency key as the first attempt. See the parameters "
              "`idempotency_keys` and `retry_writes`.",
              "scenarios/services/idempotency-keys.yaml --vary with.idempotency_keys=true,false: "
              "the number of failed writes"},
};

/// Calls go over connections, which never deliver a message twice.
constexpr std::string_view kExcludedNetworkConditions[] = {"network.duplicate"};
constexpr const FaultInfo* kExcludedFaults[] = {&faults::kDuplicate};

constexpr Protocol kDescription = {
    .name = "services",
    .title = "Calls between services",
    .paper =
        "Nygard: Release It! (2007), chapter 5; Beyer et al.: Site Reliability Engineering (2016), "
        "chapters 21 and 22; Dean and Barroso: The Tail at Scale (CACM 2013)",
    .about =
        "Services that call each other synchronously, and the mechanisms that prevent cascading "
        "failures: timeouts, retry budgets, idempotency keys, circuit breakers, outlier ejection, "
        "bulkheads, load balancing, rate limits, bounded queues, hedged requests and autoscaling.",
    .workload = "calls",
    .roles = kRoles,
    .beyond_its_model = kExcludedFaults,
    .weather_beyond_its_model = kExcludedNetworkConditions,
    .fault_points = fault_points::kAll,
    .measures = kMeasures,
    .recovery = recovery,
    .deploy = deploy,
    .topics = kTopics,
    .promise = {.sheds_load = true, .tolerance = tolerance},
    .meter = make_meter,
    .recovery_under = recovery_under,
    .hooks = {.not_explorable =
                  "its results depend on CPU time and deadlines, and no time passes in the search"},
};

constexpr auto kDefinition =
    define_protocol<Instance>(kDescription)
        .invariants(
            Invariant<OwnAnswers>{"a response belongs to the request that made the call",
                                  "OpenAI 2023, March 20 ChatGPT outage: what happened"},
            Invariant<EffectOnce>{"a write takes effect at most once per call path",
                                  "RFC 9110, section 9.2.2: idempotent methods"},
            Invariant<InTime>{
                "no request is started after its deadline",
                "Beyer et al. 2016, Site Reliability Engineering, chapter 22: deadlines"},
            Invariant<ValidToken>{"no request with a missing or expired token is accepted",
                                  "RFC 6750, section 3.1: invalid_token"},
            Invariant<WithinLimit>{"in any interval of t seconds, at most burst + limit * t "
                                   "requests from one client are admitted",
                                   "RFC 2215, the token bucket"},
            Invariant<OneTrial>{
                "a half-open circuit breaker allows only its trial calls (default: one)",
                "Nygard 2007, Release It!, section 5.2"},
            Invariant<OwnPool>{
                "the number of calls in flight to a service never exceeds the pool size",
                "Nygard 2007, Release It!, section 5.3: bulkheads"},
            Invariant<SomeAreLeft>{"the number of ejected instances never exceeds the maximum "
                                   "(default: 10% of the instances, or one instance)",
                                   "Envoy, outlier detection: max_ejection_percent"},
            Invariant<AsManyAsWanted>{
                "the autoscaler stops no instance that was needed in the last five minutes",
                "Kubernetes, HorizontalPodAutoscaler: stabilization window"},
            rule<CallsFollowPolicy>("an instance stays within its limits on queues, timeouts and "
                                    "retries, and its pools count exactly the calls in flight",
                                    "Nygard 2007, Release It!, chapter 5"),
            liveness<AllAnswered>("at the end of the run, no instance has a pending request, a "
                                  "busy worker, or a pool slot in use",
                                  "Nygard 2007, Release It!, chapter 4: blocked threads"))
        .mutant<KeepsCancelledConnections>(
            "keeps-cancelled-connections",
            "reuses the connection of a call that timed out, and accepts that call's late response",
            OwnAnswers::kName, "CallAnswer")
        .mutant<RetriesWrites>("retries-writes",
                               "retries a write with an unknown outcome and no idempotency key",
                               EffectOnce::kName, "TimedOut")
        .mutant<ForgetsDeadlines>("forgets-deadlines", "processes requests after their deadline",
                                  InTime::kName, "Worked")
        .mutant<RemembersTokens>("remembers-tokens",
                                 "stops checking a client's tokens after the first valid token",
                                 ValidToken::kName, "Call")
        .mutant<CountsByTheWindow>("counts-by-the-window",
                                   "limits the rate with a fixed window instead of a token bucket",
                                   WithinLimit::kName, "Call")
        .mutant<HalfOpensForAll>("half-opens-for-all",
                                 "allows every call while the circuit breaker is half-open",
                                 OneTrial::kName, "Worked")
        .mutant<LeaksPool>("leaks-pool",
                           "leaks the pool slot of each call that the circuit breaker rejects",
                           CallsFollowPolicy::kName, "Worked")
        .mutant<OnePoolForAll>("one-pool-for-all", "shares one pool among all called services",
                               OwnPool::kName, "Worked")
        .mutant<EjectsEverybody>("ejects-everybody",
                                 "ejects every failing instance, ignoring the maximum",
                                 SomeAreLeft::kName, "TimedOut")
        .mutant<ScalesDownAtOnce>("scales-down-at-once",
                                  "stops instances as soon as the load drops",
                                  AsManyAsWanted::kName, "Rescale")
        .mutant<NewKeyPerAttempt>("new-key-per-attempt",
                                  "generates a new idempotency key for each retry",
                                  EffectOnce::kName, "Retry")
        .metric("timeouts", "attempts that timed out")
        .metric("retries", "retries of failed calls")
        .metric("over_budget", "retries that the retry budget prevented")
        .metric("hedges", "hedged attempts")
        .metric("late_answers", "responses that arrived after their attempt had timed out")
        .metric("short_circuits", "calls rejected by a circuit breaker")
        .metric("pool_full", "calls rejected because their pool was exhausted")
        .metric("overloaded", "requests rejected because the queue was full")
        .metric("without_token", "requests without a valid token")
        .metric("limited", "requests above their client's rate limit")
        .metric("given_up", "queued requests that were dropped after their deadline")
        .metric("ejections", "ejections of an instance by one of its callers")
        .metric("no_healthy_upstream", "calls that found all instances of a service ejected")
        .metric("writes_lost",
                "acknowledged writes that some service, such as an optional one, never applied")
        .metric("writes_duplicated",
                "writes that a service applied more than once, whether acknowledged or not");

}  // namespace

extern const Protocol kProtocol;
constinit const Protocol kProtocol = kDefinition;

}  // namespace seedbed::services
