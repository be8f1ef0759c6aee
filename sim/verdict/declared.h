// What a scenario declares, and some run must therefore show.
#pragma once

#include <string>
#include <string_view>

namespace seedbed::verdict {

/// Something that the user has declared, such as a test command. A sweep is unknown until one of
/// its runs has met it.
struct DeclaredDuty {
  std::string what;            // It completes "no run has ...": "completed the action backup".
  std::string why_unmet = {};  // It is empty if this run has met the duty.
  /// The check that is unknown in this run for this reason alone, or "". A sweep passes such a run
  /// once another has met the duty.
  std::string check = {};
};

/// A key of the scenario that promises something.
struct DeclaredPromise {
  std::string key;
  std::string_view check;  // It has tested the promise if it was evaluated and the promise was due.
  std::string remedy;      // It completes "to test it, ...".
  bool is_due = true;      // A promise about a kind of fault is due only after such a fault.
  bool needs_search = false;  // Only a swarm has to test it, and it has if it is due.
};

}  // namespace seedbed::verdict
