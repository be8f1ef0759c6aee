// Evaluates the checks that a run does not evaluate after each event, and records which checks have
// examined something in any state of the search.
//
//   Checks checks(scenario);
//   if (checks.history_fails(run)) ...
//   checks.report(result);
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "sim/explore/exhaust/exhaust.h"
#include "sim/run/run.h"
#include "sim/workload/workload.h"

namespace seedbed::exhaustive {

/// Whether the search evaluates the property: an `always` or a `sometimes` without `time`.
bool is_timeless(const temporal::Property& property);

class Checks {
 public:
  /// `scenario` is the user's, which must outlive this.
  explicit Checks(const Scenario& scenario);
  /// The names of the checks that the search evaluates.
  std::vector<std::string> evaluated() const;

  /// Notes what the invariants have examined in this run.
  void note_coverage(const Run& run);
  /// Notes that a `sometimes` holds in some schedule.
  void note_goal(std::string_view name);
  /// Judges the history so far. Operations in flight have an unknown outcome.
  bool history_fails(const Run& run);
  /// Ends a run that is at rest, which evaluates the invariants of the end.
  bool fails_at_rest(Run& run);

  /// Fills in `checked` and `not_checked`, and lowers the verdict if a check is undecided.
  void report(ExhaustResult& result) const;

 private:
  struct Entry {
    std::string name;
    std::string kind;    // As in CheckResult.
    std::string reason;  // Why it has no verdict yet, or "".
    const InvariantInfo* invariant = nullptr;
    const WorkloadCheck* of_history = nullptr;
    bool is_final = false;  // No further state can remove the reason.
    bool is_undecided = false;
    bool finds_lost_writes = false;

    bool judges_history() const { return of_history != nullptr || finds_lost_writes; }
  };

  void add_invariants();
  void add_history_checks();
  void note_coverage(const Run& run, Entry& entry);

  const Scenario& scenario_;
  std::vector<Entry> entries_;
};

}  // namespace seedbed::exhaustive
