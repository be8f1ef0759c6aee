// How a sweep carries out the systematic search of a runtime. The journal lives in the sweep's own
// process, and a watch in the worker of each run:
//
//   journal.deal() -> a run with these experiments -> watch.records() -> journal.learn()
//
// An experiment travels as the value of the option --experiment, so a run needs no journal.
#pragma once

#include <cstddef>
#include <functional>
#include <span>
#include <string>
#include <vector>

#include "sim/explore/experiment_record.h"
#include "sim/run/result.h"

namespace seedbed::detail {

/// Its answers depend only on the sequence of its calls.
class ExperimentJournal {
 public:
  /// The experiments of one run.
  struct Hand {
    std::vector<std::string> experiments;
    std::vector<ExperimentRecord> records;       // One for each, with only the name of its row.
    std::size_t known_points = 0;                // How many the journal knew at the time.
    std::uint64_t like = 0;                      // The seed that chooses the settings of the run.
    std::vector<std::uint64_t> conditions = {};  // For each, what has chosen those of its try.
  };
  virtual ~ExperimentJournal() = default;

  /// Takes over the results of earlier sweeps, whose programs may have been different.
  virtual void inherit(std::span<const ExperimentRecord> records) = 0;
  /// From now on, no seed gets a random schedule or a row that has been tried.
  virtual void deal_each_row_once() = 0;
  /// If it is false, only `learn` can make it true again.
  virtual bool can_deal() const = 0;
  /// The hand is empty if the seed is to have a random schedule instead.
  virtual Hand deal(std::uint64_t seed) = 0;
  /// Gives a watch's records their names, and drops the points that were known at the deal.
  virtual void complete(const Hand& hand, std::vector<ExperimentRecord>& records) const = 0;
  virtual void learn(const ExperimentRecord& record) = 0;

  /// All rows, each after the one that has led to it.
  virtual std::vector<ExperimentRecord> records() const = 0;
  /// The kinds of rows that the table lacks, each on a line with the key that decides it.
  virtual std::string omissions() const = 0;
  /// See StoredJournal.
  virtual std::string pilot_failure() const = 0;
  /// As in StoredJournal. It completes "no run has".
  virtual std::string doubt() const = 0;
};

/// Observes a run from its beginning. The run must outlive it.
class ExperimentWatch {
 public:
  virtual ~ExperimentWatch() = default;
  /// Returns a record without a name for each of the run's experiments. A run without any
  /// returns named records for the rows that it proposes.
  virtual std::vector<ExperimentRecord> records(const Result& result) const = 0;

  /// If it is set, it gets those records whenever the run goes on after an audit.
  std::function<void(std::vector<ExperimentRecord>)> on_audit;
};

}  // namespace seedbed::detail
