#include "sim/host/drivers/dealer.h"

#include <algorithm>
#include <utility>

namespace seedbed::host {

Dealer::Dealer(ResultStore& store, Journals journals, std::vector<ResultStore> earlier)
    : store_(store) {
  for (auto& journal : journals) searches_.push_back({std::move(journal)});
  if (std::ranges::none_of(searches_, [](const Search& s) { return s.journal != nullptr; })) return;
  if (!store.done().empty()) earlier.clear();
  for (std::uint32_t i = 0; i < searches_.size(); ++i) {
    if (searches_[i].journal) inherit(i, earlier);
  }
  store.each([&](const RunRow& row) {
    Search& search = searches_[row.job.scenario];
    if (!search.journal) return;
    ++search.dealt;
    count(row.job.scenario, row.details.outcomes);
    for (const ExperimentRecord& record : row.details.outcomes) search.journal->learn(record);
  });
  for (std::uint32_t i = 0; i < searches_.size(); ++i) {
    for (const ExperimentRecord& record : store.header().scenarios[i].journal.table) {
      if (searches_[i].journal && record.strikes + record.misses > 0)
        searches_[i].journal->learn(record);
    }
  }
  finish();
}

void Dealer::inherit(std::uint32_t scenario, std::vector<ResultStore>& earlier) {
  const SweptScenario& ours = store_.header().scenarios[scenario];
  StoredJournal all = {.inherited = ours.journal.inherited};
  std::vector<ExperimentRecord> outcomes;
  for (ResultStore& other : earlier) {
    const std::vector<SweptScenario>& scenarios = other.header().scenarios;
    const auto same = std::ranges::find(scenarios, ours.name, &SweptScenario::name);
    if (same == scenarios.end()) continue;
    all.add(same->journal);
    other.each([&](const RunRow& row) {
      if (row.job.scenario != same - scenarios.begin()) return;
      if (row.fingerprint && is_failure(row.ending)) all.known.insert(*row.fingerprint);
      for (const LaterFailure& later : row.details.later_failures)
        all.known.insert(later.fingerprint);
      for (const ExperimentRecord& record : row.details.outcomes) {
        if (record.outcome != ExperimentRecord::Outcome::kFailed) continue;
        all.earlier_failures[{record.trigger, record.fault}] = {row.job.seed, row.details.dealt};
      }
      outcomes.insert(outcomes.end(), row.details.outcomes.begin(), row.details.outcomes.end());
    });
  }
  // A row that has failed with any seed of the latest sweep counts as failed.
  for (std::size_t i = 0, size = outcomes.size(); i < size; ++i) {
    if (outcomes[i].outcome != ExperimentRecord::Outcome::kFailed) continue;
    outcomes.push_back({outcomes[i].trigger, outcomes[i].fault, outcomes[i].outcome});
  }
  all.inherited.insert(all.inherited.end(), outcomes.begin(), outcomes.end());
  all.inherited.insert(all.inherited.end(), all.table.begin(), all.table.end());
  if (all.inherited.empty()) return;
  searches_[scenario].journal->inherit(all.inherited);
  StoredJournal stored = ours.journal;
  stored.known.merge(all.known);
  stored.earlier_failures.merge(all.earlier_failures);
  stored.inherited = searches_[scenario].journal->records();
  store_.set_journal(scenario, std::move(stored));
}

std::size_t Dealer::window_after(std::size_t dealt) {
  return std::clamp<std::size_t>(dealt / 3, 4, 128);
}

bool Dealer::deal(Job job) {
  Search& search = searches_[job.scenario];
  if (!search.journal) return true;
  while (search.turns.size() >= std::max(least_window_, window_after(search.dealt)) ||
         !search.journal->can_deal()) {
    if (search.turns.empty()) return false;
    const auto& results = search.turns.begin()->second.results;
    if (!results) return false;
    for (const ExperimentRecord& record : *results) search.journal->learn(record);
    search.turns.erase(search.turns.begin());
  }
  ++search.dealt;
  search.turns[job.seed] = {search.journal->deal(job.seed)};
  return true;
}

bool Dealer::is_exhausted(std::uint32_t scenario) const {
  const Search& search = searches_[scenario];
  return search.journal && search.turns.empty() && !search.journal->can_deal();
}

bool Dealer::is_exhausted() const {
  for (std::uint32_t i = 0; i < searches_.size(); ++i) {
    if (!is_exhausted(i)) return false;
  }
  return true;
}

std::vector<std::string> Dealer::experiments_of(Job job) const {
  const Search& search = searches_[job.scenario];
  return search.journal ? search.turns.at(job.seed).hand.experiments : std::vector<std::string>{};
}

void Dealer::collect(RunRow& row) {
  Search& search = searches_[row.job.scenario];
  if (!search.journal) return row.details.outcomes.clear();
  Turn& turn = search.turns.at(row.job.seed);
  std::vector<ExperimentRecord>& outcomes = row.details.outcomes;
  if (row.details.dealt.empty()) row.details.dealt = turn.hand.experiments;
  // A run that has taken its process with it leaves no word of its experiments.
  outcomes.resize(
      std::max(outcomes.size(), turn.hand.records.size()),
      {.outcome = ExperimentRecord::Outcome::kUndecided, .strikes = 1, .reason = row.check});
  search.journal->complete(turn.hand, outcomes);
  turn.results = outcomes;
  count(row.job.scenario, outcomes);
  count(row.job.scenario, table_of(row.job.scenario));
}

/// The store has no row for such a run, so its table holds these results.
void Dealer::collect_unfinished(Job job, std::vector<ExperimentRecord> outcomes) {
  Search& search = searches_[job.scenario];
  if (!search.journal || outcomes.empty()) return;
  Turn& turn = search.turns.at(job.seed);
  search.journal->complete(turn.hand, outcomes);
  StoredJournal stored = store_.header().scenarios[job.scenario].journal;
  stored.add({.table = table_of(job.scenario)});
  for (const ExperimentRecord& outcome : outcomes) {
    for (ExperimentRecord& row : stored.table) {
      if (row.trigger != outcome.trigger || row.fault != outcome.fault) continue;
      row.add(outcome);
      std::ranges::copy(outcome.discoveries, std::back_inserter(row.discoveries));
    }
  }
  store_.set_journal(job.scenario, std::move(stored));
  turn.results = std::move(outcomes);
}

void Dealer::count(std::uint32_t scenario, std::span<const ExperimentRecord> records) {
  for (const ExperimentRecord& record : records)
    outcomes_[{std::to_string(scenario) + ' ' + record.trigger, record.fault}].add(record);
}

std::vector<ExperimentRecord> Dealer::table_of(std::uint32_t scenario) {
  std::vector<ExperimentRecord> table = searches_[scenario].journal->records();
  for (ExperimentRecord& record : table) record = {record.trigger, record.fault};
  return table;
}

void Dealer::finish() {
  for (std::uint32_t i = 0; i < searches_.size(); ++i) {
    Search& search = searches_[i];
    if (!search.journal) continue;
    for (const auto& [seed, turn] : std::exchange(search.turns, {})) {
      for (const ExperimentRecord& record : turn.results.value_or(turn.hand.records))
        search.journal->learn(record);
    }
    StoredJournal stored = store_.header().scenarios[i].journal;
    stored.add({.table = table_of(i)});
    count(i, stored.table);
    stored.omissions = search.journal->omissions();
    stored.pilot_failure = search.journal->pilot_failure();
    stored.doubt = search.journal->doubt();
    store_.set_journal(i, std::move(stored));
  }
  store_.commit();
}

}  // namespace seedbed::host
