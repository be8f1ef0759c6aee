// The registry entry of derived data.
#include "sim/protocol/builder.h"

#include <array>
#include <vector>

#include "protocols/derived_data/fault_points.h"
#include "protocols/derived_data/invariants.h"
#include "protocols/derived_data/measures.h"
#include "protocols/derived_data/mutants.h"
#include "protocols/derived_data/rule_invariants.h"
#include "sim/chaos/fault.h"
#include "sim/world/leader_timeouts.h"

namespace seedbed::derived_data {

namespace {

constexpr std::array kRoles = {RoleInfo{"source", "sources", "leader", "leaders"},
                               RoleInfo{"log", "logs"}, RoleInfo{"view", "views"},
                               RoleInfo{"subscriber", "subscribers"}};

constexpr std::string_view kRichardson = "Richardson, microservices.io: Transactional outbox";
constexpr std::string_view kEventStore = "EventStore for Elixir, Usage: the expected version";
constexpr std::string_view kKleppmann =
    "Kleppmann 2017, Designing Data-Intensive Applications, chapter 11";

constexpr std::array kMeasures = {
    measure<MeasureAtEnd<lost_changes>>(
        "lost", "number of committed changes that are not in the log", kRichardson),
    measure<MeasureAtEnd<duplicate_changes>>("twice", "number of duplicate changes in the log",
                                             kRichardson),
    measure<Staleness<Role::kView>>("behind", "mean delay until a change reaches a view",
                                    kKleppmann, MeasureKind::kTime),
    measure<Staleness<Role::kSubscriber>>("heard_after",
                                          "mean delay until a change reaches a subscriber",
                                          kKleppmann, MeasureKind::kTime),
    measure<RebuiltIn>("rebuilt_in", "time to rebuild a view", kKleppmann, MeasureKind::kTime),
    measure<MeasureAtEnd<requests_per_read>>(
        "requests_a_read",
        "requests that views receive and send per successful read, including retries", kKleppmann),
    measure<MeasureAtEnd<writes_per_change>>(
        "writes_a_change", "rows and documents that a view writes per change", kKleppmann),
};

constexpr VariantInfo::Setting kDualWrite[] = {setting("publish", Publish::kDualWrite)};
constexpr VariantInfo::Setting kRetryJob[] = {setting("publish", Publish::kRetryJob)};
constexpr VariantInfo::Setting kOutbox[] = {setting("publish", Publish::kOutbox)};
constexpr VariantInfo::Setting kCdc[] = {setting("publish", Publish::kCdc)};
constexpr VariantInfo::Setting kEventSourced[] = {setting("publish", Publish::kEventSourced)};
constexpr std::array kVariants = {
    VariantInfo{"dual_write", "the source saves a change and then publishes it, without retries",
                kDualWrite},
    VariantInfo{"retry_job",
                "a dual write, plus a job that republishes the changes that are not marked as done",
                kRetryJob},
    VariantInfo{"outbox", "a relay publishes rows that were saved in the same transaction",
                kOutbox},
    VariantInfo{"cdc", "change data capture: a relay publishes the source's journal", kCdc},
    VariantInfo{"event_sourced",
                "the log is the system of record, and the source derives its own state from it",
                kEventSourced},
};

/// Tells the views among these nodes to discard their state and replay the log from the start.
std::vector<NodeId> rebuild(World& world, const std::vector<NodeId>& who) {
  std::vector<NodeId> asked;
  for (const NodeId n : who) {
    const bool is_view = role_of(n, world.initial_servers()) == Role::kView;
    if (n.value > world.initial_servers() || !is_view || !world.is_up(n)) continue;
    world.inject(n, {}, Rebuild{});
    asked.push_back(n);
  }
  return asked;
}

constexpr std::array kActions = {
    ProtocolAction{"rebuild",
                   "Makes the selected views discard their state and rebuild it by replaying all "
                   "changes. Clients use other views in the meantime.",
                   kKleppmann, "the views to rebuild", &rebuild}};

constexpr std::array kTopics = {
    TopicInfo{"derived data", "different views on data, polyglot persistence", "",
              "scenarios/derived_data/crashes.yaml --vary "
              "variant=dual_write,retry_job,outbox,cdc,event_sourced: the number of changes lost "
              "or duplicated when the source crashes twenty times"},
    TopicInfo{"dual write", "",
              "A change is saved and then published in a separate step, so a crash between the two "
              "steps leaves the change unpublished. An outbox prevents this inconsistency. See the "
              "variant `dual_write`.",
              "scenarios/derived_data/dual-write.yaml: a view is permanently stale"},
    TopicInfo{"outbox", "transactional outbox, outbox pattern, message relay, polling publisher",
              "An event is saved in the same transaction as the change that it describes, and a "
              "relay publishes the event. A crash therefore cannot leave a change without its "
              "event. See the variant `outbox`.",
              "scenarios/derived_data/outbox.yaml: the source crashes, and every change reaches "
              "the views at least once"},
    TopicInfo{"retrying failed steps", "retry, retry job, retry with backoff, exponential backoff",
              "A job retries the steps that are not marked as done. Such a step may already have "
              "succeeded, or been overtaken by later steps, so the receiver must handle duplicates "
              "and reordering. See the variant `retry_job`, and for sagas the keys `timeout`, "
              "`retries` and `backoff`.",
              "scenarios/derived_data/retry-job.yaml: changes are lost in transit and arrive late"},
    TopicInfo{"idempotent consumer",
              "idempotent receiver, idempotency, idempotency key, deduplication, inbox",
              "A duplicate message has no effect, because the receiver stores each message's key "
              "atomically with the message's effect. See the parameter `deduplicate`.",
              "scenarios/derived_data/outbox.yaml --vary with.deduplicate=true,false: without "
              "deduplication, sums count some changes twice"},
    TopicInfo{"change data capture", "CDC, log tailing, Debezium",
              "A relay reads a database's journal and publishes the committed changes. After a "
              "crash, the relay must resume from its last position. See the variant `cdc`.",
              "scenarios/derived_data/cdc.yaml: the source crashes, and its relay resumes from its "
              "replication slot"},
    TopicInfo{"event sourcing", "event store, event-sourced, aggregate snapshot",
              "Events are the system of record, and state is derived from them. An event is "
              "appended only if its row has the expected version. See the variant `event_sourced` "
              "and the parameter `snapshot_every`.",
              "scenarios/derived_data/cqrs.yaml: the source crashes, and recovers its state from "
              "the events"},
    TopicInfo{"CQRS", "command query responsibility segregation, read model, write model",
              "Commands update a write model, and queries use read models that are derived from "
              "the write model. Each model suits its workload, but a query may return stale data. "
              "See the parameter `reads`.",
              "scenarios/derived_data/cqrs.yaml --vary with.reads=view,source: views serve reads "
              "while the source is down"},
    TopicInfo{
        "projection", "event projection, replaying events, rebuilding a view",
        "A view is built by applying events in order. A new view starts with the oldest event, and "
        "needs batching to catch up. See the action `rebuild` and the parameter `batch`.",
        "scenarios/derived_data/new-view.yaml: a view is rebuilt and catches up with the other "
        "views"},
    TopicInfo{"materialized view", "refreshing a view, precomputed view",
              "The result of a query is stored and refreshed periodically. Reads are fast, but "
              "stale by up to the refresh interval. See the parameter `refresh_interval`.",
              "scenarios/derived_data/materialized.yaml --vary with.refresh_interval=2s,0s: the "
              "staleness "
              "of a periodically refreshed view and of an incrementally updated one"},
    TopicInfo{"denormalization", "denormalisation, join, n+1 queries, document model",
              "Data that is read together is stored together, at the cost of redundant copies. A "
              "read needs one request instead of several, and a change needs several writes "
              "instead of one. See the parameter `joined`.",
              "scenarios/derived_data/joined.yaml --vary with.joined=true,false: read latency and "
              "writes per change"},
    TopicInfo{"selective data replication", "selective replication, partial replication",
              "A service copies the part of another service's data that it needs, so that it does "
              "not depend on the owner. See the parameter `copied_keys`.",
              "scenarios/derived_data/selective.yaml: the owner is down, and the copied rows can "
              "still be read"},
    TopicInfo{
        "data coupling", "business data and logic coupling, business data coupling",
        "A service that queries another service is unavailable whenever that service is down. A "
        "local replica of the data removes this dependency.",
        "scenarios/derived_data/own-copy.yaml --vary with.copied_keys=100%,0%: the address service "
        "is down, and orders continue only with a local copy"},
    TopicInfo{
        "dataflow", "designing around dataflow, designing applications around dataflow",
        "Data is pushed to services before they need it. For example, a purchase reads the "
        "exchange rate from a local copy.",
        "scenarios/derived_data/exchange-rate.yaml --vary with.copied_keys=100%,0%: a purchase "
        "reads a local copy, or calls a distant service"},
    TopicInfo{"push to clients", "event-driven end-to-end, end-to-end event stream, subscription",
              "A client is notified of each change instead of polling. The client must detect gaps "
              "caused by lost notifications. See the parameter `push`.",
              "scenarios/derived_data/push.yaml --vary with.push=true,false: the delay until a "
              "change reaches a subscriber"},
};

std::string_view validate(std::span<const Value> values, std::uint32_t /*nodes*/) {
  const auto p = bind_parameters<Parameters>(values);
  return p.joined && p.joins == 0 ? "`joined: true` requires `joins` of at least 1" : "";
}

std::string_view promises(std::span<const Value> values) {
  const auto p = bind_parameters<Parameters>(values);
  if (p.reads == Reads::kSource) return "linearizable";
  return p.publish == Publish::kDualWrite ? "" : "eventual";
}

/// Every request between nodes is retried after 500 ms, and a view then has a backlog to read. The
/// time for a rebuild grows with the number of changes, so there is no bound after a long run.
std::optional<Duration> recovery(std::span<const Value> /*values*/, const WorldConfig& world,
                                 bool asked) {
  constexpr Duration kShortRun = 30_s;
  if (asked && world.fault_phase > kShortRun) return std::nullopt;
  if (slowest_message(world) * 4 + world.disk.sync.max * 4 >= 500_ms) return std::nullopt;
  return 5_s + world.disk.restart;
}

faults::Tolerance tolerance(const Deployment& d, const WorldConfig&) {
  const auto p = bind_parameters<Parameters>(d.parameters);
  return {.loses_writes = p.publish == Publish::kDualWrite ? "a dual write is not atomic" : ""};
}

constexpr Protocol kDescription = {
    .name = "derived_data",
    .title = "Derived data",
    .paper =
        "Martin Kleppmann: Designing Data-Intensive Applications (2017), chapter 11; Chris "
        "Richardson: Transactional outbox (microservices.io)",
    .about =
        "The source (n1) publishes its changes to a log (n2). Views read the log to maintain "
        "copies of the rows, sums and an index. Writes go to the source, and reads go to the "
        "views. With four or more nodes, the last node subscribes to a view.",
    .workload = "kv",
    .min_nodes = 3,
    .max_nodes = 64,
    .variants = kVariants,
    .roles = kRoles,
    .actions = kActions,
    .fault_points = fault_points::kAll,
    .measures = kMeasures,
    .validate = validate,
    .recovery = recovery,
    .topics = kTopics,
    .promises = promises,
    .needs_every_server = true,
    .count_writes = count_writes,
    .promise = {.tolerance = tolerance},
};

constexpr auto kDefinition =
    define_protocol<Node>(kDescription)
        // No node is replicated, and each relies on its disk.
        .exclude(faults::kDataLoss)
        .exclude(faults::kServerLoss)
        .invariants(
            Invariant<PublishedOrPending>{"every committed change is in the log or pending "
                                          "publication; a dual write does not guarantee this",
                                          kRichardson},
            Invariant<OnlyCommitted>{"the log contains only changes that the source has committed",
                                     kRichardson},
            Invariant<ViewsAreFolds>{"a view equals the result of applying each change up to the "
                                     "view's log position exactly once, in commit order",
                                     kKleppmann},
            Invariant<SeenVersion>{"an event is appended only if its row still has the version "
                                   "that the writer expected",
                                   kEventStore},
            Invariant<AllHeard>{"a subscriber misses no change", kKleppmann},
            Invariant<ViewsAgree>{
                "every view eventually matches the source; a dual write does not guarantee this",
                kKleppmann, true},
            rule<MemoryMatchesDisk>("a node persists every change to its durable state before "
                                    "sending a message that depends on the change",
                                    kRichardson),
            rule<ChangesFlowInOrder>(
                "each request produces one change, a relay publishes changes in commit order, and "
                "a waiting reader receives a new change immediately",
                kKleppmann),
            rule<ReadsFollowView>("a view serves reads from its current rows, and serves no reads "
                                  "while it is being rebuilt",
                                  kKleppmann),
            liveness<CaughtUp>("the source eventually publishes every change, and every reader "
                               "reaches the last change",
                               kKleppmann))
        .mutant<NodeWith<PollsByNumber>>(
            "polls-by-number",
            "the relay polls for change numbers above the last published number, and so skips a "
            "transaction that commits late",
            PublishedOrPending::kName, "Tick")
        .mutant<NodeWith<MarksBeforePublishing>>(
            "marks-before-publishing",
            "the relay marks a change as published before sending the change",
            PublishedOrPending::kName, "Tick")
        .mutant<NodeWith<ForgetsItsSlot>>(
            "forgets-its-slot", "after a crash, the relay resumes at the end of the journal",
            PublishedOrPending::kName, "boot")
        .mutant<NodeWith<PublishesThenSaves>>("publishes-then-saves",
                                              "the source publishes a change before it is durable",
                                              OnlyCommitted::kName, "Commit")
        .mutant<NodeWith<AppliesAgain>>("applies-again", "a view applies duplicate changes",
                                        ViewsAreFolds::kName, "Fetched")
        .mutant<NodeWith<TakesLateRows>>("takes-late-rows",
                                         "a view lets a delayed change overwrite a newer change",
                                         ViewsAreFolds::kName, "Fetched")
        .mutant<NodeWith<SavesPositionApart>>(
            "saves-position-apart",
            "a view persists its log position before persisting the corresponding rows",
            ViewsAreFolds::kName, "Fetched")
        .mutant<NodeWith<AnswersWhileRebuilt>>("answers-while-rebuilt",
                                               "a view serves reads while it is being rebuilt",
                                               ReadsFollowView::kName, "Request")
        .mutant<NodeWith<AppendsAnyway>>(
            "appends-anyway", "the log appends an event without checking its expected version",
            SeenVersion::kName, "Append")
        .mutant<NodeWith<TakesNewsWithGaps>>(
            "takes-news-with-gaps",
            "a subscriber accepts an update although it has missed earlier updates",
            AllHeard::kName, "News")
        .mutant<NodeWith<StopsAtAnError>>("stops-at-an-error",
                                          "the relay waits forever for a lost acknowledgment",
                                          ViewsAgree::kName, "Tick")
        .metric("applied", "changes that views have applied")
        .metric("repeated", "duplicate changes that views skipped")
        .metric("rows_written", "rows and documents that views wrote")
        .metric("reads", "read requests that views received")
        .metric("asked_source", "requests that views sent to the source to serve reads");

}  // namespace

extern const Protocol kProtocol;
constinit const Protocol kProtocol = kDefinition;

}  // namespace seedbed::derived_data
