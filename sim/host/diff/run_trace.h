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

class RunTrace {
 public:
  RunTrace(const ScenarioOptions& options, std::uint64_t seed);
  bool next(std::string& line) { return child_.read_line(line); }

 private:
  ChildProcess child_;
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
