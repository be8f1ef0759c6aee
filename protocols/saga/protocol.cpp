// The sagas' entry in the registry.
#include "sim/protocol/builder.h"

#include <array>
#include <bit>

#include "protocols/saga/fault_points.h"
#include "protocols/saga/invariants.h"
#include "protocols/saga/mutants.h"
#include "protocols/saga/notes.h"
#include "protocols/saga/rule_invariants.h"
#include "protocols/saga/server.h"
#include "protocols/saga/write_counts.h"
#include "sim/chaos/fault.h"
#include "sim/workload/config.h"
#include "sim/world/leader_timeouts.h"

namespace seedbed::saga {

namespace {

constexpr std::array kRoles = {RoleInfo{"coordinator", "coordinators"},
                               RoleInfo{"participant", "participants"}};

constexpr auto kInvariants = invariants_of<Server>(
    Invariant<ExactlyOnce>{"each step takes effect at most once, and so does its compensation",
                           "Richardson 2018, section 3.3.6"},
    Invariant<ReverseOrder>{"a step is compensated only when no later step is still in effect",
                            "Garcia-Molina and Salem 1987, section 1"},
    Invariant<CompletedOrCompensated>{
        "all steps of a completed saga are in effect, and no step of a compensated saga "
        "remains in effect",
        "Garcia-Molina and Salem 1987, section 1"},
    Invariant<Isolation>{
        "no anomaly occurs under a semantic lock, and no commutative update is lost",
        "Richardson 2018, section 4.3"},
    Invariant<NoOrphan>{
        .about = "at the end of the run, every saga has finished or is still being processed",
        .source = "Garcia-Molina and Salem 1987, section 1",
        .at_end = true},
    rule<EntriesAreJustified>("each journal entry is written once and follows from earlier entries "
                              "on any node; responses to clients match the journal",
                              "Garcia-Molina and Salem 1987, sections 1, 4 and 5"),
    rule<RecordsMatchJournal>(
        "values, semantic locks and anomaly counts match the journal, and the journal is durable "
        "before a message is sent",
        "Garcia-Molina and Salem 1987, section 4; Richardson 2018, section 4.3"),
    rule<OrchestrationRules>(
        "the orchestrator sends commands for exactly the steps that are due",
        "Richardson 2018, sections 3.2.3 and 4.2.2"),
    rule<ChoreographyRules>("an event is published only once it is durable, and its receiver "
                            "records it",
                            "Richardson 2018, sections 3.3.7 and 4.2.1"),
    Invariant<SagasFinish>{
        .about = "after the faults end, every saga is completed or compensated, and no "
                 "semantic lock, command or event remains",
        .source = "Garcia-Molina and Salem 1987, section 1",
        .at_end = true,
        .kind = InvariantKind::kLiveness});

constexpr std::string_view kOnce = ExactlyOnce::kName;
constexpr std::string_view kWhole = CompletedOrCompensated::kName;

constexpr std::array kMutants = {
    MutantInfo{"compensation-not-idempotent", "repeats a compensation when the command is retried",
               kOnce, kMake<CompensationNotIdempotent>, "Command"},
    MutantInfo{"retries-without-key", "retries with a new idempotency key", kOnce,
               kMake<RetriesWithoutKey>, "Overdue"},
    MutantInfo{"expires-keys", "discards idempotency keys together with its journal", kOnce,
               kMake<ExpiresKeys>, "Command"},
    MutantInfo{"compensates-at-once",
               "compensates all steps in parallel instead of in reverse order", ReverseOrder::kName,
               kMake<CompensatesAtOnce>, "Answer"},
    MutantInfo{"compensates-before-step",
               "discards a compensation that arrives before the step that it compensates", kWhole,
               kMake<CompensatesBeforeStep>, "Command"},
    MutantInfo{"dual-write", "publishes an event before the state change is durable", kWhole,
               kMake<DualWrite>, "Command"},
    MutantInfo{"ignores-locks", "performs steps on records that another saga has locked",
               Isolation::kName, kMake<IgnoresLocks>, "Command"},
    MutantInfo{"restores-old-value", "compensates by restoring the old value", Isolation::kName,
               kMake<RestoresOldValue>, "Command"},
    MutantInfo{"forgets-place", "does not resume its sagas after a crash", NoOrphan::kName,
               kMake<ForgetsPlace>, "boot"},
};

constexpr std::array kMetrics = {
    MetricInfo{"sagas_completed", "sagas that completed all their steps"},
    MetricInfo{"sagas_compensated", "sagas that were compensated"},
    MetricInfo{"steps", "steps that took effect"},
    MetricInfo{"compensations", "steps that were compensated"},
    MetricInfo{"failed_compensations", "attempts to compensate a step that failed"},
    MetricInfo{"retries", "commands and events that were retried"},
    MetricInfo{"lock_waits", "attempts in which a step found its record locked by another saga"},
    MetricInfo{"lost_updates", "compensations that overwrote another saga's update"},
    MetricInfo{"dirty_reads", "reads of an update that another saga later compensated"},
    MetricInfo{"fuzzy_reads", "repeated reads that found the record changed by another saga"},
    MetricInfo{"log_writes", "records written to the journals"},
    MetricInfo{"checkpoints", "checkpoints that replaced a server's journal"},
};

constexpr std::array kOrchestrated = {setting("choreographed", false)};
constexpr std::array kChoreographed = {setting("choreographed", true)};
constexpr std::array kVariants = {
    VariantInfo{"orchestrated",
                "an orchestrator with a durable log sends commands to the participants",
                kOrchestrated},
    VariantInfo{"choreographed",
                "participants react to each other's events, which are published through an outbox",
                kChoreographed},
};

void deploy(ProcessBase& process, const Deployment& deployment) {
  if (deployment.workload == nullptr || !deployment.workload->workflow.workflow) return;
  static_cast<Server&>(process).use(deployment.workload->workflow.workflow);
}

/// A new saga depends on older ones only through their semantic locks. Their holders go on with
/// their next retry. With a CPU cost per message, it also queues behind the sagas that accumulated
/// during the faults, and the queueing delay causes a retry at each step of the backoff.
std::optional<Duration> recovery(std::span<const Value> values, const WorldConfig& world, bool) {
  const auto p = bind_parameters<Parameters>(values);
  const Duration locks = p.semantic_locks ? p.step_timeout + p.backoff.max : Duration{};
  constexpr std::int64_t kSagasPerSecond = 100;
  constexpr std::int64_t kMessagesPerSaga = 40;  // Five steps and compensations, with their acks.
  const std::int64_t sagas = world.fault_phase.count() * kSagasPerSecond / (1_s).count();
  const auto ratio = static_cast<std::uint64_t>(p.backoff.max.count() / p.backoff.min.count());
  const auto copies = static_cast<std::int64_t>(std::bit_width(ratio)) + 1;
  const Duration backlog = world.cpu.cost_of_message() * sagas * kMessagesPerSaga * copies;
  return backlog + locks + (slowest_message(world) + world.disk.sync.max) * 4;
}

/// Nobody can know that a disk lost what it had acknowledged, in silence.
constexpr const FaultInfo* kBeyondItsModel[] = {&faults::kWipe, &faults::kSyncLies,
                                                &faults::kLoseTail};

constexpr std::array kTopics = {
    TopicInfo{
        "saga", "saga pattern, compensating transaction, long-running transaction", "",
        "scenarios/saga/trip.yaml: either the whole trip is booked or every booking is cancelled"},
    TopicInfo{
        "orchestration", "saga orchestration",
        "One process sends each step of a saga to the step's participant and collects the results. "
        "Every saga must eventually be completed or compensated. Use the variant `orchestrated`.",
        "scenarios/saga/calm.yaml: one command and one response per step"},
    TopicInfo{"process manager", "saga orchestrator, saga execution coordinator",
              "The process that runs a saga. The process manager records the saga's progress in a "
              "durable log and decides the next step. After a crash, it must resume from that log.",
              "scenarios/saga/crashes.yaml: process managers crash in the middle of sagas, and all "
              "sagas still finish"},
    TopicInfo{"choreography", "saga choreography",
              "A saga without a central coordinator: each participant performs its step when it "
              "receives the previous step's event, and then publishes its own event. Every saga "
              "must eventually be completed or compensated. Use the variant `choreographed`.",
              "scenarios/saga/calm-choreographed.yaml: participants exchange events without an "
              "orchestrator"},
};

}  // namespace

extern const Protocol kProtocol;
constinit const Protocol kProtocol = {
    .name = "saga",
    .title = "Sagas",
    .paper =
        "Hector Garcia-Molina, Kenneth Salem: Sagas (SIGMOD 1987); Chris Richardson: "
        "Microservices Patterns (2018), chapter 4",
    .about =
        "A long-running transaction split into local transactions at several participants, each "
        "with a compensation. Either all steps take effect, or the completed steps are compensated "
        "in reverse order. The saga is driven by an orchestrator with a durable log, or by events "
        "between the participants. A saga's intermediate state is visible to other sagas.",
    .workload = "workflow",
    .min_nodes = 1,
    .parameters = kParametersOf<Parameters>,
    .variants = kVariants,
    .roles = kRoles,
    .invariants = kInvariants.infos,
    .watches = kInvariants.watches,
    .mutants = kMutants,
    .beyond_its_model = kBeyondItsModel,
    .metrics = kMetrics,
    .fault_points = fault_points::kAll,
    .recovery = recovery,
    .make = kMake<Server>,
    .deploy = deploy,
    .topics = kTopics,
    .needs_every_server = true,
    .count_writes = count_writes,
    .draws_may_repeat = true,
    .shown_first = "logged, open",
    .notes = notes,
};

}  // namespace seedbed::saga
