// Shared by `sweep` and `bench`: executes runs in workers and stores them in a database, so that
// the work can be stopped, resumed and sharded.
//
//   ResultStore store = open_store(options, header, listener);
//   complete(store, workers, options, listener, [&](const RunRow& row) { summary.add(row); });
#pragma once

#include "sim/explore/results/result_store.h"
#include "sim/host/drivers/dealer.h"
#include "sim/host/drivers/workers.h"
#include "sim/host/option_values.h"
#include "sim/host/scenario_source.h"

namespace seedbed::host {

/// The values are spelled as in the options of `seedbed sweep`.
struct SweepOptions {
  std::vector<std::string> files;
  ScenarioOptions scenario;  // Applies to each of the files.
  std::string seeds;         // If empty, 1..100; unbounded with a budget or `until_failure`.
  unsigned jobs = 0;         // Worker processes; 0 means one per CPU.
  std::string budget;        // A duration.
  std::string shard;         // "2/8" or "auto"; if empty, the environment decides.
  std::uint64_t shards = 0;  // The number of shards, if the environment gives only the index.
  std::string out;           // The database file.
  bool resume = false;
  bool until_failure = false;
  bool swarm = false;
  /// Identifies the program's sources. If it is 0, the executable is hashed instead.
  std::uint64_t sources = 0;
  /// With `swarm`: a scenario whose real servers cannot start is skipped, with a note.
  bool skips_unavailable = false;
  std::vector<std::string> journals = {};  // The databases of earlier sweeps to go on from.
  bool until_tried = false;                // Tries each experiment once, and then ends.
  std::vector<std::string> accepted = {};  // The fingerprints of failures that do not count.
};

SeedRange seeds_of(const SweepOptions& options);

/// Creates a store or, with --resume, opens the existing one, which must be for the same runs.
ResultStore open_store(const SweepOptions& options, SweepHeader wanted, Listener& listener);

struct Completed {
  std::uint64_t total = 0;  // Runs requested in total.
  std::uint64_t here = 0;   // Runs executed by this invocation.
  double wall_s = 0;
};

/// Executes the runs missing from the store until the options or an interrupt stop it. Calls
/// `found` for every row, including existing ones, and records stragglers in the store.
Completed complete(ResultStore& store, Workers& workers, const SweepOptions& options,
                   Listener& listener, const Workers::Found& found, Dealer* dealer = nullptr);

}  // namespace seedbed::host
