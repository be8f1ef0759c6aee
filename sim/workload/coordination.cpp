#include "sim/workload/coordination.h"

#include <fmt/format.h>

#include <algorithm>

#include "sim/workload/values_client.h"
#include "sim/workload/words.h"

namespace seedbed::detail {

namespace {

using Request = ValuesDialect::Asked;

constexpr std::string_view kReplyNames[] = {values::Reply::kName};
/// A client keeps its token, or the last revision that it has seen, as this position.
constexpr std::int64_t kCursor = 0;

template <const ValuesDialect& dialect>
std::shared_ptr<const ProcessBase> client_of(std::shared_ptr<const ClientPlan> plan,
                                             std::uint32_t number) {
  return std::make_shared<const ValuesClient>(std::move(plan), number, dialect);
}

std::string unique_value(const ClientPlan& plan, std::uint32_t client, std::uint64_t sequence) {
  return std::to_string(1 + client + sequence * plan.config.clients);
}

std::string argument_complaint(const WorkloadConfig&, std::string_view function,
                               std::string_view value) {
  if (function != "enqueue" && function != "put") {
    return value == "nil" ? "" : "expected nil, because the operation takes no argument";
  }
  Words words(value);
  return words.number() && words.at_end() ? "" : "expected an integer, such as 7";
}

// --- queue

struct QueueSettings {
  Probability dequeues = Probability::percent(40);
  constexpr void parameters(auto& p) {
    // Without dequeues under faults, none of unknown outcome can account for a lost message.
    p("dequeues", dequeues, "fraction of operations that dequeue, not counting the final ones",
      Probability{}, Probability::percent(100), " | 0%");
  }
};

constexpr ValuesDialect kQueueDialect = {
    .draw = [](const ClientPlan& plan, std::uint32_t client, std::uint64_t sequence) -> Request {
      const auto settings = bind_parameters<QueueSettings>(settings_of(plan.config));
      if (plan.draws(client, sequence).chance(settings.dequeues)) return {"dequeue", "nil"};
      return {"enqueue", unique_value(plan, client, sequence)};
    },
    .last = {"dequeue", "nil"},
    .one_at_a_time = true,
    .final_response = "nil",
    .has_backlog = true};
constexpr std::string_view kQueueFunctions[] = {"enqueue", "dequeue"};
constexpr std::string_view kQueueExamples[] = {"7", "nil"};
constexpr std::string_view kTotalQueue = "Kingsbury, Jepsen: checker.clj, total-queue";
constexpr WorkloadCheck kQueueChecks[] = {
    {"at-least-once",
     "Every acknowledged message is dequeued, and no message that was never enqueued. Each dequeue "
     "with an unknown outcome accounts for one missing message that it can have taken. Checked at "
     "the end of the run.",
     kTotalQueue, "at-least-once"},
    {"total-queue",
     "As `at-least-once`, but a dequeue with an unknown outcome accounts for nothing, as in "
     "Jepsen. "
     "It suits a queue that delivers unacknowledged messages again. Checked only if listed.",
     kTotalQueue, "total-queue", true},
    {"exactly-once",
     "As `at-least-once`, and no message is dequeued twice. Checked only if listed.", kTotalQueue,
     "exactly-once", true},
    {"fifo",
     "As `exactly-once`, and messages are dequeued in the order of their enqueues. Only an "
     "empty queue returns none. Checked only if listed.",
     kTotalQueue, "fifo", true}};

// --- lock

struct LockSettings {
  Duration lease;
  constexpr void parameters(auto& p) {
    p("lease", lease,
      "time after its request for which a grant lasts unless it is released; 0s if that is unknown",
      Duration{}, 1'000'000_s, kNotDrawn);
  }
};

std::string level_of_exclusion(const WorkloadConfig& config, Time) {
  const Duration lease = bind_parameters<LockSettings>(settings_of(config)).lease;
  return lease > Duration{} ? fmt::format("lease:{}ns", lease.count()) : "mutual-exclusion";
}

std::string token_in(const Positions& positions) {
  const auto token = positions.find(kCursor);
  return token == positions.end() ? "nil" : std::to_string(token->second);
}

/// A release follows every attempt, because one with an unknown outcome may have got the lock. The
/// client keeps its token until a release has had a response.
constexpr ValuesDialect kLockDialect = {
    .draw = [](const ClientPlan&, std::uint32_t, std::uint64_t sequence) -> Request {
      return {sequence % 2 == 0 ? "acquire" : "release", "nil"};
    },
    .one_at_a_time = true,
    .request =
        [](const ClientPlan&, const Request& asked, const Positions& token) {
          return asked.function == "release" ? token_in(token) : "nil";
        },
    .answer = [](const Request& asked, const std::string& value, Positions& token) -> std::string {
      if (asked.function == "release") {
        const std::string released = token_in(std::exchange(token, {}));
        return value == "true" ? released : "";
      }
      const auto granted = Words(value).number();
      if (granted) token[kCursor] = *granted;
      return granted ? value : "";
    },
    .rejection = ":not-held"};
constexpr std::string_view kLockFunctions[] = {"acquire", "release"};
constexpr std::string_view kLockExamples[] = {"nil", "nil"};
constexpr std::string_view kKleppmann = "Kleppmann 2016, How to do distributed locking";
constexpr WorkloadCheck kLockChecks[] = {
    {.name = "fencing",
     .about = "Each grant of the lock has a new token, which is greater than those granted before "
              "it was requested. Checked at the end of the run.",
     .source = kKleppmann,
     .level = "fencing"},
    {.name = "mutual-exclusion",
     .about = "The lock is not granted while another client holds it. A client holds it until "
              "it begins to release it, but at most for the workload's `lease`. Without `lease`, "
              "only a release confirms a holder, and the early loss of a lock is unknown. Checked "
              "at the end of the run.",
     .source = kKleppmann,
     .level = "mutual-exclusion",
     .level_of = level_of_exclusion,
     .examines = "release"}};

// --- watch

struct WatchSettings {
  Probability watches = Probability::percent(40);
  Probability deletes = Probability::percent(25);
  bool compacts = false;
  constexpr void parameters(auto& p) {
    p("watches", watches, "fraction of operations that take events, not counting the final ones",
      Probability{}, Probability::percent(100), " | | 10%");
    p("deletes", deletes, "fraction of the other operations that delete the key; the rest are puts",
      Probability{}, Probability::percent(100), kNotDrawn);
    p("compacts", compacts, "whether a server may discard the history of changes when it restarts",
      kNotDrawn);
  }
};

/// `value` is [[revision value] ...], or else the oldest revision that a compaction has kept.
std::string record_of_watch(const std::string& value, std::int64_t& cursor) {
  Words words(value);
  if (const auto oldest = words.number()) {
    const std::int64_t after =
        std::exchange(cursor, std::max(cursor, std::max<std::int64_t>(*oldest, 1) - 1));
    return fmt::format("{{:compacted {}, :after {}}}", *oldest, after);
  }
  std::string text = fmt::format("{{:after {}, :events {}}}", cursor, value);
  for (words.eat("["); words.eat("["); words.eat("]")) {
    cursor = std::max(cursor, words.number().value_or(0));
    if (!words.number()) words.eat("nil");
  }
  return text;
}

constexpr ValuesDialect kWatchDialect = {
    .draw = [](const ClientPlan& plan, std::uint32_t client, std::uint64_t sequence) -> Request {
      const auto settings = bind_parameters<WatchSettings>(settings_of(plan.config));
      Rng rng = plan.draws(client, sequence);
      if (rng.chance(settings.watches)) return {"watch", "nil"};
      if (rng.chance(settings.deletes)) return {"delete", "nil"};
      return {"put", unique_value(plan, client, sequence)};
    },
    .last = {"watch", "nil"},
    .one_at_a_time = true,
    .request =
        [](const ClientPlan&, const Request& asked, const Positions& cursor) {
          if (asked.function != "watch") return asked.value;
          return cursor.empty() ? "0" : std::to_string(cursor.at(kCursor));
        },
    .answer =
        [](const Request& asked, const std::string& value, Positions& cursor) {
          if (asked.function == "watch") return record_of_watch(value, cursor[kCursor]);
          return value == "nil" ? value : fmt::format("[{} {}]", value, asked.value);
        },
    .final_response = "[]"};
constexpr std::string_view kWatchFunctions[] = {"put", "delete", "watch"};
constexpr std::string_view kWatchExamples[] = {"7", "nil", "nil"};
constexpr WorkloadCheck kWatchChecks[] = {
    {"events",
     "A watch delivers every change after its revision, once and in order, unless a compaction has "
     "removed it. No revision stands for two changes, each change has a request of its own, and a "
     "deletion finds the key that was put. Checked at the end of the run.",
     "etcd, API guarantees: watch APIs", ""}};

}  // namespace

bool may_compact_at_restart(const WorkloadConfig& config) {
  return bind_parameters<WatchSettings>(settings_of(config)).compacts;
}

constinit const Workload kQueueWorkload = {
    .name = "queue",
    .about =
        "Clients enqueue and dequeue numbers. A client that has enqueued 200 more than it has "
        "dequeued must dequeue. At the end, they drain the queue.",
    .service = "queue",
    .functions = kQueueFunctions,
    .replies = kReplyNames,
    .checks = kQueueChecks,
    .listable = true,
    .client = client_of<kQueueDialect>,
    .examples = kQueueExamples,
    .complaint = argument_complaint,
    .judged_as = [](const WorkloadConfig&) -> std::string_view { return "work-queue"; },
    .asks_once = true,
    .observers = "dequeue",
    .parameters = kParametersOf<QueueSettings>,
};

constinit const Workload kLockWorkload = {
    .name = "lock",
    .about =
        "Clients try to acquire one lock, which has fencing tokens, and release it with their next "
        "operation.",
    .service = "lock",
    .functions = kLockFunctions,
    .replies = kReplyNames,
    .checks = kLockChecks,
    .listable = true,
    .client = client_of<kLockDialect>,
    .examples = kLockExamples,
    .complaint = argument_complaint,
    .judged_as = [](const WorkloadConfig&) -> std::string_view { return "leased-lock"; },
    .asks_once = true,
    .may_be_rejected = "release",
    .parameters = kParametersOf<LockSettings>,
};

constinit const Workload kWatchWorkload = {
    .name = "watch",
    .about =
        "Clients put and delete one key, and watch its changes, each from the last revision that "
        "it has seen. At the end, they catch up, and the first client starts over.",
    .service = "watch",
    .functions = kWatchFunctions,
    .replies = kReplyNames,
    .checks = kWatchChecks,
    .listable = true,
    .client = client_of<kWatchDialect>,
    .examples = kWatchExamples,
    .complaint = argument_complaint,
    .judged_as = [](const WorkloadConfig&) -> std::string_view { return "watch"; },
    .asks_once = true,
    .observers = "watch",
    .parameters = kParametersOf<WatchSettings>,
};

}  // namespace seedbed::detail
