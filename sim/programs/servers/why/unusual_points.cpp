#include "sim/programs/servers/why/unusual_points.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <set>

#include "sim/programs/servers/node/point.h"
#include "sim/programs/servers/spec/commands.h"
#include "sim/run/figures/figures.h"
#include "sim/run/result.h"

namespace seedbed::servers {

namespace {

/// Returns the points that recur between the start of the clients and the first fault.
std::set<std::string> usual_points(const Run& run, const LogRecorder& logs) {
  const auto& faults = run.chaos().records();
  const Time until = faults.empty() ? Time::never() : faults.front().at;
  std::set<std::string> seen, usual;
  for (const LogRecorder::Line& point : logs.points()) {
    if (point.at < clients_start(run.scenario()) || point.at >= until) continue;
    if (!seen.insert(point.text).second) usual.insert(point.text);
  }
  return usual;
}

std::vector<std::string> sentences_on(const Run& run, const LogRecorder& logs,
                                      const Violation& violation) {
  constexpr std::size_t kMostOperations = 3, kMostPoints = 3;
  constexpr Duration kJustBefore = 100_ms;
  const std::vector<Operation> history = run.world().history().operations();
  const std::set<std::string> usual = usual_points(run, logs);
  const NodeNames& names = run.world().names();
  const std::vector<OperationId>& ids = violation.subjects.operations;
  std::vector<std::string> sentences;
  for (const OperationId id : std::span(ids).first(std::min(ids.size(), kMostOperations))) {
    if (id >= history.size() || history[id].completion != Completion::kOk) continue;
    const Operation& op = history[id];
    std::vector<std::string> rare;  // The latest comes last.
    std::string removed;
    for (const LogRecorder::Line& point : logs.points()) {
      if (point.node != op.server || point.at < op.invoked_at || point.at > op.returned_at)
        continue;
      const PointName name(point.text);
      if (!name.is_on_disk() || name.call >= PointName::Call::kTruncated) continue;
      if (name.call == PointName::Call::kWrite && !name.removed_file().empty())
        removed = name.removed_file();
      if (usual.contains(point.text) || point.at + kJustBefore < op.returned_at) continue;
      std::erase(rare, point.text);
      rare.push_back(point.text);
    }
    const std::string call = fmt::format("{}'s {}", names(op.client), op.function);
    if (!removed.empty()) {
      sentences.push_back(fmt::format("During {}, {} wrote to {}, which had been removed.", call,
                                      names(op.server), removed));
    }
    if (rare.empty()) continue;
    sentences.push_back(fmt::format(
        "Just before it answered {}, {} reached what the load does not usually reach: `{}`.", call,
        names(op.server),
        fmt::join(std::span(rare).last(std::min(rare.size(), kMostPoints)), "`, `")));
  }
  return sentences;
}

}  // namespace

std::vector<std::string> describe_unusual_points(const Run& run, const LogRecorder& logs,
                                                 const Violation& violation,
                                                 std::uint64_t most_runs) {
  if (violation.subjects.operations.empty() || runs_commands(run.scenario().workload)) return {};
  if (run.scenario().watches_points) return sentences_on(run, logs, violation);
  // Each point delays its thread by a microsecond, so these are other runs, which may even pass.
  for (std::uint64_t i = 0; i < most_runs; ++i) {
    const auto watched = std::make_shared<Scenario>(*run.as_written());
    watched->watches_points = true;
    watched->world.seed += i;
    Run other(watched);
    LogRecorder its_logs;
    other.observers().add(its_logs);
    other.to_end();
    other.observe(nullptr);
    const std::optional<Violation> same = judge(other).first_violation;
    if (!same || same->fingerprint() != violation.fingerprint()) continue;
    std::vector<std::string> sentences = sentences_on(other, its_logs, *same);
    if (!sentences.empty())
      sentences.insert(sentences.begin(),
                       "A similar run that records its points fails in the same way.");
    return sentences;
  }
  return {};
}

}  // namespace seedbed::servers
