// The past of a run that failed: copies of it as it was before any of its events, from which other
// futures begin.
//
//   Past past(scenario, violation.event);
//   Run other = past.before(17);                     // event 17 is about to come
#pragma once

#include <cstdint>
#include <map>
#include <memory>

#include "sim/run/run.h"

namespace seedbed {

class Past {
 public:
  /// Of the run of this scenario and its seed, up to its event `last`.
  Past(std::shared_ptr<const Scenario> scenario, std::uint64_t last);

  Run before(std::uint64_t event) const;
  /// How many events that has to run again.
  std::uint64_t distance(std::uint64_t event) const;

 private:
  std::map<std::uint64_t, Run>
      kept_;  // by how many events had come; the nearer the end, the denser
};

}  // namespace seedbed
