// What became of the experiments of a search of real programs.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace seedbed {

/// One row of the table of experiments, with the results of one run or of many.
struct ExperimentRecord {
  /// Of several outcomes, the one that comes last in this list counts.
  enum class Outcome : std::uint8_t { kUntried, kNotStruck, kPassed, kUndecided, kFailed };

  std::string trigger = {}, fault = {};  // Together they identify the row. Neither has a tab.
  Outcome outcome = Outcome::kUntried;
  std::uint32_t strikes = 0, misses = 0;
  std::string reason = {};  // Why it did not strike, or the check that did not pass.
  /// The new points that it has led to, in a form that only the runtime reads.
  std::vector<std::string> discoveries = {};

  /// Adds the results of other runs, except for their discoveries. The order does not matter.
  void add(const ExperimentRecord& other);
  bool operator==(const ExperimentRecord&) const = default;
};
/// JSON has the name, and people get the text.
std::string_view name_of(ExperimentRecord::Outcome outcome);
std::string_view text_of(ExperimentRecord::Outcome outcome);

/// By trigger and fault.
using ExperimentRecords = std::map<std::pair<std::string, std::string>, ExperimentRecord>;
/// Returns "31 passed, 1 failed, 2 not injected, 90 untried".
std::string counts_of(const ExperimentRecords& records);

/// Writes one line for each. The parser ignores all other lines.
std::string encode_experiments(std::span<const ExperimentRecord> records);
std::vector<ExperimentRecord> decode_experiments(std::string_view text);

/// A run in which an experiment has failed.
struct FailedRun {
  std::uint64_t seed = 0;
  std::vector<std::string> experiments;  // The values of --experiment. None has a tab.

  bool operator==(const FailedRun&) const = default;
};
/// By the trigger and the fault of that experiment.
using FailedRuns = std::map<std::pair<std::string, std::string>, FailedRun>;
std::string encode_failed_runs(const FailedRuns& runs);
FailedRuns decode_failed_runs(std::string_view text);

/// What a sweep's database holds about the search of one scenario, in addition to its runs.
struct StoredJournal {
  std::string pilot = {};                        // The recording.
  std::vector<ExperimentRecord> inherited = {};  // The results of earlier sweeps.
  std::vector<ExperimentRecord> table = {};      // All rows, with the results of unfinished runs.
  std::string omissions = {};                    // The kinds of rows that it lacks, a line each.
  std::string pilot_failure =
      {};                  // A check that the pilot run has failed, so the sweep cannot pass.
  std::string doubt = {};  // Why a stage was turned off without the scenario's consent, or "".
  /// The fingerprints of the failures of earlier sweeps, and of those that --accept has named.
  std::set<std::uint64_t> known = {}, accepted = {};
  FailedRuns earlier_failures = {};  // The latest one of each row in the earlier sweeps.

  /// Adds the rows of another shard.
  void add(const StoredJournal& other);
  bool operator==(const StoredJournal&) const = default;
};

}  // namespace seedbed
