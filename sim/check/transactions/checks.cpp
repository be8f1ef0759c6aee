// The checks of `seedbed check` for transactions: a row for each model.
#include <algorithm>
#include <map>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "sim/check/history/check_rows.h"
#include "sim/check/history/families.h"
#include "sim/check/transactions/asked.h"
#include "sim/check/transactions/elle_models.h"
#include "sim/check/transactions/judge.h"
#include "sim/check/transactions/readers.h"
#include "sim/check/transactions/witness.h"

namespace seedbed {

namespace {

using txn::History;
using txn::Id;
using txn::Judgement;
using txn::Model;

// The first is what is meant where nobody says: Elle's for lists; registers may come without times.
constexpr std::string_view kListLevels[] = {"strict-serializable",
                                            "read-committed",
                                            "read-atomic",
                                            "causal",
                                            "prefix",
                                            "snapshot-isolation",
                                            "serializable",
                                            "serializable(+session order)",
                                            "repeatable-read",
                                            "strong-session-read-committed",
                                            "strong-session-snapshot-isolation",
                                            "strong-session-serializable",
                                            "strong-read-committed",
                                            "strong-snapshot-isolation",
                                            "strong-serializable"};
constexpr std::string_view kRegisterLevels[] = {"serializable",
                                                "read-committed",
                                                "read-atomic",
                                                "causal",
                                                "prefix",
                                                "snapshot-isolation",
                                                "serializable(+session order)",
                                                "repeatable-read",
                                                "strong-session-read-committed",
                                                "strong-session-snapshot-isolation",
                                                "strong-session-serializable",
                                                "strong-read-committed",
                                                "strong-snapshot-isolation",
                                                "strict-serializable",
                                                "strong-serializable"};
constexpr std::string_view kListFormats[] = {"jepsen-edn", "jepsen-json", "jepsen-text", "table"};
constexpr std::string_view kRegisterFormats[] = {"jepsen-edn", "jepsen-json", "plume", "awdit",
                                                 "dbcop",      "jepsen-text", "table"};

History read_transactions(const CheckInput& in, const CheckOptions& options, Model model) {
  if (in.format == "plume") return txn::read_plume(in.text, options.init.value_or("0"));
  if (in.format == "awdit") return txn::read_awdit(in.text);
  if (in.format == "dbcop") return txn::read_dbcop(in.text, options.init.value_or("0"));
  const txn::JepsenOptions jepsen{.model = model,
                                  .initial = options.init.value_or("nil"),
                                  .session_per_line = options.session_per_line,
                                  .partial = false};
  return txn::read_jepsen(in.source(), in.reading, jepsen);
}

/// "G-single-item: rw wr": the kinds of its edges, sorted.
std::string shape_of(const txn::Anomaly& a) {
  std::vector<std::string_view> kinds;
  for (const txn::Step& s : a.found_as.empty() ? a.cycle : a.found_as) {
    kinds.push_back(name_of(s.edge));
  }
  std::sort(kinds.begin(), kinds.end());
  return fmt::format("{}{}{}", a.type, kinds.empty() ? "" : ": ", fmt::join(kinds, " "));
}

void describe_failure(const History& history, const Judgement& found, CheckReport& report) {
  if (found.anomalies.empty()) return;
  const auto with_cycle = std::find_if(found.anomalies.begin(), found.anomalies.end(),
                                       [](const txn::Anomaly& a) { return !a.cycle.empty(); });
  const txn::Anomaly& shown =
      with_cycle == found.anomalies.end() ? found.anomalies.front() : *with_cycle;
  report.shape = shape_of(shown);
  report.picture = picture_of(history, shown);
  report.evidence = evidence_of(history, shown);
  for (const Id t : shown.transactions) {
    if (t >= history.size()) continue;
    report.witness.push_back({fmt::format("{}: {}", name_of(history, t), text_of(history, t, {})),
                              shown.type, history[t].offset});
  }
  for (const txn::Anomaly& a : found.anomalies) {
    const auto same = std::find_if(report.anomalies.begin(), report.anomalies.end(),
                                   [&](const Anomaly& known) { return known.name == a.type; });
    if (same != report.anomalies.end()) {
      ++same->count;
    } else {
      report.anomalies.push_back({a.type, 1, a.message});
    }
  }
}

/// "snapshot-isolation:writes-at-commit": of databases whose transactions do not see what they
/// wrote themselves.
constexpr std::string_view kAtCommit = ":writes-at-commit";

std::string_view without_suffix(std::string_view level) {
  if (level.ends_with(kAtCommit)) level.remove_suffix(kAtCommit.size());
  return level;
}
bool has_suffix(std::string_view level) {
  return level.ends_with(kAtCommit) && txn::level_named(without_suffix(level)) != nullptr;
}
bool is_unlisted_level(std::string_view level) {
  return has_suffix(level) || txn::elle_model_named(level) != nullptr;
}

CheckReport judge(const CheckInput& in, const CheckOptions& options, Model model) {
  History history = read_transactions(in, options, model);
  if (in.reading != nullptr) {
    in.reading->succeeded = 0;
    for (Id t = 0; t < history.size(); ++t) {
      in.reading->succeeded += history[t].outcome == txn::Outcome::kOk ? 1U : 0U;
    }
  }
  const bool at_commit = has_suffix(options.level);
  if (at_commit) history.write_at_commit();
  const txn::TransactionBudget budget{.steps = options.budget.steps,
                                      .bytes = options.budget.bytes,
                                      .expired = options.budget.expired};
  CheckReport report;
  Judgement found;
  if (in.asked != nullptr && options.level_left_out) {
    const txn::Asked asked = txn::asked_of(*in.asked);
    report.level = asked.name;
    found = judge_asked(history, asked, budget);
  } else if (const txn::ElleModel* elle = txn::elle_model_named(options.level)) {
    report.level = options.level;
    found = check_elle_model(history, *elle, budget);
  } else {
    report.level = options.level;
    found = check_transactions(history, *txn::level_named(without_suffix(options.level)), budget);
  }
  report.verdict = found.verdict;
  report.operations = history.operations();
  report.steps = found.steps;
  report.message = found.message;
  report.notes.emplace_back("transactions", fmt::format("{}", history.size()));
  if (found.verdict != Verdict::kFail) return report;
  options.budget.report_failure();
  describe_failure(history, found, report);
  const auto holding = strongest_levels(history, budget);
  if (budget.is_expired()) return report;  // The list is incomplete.
  report.notes.emplace_back("strongest levels that hold",
                            holding.empty()
                                ? "none"
                                : fmt::format("{}{}", fmt::join(holding, ", "),
                                              at_commit ? ", with writes at commit" : ""));
  return report;
}

CheckReport judge_lists(const CheckInput& in, const CheckOptions& options) {
  return judge(in, options, Model::kList);
}
CheckReport judge_registers(const CheckInput& in, const CheckOptions& options) {
  return judge(in, options, Model::kRegister);
}

constexpr HistoryCheck kChecks[] = {
    {"list-append",
     "Transactions over lists: [:append k v] appends a value, and [:r k [..]] reads the whole "
     "list. Read committed and snapshot isolation follow Adya's definitions, without session "
     "order. Any level accepts the suffix `:writes-at-commit`, as in "
     "snapshot-isolation:writes-at-commit, for systems in which transactions do not see their own "
     "writes. Elle's models, such as read-uncommitted and cursor-stability, are levels too; the "
     "suffix `:elle` selects Elle's meaning of a name that both have.",
     "Adya 1999; Kingsbury and Alvaro 2020 (Elle); Cerone and Gotsman 2016", kListLevels,
     kListFormats, judge_lists, is_unlisted_level},
    {"rw-register",
     "Transactions over registers: [:w k v] and [:r k v], where each value is written at most once "
     "per key. Levels up to snapshot isolation include session order. Elle's models and the "
     "suffixes `:elle` and `:writes-at-commit` work as for `list-append`.",
     "Biswas and Enea 2019; Bayless et al. 2015; Huang et al. 2023 (PolySI)", kRegisterLevels,
     kRegisterFormats, judge_registers, is_unlisted_level},
};

}  // namespace

std::span<const HistoryCheck> transaction_checks() { return kChecks; }

void detail::add_transaction_checks(LinkedChecks& linked) { linked.add(transaction_checks()); }

}  // namespace seedbed
