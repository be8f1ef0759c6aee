#include "sim/check/transactions/elle_models.h"

#include <fmt/format.h>

#include <algorithm>
#include <optional>
#include <utility>
#include <vector>

#include "sim/check/transactions/cycles.h"
#include "sim/check/transactions/dependencies.h"
#include "sim/check/transactions/graph.h"

namespace seedbed::txn {

/// The anomalies of Adya 1999 that a model forbids. Each value includes the ones before it.
enum class Forbids : std::uint8_t { kG0, kG1, kLostUpdate, kGSingle };

struct ElleModel {
  std::string_view name;
  Forbids forbids = Forbids::kG1;
  Added added = Added::kNothing;
  /// Axioms that must hold as well.
  std::optional<Axioms> axioms = std::nullopt;
};

namespace {

constexpr ElleModel kElleModels[] = {
    {"read-uncommitted", Forbids::kG0},
    {"strong-session-read-uncommitted", Forbids::kG0, Added::kSessions},
    {"strong-read-uncommitted", Forbids::kG0, Added::kRealTime},
    {"read-committed"},
    {"strong-session-read-committed", Forbids::kG1, Added::kSessions},
    {"strong-read-committed", Forbids::kG1, Added::kRealTime},
    {"monotonic-atomic-view"},
    {"monotonic-snapshot-read"},
    {"monotonic-view"},
    {"cursor-stability", Forbids::kLostUpdate},
    {"consistent-view", Forbids::kGSingle},
    {"forward-consistent-view", Forbids::kGSingle},
    {"update-serializable", Forbids::kGSingle},
    {"read-atomic", Forbids::kG1, Added::kNothing, Axioms::kReadAtomic},
    {"update-atomic", Forbids::kLostUpdate, Added::kNothing, Axioms::kReadAtomic},
    {"causal-cerone", Forbids::kG1, Added::kNothing, Axioms::kCausal},
    {"parallel-snapshot-isolation", Forbids::kLostUpdate, Added::kNothing, Axioms::kCausal},
    {"prefix", Forbids::kG1, Added::kNothing, Axioms::kPrefix},
    {"snapshot-isolation", Forbids::kG1, Added::kNothing, Axioms::kSnapshotIsolation},
    {"strong-session-snapshot-isolation", Forbids::kG1, Added::kSessions,
     Axioms::kSnapshotIsolation},
    {"strong-snapshot-isolation", Forbids::kG1, Added::kRealTime, Axioms::kSnapshotIsolation},
    {"repeatable-read", Forbids::kG1, Added::kNothing, Axioms::kSerializable},
    {"serializable", Forbids::kG1, Added::kNothing, Axioms::kSerializable},
    {"conflict-serializable", Forbids::kG1, Added::kNothing, Axioms::kSerializable},
    {"strong-session-serializable", Forbids::kG1, Added::kSessions, Axioms::kSerializable},
    {"strict-serializable", Forbids::kG1, Added::kRealTime, Axioms::kSerializable},
    {"strong-serializable", Forbids::kG1, Added::kRealTime, Axioms::kSerializable},
};

/// Returns the weakest value that forbids an anomaly that needs no graph. Only axioms forbid
/// `internal`.
std::optional<Forbids> weakest_against(const Anomaly& anomaly) {
  if (anomaly.type == "internal") return std::nullopt;
  if (anomaly.type == "unwritten-read" || anomaly.type == "duplicate-elements") return Forbids::kG0;
  return anomaly.type == "lost-update" ? Forbids::kLostUpdate : Forbids::kG1;
}

/// A transaction that reads a register and then writes it overwrites the version that it read.
/// This is all that Elle knows about the version order under Maelstrom.
void add_overwrites_of_reads(const History& history, const Facts& facts, Dependencies& d) {
  std::vector<Id> overwriter(history.versions(), kNone);
  for (Id t = 0; t < history.size(); ++t) {
    const std::span<const Seen> reads = facts.reads_of(t);
    for (const Seen& read : reads) {
      const bool is_first = &*std::ranges::find(reads, read.key, &Seen::key) == &read;
      const Id writer = facts.committed_writer(read.version);
      if (!is_first || writer == kNone || facts.install_of(t, read.key) == nullptr) continue;
      // Elle orders only the versions that transactions leave behind.
      if (facts.install_of(writer, read.key)->version != read.version) continue;
      d.edges.push_back({writer, t, Edge::kWw, read.key});
      overwriter[read.version] = t;
    }
  }
  for (const Seen& read : facts.reads) {
    const Id next = overwriter[read.version];
    if (next != kNone && next != read.reader) {
      d.edges.push_back({read.reader, next, Edge::kRw, read.key});
    }
  }
}

std::vector<Anomaly> forbidden_anomalies(const History& history, const Facts& facts,
                                         const ElleModel& model) {
  std::vector<Anomaly> found;
  for (const Anomaly& anomaly : facts.anomalies) {
    const std::optional<Forbids> weakest = weakest_against(anomaly);
    if (weakest && *weakest <= model.forbids) found.push_back(anomaly);
  }
  Dependencies d = dependencies_of(
      history, facts,
      {.sessions = model.added != Added::kNothing, .real_time = model.added == Added::kRealTime});
  if (history.options().model == Model::kRegister) add_overwrites_of_reads(history, facts, d);
  if (model.forbids == Forbids::kGSingle) {
    for (Anomaly& cycle : find_cycles(history, d.edges, d.nodes)) {
      if (std::ranges::count(cycle.cycle, Edge::kRw, &Step::edge) > 1) continue;
      found.push_back(std::move(cycle));
    }
    return found;
  }
  const EdgeMask ignored =
      mask_of(Edge::kRw) | (model.forbids == Forbids::kG0 ? mask_of(Edge::kWr) : 0);
  std::vector<Step> cycle = shortest_cycle(graph_of(d.edges, d.nodes, ~ignored), d.edges);
  if (!cycle.empty()) found.push_back(anomaly_of(history, std::move(cycle), false));
  return found;
}

Judgement check_axioms(const History& history, const Level& level,
                       const TransactionBudget& budget) {
  if (level.added != Added::kNothing) return check_transactions(history, level, budget);
  History without_sessions = history;
  without_sessions.forget_sessions();
  return check_transactions(without_sessions, level, budget);
}

}  // namespace

const ElleModel* elle_model_named(std::string_view name) {
  constexpr std::string_view kSuffix = ":elle";
  if (level_named(name) != nullptr) return nullptr;
  if (name.ends_with(kSuffix)) name.remove_suffix(kSuffix.size());
  const ElleModel* const model = std::ranges::find(kElleModels, name, &ElleModel::name);
  return model == std::end(kElleModels) ? nullptr : model;
}

Judgement check_elle_model(const History& history, const ElleModel& model,
                           const TransactionBudget& budget) {
  Judgement result;
  if (model.added == Added::kRealTime && !history.options().timed) {
    result.message = fmt::format(
        "{} requires real-time information, which this history does not have", model.name);
    return result;
  }
  const Facts facts = facts_of(history);
  if (facts.ambiguous) {
    result.message = "a value that was read was written twice, so its writer is ambiguous";
    return result;
  }
  result.anomalies = forbidden_anomalies(history, facts, model);
  if (result.anomalies.empty()) {
    if (model.axioms)
      return check_axioms(history, {model.name, *model.axioms, model.added}, budget);
    result.verdict = Verdict::kPass;
    return result;
  }
  result.verdict = Verdict::kFail;
  result.message = fmt::format("{}: {}", result.anomalies[0].type, result.anomalies[0].message);
  return result;
}

}  // namespace seedbed::txn
