// Connects the journals of a sweep (sim/explore/experiment_journal.h) with its workers.
//
// Runs end in any order, but a journal learns their results in the order of their seeds, and only
// after a fixed number of later hands. So what a seed is dealt does not depend on --jobs or on
// timing. That number also limits how many runs of a scenario are active, so it grows from 4 to
// 128 as the search gets older and a single result matters less. `widen_window` overrides it.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "sim/explore/experiment_journal.h"
#include "sim/explore/results/result_store.h"

namespace seedbed::host {

class Dealer {
 public:
  using Journals = std::vector<std::unique_ptr<detail::ExperimentJournal>>;

  /// There is a journal, or null, for each scenario. They go on from the store's runs. If it has
  /// none, they inherit the results of the `earlier` sweeps.
  Dealer(ResultStore& store, Journals journals, std::vector<ResultStore> earlier);

  /// The most hands whose results a journal may lack once it has dealt this many.
  static std::size_t window_after(std::size_t dealt);
  /// Lets at least this many runs be active from the start.
  void widen_window(std::size_t runs) { least_window_ = runs; }

  /// Returns false if the job must wait for the result of an earlier one, or if its scenario is
  /// exhausted.
  bool deal(Job job);
  /// Whether the scenario has no row left to deal, and no run that could add one.
  bool is_exhausted(std::uint32_t scenario) const;
  bool is_exhausted() const;
  /// The experiments of a job that has been dealt and has no result yet.
  std::vector<std::string> experiments_of(Job job) const;
  /// Takes a worker's result, and completes it for the store.
  void collect(RunRow& row);
  /// Keeps the experiments that a run has completed before the sweep stopped it.
  void collect_unfinished(Job job, std::vector<ExperimentRecord> outcomes);
  /// Learns from all results so far, and stores the tables.
  void finish();
  /// Counts the experiments of all scenarios by their outcomes, or returns "" if there are none.
  std::string counts() const { return outcomes_.empty() ? "" : counts_of(outcomes_); }

 private:
  struct Turn {
    detail::ExperimentJournal::Hand hand;
    std::optional<std::vector<ExperimentRecord>> results = {};
  };
  struct Search {
    std::unique_ptr<detail::ExperimentJournal> journal;
    std::map<std::uint64_t, Turn> turns = {};  // By seed, those that it has not learned from.
    std::size_t dealt = 0;
  };
  void inherit(std::uint32_t scenario, std::vector<ResultStore>& earlier);
  void count(std::uint32_t scenario, std::span<const ExperimentRecord> records);
  std::vector<ExperimentRecord> table_of(std::uint32_t scenario);

  ExperimentRecords outcomes_;
  std::size_t least_window_ = 0;
  ResultStore& store_;
  std::vector<Search> searches_;
};

}  // namespace seedbed::host
