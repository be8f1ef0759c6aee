// What the simulator has to know of services: their entry in the registry.
#include "protocols/protocol.h"

#include <algorithm>
#include <array>
#include <string>
#include <vector>

#include "protocols/services/fault_points.h"
#include "protocols/services/invariants.h"
#include "protocols/services/measures.h"
#include "protocols/services/mutants.h"
#include "protocols/services/rule_invariants.h"
#include "sim/chaos/fault.h"

namespace seedbed::services {

namespace {

template <class S>
constexpr auto kMake = &make_process<S, Parameters>;

constexpr std::array kInvariants = {
    InvariantInfo{OwnAnswers::kName, "an answer is about what was asked",
                  "OpenAI 2023, March 20 ChatGPT outage: what happened"},
    InvariantInfo{EffectOnce::kName, "a write takes effect at most once in each service",
                  "RFC 9110, section 9.2.2: who may repeat a request"},
    InvariantInfo{InTime::kName, "nobody begins work that nobody waits for any more",
                  "Beyer et al. 2016, Site Reliability Engineering, chapter 22: deadlines"},
    InvariantInfo{ValidToken::kName,
                  "nobody works for a client whose token is missing or has expired",
                  "RFC 6750, section 3.1: invalid_token"},
    InvariantInfo{WithinLimit::kName,
                  "in no stretch of t seconds a caller is let in more than burst + limit * t times",
                  "RFC 2215, the token bucket"},
    InvariantInfo{OneTrial::kName, "a half-open circuit breaker lets a single call through",
                  "Nygard 2007, Release It!, section 5.2"},
    InvariantInfo{OwnPool::kName, "calls to one service take no more than their pool",
                  "Nygard 2007, Release It!, section 5.3: bulkheads"},
    InvariantInfo{SomeAreLeft::kName,
                  "no more than a tenth of the instances of a service, or one, are left out",
                  "Envoy, outlier detection: max_ejection_percent"},
    InvariantInfo{AsManyAsWanted::kName,
                  "no instance is stopped that was needed in the last five minutes",
                  "Kubernetes, HorizontalPodAutoscaler: stabilization window"},
    InvariantInfo{.name = CallsFollowPolicy::kName,
                  .about = "an instance refuses, calls, retries and responds exactly as its queue, "
                           "pools, breakers, deadlines and retry policy say",
                  .source = "Nygard 2007, Release It!, chapter 5",
                  .kind = InvariantKind::kRule},
    InvariantInfo{
        .name = AllAnswered::kName,
        .about = "in the end, no instance has a request, a busy worker, or a slot of a pool in use",
        .source = "Nygard 2007, Release It!, chapter 4: blocked threads",
        .kind = InvariantKind::kLiveness},
};
constexpr std::array<MakeWatch, 1> kWatches = {
    &make_watch<Instance, OwnAnswers, EffectOnce, InTime, ValidToken, WithinLimit, OneTrial,
                OwnPool, SomeAreLeft, AsManyAsWanted, CallsFollowPolicy, AllAnswered>};

constexpr std::array kMutants = {
    MutantInfo{"keeps-cancelled-connections",
               "gives up a call and keeps its connection, where the answer still comes",
               OwnAnswers::kName, kMake<KeepsCancelledConnections>, "CallAnswer"},
    MutantInfo{"retries-writes", "repeats a write of which it does not know what it did",
               EffectOnce::kName, kMake<RetriesWrites>, "TimedOut"},
    MutantInfo{"forgets-deadlines", "works for callers that have stopped waiting", InTime::kName,
               kMake<ForgetsDeadlines>, "Worked"},
    MutantInfo{"remembers-tokens", "looks at a client's first token only", ValidToken::kName,
               kMake<RemembersTokens>, "Call"},
    MutantInfo{"counts-by-the-window", "counts requests by the second, not by the moment",
               WithinLimit::kName, kMake<CountsByTheWindow>, "Call"},
    MutantInfo{"half-opens-for-all", "lets everybody through to see whether a service is back",
               OneTrial::kName, kMake<HalfOpensForAll>, "Worked"},
    MutantInfo{"leaks-pool", "keeps the pool slot of a call that the breaker stops",
               CallsFollowPolicy::kName, kMake<LeaksPool>, "Worked"},
    MutantInfo{"one-pool-for-all", "has one pool for the calls to all services", OwnPool::kName,
               kMake<OnePoolForAll>, "Worked"},
    MutantInfo{"ejects-everybody", "leaves out every instance that fails", SomeAreLeft::kName,
               kMake<EjectsEverybody>, "TimedOut"},
    MutantInfo{"scales-down-at-once", "stops instances as soon as there is less to do",
               AsManyAsWanted::kName, kMake<ScalesDownAtOnce>, "Rescale"},
};

constexpr std::array kMetrics = {
    MetricInfo{"timeouts", "calls to which no answer came in time"},
    MetricInfo{"retries", "calls that were repeated"},
    MetricInfo{"over_budget", "calls that were not, since too many others were"},
    MetricInfo{"hedges", "second instances that were asked, too"},
    MetricInfo{"late_answers", "answers for which nobody waited any more"},
    MetricInfo{"short_circuits", "calls that a circuit breaker stopped"},
    MetricInfo{"pool_full", "calls for which a pool had no room"},
    MetricInfo{"overloaded", "requests that found a full queue"},
    MetricInfo{"without_token", "requests without a valid token"},
    MetricInfo{"limited", "requests above their caller's limit"},
    MetricInfo{"given_up", "requests that were dropped, since nobody waited for them any more"},
};

constexpr std::array kMeasures = {
    MeasureInfo{"busiest_instance", "how many times the mean load the busiest instance has",
                "requests to the last service", MeasureKind::kNumber,
                &make_measure<OfSpread<busiest>>},
    MeasureInfo{"idle_instances", "the share of instances that get no request",
                "requests to the last service", MeasureKind::kNumber,
                &make_measure<OfSpread<idle>>},
};

constexpr std::array kRoles = {RoleInfo{"running", ""}, RoleInfo{"idle", ""}};

/// The last fault may have opened breakers (5 s); and what was asked before must run out.
std::optional<Duration> recovery(std::span<const Value> parameters, const WorldConfig&, bool) {
  const auto p = bind_parameters<Parameters>(parameters);
  return 10_s + p.timeout * (1 + std::int64_t{p.retries}) * 2;
}

/// A token lasts only as long as it is valid on the clocks of all instances.
bool clocks_spoil_tokens(const World& world, Duration token_life) {
  std::vector<Time> clocks;
  for (NodeId n{1}; n.value <= world.initial_servers(); ++n.value) {
    clocks.push_back(world.clock(n).wall(world.now()));
  }
  const auto [slowest, fastest] = std::ranges::minmax(clocks);
  return token_life > Duration{} && fastest - slowest >= token_life / 2;
}

/// Callers avoid a lost instance, unless a ring or the autoscaler keeps sending them there.
std::string cannot_recover(const World& world) {
  // Without a calm phase the user asks whether these very settings recover, and gets the answer.
  if (!world.calm_since()) return "";
  const Instance* const first = Servers<Instance>(world)[NodeId{1}];
  if (first == nullptr) return "an instance of the first service is permanently lost";
  const Parameters& p = first->parameters();
  if (clocks_spoil_tokens(world, p.token_life))
    return "the clocks differ by half of `token_life` or more";
  const bool is_pinned =
      p.use || p.balance == traffic::Balance::kRing || p.balance == traffic::Balance::kBoundedRing;
  const ServiceGraph& graph = first->graph();
  std::vector<std::uint32_t> lost(graph.size());
  for (NodeId n{1}; n.value <= graph.instances(); ++n.value) {
    if (world.is_up(n)) continue;
    const std::uint32_t service = graph.service_of(n);
    if (is_pinned || ++lost[service] * 3 > graph[service].instances) {
      return "a service has permanently lost an instance that its callers cannot avoid";
    }
  }
  return "";
}

void use_services(ProcessBase& process, std::shared_ptr<const calls::ServiceGraph> services) {
  static_cast<Instance&>(process).use(std::move(services));
}

constexpr std::array kTopics = {
    TopicInfo{
        "synchronous communication", "request-response, RPC, remote procedure call",
        "A service waits for the answer to its call, so it is up only while all that it calls "
        "are. The more services in a row, the fewer requests succeed.",
        "scenarios/services/chain.yaml: thirty services, each of which fails once in 10,000 "
        "times; three requests in a thousand fail"},
    TopicInfo{"temporal coupling", "",
              "A caller and whoever it calls must be up at the same time. Every synchronous call "
              "couples them; what a caller can do is to fail fast.",
              "scenarios/services/breaker.yaml: a service is down for a minute, and whoever calls "
              "it waits for "
              "nothing, until a circuit breaker opens"},
    TopicInfo{"API gateway", "gateway, backend for frontend, request aggregation",
              "One service asks several others for what a client needs, all at once, and answers "
              "with all of it: one round trip over the long way instead of several.",
              "scenarios/services/far-away.yaml: 100 ms away, three services are asked in 202 ms"},
    TopicInfo{
        "load balancing",
        "load balancer, layer 4, layer 7, layer-4 load balancing, layer-7 load balancing, power of "
        "two choices",
        "Decides which instance of a service gets a call (layer 7) or a connection (layer 4). "
        "The parameters balance, choices and connections.",
        "scenarios/services/balancing.yaml --vary with.balance=random,least_requests: how long "
        "requests wait for a drawn instance, and for the better of two"},
    TopicInfo{
        "persistent connection",
        "keep-alive, long-lived connection, connection reuse, gRPC load balancing",
        "A balancer that keeps its connections (layer 4) sends all calls to the instances that "
        "there were when it opened them. The parameter connections.",
        "scenarios/services/kept-connections.yaml --vary with.connections=0,10: new instances "
        "that take over their share, or stay idle"},
    TopicInfo{
        "session affinity", "sticky session, bounded loads, consistent hashing with bounded loads",
        "All requests of a client go to one instance, found on a hash ring, unless that is left "
        "out or has too much to do. The parameters balance and points.",
        "scenarios/services/one-falls.yaml --vary with.balance=ring,bounded_ring: an instance "
        "falls, and one other gets all of its clients, or several do"},
    TopicInfo{"stale load information", "herd behaviour, herd effect",
              "Loads are known late, so everybody asks the instance that was the least loaded, and "
              "overloads it. The better of two drawn ones avoids that. The parameter tells_load.",
              "scenarios/services/stale-loads.yaml --vary with.balance=least_requests,random,"
              "least_of_all: how long requests take when loads are half a second old"},
    TopicInfo{"circuit breaker", "circuit-breaker pattern",
              "Stops calls to a service that fails, so that nobody waits for it, and asks now and "
              "then whether it is back. The parameter breaker.",
              "scenarios/services/breaker.yaml --vary with.breaker=true,false: how long requests "
              "take while a service is dead that they could do without"},
    TopicInfo{
        "fallback", "graceful degradation, last known good answer",
        "A service does without an answer that does not come, or takes the last good one "
        "instead. Services that are optional.",
        "scenarios/services/breaker.yaml: recommendations are dead for a minute, and all orders "
        "succeed"},
    TopicInfo{"access token", "bearer token, JWT, session expiry, expired session, authentication",
              "A client shows with each request that it is known, and every service checks that. A "
              "token expires, and its client must get another one. The parameter token_life.",
              "scenarios/services/expired-session.yaml --vary with.token_life=10s,1s: how many "
              "requests are refused"},
    TopicInfo{"bulkhead", "bulkhead pattern, thread pool isolation, connection pool",
              "Calls to each service have a pool of their own, so that a slow one does not take "
              "the room of all others. The parameter pool.",
              "scenarios/services/slow-dependency.yaml --vary with.pool=20,1000: one of two "
              "services stands still, and the others are served, or nobody is"},
    TopicInfo{"retry storm", "metastable failure, retry budget, retry amplification",
              "Retries keep a service overloaded long after what had gone wrong is over. A budget "
              "for retries, or a bounded queue, lets it recover. The parameter retry_budget.",
              "scenarios/services/retry-storm.yaml --vary with.retry_budget=1%,100%: ten seconds "
              "without a network, from which a database recovers, or never does"},
    TopicInfo{
        "rate limiting", "rate limiter, token bucket, throttling",
        "Lets in so many requests a second from each caller, and short bursts. The "
        "parameters limit and burst.",
        "scenarios/services/limit.yaml: one client asks for too much, and only it is refused"},
    TopicInfo{"load shedding", "backpressure, admission control, bounded queue",
              "A service that has too much to do refuses requests at once instead of keeping all "
              "waiting. The parameter queue.",
              "scenarios/services/overload.yaml --vary with.queue=10,100000: how long those wait "
              "that are answered"},
    TopicInfo{"hedged request", "tail latency, tail at scale, request hedging",
              "Who has waited long asks a second instance, too, and takes the first answer. The "
              "parameter hedge_after.",
              "scenarios/services/hedge.yaml --vary with.hedge_after=0s,10ms: the slowest "
              "requests, and the messages for each"},
    TopicInfo{"deadline propagation", "timeout, request deadline",
              "A call says how long its caller waits, and nobody begins what nobody waits for any "
              "more. The parameter deadlines.",
              "scenarios/services/mutants/forgets-deadlines.yaml: a service works for callers that "
              "are gone"},
    TopicInfo{
        "autoscaling", "autoscaler, horizontal pod autoscaler, HPA, elasticity",
        "Instances are started and stopped so that each works as much as is wanted. They follow "
        "the load, late by the time that it takes to notice and to start them. The parameters "
        "use and boots_in.",
        "scenarios/services/rush-hour.yaml: eight times the load, and how long it takes until "
        "there are enough instances"},
    TopicInfo{
        "redundancy",
        "creating redundancy, failover, high availability, replica set, no single point of failure",
        "Two instances where one would do: requests succeed unless both are down, which is "
        "rare, if no single fault takes both.",
        "scenarios/services/redundancy.yaml: each of two instances is down for a tenth of the "
        "time, and one request in a hundred fails"},
    TopicInfo{"scalability", "scaling up, scaling out, vertical scaling, horizontal scaling",
              "One server that is four times as fast, or four servers: at the same load requests "
              "wait less in one queue than in four. The keys cpu.cores and instances.",
              "scenarios/services/up-or-out.yaml --vary with.balance=random,least_of_all: four "
              "servers with a queue each, and with nearly one for all"},
    TopicInfo{
        "distributed tracing", "tracing, span, OpenTelemetry, OTLP, Jaeger, Zipkin",
        "Follows a request through all services that work for it, to see where its time went. "
        "What each of them did is a span, below that of its caller. Of any protocol: run "
        "--spans FILE, for Jaeger and whatever else reads OpenTelemetry's format.",
        "scenarios/services/trace.yaml: one call in fifty finds the database slow, and "
        "--spans trace.json shows which span took long"},
};

/// Calls go over connections, which deliver nothing twice.
constexpr std::string_view kWeatherBeyondItsModel[] = {"network.duplicate"};
constexpr const FaultInfo* kBeyondItsModel[] = {&faults::kDuplicate};

}  // namespace

extern const Protocol kProtocol;
constinit const Protocol kProtocol = {
    .name = "services",
    .title = "Calls between services",
    .paper =
        "Nygard: Release It! (2007), chapter 5; Beyer et al.: Site Reliability Engineering (2016), "
        "chapters 21 and 22; Dean and Barroso: The Tail at Scale (CACM 2013)",
    .about =
        "Services that call each other and wait for the answers, with what keeps one slow or dead "
        "service from taking all others with it: timeouts, retries within a budget, circuit "
        "breakers, bulkheads, load balancing, rate limits, bounded queues, hedged requests.",
    .workload = "calls",
    .parameters = kParametersOf<Parameters>,
    .roles = kRoles,
    .invariants = kInvariants,
    .watches = kWatches,
    .mutants = kMutants,
    .beyond_its_model = kBeyondItsModel,
    .weather_beyond_its_model = kWeatherBeyondItsModel,
    .metrics = kMetrics,
    .fault_points = fault_points::kAll,
    .measures = kMeasures,
    .recovery = recovery,
    .make = kMake<Instance>,
    .use_services = use_services,
    .topics = kTopics,
    .cannot_recover = cannot_recover,
};

}  // namespace seedbed::services
