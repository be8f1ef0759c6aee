// The registry's entry of derived data.
#include "protocols/protocol.h"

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

template <class S>
constexpr auto kMake = &make_process<S, Parameters>;

constexpr std::array kRoles = {RoleInfo{"source", "sources", "leader", "leaders"},
                               RoleInfo{"log", "logs"}, RoleInfo{"view", "views"},
                               RoleInfo{"subscriber", "subscribers"}};

constexpr std::string_view kRichardson = "Richardson, microservices.io: Transactional outbox";
constexpr std::string_view kEventStore = "EventStore for Elixir, Usage: the expected version";
constexpr std::string_view kKleppmann =
    "Kleppmann 2017, Designing Data-Intensive Applications, chapter 11";

constexpr std::array kInvariants = {
    InvariantInfo{PublishedOrPending::kName,
                  "what the source has committed is in the log, or will be published; a dual write "
                  "does not promise it",
                  kRichardson},
    InvariantInfo{OnlyCommitted::kName, "nothing is in the log that the source has not committed",
                  kRichardson},
    InvariantInfo{ViewsAreFolds::kName,
                  "a view is what the changes up to its position make, each once, in the order of "
                  "their commits",
                  kKleppmann},
    InvariantInfo{SeenVersion::kName,
                  "an event is appended to the version of its row that its writer has seen, or not "
                  "at all",
                  kEventStore},
    InvariantInfo{AllHeard::kName,
                  "who subscribes hears of every change after what it was told first", kKleppmann},
    InvariantInfo{ViewsAgree::kName,
                  "in the end every view is what the source says; a dual write does not promise it",
                  kKleppmann, true},
    InvariantInfo{
        .name = MemoryMatchesDisk::kName,
        .about =
            "a node saves every change of its durable state, and its messages wait for the disk",
        .source = kRichardson,
        .kind = InvariantKind::kRule},
    InvariantInfo{.name = ChangesFlowInOrder::kName,
                  .about = "each request becomes one change, a relay publishes in the order of the "
                           "commits, and a waiting reader gets a change at once",
                  .source = kKleppmann,
                  .kind = InvariantKind::kRule},
    InvariantInfo{.name = ReadsFollowView::kName,
                  .about = "a view answers from its current rows, and not while it is rebuilt",
                  .source = kKleppmann,
                  .kind = InvariantKind::kRule},
    InvariantInfo{.name = CaughtUp::kName,
                  .about = "in the end, the source has published everything, and every reader has "
                           "reached the last change",
                  .source = kKleppmann,
                  .kind = InvariantKind::kLiveness},
};
constexpr std::array<MakeWatch, 1> kWatches = {
    &make_watch<Node, PublishedOrPending, OnlyCommitted, ViewsAreFolds, SeenVersion, AllHeard,
                ViewsAgree, MemoryMatchesDisk, ChangesFlowInOrder, ReadsFollowView, CaughtUp>};

constexpr std::array kMutants = {
    MutantInfo{"polls-by-number",
               "the relay takes what has a higher number than the last, and passes over a "
               "transaction that commits late",
               PublishedOrPending::kName, kMake<PollsByNumber>, "Tick"},
    MutantInfo{"marks-before-publishing", "the relay marks as published what it is about to send",
               PublishedOrPending::kName, kMake<MarksBeforePublishing>, "Tick"},
    MutantInfo{"forgets-its-slot", "after a crash the relay begins at the end of the journal",
               PublishedOrPending::kName, kMake<ForgetsItsSlot>, "boot"},
    MutantInfo{"publishes-then-saves", "the source publishes what a crash can still take back",
               OnlyCommitted::kName, kMake<PublishesThenSaves>, "Commit"},
    MutantInfo{"applies-again", "a view applies a change as often as it comes",
               ViewsAreFolds::kName, kMake<AppliesAgain>, "Fetched"},
    MutantInfo{"takes-late-rows", "a view takes a change that comes late for the last one",
               ViewsAreFolds::kName, kMake<TakesLateRows>, "Fetched"},
    MutantInfo{"saves-position-apart", "a view saves its position first, and its rows later",
               ViewsAreFolds::kName, kMake<SavesPositionApart>, "Fetched"},
    MutantInfo{"answers-while-rebuilt", "a view answers reads while it is rebuilt",
               ReadsFollowView::kName, kMake<AnswersWhileRebuilt>, "Request"},
    MutantInfo{"appends-anyway", "the log takes an event, whatever its writer has seen",
               SeenVersion::kName, kMake<AppendsAnyway>, "Append"},
    MutantInfo{"takes-news-with-gaps", "a subscriber takes what comes, whatever it has missed",
               AllHeard::kName, kMake<TakesNewsWithGaps>, "News"},
    MutantInfo{"stops-at-an-error", "the relay waits for ever for an answer that was lost",
               ViewsAgree::kName, kMake<StopsAtAnError>, "Tick"},
};

constexpr std::array kMeasures = {
    MeasureInfo{"lost", "changes that the source has committed, and that are not in the log",
                kRichardson, MeasureKind::kNumber, &make_measure<Lost>},
    MeasureInfo{"twice", "changes that came into the log once more", kRichardson,
                MeasureKind::kNumber, &make_measure<Twice>},
    MeasureInfo{"behind", "how late a view knows of a change, in the mean", kKleppmann,
                MeasureKind::kTime, &make_measure<Lateness<Role::kView>>},
    MeasureInfo{"heard_after", "how late a subscriber knows of a change, in the mean", kKleppmann,
                MeasureKind::kTime, &make_measure<Lateness<Role::kSubscriber>>},
    MeasureInfo{"rebuilt_in", "how long it takes to rebuild a view", kKleppmann, MeasureKind::kTime,
                &make_measure<RebuiltIn>},
    MeasureInfo{"requests_a_read", "requests that it takes to read a row, and what belongs to it",
                kKleppmann, MeasureKind::kNumber, &make_measure<RequestsARead>},
    MeasureInfo{"writes_a_change", "rows and documents that a view writes for one change",
                kKleppmann, MeasureKind::kNumber, &make_measure<WritesAChange>},
};

constexpr std::array kMetrics = {
    MetricInfo{"applied", "changes that views have applied"},
    MetricInfo{"repeated", "changes that came to a view again, and that it passed over"},
    MetricInfo{"rows_written", "rows and documents that views wrote"},
    MetricInfo{"reads", "reads that views were asked for"},
    MetricInfo{"asked_source", "rows that a view asked the source for, to answer a read"},
};

constexpr VariantInfo::Setting kDualWrite[] = {setting("publish", Publish::kDualWrite)};
constexpr VariantInfo::Setting kRetryJob[] = {setting("publish", Publish::kRetryJob)};
constexpr VariantInfo::Setting kOutbox[] = {setting("publish", Publish::kOutbox)};
constexpr VariantInfo::Setting kCdc[] = {setting("publish", Publish::kCdc)};
constexpr VariantInfo::Setting kEventSourced[] = {setting("publish", Publish::kEventSourced)};
constexpr std::array kVariants = {
    VariantInfo{"dual_write", "the source saves a change, then publishes it, once", kDualWrite},
    VariantInfo{"retry_job", "... and a job publishes again what is not marked as done", kRetryJob},
    VariantInfo{"outbox", "a relay publishes rows that were saved in the same transaction",
                kOutbox},
    VariantInfo{"cdc", "change data capture: a relay publishes the source's journal", kCdc},
    VariantInfo{"event_sourced", "the log is the truth, and the source follows from it, too",
                kEventSourced},
};

/// Views among these forget what they have, and read the log from its beginning.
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
                   "These views forget what they have, and make it anew from all changes since the "
                   "beginning. Clients ask other views meanwhile.",
                   kKleppmann, "which views are rebuilt", &rebuild}};

constexpr std::array kTopics = {
    TopicInfo{"derived data", "different views on data, polyglot persistence", "",
              "scenarios/derived_data/crashes.yaml --vary variant=dual_write,retry_job,outbox,cdc,"
              "event_sourced: what twenty crashes of the source lose, and what comes twice"},
    TopicInfo{
        "dual write", "",
        "A change is saved, and then published, in two steps: a crash between them leaves one "
        "without the other. An outbox prevents it. The variant dual_write.",
        "scenarios/derived_data/dual-write.yaml: a view is wrong for good"},
    TopicInfo{"outbox", "transactional outbox, outbox pattern, message relay, polling publisher",
              "An event is saved in the same transaction as the change that it tells of, and a "
              "relay publishes it. A crash must never leave one without the other. The variant "
              "outbox.",
              "scenarios/derived_data/outbox.yaml: the source crashes, and each change reaches the "
              "views, some of them twice"},
    TopicInfo{
        "retrying failed steps", "retry, retry job, retry with backoff, exponential backoff",
        "A job looks for steps that are not marked as done, and does them again. They may "
        "have been done after all, and later ones have overtaken them: whoever follows must "
        "notice. The variant retry_job; of a saga's steps the keys timeout, retries and "
        "backoff.",
        "scenarios/derived_data/retry-job.yaml: changes are lost on their way, and come late"},
    TopicInfo{"idempotent consumer",
              "idempotent receiver, idempotency, idempotency key, deduplication, inbox",
              "What comes twice takes effect once, because the receiver saves the keys of what it "
              "has handled together with the effect. The parameter once.",
              "scenarios/derived_data/outbox.yaml --vary with.once=true,false: sums are right, or "
              "have some changes in them twice"},
    TopicInfo{
        "change data capture", "CDC, log tailing, Debezium",
        "A relay reads the journal of a database, and publishes what was committed. It must "
        "go on where it was, whatever crashes. The variant cdc.",
        "scenarios/derived_data/cdc.yaml: the source crashes, and its relay reads on from its "
        "slot"},
    TopicInfo{
        "event sourcing", "event store, event-sourced, aggregate snapshot",
        "Events are the truth, and state is what they make. An event is appended to the "
        "version that its writer has seen, or not at all. The variant event_sourced, and its "
        "parameter snapshot.",
        "scenarios/derived_data/cqrs.yaml: the source crashes, and learns from events what it "
        "knew"},
    TopicInfo{"CQRS", "command query responsibility segregation, read model, write model",
              "Commands go to one model of the data and queries to others, which follow it: each "
              "fits its work, and a query may see old data. The parameter reads.",
              "scenarios/derived_data/cqrs.yaml --vary with.reads=view,source: views answer while "
              "the source is down"},
    TopicInfo{"projection", "event projection, replaying events, rebuilding a view",
              "A view is made from events, one after the other. A new one begins with the oldest "
              "event, in batches, or it never catches up. The action rebuild and the parameter "
              "batch.",
              "scenarios/derived_data/new-view.yaml: a view is built anew, and soon has what the "
              "others have"},
    TopicInfo{"materialized view", "refreshing a view, precomputed view",
              "The result of a query is kept, and refreshed now and then: reads are fast, and out "
              "of date by up to the period. The parameter refresh.",
              "scenarios/derived_data/materialized.yaml --vary with.refresh=2s,0s: how late a view "
              "is that is copied as a whole, and one that follows each change"},
    TopicInfo{"denormalization", "denormalisation, join, n+1 queries, document model",
              "What is read together is kept together, in several copies: a read is one request "
              "instead of several, and a change several writes instead of one. The parameter "
              "joined.",
              "scenarios/derived_data/joined.yaml --vary with.joined=true,false: how long a read "
              "takes, and how much a view writes"},
    TopicInfo{"selective data replication", "selective replication, partial replication",
              "A service copies the part of another's data that it needs, and does without the "
              "owner. The parameter only.",
              "scenarios/derived_data/selective.yaml: the owner is down, and what was copied is "
              "read all the same"},
    TopicInfo{"data coupling", "business data and logic coupling, business data coupling",
              "A service that asks another for data needs it to be up. With a copy that follows, "
              "it does not.",
              "scenarios/derived_data/own-copy.yaml --vary with.only=100%,0%: the owner of the "
              "addresses is down, and orders go on, or do not"},
    TopicInfo{"dataflow", "designing around dataflow, designing applications around dataflow",
              "Data comes to whoever will need it, before it is asked for: a purchase finds the "
              "exchange rate where it is made.",
              "scenarios/derived_data/exchange-rate.yaml --vary with.only=100%,0%: a purchase asks "
              "nobody, or a service far away"},
    TopicInfo{"push to clients", "event-driven end-to-end, end-to-end event stream, subscription",
              "A client is told of each change, and need not ask. After a lost message it must "
              "notice that it has missed one. The parameter push.",
              "scenarios/derived_data/push.yaml --vary with.push=true,false: how late a subscriber "
              "hears of a change"},
};

std::string_view validate(std::span<const Value> values, std::uint32_t /*nodes*/) {
  const auto p = bind_parameters<Parameters>(values);
  return p.joined && p.joins == 0 ? "joined needs joins: how many other rows a document has" : "";
}

std::string_view promises(std::span<const Value> values) {
  const auto p = bind_parameters<Parameters>(values);
  if (p.reads == Reads::kSource) return "linearizable";
  return p.publish == Publish::kDualWrite ? "" : "eventual";
}

/// Every request between nodes is repeated after 500 ms, and a view then has a backlog to read. A
/// rebuild takes as long as there are changes, so no time is promised after a long run.
std::optional<Duration> recovery(std::span<const Value> /*values*/, const WorldConfig& world,
                                 bool asked) {
  constexpr Duration kShortRun = 30_s;
  if (asked && world.fault_phase > kShortRun) return std::nullopt;
  if (slowest_message(world) * 4 + world.disk.sync.max * 4 >= 500_ms) return std::nullopt;
  return 5_s + world.disk.restart;
}

/// Every node is there once, and counts on what it has saved.
constexpr const FaultInfo* kBeyondItsModel[] = {
    &faults::kWipe,  &faults::kSyncLies, &faults::kLoseTail, &faults::kKill,
    &faults::kLeave, &faults::kBitRot,   &faults::kMisdirect};

}  // namespace

extern const Protocol kProtocol;
constinit const Protocol kProtocol = {
    .name = "derived_data",
    .title = "Derived data",
    .paper =
        "Martin Kleppmann: Designing Data-Intensive Applications (2017), chapter 11; Chris "
        "Richardson: Transactional outbox (microservices.io)",
    .about =
        "n1 has the truth and publishes its changes to a log, n2, from which views follow: copies "
        "of the rows, sums, an index. Writes go to the source and reads to views. The last of four "
        "or more nodes subscribes to a view.",
    .workload = "kv",
    .min_nodes = 3,
    .max_nodes = 64,
    .parameters = kParametersOf<Parameters>,
    .variants = kVariants,
    .roles = kRoles,
    .invariants = kInvariants,
    .watches = kWatches,
    .mutants = kMutants,
    .actions = kActions,
    .beyond_its_model = kBeyondItsModel,
    .metrics = kMetrics,
    .fault_points = fault_points::kAll,
    .measures = kMeasures,
    .validate = validate,
    .recovery = recovery,
    .make = kMake<Node>,
    .topics = kTopics,
    .promises = promises,
    .needs_every_server = true,
};

}  // namespace seedbed::derived_data
