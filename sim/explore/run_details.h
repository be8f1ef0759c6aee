// What a sweep must know about a run besides its verdict. It travels from a worker to the database
// as a record with one line per fact.
//
//   RunDetails details = details_of(result);
//   details == parse_details(record_of(details));
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "sim/explore/experiment_record.h"
#include "sim/run/result.h"
#include "sim/verdict/declared.h"

namespace seedbed {

struct Scenario;

/// The counts of one real server, over one run or many.
struct ServerTally {
  std::string name;
  std::uint64_t runs = 0;
  std::uint64_t runs_down = 0;  // The runs at whose end it was neither running nor removed.
  std::uint64_t exits = 0, fatal_signals = 0;
  std::uint64_t requests = 0, served = 0;

  ServerTally& operator+=(const ServerTally& other);
  bool operator==(const ServerTally&) const = default;
};

/// A failed check other than the one that a run's row names.
struct LaterFailure {
  std::uint64_t fingerprint = 0;
  std::string check, message;

  bool operator==(const LaterFailure&) const = default;
};

struct RunDetails {
  bool has_other_violations = false;  // Its violations are not exactly the expected ones.
  bool is_message_storm = false;
  bool lacks_a_draw = false;  // The scenario rejected a setting that the swarm drew.
  /// The scenario's `chaos` entries that took effect and the duties that were met, as hashes.
  std::set<std::uint64_t> applied_entries;
  /// The others, if the run is undecided for that reason alone; otherwise none.
  std::set<std::uint64_t> idle_entries;
  std::vector<ServerTally> servers;
  std::vector<external::Gap> gaps;
  std::map<std::string, bool> goals;          // As in Result.
  std::map<std::string, std::string> duties;  // `what` and `why_unmet` of each DeclaredDuty.
  std::vector<LaterFailure> later_failures;
  std::vector<std::string> dealt;  // The values of --experiment that repeat the run.
  /// Those of all experiments of its seed, even if a failing one was then repeated alone.
  std::vector<ExperimentRecord> outcomes;
  std::map<std::string, std::string> warnings;  // As in Result.
  std::uint64_t tiny_worlds = 0;                // The number of those that followed the run.
  /// If one of them has failed, this is its seed, and the rest of the row describes its run.
  std::optional<std::uint64_t> tiny_seed;
  std::string after;  // The value of --after that repeats a failure which needs earlier runs.
  bool is_overload = false;  // A failure ends at a lower load.
  /// For each fingerprint that includes a cause, the one of its symptom alone. The cause is what
  /// follows the first line of a violation's shape, or else `faults`.
  std::map<std::uint64_t, std::uint64_t> symptoms;
  std::set<std::string> faults;    // What a search has done to the system; see failure_identity.h.
  std::vector<std::string> lines;  // The distinct ones that a test has printed, without numbers.
  Duration longest_hold;           // That of a test's threads.

  bool operator==(const RunDetails&) const = default;
};

/// Leaves out what a result knows too little about.
RunDetails details_of(const Result& result);
/// Adds that, so that a sweep can pass a run whose idle faults and unmet duties other seeds cover.
/// promise_duties.h describes `searched`.
void add_chaos_entries(RunDetails& details, const Run& run, const Result& result,
                       bool is_swarm = false, const Scenario* searched = nullptr);
/// Adds the failed checks that the scenario does not expect, other than the first.
void add_later_failures(RunDetails& details, const Scenario& scenario, const Result& result);

/// The record is empty for default details. Unknown lines are ignored.
std::string record_of(const RunDetails& details);
RunDetails parse_details(std::string_view record);

}  // namespace seedbed
