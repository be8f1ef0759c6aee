// Ends a run soon after its faults, if the service works again. Only a service that is stuck or
// unstable gets the whole recovery phase, which would otherwise be most of a short run.
#pragma once

#include <cstdint>
#include <optional>

#include "sim/run/adversary/cues.h"
#include "sim/run/run.h"

namespace seedbed::adversary {

/// Whether the scenario's checks allow it. They do not if they need a settling phase, or judge a
/// period of time.
bool may_end_early(const Scenario& scenario);

class Ending {
 public:
  Ending(Time faults_end, Duration round);

  /// Returns the next request, if this event has acknowledged an operation. The requests read every
  /// key, and then write and read in turn.
  std::optional<ExtraOperation> next_request(const Run& run, const EventCues& event);
  /// Whether it is time to try Phases::end_if_recovered.
  bool is_due(Time now, const EventCues& event);

 private:
  Time faults_end_;
  Duration round_;
  Time next_attempt_;
  Time stable_at_;
  std::uint32_t acknowledged_ = 0;
};

}  // namespace seedbed::adversary
