// What a sweep found so far: counts by scenario, and its failures grouped by fingerprint, so that
// forty seeds that fail in three ways are three rows. The same whatever the order of the rows.
//
//   SweepSummary summary(scenarios);
//   summary.add(row);
//   for (const FailureGroup* g : summary.groups()) ... g->first().job.seed, g->cheapest ...
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "sim/explore/coverage.h"
#include "sim/explore/run_row.h"

namespace seedbed {

/// A file that a scenario names: a program, a plugin, samples, a matrix or a graph.
struct NamedFile {
  std::string path;        // on the machine that ran the sweep
  std::uint64_t hash = 0;  // of its content
  bool operator==(const NamedFile&) const = default;
};

/// One of the scenarios of a sweep, with the options that change it.
struct SweptScenario {
  std::string name;  // its own; or its file's, where several have that name
  std::string file;
  std::string settings;  // --set: PATH=VALUE, a line each
  std::string mutant;
  std::string expect_violates;  // "": expect: pass
  std::uint64_t hash = 0;       // of its text and of what changes it
  /// No value where they were not recorded, as in some migrated databases.
  std::optional<std::vector<NamedFile>> files = {};
  std::string pilot = {};  // The id of its pilot run, if any.
  StoredJournal journal = {};
  /// Whether the run has failed, but only in ways that the user has accepted.
  bool accepts(const RunRow& row) const;
  /// Whether the user has accepted this failure of the run, or one that explains it.
  bool accepts(const RunRow& row, std::uint64_t fingerprint) const;
  bool operator==(const SweptScenario&) const = default;
};

/// A run that had taken far longer than the others when its sweep ended. It may never end.
struct Straggler {
  Job job;
  std::uint64_t wall_us = 0;   // how long it had run
  std::uint64_t usual_us = 0;  // the mean of its scenario's finished runs; 0 if there are none
  std::vector<std::string> dealt = {};  // As in RunDetails.
  bool operator==(const Straggler&) const = default;
};

struct FailureGroup {
  struct Part {
    std::uint64_t count = 0;
    RunRow first;  // the lowest seed
    bool is_later = true;  // In each of its runs, another check failed first.
  };
  std::map<std::uint32_t, Part> parts;  // by scenario
  RunRow cheapest;                      // the fewest events, where any was counted
  std::uint64_t count = 0;
  std::uint64_t unexpected = 0;
  bool is_later = true;  // As in Part.
  bool is_known = true;  // An earlier sweep of each of its scenarios has had it.
  bool is_accepted = false;
  /// If other groups have its fingerprint, these lines of its output set it apart.
  std::vector<std::string> lines;
  /// The first run in which each of a few experiments has failed, by its trigger and fault. One
  /// symptom can have several causes.
  std::map<std::string, RunRow> experiments;

  const RunRow& first() const { return parts.begin()->second.first; }
};

/// How one scenario fared.
struct Tally {
  std::uint64_t runs = 0, pass = 0, fail = 0, unknown = 0;
  std::uint64_t crash = 0, timeout = 0, memory = 0;  // all of them are among `fail`
  std::uint64_t expected = 0;                        // violations of what it should violate
  std::uint64_t partly = 0;                          // of those: another listed one is missing
  std::uint64_t tiny_worlds = 0;                     // They are not among `runs`.
  Tally& operator+=(const Tally& other);
};

class SweepSummary {
 public:
  explicit SweepSummary(std::vector<SweptScenario> scenarios);

  void add(const RunRow& row);
  void add_experiments(std::uint32_t scenario, std::span<const ExperimentRecord> records);
  /// Its scenario cannot pass any more.
  void add_straggler(const Straggler& straggler) { stragglers_.push_back(straggler); }
  /// Some of its runs are missing: whatever passed so far is undecided.
  void leave_open() { open_ = true; }

  const std::vector<SweptScenario>& scenarios() const { return scenarios_; }
  const std::vector<Tally>& tallies() const { return tallies_; }
  Tally total() const;
  const std::vector<Straggler>& stragglers() const { return stragglers_; }
  /// In how many runs each check was evaluated: of one scenario, and of all.
  std::vector<CheckCoverage> checks(std::uint32_t scenario) const;
  std::vector<CheckCoverage> checks() const;
  /// One entry for each real server of the scenario.
  const std::vector<ServerTally>& servers(std::uint32_t scenario) const {
    return details_[scenario].servers;
  }
  /// The sorted gaps that any run has touched: of one scenario, and of all.
  std::vector<external::Gap> gaps(std::uint32_t scenario) const;
  std::vector<external::Gap> gaps() const;
  /// The assertions that some run must satisfy, and whether one has.
  const std::map<std::string, bool>& goals(std::uint32_t scenario) const {
    return details_[scenario].goals;
  }
  /// The duties of the scenario. Each has a reason why no run has met it, or "".
  const std::map<std::string, std::string>& duties(std::uint32_t scenario) const {
    return details_[scenario].duties;
  }
  const ExperimentRecords& outcomes(std::uint32_t scenario) const {
    return details_[scenario].outcomes;
  }
  /// For each shape of RunDetails::warnings, the run with the lowest seed that has it.
  const std::map<std::string, RunRow>& warnings(std::uint32_t scenario) const {
    return details_[scenario].warnings;
  }
  /// The scenario's undecided run with the lowest seed, or null.
  const RunRow* first_undecided(std::uint32_t scenario) const;
  /// A violation of exactly what the scenario should violate, or an accepted one.
  bool is_expected(const RunRow& row) const;
  /// Those that should not be first, the new ones before the known ones, then by how many.
  std::vector<const FailureGroup*> groups() const;

  /// Every seed ended as expected; for `expect: { violates: X }`, at least one violates X, and none
  /// something else first.
  Verdict verdict(std::uint32_t scenario) const;
  Verdict verdict() const;

 private:
  struct Undecided {
    std::uint64_t count = 0;
    RunRow first;
  };
  struct Details {
    std::vector<ServerTally> servers;
    std::set<external::Gap> gaps;
    std::set<std::uint64_t> applied_entries;
    std::map<std::string, bool> goals;
    std::map<std::string, std::string> duties;
    ExperimentRecords outcomes;
    std::map<std::string, RunRow> warnings;
    /// By their idle entries. Runs that are undecided for another reason have none.
    std::map<std::set<std::uint64_t>, Undecided> undecided;
  };
  void add_details(const RunRow& row);
  void add_to_group(const RunRow& row, bool is_later);

  std::vector<SweptScenario> scenarios_;
  std::vector<Tally> tallies_;
  std::vector<SweepCoverage> coverage_;  // by scenario
  std::vector<Details> details_;         // by scenario
  std::vector<Straggler> stragglers_;
  /// By fingerprint, and by a hash of RunDetails::lines.
  std::map<std::uint64_t, std::map<std::uint64_t, FailureGroup>> variants_;
  std::set<std::string> usual_lines_;                        // Those of the runs that have passed.
  mutable std::optional<std::vector<FailureGroup>> groups_;  // A new row resets them.
  bool open_ = false;
};

}  // namespace seedbed
