// The causal trace of a failure, as JSON.
#pragma once

#include <optional>
#include <string>

#include "sim/explore/why/why.h"
#include "sim/run/run.h"

namespace seedbed::host {

struct WhyStory {
  const Run& run;
  std::string command;                 // Replays the run, or saves it if it was shrunk.
  std::optional<Violation> violation;  // Unset when explaining an arbitrary event.
  Why found;
  std::string shrunk = {};  // Says how `run` was shrunk from the requested run, or is empty.
};

std::string why_json(const WhyStory& story);

}  // namespace seedbed::host
