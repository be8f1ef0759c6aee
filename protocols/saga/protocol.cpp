// The sagas' entry in the registry.
#include "protocols/protocol.h"

#include <array>

#include "protocols/saga/fault_points.h"
#include "protocols/saga/invariants.h"
#include "protocols/saga/mutants.h"
#include "protocols/saga/rule_invariants.h"
#include "protocols/saga/server.h"
#include "sim/chaos/fault.h"
#include "sim/world/leader_timeouts.h"

namespace seedbed::saga {

namespace {

template <class S>
constexpr auto kMake = &make_process<S, Parameters>;

constexpr std::array kRoles = {RoleInfo{"coordinator", "coordinators"},
                               RoleInfo{"participant", "participants"}};

constexpr std::array kInvariants = {
    InvariantInfo{ExactlyOnce::kName,
                  "each step takes effect at most once, and so does its compensation",
                  "Richardson 2018, section 3.3.6"},
    InvariantInfo{ReverseOrder::kName,
                  "a step is compensated when nothing stands any more that came after it",
                  "Garcia-Molina and Salem 1987, section 1"},
    InvariantInfo{CompletedOrCompensated::kName,
                  "a saga that completed has all its effects, a compensated one has none",
                  "Garcia-Molina and Salem 1987, section 1"},
    InvariantInfo{Isolation::kName,
                  "no anomaly under a semantic lock, and no commutative update is lost",
                  "Richardson 2018, section 4.3"},
    InvariantInfo{.name = NoOrphan::kName,
                  .about = "every saga has ended at the end, or somebody is still at work on it",
                  .source = "Garcia-Molina and Salem 1987, section 1",
                  .at_end = true},
    InvariantInfo{.name = EntriesAreJustified::kName,
                  .about = "each journal entry is written once and follows from earlier ones on "
                           "any node; a client is told what the journal says",
                  .source = "Garcia-Molina and Salem 1987, sections 1, 4 and 5",
                  .kind = InvariantKind::kRule},
    InvariantInfo{.name = RecordsMatchJournal::kName,
                  .about = "values, semantic locks and counts of anomalies follow from the "
                           "journal, which is durable before a message leaves",
                  .source = "Garcia-Molina and Salem 1987, section 4; Richardson 2018, section 4.3",
                  .kind = InvariantKind::kRule},
    InvariantInfo{.name = OrchestrationRules::kName,
                  .about = "exactly the steps that are due are commanded, with their timeouts, "
                           "backoff and retry limits, and every command is answered",
                  .source = "Richardson 2018, sections 3.2.3 and 4.2.2",
                  .kind = InvariantKind::kRule},
    InvariantInfo{.name = ChoreographyRules::kName,
                  .about = "an event is published when it is durable and until it is "
                           "acknowledged, and its receiver reacts at once",
                  .source = "Richardson 2018, sections 3.3.7 and 4.2.1",
                  .kind = InvariantKind::kRule},
    InvariantInfo{.name = SagasFinish::kName,
                  .about = "after the faults every saga has completed or is compensated, and no "
                           "semantic lock, command or event is left",
                  .source = "Garcia-Molina and Salem 1987, section 1",
                  .at_end = true,
                  .kind = InvariantKind::kLiveness},
};
constexpr std::array<MakeWatch, 1> kWatches = {
    &make_watch<Server, ExactlyOnce, ReverseOrder, CompletedOrCompensated, Isolation, NoOrphan,
                EntriesAreJustified, RecordsMatchJournal, OrchestrationRules, ChoreographyRules,
                SagasFinish>};

constexpr std::string_view kOnce = ExactlyOnce::kName;
constexpr std::string_view kWhole = CompletedOrCompensated::kName;

constexpr std::array kMutants = {
    MutantInfo{"compensation-not-idempotent", "compensates again when it is asked again", kOnce,
               kMake<CompensationNotIdempotent>, "Command"},
    MutantInfo{"retries-without-key", "asks again under another key", kOnce,
               kMake<RetriesWithoutKey>, "Overdue"},
    MutantInfo{"compensates-at-once", "compensates all steps at once, not in reverse order",
               ReverseOrder::kName, kMake<CompensatesAtOnce>, "Answer"},
    MutantInfo{"compensates-before-step",
               "forgets that it was told to undo a step that had not come yet", kWhole,
               kMake<CompensatesBeforeStep>, "Command"},
    MutantInfo{"dual-write", "publishes an event without waiting for what it tells of to be saved",
               kWhole, kMake<DualWrite>, "Command"},
    MutantInfo{"ignores-locks", "performs steps on records that another saga has locked",
               Isolation::kName, kMake<IgnoresLocks>, "Command"},
    MutantInfo{"restores-old-value", "compensates by writing back what was there before",
               Isolation::kName, kMake<RestoresOldValue>, "Command"},
    MutantInfo{"forgets-place", "does not take up its sagas again after a crash", NoOrphan::kName,
               kMake<ForgetsPlace>, "boot"},
};

constexpr std::array kMetrics = {
    MetricInfo{"sagas_completed", "sagas all of whose steps took effect"},
    MetricInfo{"sagas_compensated", "sagas that were undone"},
    MetricInfo{"steps", "steps that took effect"},
    MetricInfo{"compensations", "steps that were compensated"},
    MetricInfo{"retries", "commands and events that were sent again"},
    MetricInfo{"lock_waits", "times a step found its record locked by another saga"},
    MetricInfo{"lost_updates", "compensations that wrote over what another saga had written"},
    MetricInfo{"dirty_reads", "times a saga read what another one had written, and then undid"},
    MetricInfo{"fuzzy_reads", "times a saga looked again, and found what another one had changed"},
    MetricInfo{"log_writes", "records written to the journals"},
};

constexpr std::array kOrchestrated = {setting("choreographed", false)};
constexpr std::array kChoreographed = {setting("choreographed", true)};
constexpr std::array kVariants = {
    VariantInfo{"orchestrated", "a process manager with a durable log commands the participants",
                kOrchestrated},
    VariantInfo{"choreographed", "participants react to each other's events, told by an outbox",
                kChoreographed},
};

void use_workflow(ProcessBase& process, std::shared_ptr<const Workflow> workflow) {
  static_cast<Server&>(process).use(std::move(workflow));
}

/// A new saga depends on older ones only through their semantic locks. Their holders go on with
/// their next retry.
std::optional<Duration> recovery(std::span<const Value> values, const WorldConfig& world, bool) {
  const auto p = bind_parameters<Parameters>(values);
  const Duration locks = p.semantic_locks ? p.step_timeout + p.backoff.max : Duration{};
  return locks + (slowest_message(world) + world.disk.sync.max) * 4;
}

/// Nobody can know that a disk lost what it had acknowledged, in silence.
constexpr const FaultInfo* kBeyondItsModel[] = {&faults::kWipe, &faults::kSyncLies,
                                                &faults::kLoseTail};

constexpr std::array kTopics = {
    TopicInfo{
        "saga", "saga pattern, compensating transaction, long-running transaction", "",
        "scenarios/saga/trip.yaml: a journey is booked as a whole, or every booking is cancelled"},
    TopicInfo{"orchestration", "saga orchestration",
              "One process tells the participants of a saga what to do, step by step, and hears of "
              "each result. Every saga must end, complete or undone. The variant orchestrated.",
              "scenarios/saga/calm.yaml: a command and an answer for each step"},
    TopicInfo{"process manager", "saga orchestrator, saga execution coordinator",
              "The process that runs a saga: it keeps in a log on its disk how far the saga is, "
              "and decides what comes next. After a crash it must go on from there.",
              "scenarios/saga/crashes.yaml: process managers crash in the middle of sagas, and all "
              "sagas end"},
    TopicInfo{"choreography", "saga choreography",
              "No process is in charge of a saga: each participant does its step when it hears "
              "that the one before is done, and tells the next. Every saga must end, complete or "
              "undone. The variant choreographed.",
              "scenarios/saga/calm-choreographed.yaml: participants tell each other, and nobody "
              "commands them"},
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
        "A long piece of business as a sequence of local transactions at several participants, "
        "each with a compensation: all of them take effect, or what did is undone in reverse "
        "order. Run by a process manager with a durable log, or by events from one "
        "participant to the next; between the steps other sagas see what is not final.",
    .workload = "workflow",
    .min_nodes = 1,
    .parameters = kParametersOf<Parameters>,
    .variants = kVariants,
    .roles = kRoles,
    .invariants = kInvariants,
    .watches = kWatches,
    .mutants = kMutants,
    .beyond_its_model = kBeyondItsModel,
    .metrics = kMetrics,
    .fault_points = fault_points::kAll,
    .recovery = recovery,
    .make = kMake<Server>,
    .use_workflow = use_workflow,
    .topics = kTopics,
    .needs_every_server = true,
};

}  // namespace seedbed::saga
