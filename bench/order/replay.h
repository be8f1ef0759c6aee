// A sweep in which the real journal schedules the experiments, and a record supplies their results.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <unordered_map>
#include <vector>

#include "bench/order/bug_record.h"
#include "sim/programs/servers/search/journal.h"

namespace seedbed::bench {

class Replay {
 public:
  /// The record must outlive the replay.
  explicit Replay(const BugRecord& bug);

  /// Whether any recorded run has exposed the bug.
  bool can_find() const;
  /// Returns the CPU time after which `sweep --swarm --jobs 1` reports the bug, within the limit.
  /// It uses up the journal, as does `table`.
  std::optional<std::int64_t> time_to_find(std::uint64_t first_seed, std::int64_t limit_ms) &&;
  /// Lists the table, with the results of the experiments that were sampled.
  std::string table() &&;

 private:
  struct Try {
    const ExperimentRecord* result;
    std::int64_t cpu_ms;
    bool exposes;
  };
  using Tries = std::vector<Try>;           // Those of one experiment.
  using Peers = std::vector<const Tries*>;  // None of them is empty.
  struct Experiment {
    Tries own;
    const Peers* peers = nullptr;
  };
  struct Boot {
    std::vector<ExperimentRecord> results;
    std::int64_t cpu_ms = 0;
    bool exposes = false;
  };

  std::vector<std::string> groups_of(const ExperimentRecord& experiment) const;
  const Experiment& with_peers(const ExperimentRecord& experiment);
  const Try& draw_try(const ExperimentRecord& experiment, std::uint64_t sweep, Rng& rng);
  Boot draw_boot(const std::vector<ExperimentRecord>& experiments, std::uint64_t sweep, Rng& rng);

  const BugRecord& bug_;
  std::unique_ptr<detail::ExperimentJournal> journal_;
  std::set<std::string> first_table_;
  std::unordered_map<std::string, Experiment> experiments_;
  std::map<std::string, Peers> groups_;
  std::vector<const RecordedBoot*> schedules_, boots_;
};

}  // namespace seedbed::bench
