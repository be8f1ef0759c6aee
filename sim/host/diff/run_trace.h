// A run in a fresh process, seen from here: its trace line by line, and the state of its nodes.
//
//   RunTrace trace(options, 7);
//   for (std::string line; trace.next(line);) ...
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/host/diff/parting.h"
#include "sim/host/process.h"

namespace seedbed::host {

/// A run has exceeded a limit or could not start, so its trace cannot be compared.
class TraceCutShort : public RunAborted {
 public:
  using RunAborted::RunAborted;
};

class RunTrace {
 public:
  /// It begins some time before the event `around`. A crash is its last line.
  RunTrace(const ScenarioOptions& options, std::uint64_t seed, std::uint64_t around = 0);
  /// Throws TraceCutShort.
  bool next(std::string& line);
  /// The number of lines before its first one.
  std::uint64_t skipped() const { return skipped_; }
  /// Returns what `run --state-after` prints for that event. It may skip lines of the trace.
  std::vector<std::string> states();

 private:
  ChildProcess child_;
  std::uint64_t skipped_ = 0;
  bool has_ended_ = false;
  std::vector<std::string> states_;
};

struct RunName {
  ScenarioOptions options;
  std::uint64_t seed = 0;
  std::vector<std::string> states = {};  // What `run --state-after` has printed, if anything.
};

/// Begins the lines of `run --around` that hold those states.
inline constexpr std::string_view kStateMark = "= ";

/// Compares hashes of the lines of two traces, and then the text around their first difference.
/// It fills in the `states`.
std::optional<Parting> find_parting(RunName& left, RunName& right);

/// What the nodes of the last event in common and of `line`, which comes next, were after that
/// event: a line each. Nothing where that run is another one by then.
std::vector<std::string> states_of(const Parting& parting, const std::string& line,
                                   const RunName& run);

}  // namespace seedbed::host
