// Groups the attempts of a run by their kind, and finds those that failed in a row.
#pragma once

#include <map>
#include <set>

#include "sim/verdict/findings.h"
#include "sim/verdict/start_up.h"

namespace seedbed::verdict {

/// The attempts of one kind, at one server or at all of them.
struct Series {
  Operations attempts;  // Those after the faults.
  Operations since_first_fault;
  std::set<NodeId> servers;  // Those that have served one at any time.
  StartUp start_up;
  /// Of the attempts between its first success and the first fault: all, and those that may have
  /// failed because of a lost message.
  std::uint64_t tried_at_first = 0, lost_at_first = 0;
  bool is_flaky = false;         // One failed after a success, but before the first fault.
  bool worked_at_first = true;   // None was aborted before the first fault.
  bool failed_at_first = false;  // One failed before the first fault.
  bool failed_last = false;      // The latest one failed, perhaps during the faults.
  bool is_expected = false;  // It has worked, or a fault came first and it has worked elsewhere.
};

/// With `by_server`, all kinds have a series for each server. The faults count as over at `end`.
std::map<std::pair<std::string_view, NodeId>, Series> series_of(const Case& c, bool by_server,
                                                                Time end);
/// Returns the outages: the runs of failures without a disturbance among them.
std::vector<Operations> streaks_in(const Case& c, const Series& series);
/// A proxy tries a failing instance so rarely that a few failures must be enough.
bool is_never_served_again(const Case& c, const Series& series);
Finding final_streak(const Case& c, const Operations& streak, NodeId server);

}  // namespace seedbed::verdict
