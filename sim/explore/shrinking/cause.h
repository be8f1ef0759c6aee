// What a smaller scenario must have in common with the failure that is being shrunk. An equal
// fingerprint is not enough: a correct system also fails a liveness check if it gets no time.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "sim/explore/shrinking/reproduction.h"
#include "sim/run/result.h"
#include "sim/scenario/settings.h"

namespace seedbed::shrinking {

struct Candidate {
  Reproduction source;
  std::shared_ptr<const Scenario> scenario;  // What it means, or null if it is invalid.
};

/// Runs a scenario to its end.
using Runner = std::function<Result(std::shared_ptr<const Scenario>)>;
Result run_here(std::shared_ptr<const Scenario> scenario);

/// A change that removes the bug.
struct Fix {
  std::vector<Setting> settings = {};
  /// If it is set, it runs the scenario in place of this process, for example with another plugin.
  std::function<bool(const Reproduction&, std::uint64_t seed)> passes_elsewhere = {};

  explicit operator bool() const { return !settings.empty() || passes_elsewhere; }
};

class Cause {
 public:
  /// `violation` is the first of the run of `start`; a crash has none.
  Cause(const Reproduction& start, std::uint64_t fingerprint, std::optional<Violation> violation,
        Fix fix = {});

  /// Finds the seeds with which `start` passes once it is fixed, and requires those of every
  /// candidate. Returns false if the user's fix does not help with the seed that fails.
  bool learn_fixes(const Runner& run);

  /// Whether the candidate leaves the system the time that the original did. It takes no run.
  bool leaves_time(const Scenario& candidate) const;
  /// Whether its document is valid, fails in the same way, and passes with each fix.
  bool is_shown_by(const Candidate& candidate, const Runner& run) const;
  bool is_failure_of(const Result& result) const;

 private:
  /// Whether the failure came under the scenario's own load, and now comes only after it. The
  /// operations of the final audit then show it, and shrinking cannot remove any of those.
  bool has_moved_into_audit(const Scenario& candidate, const Result& result) const;
  bool passes_with_fix(const Reproduction& source, std::uint64_t seed, const Runner& run) const;

  Reproduction start_;
  std::shared_ptr<const Scenario> original_;
  std::uint64_t fingerprint_;
  std::optional<Violation> violation_;
  Fix fix_;
  std::ptrdiff_t most_untested_ = PTRDIFF_MAX;  // The promises that a candidate may leave untested.
  /// The fixed system must pass with these. A zero stands for the candidate's own seed.
  std::vector<std::uint64_t> seeds_with_fix_, seeds_without_mutant_;
};

/// Returns what a reader makes of the document of `source`, or null if that is invalid.
std::shared_ptr<Scenario> as_written(const Reproduction& source,
                                     std::span<const Setting> settings = {});

}  // namespace seedbed::shrinking
