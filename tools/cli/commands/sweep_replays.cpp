#include "tools/cli/commands/sweep_replays.h"

#include <fmt/format.h>

#include <algorithm>
#include <deque>
#include <filesystem>
#include <map>
#include <nlohmann/json.hpp>
#include <set>

#include "sim/explore/results/failure_identity.h"
#include "sim/host/drivers/workers.h"
#include "sim/host/installed.h"
#include "sim/host/interrupts.h"
#include "sim/host/process.h"
#include "sim/programs/nodes/replay_warning.h"

namespace seedbed::cli {

namespace {

/// The command that a sweep prints for a failure, while it runs.
class FailureReplay {
 public:
  FailureReplay(const host::SweepReport& report, const RunRow& row)
      : row_(row), child_(words_of(report, row), true) {}

  const RunRow& row() const { return row_; }

  /// Waits for the command, and returns how it differs from the row, or "".
  std::string difference() {
    std::string output;
    for (std::string line; child_.read_line(line);) output += line + '\n';
    const int code = child_.wait();
    const nlohmann::json result = result_in(output);
    if (!result.contains("verdict"))
      return fmt::format("exits with code {} ({})", code, output.substr(0, output.find('\n')));
    if (result["verdict"] != "fail") return result["verdict"] == "pass" ? "passes" : "is unknown";
    const auto is_same_failure = [&](const nlohmann::json& check) {
      return check["name"] == host::utf8(row_.check) && check["verdict"] == "fail";
    };
    // A run that ends its process outside an event has a key for that instead of its checks.
    if (result.contains("checks") ? std::ranges::none_of(result["checks"], is_same_failure)
                                  : !result.contains(row_.check))
      return "fails another check";
    const Violation at_limit = {row_.check, {}, 0, {}, "", nodes::kExceedsLimit};
    const std::uint64_t symptom = symptom_of(row_.details, row_.fingerprint.value_or(0));
    if (!row_.digest || symptom == at_limit.fingerprint()) return "";
    if (result.value("digest", "") == fmt::format("{:016x}", *row_.digest)) return "";
    return "fails with another digest";
  }

 private:
  static std::vector<std::string> words_of(const host::SweepReport& report, const RunRow& row) {
    std::vector<std::string> words = options_of(report, row).arguments();
    words.insert(words.begin(), {"run", "--json", "--seed", std::to_string(row.job.seed)});
    return words;
  }

  RunRow row_;
  host::ChildProcess child_;
};

/// `objection` completes the sentence "it failed, but ...".
RunRow as_unconfirmed(RunRow row, const std::string& objection) {
  const auto warning = row.details.warnings.find(nodes::kReplayWarning);
  row.message = fmt::format(
      "this seed failed `{}`, but {} ({}). The failure was: {}", row.check, objection,
      warning != row.details.warnings.end() ? warning->second
      : row.ending == Ending::kTimeout || row.ending == Ending::kMemory
          ? std::string(kLimitOfHost)
          : "a file has changed, or the run depends on more than its seed; try `seedbed verify`",
      row.message);
  row.ending = Ending::kUnknown;
  row.check = "replay";
  row.fingerprint.reset();
  row.details.later_failures.clear();
  SEEDBED_ASSERT(row.details.idle_entries.empty(), "no other seed may excuse this one");
  for (ExperimentRecord& record : row.details.outcomes) {
    if (record.outcome != ExperimentRecord::Outcome::kFailed) continue;
    record.outcome = ExperimentRecord::Outcome::kUndecided;
    record.reason = row.check;
  }
  return row;
}

bool can_be_read_again(const std::string& file) {
  const std::filesystem::path path = host::installed_or_here(file);
  std::error_code ignored;
  return file != "-" && !std::filesystem::is_other(path, ignored);
}

class FailureConfirmation {
 public:
  FailureConfirmation(const host::SweepReport& report, ResultStore& store, host::Listener& listener)
      : report_(report), store_(store), listener_(listener) {}

  /// Returns whether every group has a run that repeats. If not, the store has changed.
  bool replay_groups(unsigned processes) {
    has_changed_ = false;
    std::deque<FailureReplay> running;
    for (const FailureGroup* group : report_.summary->groups()) {
      if (!is_due(group->cheapest)) continue;
      listener_.prepare(fmt::format("replaying seed {}", group->cheapest.job.seed));
      running.emplace_back(report_, group->cheapest);
      if (running.size() >= processes) finish(running.front()), running.pop_front();
    }
    for (FailureReplay& replay : running) finish(replay);
    store_.commit();
    return !has_changed_;
  }

 private:
  /// One run that does not repeat should not hide a group whose others do.
  static constexpr int kMostMisses = 3;

  bool is_due(const RunRow& row) {
    // That check is itself the result of a second run.
    if (row.check == host::kOutlivesCheck || host::interrupted()) return false;
    if (!tried_.insert(row.job).second) return false;
    if (can_be_read_again(report_.summary->scenarios()[row.job.scenario].file)) return true;
    listener_.note(fmt::format("note: seed {} is not replayed, because its scenario is no file",
                               row.job.seed));
    return false;
  }

  void finish(FailureReplay& replay) {
    const std::string difference = replay.difference();
    if (difference.empty() || host::interrupted()) return;
    has_changed_ = true;
    store_.replace(as_unconfirmed(replay.row(), "its replay " + difference));
    const std::uint64_t group = replay.row().fingerprint.value_or(0);
    if (++misses_[group] == kMostMisses) give_up(group);
  }

  void give_up(std::uint64_t group) {
    std::vector<Job> rest;
    store_.each([&](const RunRow& row) {
      if (row.fingerprint == group && !tried_.contains(row.job)) rest.push_back(row.job);
    });
    const std::string objection =
        fmt::format("the replays of {} other seeds with this failure differ", kMostMisses);
    for (const Job job : rest) store_.replace(as_unconfirmed(store_.find(job).value(), objection));
  }

  const host::SweepReport& report_;
  ResultStore& store_;
  host::Listener& listener_;
  std::set<Job> tried_;
  std::map<std::uint64_t, int> misses_;  // By fingerprint.
  bool has_changed_ = false;
};

}  // namespace

nlohmann::json result_in(const std::string& output) {
  const std::size_t begin = output.rfind("{\n  \""), end = output.find("\n}", begin);
  if (end == output.npos) return nullptr;
  return nlohmann::json::parse(output.substr(begin, end + 2 - begin), nullptr, false);
}

void confirm_failures(const host::SweepReport& report, ResultStore& store, SweepSummary& summary,
                      unsigned processes, host::Listener& listener) {
  SEEDBED_ASSERT(report.summary == &summary, "the report must show the new groups");
  FailureConfirmation confirmation(report, store, listener);
  while (!confirmation.replay_groups(processes)) summary = store.summary();
}

}  // namespace seedbed::cli
