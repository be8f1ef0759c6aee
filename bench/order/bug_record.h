// What real runs have shown about one known bug. Its file has one JSON object on each line: the
// case, which order.py writes, then the pilot run, and then each boot.
#pragma once

#include <cstdint>
#include <filesystem>
#include <regex>
#include <set>
#include <string>
#include <vector>

#include "sim/explore/experiment_record.h"
#include "sim/host/scenario_source.h"

namespace seedbed::bench {

struct RecordedBoot {
  std::uint64_t seed = 0;
  bool is_schedule = false;  // It had a random schedule instead of experiments.
  /// The time of the boot and then of each experiment. A random schedule has only its total.
  std::vector<std::int64_t> cpu_ms;
  std::set<std::string> failed_checks;
  std::vector<ExperimentRecord> experiments;
};

struct BugRecord {
  /// Throws if the file is missing or malformed.
  explicit BugRecord(std::filesystem::path path);

  /// These append to the file, and leave this object as it is.
  void append_pilot(const host::PilotOutcome& outcome, std::int64_t cpu_ms) const;
  void append(const RecordedBoot& boot) const;

  /// Whether the experiment may have to do with the bug. Such experiments are sampled more densely.
  bool is_relevant(const ExperimentRecord& experiment) const;
  bool is_exposed_by(const RecordedBoot& boot) const;

  std::filesystem::path file;
  host::ScenarioOptions scenario;
  std::set<std::string> checks;  // A failure of any other check is not this bug.
  std::regex relevant;

  std::string pilot, pilot_id;  // They are empty until the pilot run has been recorded.
  std::int64_t pilot_cpu_ms = 0;
  std::vector<RecordedBoot> boots;
};

/// Returns "TRIGGER | FAULT".
std::string name_of(const ExperimentRecord& experiment);

}  // namespace seedbed::bench
