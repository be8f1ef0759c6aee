#include "sim/run/evaluation/lookups.h"

#include <fmt/format.h>

#include <algorithm>
#include <charconv>
#include <cstdint>
#include <set>

#include "sim/base/known_secrets.h"
#include "sim/run/evaluation/run_summary.h"
#include "sim/run/evaluation/workload_checks.h"
#include "sim/workload/words.h"

namespace seedbed {

namespace {

/// The second half of the settled time, in which clients read back.
Time settled_since(const Scenario& scenario) {
  return scenario.final_reads_at();
}

/// The key of "[17 4]": an answer, with the owner's number.
std::uint64_t key_of(std::string_view answer) {
  Words words(answer);
  words.eat("[");
  return static_cast<std::uint64_t>(words.number().value_or(0));
}

/// What only the run knows of a hash table.
std::vector<RunHistory::Told> told_of_keys(const Run& run, const RunHistory& history) {
  const Scenario& scenario = run.scenario();
  const Time since = settled_since(scenario);
  std::int64_t up = 0;
  for (std::uint32_t n = 1; n <= scenario.servers(); ++n) up += run.world().is_up({n}) ? 1 : 0;
  std::vector<RunHistory::Told> told = {{"settled", fmt::format(":value {}", since.count())},
                                        {"servers", fmt::format(":value {}", up)}};
  if (scenario.protocol->owner == nullptr) return told;
  std::set<std::uint64_t> keys;
  for (const Operation& op : history.operations) {
    const bool judged = op.function == "lookup" && op.completion == Completion::kOk;
    if (!judged || op.invoked_at < since) continue;
    const std::uint64_t key = key_of(op.answered);
    if (!keys.insert(key).second) continue;
    const NodeId owner = scenario.protocol->owner(run.world(), key);
    const std::string value = owner ? std::to_string(owner.value) : "nil";
    told.push_back({"owner", fmt::format(":key {}, :value {}", key, value)});
  }
  return told;
}

/// The operations that a failure shows, as far as they are the clients'.
std::vector<const Operation*> shown_by(const CheckReport& report, const RunHistory& history) {
  std::vector<const Operation*> shown;
  for (const WitnessOp& op : report.witness) {
    if (op.offset < history.operations.size()) shown.push_back(&history.operations[op.offset]);
  }
  return shown;
}

}  // namespace

RunHistory history_of(const Run& run) {
  RunHistory history(run.world().history());
  history.ended = run.world().now();
  const Scenario& scenario = run.scenario();
  history.summary = summary_of(scenario, history.operations, detail::final_reads_begin(run));
  if (scenario.workload && scenario.workload->kind->of_keys && !run.stopped_early()) {
    history.told = told_of_keys(run, history);
  }
  return history;
}

std::string recorded_history(const Run& run) {
  return detail::without_secrets(jepsen_history(history_of(run)));
}

/// A history numbers the servers from 1, so "server 3" would mislead where that one is named n2.
static std::string with_server_names(std::string text, const NodeNames& names) {
  constexpr std::string_view kWord = "server ";
  for (std::size_t at = text.find(kWord); at != text.npos; at = text.find(kWord, at + 1)) {
    const char* const digits = text.data() + at + kWord.size();
    NodeId server;
    const auto [end, error] = std::from_chars(digits, text.c_str() + text.size(), server.value);
    if (error != std::errc{}) continue;
    text.replace(at + kWord.size(), static_cast<std::size_t>(end - digits), names(server));
  }
  return text;
}

CheckResult judge_by(const HistoryCheck& judge, std::string_view name, const CheckOptions& options,
                     const Run& run, const RunHistory& history, std::string* remark) {
  CheckReport report =
      judge.judge({.text = "", .format = "", .part = "", .run = &history}, options);
  CheckResult check{std::string(name), "history", report.verdict, "", {}};
  if (report.verdict == Verdict::kUnknown) check.note = std::move(report.message);
  for (const auto& [note, text] : report.notes) {
    if (note == "nothing checked") check.note = text;
    if (note == "excused" && remark != nullptr) *remark = "excused: " + text;
  }
  if (report.verdict != Verdict::kFail) return check;
  Violation& violation = check.violations.emplace_back();
  violation.check = check.name;
  violation.at = run.world().now();
  violation.event = run.world().events();
  violation.message = with_server_names(std::move(report.message), run.world().names());
  violation.shape = std::move(report.shape);
  const std::vector<const Operation*> shown = shown_by(report, history);
  for (const Operation* op : shown) {
    violation.nodes.push_back(op->client);
    violation.subjects.operations.push_back(op->id);
  }
  std::ranges::sort(violation.nodes);
  violation.nodes.erase(std::unique(violation.nodes.begin(), violation.nodes.end()),
                        violation.nodes.end());
  if (!shown.empty() && shown.front()->returned_at != Time::never()) {
    violation.at = shown.front()->returned_at;
  }
  return check;
}

}  // namespace seedbed
