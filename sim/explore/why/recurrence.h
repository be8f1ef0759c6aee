// Whether a run whose future is another one fails in the same check. It is asked only until a
// little after the time of the original failure: "later, for another reason" is no answer to
// whether that one was bound to come.
//
//   Recurrence recurs(scenario, violation);
//   if (!recurs.in(past.before(17))) ...
#pragma once

#include <cstdint>
#include <memory>

#include "sim/run/run.h"

namespace seedbed {

class Recurrence {
 public:
  Recurrence(const std::shared_ptr<const Scenario>& scenario, const Violation& violation);

  /// Lets `run` go on. What that cost is added to `spent`: its events, and as many as take the time
  /// of copying it, of its large messages, and of judging its history.
  bool in(Run run);
  /// Events that it took to come by a copy.
  void charge(std::uint64_t events) { spent_ += events; }
  std::uint64_t spent() const { return spent_; }
  /// The failure is seen only by who looks at the whole history, at the end of the run.
  bool judged() const { return judged_; }
  /// ... of which the part up to the violation's time is enough.
  bool judged_early() const { return judged_ && until_ != Time::never(); }

 private:
  /// Lets it run to there.
  bool fails_at_its_end(Run& run) const;

  std::string check_;
  Time until_;
  bool judged_ = false;  // by the history or the whole run, at its end
  std::uint64_t spent_ = 0;
};

}  // namespace seedbed
