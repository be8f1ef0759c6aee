#include "sim/report/evidence_json.h"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "sim/check/history/check_report.h"
#include "sim/run/evaluation/lookups.h"
#include "sim/run/evaluation/run_summary.h"
#include "sim/workload/workload.h"

namespace seedbed::host {

namespace {

using EvidenceJson = nlohmann::ordered_json;
using history::RecordedOp;

EvidenceJson instant_json(const Evidence::Instant& instant) {
  if (instant.position == RecordedOp::kNever) return nullptr;
  const bool timed = instant.ns != RecordedOp::kNoTime;
  return {{"position", instant.position},
          {"at_s", timed ? EvidenceJson(static_cast<double>(instant.ns) / 1e9) : EvidenceJson()}};
}

/// Counts the writes in equal intervals of time or, in a history without times, of positions.
EvidenceJson writes_json(const std::vector<Evidence::Write>& writes) {
  constexpr std::size_t kBins = 2000;
  if (std::ranges::none_of(writes, &Evidence::Write::lost)) return nullptr;
  const bool timed = std::ranges::none_of(
      writes, [](const Evidence::Write& w) { return w.acknowledged.ns == RecordedOp::kNoTime; });
  const auto at = [timed](const Evidence::Write& w) {
    return timed ? static_cast<double>(w.acknowledged.ns) / 1e9
                 : static_cast<double>(w.acknowledged.position);
  };
  const double from = at(*std::ranges::min_element(writes, {}, at));
  const double until = at(*std::ranges::max_element(writes, {}, at));
  const double width = std::max(until - from, 1e-6) / kBins;
  std::vector<std::uint64_t> acknowledged(kBins);
  std::vector<double> lost;
  for (const Evidence::Write& w : writes) {
    ++acknowledged[std::min(static_cast<std::size_t>((at(w) - from) / width), kBins - 1)];
    if (w.lost) lost.push_back(at(w));
  }
  std::ranges::sort(lost);
  return {{"timed", timed},
          {"from", from},
          {"until", until},
          {"width", width},
          {"acknowledged", acknowledged},
          {"lost", lost}};
}

/// Returns the operation that ended at the violation, and the last ones that began before that.
Evidence operations_near(const RunHistory& run, const Violation& violation) {
  constexpr std::size_t kShown = 8;
  const auto blamed = std::ranges::find_if(run.operations, [&](const Operation& op) {
    return op.returned_at == violation.at && std::ranges::count(violation.nodes, op.client) > 0;
  });
  Evidence evidence;
  if (blamed == run.operations.end()) return evidence;
  const history::Recorded recorded = history::read_history({.text = "", .run = &run}, nullptr);
  for (std::size_t i = recorded.operations.size(); i-- > 0;) {
    const RecordedOp& op = recorded.operations[i];
    if (op.offset() == blamed->id) {
      evidence.bars.push_back(bar_of(op, Evidence::Role::kBlamed));
    } else if (op.offset() < run.operations.size() && evidence.bars.size() < kShown &&
               run.operations[op.offset()].invoked_at < violation.at) {
      evidence.bars.push_back(bar_of(op, Evidence::Role::kContext));
    }
  }
  return evidence;
}

Evidence evidence_in(const RunHistory& history, const Scenario& scenario,
                     const Violation& violation) {
  const WorkloadConfig& config = *scenario.workload;
  const auto& checks = config.kind->checks;
  const auto check = std::ranges::find(checks, violation.check, &WorkloadCheck::name);
  if (check == checks.end()) return {};
  if (check->run != nullptr || !history.summary) return operations_near(history, violation);
  const HistoryCheck& model = *find_history_check(history.summary->model);
  CheckOptions options{.level = level_checked(scenario, *check, model),
                       .init = history.summary->init};
  return model.judge({.text = "", .format = "", .part = "", .run = &history}, options).evidence;
}

}  // namespace

std::string evidence_json(const Evidence& evidence,
                          const std::function<Origin(std::uint64_t offset)>& origin_of) {
  constexpr std::string_view kRoles[] = {"context", "involved", "blamed"};
  EvidenceJson json{{"bars", EvidenceJson::array()},
                    {"prefix", evidence.prefix},
                    {"cycles", EvidenceJson::array()},
                    {"writes", writes_json(evidence.writes)}};
  for (const Evidence::Bar& bar : evidence.bars) {
    const Origin origin = origin_of(bar.offset);
    json["bars"].push_back({{"client", origin.client.empty() ? bar.process : origin.client},
                            {"line", origin.line},
                            {"label", bar.label},
                            {"key", bar.key},
                            {"completion", name_of(bar.completion)},
                            {"begin", instant_json(bar.begin)},
                            {"end", instant_json(bar.end)},
                            {"role", kRoles[static_cast<std::uint8_t>(bar.role)]},
                            {"rank", bar.rank}});
  }
  for (const std::vector<Evidence::Dependency>& cycle : evidence.cycles) {
    EvidenceJson& steps = json["cycles"].emplace_back();
    for (const Evidence::Dependency& step : cycle) {
      const Origin origin = origin_of(step.offset);
      steps.push_back({{"name", step.name},
                       {"client", origin.client},
                       {"line", origin.line},
                       {"accesses", step.accesses},
                       {"kind", step.kind},
                       {"key", step.key},
                       {"reason", step.reason}});
    }
  }
  return json.dump(-1, ' ', false, EvidenceJson::error_handler_t::replace);
}

std::string evidence_json(const Run& run, const Violation& violation) {
  const RunHistory history = history_of(run);
  Evidence evidence;
  try {
    evidence = evidence_in(history, run.scenario(), violation);
  } catch (const history::BadHistory&) {
    // The values of a custom workload need not be EDN. Its report then has no picture of them.
    evidence = {};
  }
  return evidence_json(evidence, [&](std::uint64_t offset) -> Origin {
    if (offset >= history.operations.size()) return {};
    return {run.world().names()(history.operations[offset].client)};
  });
}

}  // namespace seedbed::host
