// The results of a sweep in an SQLite database, one row a run; README.md has the schema. One
// process writes, any may read meanwhile (write-ahead log). What is committed stays whatever
// happens to the process, and a run is there once.
//
//   ResultStore store = ResultStore::create("results.db", header);   // "": in memory
//   store.add(row);
//   store.commit();
//   auto again = ResultStore::open("results.db");                    // after a kill -9
//   SweepPlan rest(header.seeds, header.shard, 1, again->done());
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "sim/explore/results/exercised.h"
#include "sim/explore/results/sqlite.h"
#include "sim/explore/results/sweep_summary.h"

namespace seedbed {

/// What a sweep is: equal ones may share a database.
struct SweepHeader {
  std::string version;        // of Seedbed
  std::uint64_t program = 0;  // a hash of the program and its plugins
  bool swarm = false;
  SeedRange seeds;
  Shard shard;
  std::vector<SweptScenario> scenarios;
  bool compares = false;  // `bench`: each run has figures
  std::vector<std::string> plugins = {};  // as --plugin named them, for the commands that it prints
  std::optional<std::uint64_t> like = {};  // Every run has the swarm's settings for this seed.
};

/// The first thing that tells two sweeps apart, whatever their seeds, shards and builds; "" if
/// none.
std::string difference(const SweepHeader& a, const SweepHeader& b);

class ResultStore {
 public:
  /// Throws where `path` has something in it already.
  static ResultStore create(const std::string& path, const SweepHeader& header);
  /// Nothing where there is no file, or nothing in it yet. Throws where it holds something else.
  /// A file of an earlier format is migrated in memory, so no change reaches it.
  static std::optional<ResultStore> open(const std::string& path);

  const SweepHeader& header() const { return header_; }
  /// The sweep goes on to more seeds.
  void grow(SeedRange seeds);

  /// False where the run is there already. The row that `supersedes` the other one then stays.
  /// Lasts from the next commit on.
  bool add(const RunRow& row);
  /// Corrects a run that is there already. Lasts from the next commit on.
  void replace(const RunRow& row);
  /// Lasts from the next commit on, and until the run is added.
  void add_straggler(const Straggler& straggler);
  /// Lasts from the next commit on. `add` calls it with the record of its run.
  void add_exercised(std::string_view record);
  /// Lasts from the next commit on.
  void set_journal(std::uint32_t scenario, StoredJournal journal);
  void commit();
  /// Moves what is committed from the log into the file itself, so far as no reader needs it there.
  void checkpoint();

  /// Sorted.
  std::vector<Job> done();
  std::optional<RunRow> find(Job job);
  /// By seed.
  void each(const std::function<void(const RunRow&)>& visit);
  /// By seed.
  std::vector<Straggler> stragglers();
  SweepSummary summary();
  const Exercised& exercised() const { return exercised_; }

 private:
  explicit ResultStore(Database db) : db_(std::move(db)) {}
  void write_header(const SweepHeader& header);
  void read_header();
  void read_files();
  void write_journal(const SweptScenario& scenario);
  void read_journal(SweptScenario& scenario);
  void set_value(const std::string& key, const std::string& value);
  void begin_writing();
  void add_details(const RunRow& row);
  std::int64_t coverage_id(const std::string& coverage);
  std::string value_of(std::string_view key);
  std::uint32_t scenario_named(const std::string& name) const;
  RunRow row_at(const Statement& row) const;
  std::string select_runs() const;

  Database db_;
  SweepHeader header_;
  Exercised exercised_;
  std::unique_ptr<Statement> insert_, insert_details_;
  std::map<std::string, std::int64_t> coverage_ids_;  // A cache, because most runs share a few.
};

/// Joins the databases of shards, or of any parts of one sweep, in a new one. A run that is in
/// several must have the same digest in all. `out` must not exist. It appears only once it is
/// complete. Throws StoreError.
ResultStore merge_results(const std::string& out, const std::vector<std::string>& inputs);

}  // namespace seedbed
