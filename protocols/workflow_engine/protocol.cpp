// The workflow engine's entry in the registry.
#include "protocols/protocol.h"

#include <algorithm>
#include <array>
#include <optional>
#include <string>
#include <utility>

#include "protocols/workflow_engine/fault_points.h"
#include "protocols/workflow_engine/invariants.h"
#include "protocols/workflow_engine/measures.h"
#include "protocols/workflow_engine/mutants.h"
#include "protocols/workflow_engine/rule_invariants.h"
#include "sim/chaos/fault.h"
#include "sim/world/leader_timeouts.h"

namespace seedbed::workflow_engine {

namespace {

template <class S>
constexpr auto kMake = &make_process<S, Parameters>;

constexpr std::array kRoles = {RoleInfo{"engine", "engines"},
                               RoleInfo{"participant", "participants"},
                               RoleInfo{"worker", "workers"}};

constexpr std::array kInvariants = {
    InvariantInfo{Replays::kName,
                  "a flow's code, replayed over its history, asks for what the history has",
                  "Temporal: Workflow Definition, deterministic constraints"},
    InvariantInfo{OneResult::kName,
                  "a step has one result in the history, whoever did it, and how often",
                  "Temporal: Activity Execution"},
    InvariantInfo{.name = NothingForgotten::kName,
                  .about = "a flow that has not ended has a task for some worker, or waits for a "
                           "timer that is set",
                  .source = "Temporal: Workflow Execution"},
    InvariantInfo{ExactlyOnce::kName,
                  "each step takes effect at most once, and so does its compensation",
                  "Richardson 2018, section 3.3.6"},
    InvariantInfo{ReverseOrder::kName,
                  "a step is compensated when nothing stands any more that came after it",
                  "Garcia-Molina and Salem 1987, section 1"},
    InvariantInfo{CompletedOrCompensated::kName,
                  "a flow that completed has all its effects, a compensated one has none",
                  "Garcia-Molina and Salem 1987, section 1"},
    InvariantInfo{.name = HistoryIsValid::kName,
                  .about = "each event of a history follows from the earlier ones, and the "
                           "engine's messages follow from its durable histories",
                  .source = "Temporal: Events and Event History",
                  .kind = InvariantKind::kRule},
    InvariantInfo{.name = TimersAreKept::kName,
                  .about = "a flow waits as long as its history says, and a step gets its timeout, "
                           "its retries and the pauses between them",
                  .source = "Temporal: Timers, Retry Policies",
                  .kind = InvariantKind::kRule},
    InvariantInfo{
        .name = EveryFlowEnds::kName,
        .about =
            "in the end, every flow has ended, and every thread of a live worker asks for tasks",
        .source = "Temporal: Workflow Execution",
        .kind = InvariantKind::kLiveness},
};
constexpr std::array<MakeWatch, 1> kWatches = {
    &make_watch<Node, Replays, OneResult, NothingForgotten, ExactlyOnce, ReverseOrder,
                CompletedOrCompensated, HistoryIsValid, TimersAreKept, EveryFlowEnds>};

constexpr std::array kMutants = {
    MutantInfo{"asks-the-clock", "a flow's code does steps side by side or not, as the time is",
               Replays::kName, kMake<AsksTheClock>, "FlowTask"},
    MutantInfo{"deploys-new-code", "new code goes on with what old code has begun", Replays::kName,
               kMake<DeploysNewCode>, "FlowTask"},
    MutantInfo{"takes-late-results", "takes the result of a step that has one", OneResult::kName,
               kMake<TakesLateResults>, "StepTaskDone"},
    MutantInfo{"keeps-timers-in-memory", "forgets in a crash which steps it was waiting for",
               NothingForgotten::kName, kMake<KeepsTimersInMemory>, "boot"},
    MutantInfo{"retries-without-key", "tries a step again under another key", ExactlyOnce::kName,
               kMake<RetriesWithoutKey>, "TaskDue"},
    MutantInfo{"compensates-at-once", "undoes all steps at once, not in reverse order",
               ReverseOrder::kName, kMake<CompensatesAtOnce>, "FlowTask"},
    MutantInfo{"forgets-what-is-under-way", "a flow that turns back waits for no result",
               CompletedOrCompensated::kName, kMake<ForgetsWhatIsUnderWay>, "FlowTask"},
};

constexpr std::array kMetrics = {
    MetricInfo{"sagas_completed", "flows all of whose steps took effect"},
    MetricInfo{"sagas_compensated", "flows that were undone"},
    MetricInfo{"history_events", "events that were written to the histories"},
    MetricInfo{"retries", "tasks that were given to a worker again"},
    MetricInfo{"steps", "steps that took effect"},
    MetricInfo{"compensations", "steps that were compensated"},
    MetricInfo{"lost_updates", "compensations that wrote over what another flow had written"},
    MetricInfo{"dirty_reads", "times a flow read what another one had written, and then undid"},
    MetricInfo{"fuzzy_reads", "times a flow looked again, and found what another one had changed"},
    MetricInfo{"log_writes", "records written to the participants' journals"},
};

constexpr std::array kMeasures = {
    MeasureInfo{"events_of_flow", "how many events the history of a flow has that completed",
                "Temporal: Events reference", MeasureKind::kNumber, &make_measure<EventsOfFlow>},
};

constexpr std::array kTopics = {
    TopicInfo{
        "workflow engine",
        "durable execution, workflow orchestration, Temporal, Cadence, AWS Step Functions, "
        "Azure Durable Functions",
        "",
        "scenarios/workflow_engine/worker-dies.yaml: a worker is gone for good, and others go "
        "on with its flows where they were"},
    TopicInfo{"continue-as-new", "event history limit, history size limit",
              "A history that grows for ever takes ever longer to replay. A flow begins a new one, "
              "with what it must remember. The parameter limit.",
              "scenarios/workflow_engine/continue-as-new.yaml: a history has room for three steps, "
              "and the flows have six"},
    TopicInfo{"durable timer", "workflow timer, durable sleep",
              "A flow waits for days, and no process does: the time is in the history. The "
              "parameter wait.",
              "scenarios/workflow_engine/cooling-off.yaml: flows wait for half a minute, in which "
              "every process crashes"},
    TopicInfo{
        "deterministic replay", "workflow versioning, workflow determinism, patching",
        "A flow's code is run again over its history, to find out where it stands. So it must "
        "ask for the same each time, also after a new version was deployed. The parameter "
        "deploy.",
        "scenarios/workflow_engine/mutants/deploys-new-code.yaml: new code goes on with a "
        "flow of the old one, and asks for other steps"},
};

std::string_view validate(std::span<const Value> values, std::uint32_t nodes) {
  const auto p = bind_parameters<Parameters>(values);
  return p.participants + 2 > nodes ? "there must be a worker: nodes after the participants" : "";
}

/// The time that the workers get for the flows that have piled up during the faults.
constexpr Duration kBacklog = 6_s;

/// Every thread polls again after its step's timeout, and the engine forgets a thread that is gone
/// after two polls. There is no promise if healthy steps time out, or if flows sleep for longer
/// than clients usually wait.
std::optional<Duration> recovery(std::span<const Value> values, const WorldConfig& world, bool) {
  const auto p = bind_parameters<Parameters>(values);
  const Duration slowest_step = (slowest_message(world) + world.disk.sync.max) * 2;
  if (slowest_step >= p.step_timeout || p.wait > 2_s) return std::nullopt;
  return p.step_timeout + Node::kPoll * 2 + kBacklog + world.disk.restart;
}

/// For how long a flow occupies threads on average. A step takes two round trips, and each
/// decision of the flow's code one. Each round trip waits for a disk.
Duration work_per_flow(const Workflow& steps, const WorldConfig& world) {
  constexpr std::uint64_t kQuantiles = 16;
  Duration latencies;
  for (std::uint64_t q = 0; q < kQuantiles; ++q) {
    latencies += world.network.latency.draw(~std::uint64_t{0} / kQuantiles * q +
                                            ~std::uint64_t{0} / kQuantiles / 2);
  }
  const Duration round_trip = latencies * 2 / std::int64_t{kQuantiles} + world.disk.sync.max;
  return round_trip * static_cast<std::int64_t>(steps.size() * 3 + 2);
}

/// For how long a flow's history occupies the engine's disk.
Duration writing_per_flow(const Workflow& steps, const DiskConfig& disk) {
  constexpr std::int64_t kBitsPerStep = 3'200;  // About 400 bytes, in two batches.
  if (disk.bandwidth == 0) return {};
  return 1_s * kBitsPerStep * std::ssize(steps) / static_cast<std::int64_t>(disk.bandwidth);
}

/// Only workers can replace each other. The engine sheds no load, so they must have enough threads.
std::string cannot_recover(const World& world) {
  const Node* const engine = Servers<Node>(world)[Node::kEngine];
  if (engine == nullptr) return "the engine is permanently lost";
  const Parameters& p = engine->parameters();
  std::int64_t threads = 0;
  for (NodeId n{2}; n.value <= world.servers(); ++n.value) {
    const bool is_worker = n.value > 1 + p.participants;
    if (!is_worker && !world.is_up(n)) return "a participant is permanently lost";
    if (is_worker && world.is_up(n)) threads += p.threads;
  }
  if (threads == 0) return "all workers are permanently lost";
  const Duration per_flow = work_per_flow(engine->steps(), world.config()) / threads +
                            writing_per_flow(engine->steps(), world.config().disk);
  const bool is_overloaded = per_flow * std::ssize(engine->flows()) > kBacklog * 2;
  return is_overloaded ? "the clients may have overloaded the workers" : "";
}

void use_workflow(ProcessBase& process, std::shared_ptr<const Workflow> workflow) {
  static_cast<Node&>(process).use(std::move(workflow));
}

/// Nobody can know that a disk lost what it had acknowledged, in silence.
constexpr const FaultInfo* kBeyondItsModel[] = {&faults::kWipe, &faults::kSyncLies,
                                                &faults::kLoseTail};

}  // namespace

extern const Protocol kProtocol;
constinit const Protocol kProtocol = {
    .name = "workflow_engine",
    .title = "A workflow engine",
    .paper = "Temporal: Workflows, Events and Event History, Retry Policies",
    .about =
        "Code that outlives its machine. The engine keeps a history of events for each flow and "
        "hands out tasks. Any worker takes one, replays the flow's code over the history, and says "
        "what comes next. Steps are done at least once, and take effect once, by their key.",
    .workload = "workflow",
    .min_nodes = 3,
    .parameters = kParametersOf<Parameters>,
    .roles = kRoles,
    .invariants = kInvariants,
    .watches = kWatches,
    .mutants = kMutants,
    .beyond_its_model = kBeyondItsModel,
    .metrics = kMetrics,
    .fault_points = fault_points::kAll,
    .measures = kMeasures,
    .validate = validate,
    .recovery = recovery,
    .make = kMake<Node>,
    .use_workflow = use_workflow,
    .topics = kTopics,
    .cannot_recover = cannot_recover,
};

}  // namespace seedbed::workflow_engine
