// The workloads of small services: echo, unique-ids, set, counter and log.
#include <fmt/format.h>

#include <algorithm>
#include <optional>

#include "sim/workload/values_client.h"
#include "sim/workload/words.h"
#include "sim/workload/workload.h"

namespace seedbed {

namespace {

using Asked = ValuesDialect::Asked;

constexpr std::string_view kValueReplies[] = {values::Reply::kName};
constexpr std::string_view kJepsens = "Kingsbury, Jepsen and Maelstrom: workloads and checkers";

template <const ValuesDialect& dialect>
std::shared_ptr<const ProcessBase> make_values_client(std::shared_ptr<const ClientPlan> plan,
                                                      std::uint32_t number) {
  return std::make_shared<const ValuesClient>(std::move(plan), number, dialect);
}

/// Returns a value that is unique among all operations of the run.
std::uint64_t value_of(const ClientPlan& plan, std::uint32_t client, std::uint64_t sequence) {
  return 1 + client + sequence * plan.config.clients;
}

template <const std::string_view& judge>
std::string_view judged_as_this(const WorkloadConfig&) {
  return judge;
}

// --- echo

constexpr ValuesDialect kEchoDialect = {
    .draw = [](const ClientPlan& plan, std::uint32_t client, std::uint64_t sequence) -> Asked {
      return {"echo", fmt::format("\"Please echo {}\"", value_of(plan, client, sequence))};
    },
    .answer =
        [](const Asked& asked, const std::string& value, Positions&) {
          return fmt::format("[{} {}]", asked.value, value.empty() ? "nil" : value);
        }};
constexpr std::string_view kEchoFunctions[] = {"echo"};
constexpr std::string_view kEchoExamples[] = {"\"hello\""};
constexpr std::string_view kEchoJudge = "echo";
constexpr WorkloadCheck kEchoChecks[] = {
    {"echoed", "Each response equals its request. Checked at the end of the run.", kJepsens, ""}};

std::string echo_complaint(const WorkloadConfig&, std::string_view, std::string_view value) {
  Words words(value);
  const bool text = value.size() >= 2 && value.front() == '"' && value.back() == '"' &&
                    value.substr(1, value.size() - 2).find_first_of("\"\\") == value.npos;
  if (text || (words.number() && words.at_end())) return "";
  return "expected a number or a quoted string, such as '\"hello\"'";
}

// --- unique ids

constexpr ValuesDialect kIdsDialect = {
    .draw = [](const ClientPlan&, std::uint32_t, std::uint64_t) -> Asked {
      return {"generate", "nil"};
    }};
constexpr std::string_view kIdsFunctions[] = {"generate"};
constexpr std::string_view kNilExamples[] = {"nil"};
constexpr std::string_view kIdsJudge = "unique-ids";
constexpr WorkloadCheck kIdsChecks[] = {
    {"unique", "No id is generated twice. Checked at the end of the run.", kJepsens, ""}};

std::string ids_complaint(const WorkloadConfig&, std::string_view, std::string_view value) {
  return value == "nil" ? "" : "expected nil, because the operation takes no argument";
}

// --- a set and a counter

constexpr std::string_view kAddFunctions[] = {"add", "read"};
constexpr std::string_view kAddExamples[] = {"7", "nil"};

std::string add_complaint(const WorkloadConfig&, std::string_view function,
                          std::string_view value) {
  if (function == "read")
    return value == "nil" ? "" : "expected nil, because a read takes no argument";
  Words words(value);
  return words.number() && words.at_end() ? "" : "expected an integer to add, such as 7";
}

constexpr ValuesDialect kSetDialect = {
    .draw = [](const ClientPlan& plan, std::uint32_t client, std::uint64_t sequence) -> Asked {
      Rng rng = plan.draws(client, sequence);
      if (rng.chance(plan.config.broadcast.reads)) return {"read", "nil"};
      return {"add", std::to_string(value_of(plan, client, sequence))};
    },
    .last = {"read", "nil"}};
constexpr std::string_view kSetJudge = "set-full";
constexpr WorkloadCheck kSetChecks[] = {
    {.name = "elements",
     .about = "Every read after the last add and the settling period contains all acknowledged "
              "elements, and no read contains a duplicate or an element that was never added. "
              "With `lost_writes: allow`, those reads only have to agree. Checked at the end of "
              "the run.",
     .source = kJepsens,
     .level = "settled",
     .examines = "add"}};

constexpr ValuesDialect kCounterDialect = {
    .draw = [](const ClientPlan& plan, std::uint32_t client, std::uint64_t sequence) -> Asked {
      Rng rng = plan.draws(client, sequence);
      if (rng.chance(plan.config.broadcast.reads)) return {"read", "nil"};
      const auto by = static_cast<std::int64_t>(1 + rng.below(5));
      return {"add", std::to_string(rng.chance(plan.config.counter.decrements) ? -by : by)};
    },
    .last = {"read", "nil"}};
constexpr std::string_view kCounterJudge = "counter";
constexpr WorkloadCheck kCounterChecks[] = {
    {.name = "sum",
     .about = "Every read after the last add and the settling period returns the sum of all "
              "acknowledged adds plus some of the adds whose outcome is unknown. With "
              "`lost_writes: allow`, those reads only have to agree. Checked at the end of the "
              "run.",
     .source = kJepsens,
     .level = "settled",
     .examines = "add"}};

constexpr WorkloadField kReadsField = {
    "reads", in<&WorkloadConfig::broadcast, &BroadcastConfig::reads>,
    "fraction of operations that are reads, not counting the final reads (default: 5%)"};
constexpr WorkloadField kSetFields[] = {kReadsField};
constexpr WorkloadField kCounterFields[] = {
    kReadsField,
    {"decrements", in<&WorkloadConfig::counter, &CounterConfig::decrements>,
     "fraction of adds with a negative amount (default: 0%)"}};

// --- a partitioned log

/// "[[:send 3 17]]" or "[[:poll]]".
struct LogWords {
  std::optional<std::int64_t> key, message;  // Set for a send.
  bool polls = false;
};
LogWords log_words(std::string_view text) {
  Words words(text);
  LogWords r;
  if (!words.eat("[[")) return r;
  if (words.eat(":poll]]")) {
    r.polls = words.at_end();
  } else if (words.eat(":send")) {
    const auto key = words.number();
    const auto message = words.number();
    if (key && message && words.eat("]]") && words.at_end()) r.key = key, r.message = message;
  }
  return r;
}

constexpr ValuesDialect kLogDialect = {
    .draw = [](const ClientPlan& plan, std::uint32_t client, std::uint64_t sequence) -> Asked {
      Rng rng = plan.draws(client, sequence);
      if (rng.chance(Probability::percent(50))) return {"poll", "[[:poll]]"};
      const std::uint32_t key = plan.key_of(rng.next());
      return {"send", fmt::format("[[:send {} {}]]", key, value_of(plan, client, sequence))};
    },
    .last = {"poll", "[[:poll]]"},
    .one_at_a_time = true,
    .commits = true,
    .request =
        [](const ClientPlan& plan, const Asked& asked, const Positions& positions) {
          const LogWords words = log_words(asked.value);
          if (words.key) return fmt::format("[{} {}]", *words.key, *words.message);
          std::string from;
          for (std::int64_t key = 0; key < plan.config.keys; ++key) {
            const auto read = positions.find(key);
            from += fmt::format("{} {} ", key, read == positions.end() ? 0 : read->second);
          }
          return "{" + from + "}";
        },
    .answer =
        [](const Asked& asked, const std::string& value, Positions& positions) {
          const LogWords asked_words = log_words(asked.value);
          if (asked_words.key) {
            return fmt::format("[[:send {} [{} {}]]]", *asked_words.key, value,
                               *asked_words.message);
          }
          // {3 [[0 17] [1 20]]}
          Words words(value);
          words.eat("{");
          while (const auto key = words.number()) {
            words.eat("[");
            while (words.eat("[")) {
              if (const auto offset = words.number()) positions[*key] = *offset + 1;
              words.number();
              words.eat("]");
            }
            words.eat("]");
          }
          return fmt::format("[[:poll {}]]", value);
        }};
constexpr std::string_view kLogFunctions[] = {"send", "poll", "assign"};
constexpr std::string_view kLogExamples[] = {"'[[:send 3 17]]'", "'[[:poll]]'", "'[3 4]'"};
constexpr std::string_view kLogJudge = "kafka";
constexpr WorkloadCheck kLogChecks[] = {
    {.name = "log",
     .about =
         "An acknowledged message keeps a single offset, and every consumer receives all messages "
         "of a partition exactly once, in offset order. Checked at the end of the run.",
     .source = kJepsens,
     .level = "jepsen",
     .examines = "send"}};

std::string assign_complaint(const WorkloadConfig& config, std::string_view value) {
  if (!config.maelstrom.is_used) return "requires `protocol: maelstrom`";
  Words words(value);
  const bool opens = words.eat("[");
  while (words.number()) continue;
  return opens && words.eat("]") && words.at_end()
             ? ""
             : "expected the partitions to poll from now on, such as [3 4]";
}

std::string log_complaint(const WorkloadConfig& config, std::string_view function,
                          std::string_view value) {
  if (function == "assign") return assign_complaint(config, value);
  const LogWords words = log_words(value);
  if (function == "poll")
    return words.polls ? "" : "expected [[:poll]]; each client tracks its own offsets";
  return words.key
             ? ""
             : "expected a value such as [[:send 3 17]], which sends message 17 to partition 3";
}

}  // namespace

constinit const Workload kEchoWorkload = {
    .name = "echo",
    .about = "Clients send requests and expect each response to repeat the request.",
    .service = "echo",
    .functions = kEchoFunctions,
    .replies = kValueReplies,
    .checks = kEchoChecks,
    .listable = true,
    .client = make_values_client<kEchoDialect>,
    .examples = kEchoExamples,
    .complaint = echo_complaint,
    .judged_as = judged_as_this<kEchoJudge>,
    .asks_once = true,
    .always_succeeds = true,
};

constinit const Workload kUniqueIdsWorkload = {
    .name = "unique-ids",
    .about = "Clients request ids, which must all be distinct.",
    .service = "unique-ids",
    .functions = kIdsFunctions,
    .replies = kValueReplies,
    .checks = kIdsChecks,
    .listable = true,
    .client = make_values_client<kIdsDialect>,
    .examples = kNilExamples,
    .complaint = ids_complaint,
    .judged_as = judged_as_this<kIdsJudge>,
    .asks_once = true,
};

constinit const Workload kSetWorkload = {
    .name = "set",
    .about =
        "Clients add numbers to a set and read it. At the end, they read it from every server.",
    .service = "set",
    .functions = kAddFunctions,
    .replies = kValueReplies,
    .checks = kSetChecks,
    .listable = true,
    .client = make_values_client<kSetDialect>,
    .examples = kAddExamples,
    .complaint = add_complaint,
    .judged_as = judged_as_this<kSetJudge>,
    .fields = kSetFields,
    .asks_once = true,
};

constinit const Workload kCounterWorkload = {
    .name = "counter",
    .about =
        "Clients add to a counter and read it. At the end, they read it from every server. Earlier "
        "reads may be stale.",
    .service = "counter",
    .functions = kAddFunctions,
    .replies = kValueReplies,
    .checks = kCounterChecks,
    .listable = true,
    .client = make_values_client<kCounterDialect>,
    .examples = kAddExamples,
    .complaint = add_complaint,
    .judged_as = judged_as_this<kCounterJudge>,
    .fields = kCounterFields,
    .asks_once = true,
};

constexpr std::string_view kLogLasting[] = {"keys"};
constexpr WorkloadField kLogFields[] = {
    {"keys", in<&WorkloadConfig::keys>, "number of partitions in the log (default: 4)", 1},
    kDistributionField,
    kWritesPerKeyField,
};

constinit const Workload kLogWorkload = {
    .name = "log",
    .about =
        "Clients send messages to a partitioned log and poll it, each from its own last offset. At "
        "the end, they poll every server.",
    .service = "log",
    .functions = kLogFunctions,
    .replies = kValueReplies,
    .checks = kLogChecks,
    .listable = true,
    .lasting_keys = kLogLasting,
    .client = make_values_client<kLogDialect>,
    .examples = kLogExamples,
    .complaint = log_complaint,
    .judged_as = judged_as_this<kLogJudge>,
    .fields = kLogFields,
    .asks_once = true,
    .observers = "poll",
};

}  // namespace seedbed
