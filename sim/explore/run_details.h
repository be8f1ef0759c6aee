// What a sweep must know about a run besides its verdict. It travels from a worker to the database
// as a record with one line per fact.
//
//   RunDetails details = details_of(result);
//   details == parse_details(record_of(details));
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "sim/run/result.h"

namespace seedbed {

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

struct RunDetails {
  bool has_other_violations = false;  // Its violations are not exactly the expected ones.
  bool is_message_storm = false;
  bool lacks_a_draw = false;  // The scenario rejected a setting that the swarm drew.
  /// The scenario's `chaos` entries that took effect, each as the hash of its text.
  std::set<std::uint64_t> applied_entries;
  /// The entries that did not, if the run is undecided for that reason alone; otherwise none.
  std::set<std::uint64_t> idle_entries;
  std::vector<ServerTally> servers;
  std::vector<external::Gap> gaps;
  std::map<std::string, bool> goals;  // As in Result.

  bool operator==(const RunDetails&) const = default;
};

/// Leaves out the entries of `chaos`, of which a result knows too little.
RunDetails details_of(const Result& result);
/// Adds them, so that a sweep can pass a run whose idle entries other seeds applied.
void add_chaos_entries(RunDetails& details, const Run& run, const Result& result);

/// The record is empty for default details. Unknown lines are ignored.
std::string record_of(const RunDetails& details);
RunDetails parse_details(std::string_view record);

}  // namespace seedbed
