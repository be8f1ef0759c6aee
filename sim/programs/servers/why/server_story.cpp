#include "sim/programs/servers/why/server_story.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <filesystem>
#include <map>
#include <set>

#include "sim/base/text.h"
#include "sim/interfaces/kv.h"
#include "sim/programs/nodes/log.h"
#include "sim/programs/nodes/program_node.h"
#include "sim/programs/os/point_template.h"
#include "sim/programs/servers/checks/server_checks.h"
#include "sim/programs/servers/checks/single_test.h"
#include "sim/programs/servers/faults/server_faults.h"
#include "sim/programs/servers/node/server_journal.h"
#include "sim/programs/servers/spec/commands.h"
#include "sim/programs/servers/why/causes.h"
#include "sim/programs/servers/why/identifier_story.h"
#include "sim/programs/servers/why/log_excerpts.h"
#include "sim/programs/servers/why/race_story.h"
#include "sim/programs/servers/why/unusual_points.h"
#include "sim/run/figures/figures.h"

namespace seedbed::servers {

namespace {

// The weights of the lines. A terminal omits the lightest ones first.
constexpr int kOfOperation = 100, kOfFault = 90, kOfMention = 80, kOfLastWords = 60, kOfNews = 50;

std::string millisecond_text(Duration d) {
  return to_text(d < 1_ms ? d : d / 1'000'000 * 1'000'000);
}

std::string loss_text(const tracer::CrashLoss& loss) {
  constexpr std::size_t kLongestPath = 44;
  const auto& [time, whole_path, before, after, unsynced] = loss;
  std::string path = whole_path;
  if (path.size() > kLongestPath) {
    path = "..." + path.substr(path.size() - kLongestPath + 3);
  }
  if (!after) return fmt::format("{} is gone; its name was not durable ({} bytes)", path, *before);
  if (!before) return fmt::format("{} is back; its removal was not durable", path);
  if (before != after)
    return fmt::format("{} goes from {} back to {} bytes", path, *before, *after);
  return fmt::format("{} had {} bytes that were not synced", path, unsynced);
}

class ServerTeller {
 public:
  ServerTeller(const Run& run, const LogRecorder& logs, const Violation& violation,
               const traffic::Traffic& traffic, const Mentions& mentions)
      : run_(run),
        traffic_(traffic),
        mentions_(mentions),
        logs_(logs),
        violation_(violation),
        history_(run.world().history().operations()) {}

  Why tell(const std::vector<std::size_t>& faults, const std::vector<std::size_t>& needed) && {
    constexpr std::size_t kMostOperations = 5;
    const std::vector<std::uint64_t>& ids = violation_.subjects.operations;
    for (std::size_t i = 0; i < std::min(ids.size(), kMostOperations); ++i) {
      if (ids[i] < history_.size()) add_operation(history_[ids[i]]);
    }
    found_.summary = describe_causes(run_, faults);
    add_races_to_story(run_, violation_, faults, found_);
    add_requests(faults);
    for (const std::size_t fault : faults)
      add_fault(run_.chaos().records()[fault], std::ranges::count(needed, fault) > 0);
    for (NodeId n{1}; n.value <= run_.world().nodes(); ++n.value) {
      const bool is_named = std::ranges::count(violation_.nodes, n) > 0;
      if (is_named && ids.empty() && (is_server(n) || mentions_.exchanges.empty()))
        add_last_words(n, violation_.at, 3);
      if (!is_server(n) || faults.empty()) continue;
      note_silence(n, run_.chaos().records()[faults[0]].at);
      add_own_errors(n, run_.chaos().records()[faults[0]].at);
    }
    omit_lines_of_other_identifiers();
    for (const auto& [index, weight] : excerpts_) {
      const LogRecorder::Line& line = logs_.lines()[index];
      found_.story.push_back({.event = line.event,
                              .at = line.at,
                              .node = line.node,
                              .what = "log",
                              .content = gist_of(line.text),
                              .weight = weight});
    }
    std::ranges::stable_sort(found_.story, {},
                             [](const StoryLine& l) { return std::pair(l.at, l.event); });
    found_.missing = "the critical event is unknown, because runs of real servers cannot be copied";
    return std::move(found_);
  }

 private:
  bool is_server(NodeId n) const { return n.value <= run_.world().servers(); }
  std::string name(NodeId n) const { return run_.world().names()(n); }
  StoryLine& add(Time at, NodeId node, std::string what, int weight) {
    return found_.story.emplace_back(StoryLine{.event = logs_.event_at(at),
                                               .at = at,
                                               .node = node,
                                               .what = std::move(what),
                                               .weight = weight});
  }
  void add_excerpts(const std::vector<std::size_t>& lines, int weight) {
    for (const std::size_t i : lines) excerpts_[i] = std::max(excerpts_[i], weight--);
  }

  void omit_lines_of_other_identifiers() {
    const auto kind_of = [&](std::size_t line) {
      return os::point_template(gist_of(logs_.lines()[line].text));
    };
    std::set<std::string> kinds;
    for (const std::size_t line : mentions_.lines) kinds.insert(kind_of(line));
    std::erase_if(excerpts_, [&](const auto& excerpt) {
      return kinds.contains(kind_of(excerpt.first)) &&
             std::ranges::count(mentions_.lines, excerpt.first) == 0;
    });
  }

  void add_operation(const Operation& op) {
    const bool is_kv = op.asked.empty();
    const std::string asked =
        is_kv ? brief_text(op.command) : fmt::format("{} {}", op.function, op.asked);
    StoryLine& line = add(op.invoked_at, op.client,
                          op.server ? "calls " + name(op.server) : "calls", kOfOperation);
    line.content = asked.ends_with(" nil") ? asked.substr(0, asked.size() - 4) : asked;
    std::string outcome = op.completion == Completion::kOk     ? "succeeds"
                          : op.completion == Completion::kFail ? "fails"
                                                               : "has an unknown outcome";
    if (op.returned_at != Time::never()) outcome += " at " + to_text(op.returned_at);
    if (op.completion == Completion::kOk && is_kv && op.function == "read") {
      outcome += op.result == kv::kNil ? " with nil" : fmt::format(" with {}", op.result);
    } else if (op.completion == Completion::kOk && !is_kv && op.answered != op.asked) {
      outcome += fmt::format(" with {}", op.answered);
    }
    line.notes.push_back(std::move(outcome));
    const std::string element = is_kv ? std::to_string(op.command.value) : std::string(op.asked);
    if (element.find_first_not_of("0123456789") != element.npos) return;
    add_excerpts(logs_.mentions(element, op.invoked_at, 6), kOfMention);
  }

  /// These are the requests that have the identifier, and those that the faults have struck.
  void add_requests(const std::vector<std::size_t>& faults) {
    if (!mentions_.identifier.empty())
      found_.summary.push_back("The story follows " + mentions_.identifier + ".");
    for (const std::size_t line : mentions_.lines) add_excerpts({line}, kOfMention);
    for (const traffic::Exchange& exchange : traffic_.exchanges()) {
      const bool is_struck = exchange.fault && std::ranges::count(faults, *exchange.fault) > 0;
      if (!is_struck && std::ranges::count(mentions_.exchanges, &exchange) == 0) continue;
      StoryLine& line = add(exchange.sent_at, exchange.caller, "calls " + name(exchange.callee),
                            is_struck ? kOfFault : kOfMention + 5);
      line.message = {exchange.caller, exchange.callee, line.event, line.at, !exchange.received_at};
      line.content = request_gist(exchange, mentions_.identifier);
      if (exchange.received_at) line.content += " -> " + exchange.status;
      else
        line.notes.push_back(exchange.answered_at
                                 ? fmt::format("{} answers {}, but the reply is lost",
                                               name(exchange.callee), exchange.status)
                                 : "there is no reply");
    }
  }

  void add_fault(const FaultRecord& fault, bool is_needed) {
    std::string what(fault.name);
    const bool lists_nodes = fault.on.size() > 1 && fault.info != &kInterleave;
    for (const NodeId n : fault.on) what += lists_nodes ? " " + name(n) : "";
    if (!fault.detail.empty()) what += " " + fault.detail;
    if (fault.until) what += " for " + millisecond_text(*fault.until - fault.at);
    StoryLine& line = add(fault.at, fault.on.size() == 1 ? fault.on[0] : kNobody, what, kOfFault);
    if (is_needed) line.reason = StoryLine::Reason::kNeeded;
    for (const NodeId n : fault.on) {
      const std::string point = logs_.point_at(n, fault.at);
      if (point.starts_with("after "))
        line.notes.push_back(fmt::format("{} has just completed {}", name(n), point.substr(6)));
      else if (!point.empty() && !point.starts_with("request "))
        line.notes.push_back(fmt::format("{} is about to {}", name(n), point));
      add_losses(n, fault.at, line.notes);
    }
    for (const Operation& op : history_) {
      const bool is_pending = op.invoked_at <= fault.at && op.returned_at > fault.at;
      if (!is_pending || std::ranges::count(violation_.subjects.operations, op.id) == 0) continue;
      line.notes.push_back(fmt::format("{}'s {} is in flight", name(op.client), op.function));
    }
    constexpr Duration kAftermath = 3_s;
    const Time until = std::min(fault.until.value_or(fault.at) + kAftermath, run_.world().now());
    for (NodeId n{1}; is_server(n); ++n.value) {
      const bool is_hit = std::ranges::count(fault.on, n) > 0;
      if (is_hit) add_last_words(n, fault.at, 2);
      add_excerpts(logs_.news(n, fault.at, until, is_hit ? 6 : 3), is_hit ? kOfNews : kOfNews - 3);
    }
  }

  /// The largest losses come first.
  void add_losses(NodeId n, Time at, std::vector<std::string>& notes) const {
    constexpr std::size_t kMostFiles = 3;
    const ProgramStore* const store =
        is_server(n) ? ProgramNode::find_store(run_.world(), n) : nullptr;
    // Asking a machine makes it repeat the turns that it has taken from a cache.
    const bool has_lost_power = run_.world().incarnation(n) > 1 || !run_.world().is_up(n);
    if (store == nullptr || !has_lost_power) return;
    std::vector<tracer::CrashLoss> losses = store->crash_losses();
    std::erase_if(losses, [&](const auto& loss) { return loss.time != at.count(); });
    std::ranges::stable_sort(losses, std::greater{}, &tracer::CrashLoss::unsynced);
    for (std::size_t i = 0; i < std::min(losses.size(), kMostFiles); ++i) {
      notes.push_back(fmt::format("{}: {}", name(n), loss_text(losses[i])));
    }
    if (losses.size() > kMostFiles)
      notes.back() += fmt::format("; {} more files changed", losses.size() - kMostFiles);
  }

  void add_last_words(NodeId n, Time at, std::size_t most) {
    constexpr Duration kRecently = 2_s;
    std::vector<std::size_t> last;
    for (std::size_t i = logs_.lines().size(); i-- > 0 && last.size() < most;) {
      const LogRecorder::Line& line = logs_.lines()[i];
      if (line.node == n && line.at <= at && at - line.at <= kRecently) last.push_back(i);
    }
    add_excerpts(last, kOfLastWords);
  }

  /// A server may report the cause long after the fault, and long before the violation.
  void add_own_errors(NodeId n, Time first_fault) {
    std::vector<std::size_t> lines = logs_.news(n, first_fault, violation_.at, ~std::size_t{0});
    std::erase_if(lines,
                  [&](std::size_t i) { return !nodes::reports_problem(logs_.lines()[i].text); });
    if (!lines.empty()) add_excerpts({lines.back()}, kOfMention);
  }

  /// A node has fallen silent if it no longer serves, or if its steady log has stopped.
  void note_silence(NodeId n, Time first_fault) {
    constexpr std::int64_t kSteadyLines = 5;
    const Time stop = std::min(run_.scenario().clients_stop(), run_.world().now());
    const ServerStatus status = server_statuses(run_).at(n.value - 1);
    const auto is_in_vain = [&](const Operation& op) {
      return op.server == n && op.invoked_at > status.last_served && op.invoked_at > stop - 1_s;
    };
    if (status.last_served && *status.last_served < stop - 1_s &&
        std::ranges::any_of(history_, is_in_vain)) {
      found_.summary.push_back(
          fmt::format("{} served no request after {}.", name(n), to_text(*status.last_served)));
    }
    const Time start = clients_start(run_.scenario());
    std::set<std::int64_t> busy_periods;  // Tenths of a second, so that a burst counts once.
    std::optional<std::size_t> last;
    for (std::size_t i = 0; i < logs_.lines().size(); ++i) {
      const LogRecorder::Line& line = logs_.lines()[i];
      if (line.node != n) continue;
      last = i;
      if (line.at > start && line.at < first_fault)
        busy_periods.insert(line.at.count() / (100_ms).count());
    }
    if (!last || std::ssize(busy_periods) < kSteadyLines) return;
    const Time at = logs_.lines()[*last].at;
    if (stop - at < std::max((first_fault - start) * 10 / std::ssize(busy_periods), 2_s)) return;
    found_.summary.push_back(
        fmt::format("The log of {} ends at {}; before the fault, it had grown steadily.", name(n),
                    to_text(at)));
    add_excerpts({*last}, kOfMention);
  }

  const Run& run_;
  const traffic::Traffic& traffic_;
  const Mentions& mentions_;
  const LogRecorder& logs_;
  const Violation& violation_;
  std::vector<Operation> history_;
  std::map<std::size_t, int> excerpts_;  // The weight of each chosen line of the logs.
  Why found_;
};

}  // namespace

Why story_of_servers(const std::shared_ptr<const Scenario>& scenario, const Violation& violation,
                     const std::optional<std::vector<std::size_t>>& needed) {
  constexpr std::size_t kLastFaults = 3;
  Run run(scenario);
  LogRecorder logs;
  run.observers().add(logs);
  run.to_end();
  run.observe(nullptr);
  const auto traffic = server_journal(run.world()).shared_traffic;
  const Mentions mentions =
      !is_single_test(*scenario) &&
              (violation.subjects.operations.empty() || runs_commands(scenario->workload))
          ? follow_identifier(violation.message, std::filesystem::current_path() / scenario->file,
                              *traffic, logs, {run.world().servers()})
          : Mentions{};
  const auto& faults = run.chaos().records();
  std::map<std::size_t, Time> strikes;
  for (const traffic::Exchange& exchange : traffic->exchanges()) {
    if (exchange.fault) strikes[*exchange.fault] = exchange.sent_at;
  }
  // The faults that have met the identifier matter more than the last ones.
  const auto is_beside = [&](std::size_t i) {
    const FaultRecord& fault = faults[i];
    Time from = fault.at, until = fault.until.value_or(fault.at);
    if (const auto struck = strikes.find(i); struck != strikes.end()) from = until = struck->second;
    return !fault.on.empty() && from <= mentions.last + 1_s && until >= mentions.first;
  };
  bool follows = false;
  for (std::size_t i = 0; i < faults.size(); ++i) follows = follows || is_beside(i);
  std::vector<std::size_t> last;
  for (std::size_t i = 0; i < faults.size(); ++i) {
    if (follows ? is_beside(i) && last.size() < kLastFaults
                : !faults[i].on.empty() && faults[i].at <= violation.at)
      last.push_back(i);
    if (last.size() > kLastFaults) last.erase(last.begin());
  }
  // The needed faults suffice for the same failure, but possibly with another identifier.
  const std::vector<std::size_t> known = needed.value_or(std::vector<std::size_t>());
  const bool has_cause = std::ranges::any_of(known, is_beside);
  if (needed && (!follows || has_cause || known.empty())) last.clear();
  last.insert(last.end(), known.begin(), known.end());
  for (const traffic::Exchange* exchange : mentions.exchanges) {
    if (exchange->fault && std::ranges::count(last, *exchange->fault) == 0)
      last.push_back(*exchange->fault);
  }
  Why why = ServerTeller(run, logs, violation, *traffic, mentions).tell(last, known);
  constexpr std::uint64_t kSimilarRuns = 4;  // Only a caller that has made replays can afford them.
  std::ranges::copy(describe_unusual_points(run, logs, violation, needed ? kSimilarRuns : 0),
                    std::back_inserter(why.summary));
  return why;
}

}  // namespace seedbed::servers
