// Why a run failed: the story of the failure in a few lines, and the point of no return. All of it
// is found by running the seed again, so nothing has to be recorded before.
//
//   const Why found = why(scenario, *judge(run).first_violation);
//   for (const StoryLine& line : found.story) ...
//   for (const Futures& f : found.no_return.curve) ...
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "sim/check/verdict/verdict.h"
#include "sim/explore/why/no_return.h"
#include "sim/explore/why/story.h"
#include "sim/run/scenario.h"

namespace seedbed {

/// What copies of the run may cost, together, in events (Recurrence::spent). Not a time: the same
/// seed has the same answer everywhere.
struct WhyBudget {
  std::uint64_t story = 600'000;
  std::uint64_t no_return = 1'800'000;
  std::size_t lines = 18;
};

struct Why {
  std::vector<StoryLine> story;  // by rising time
  NoReturn no_return;
  std::optional<StoryLine> turn;  // the event that decided it
  std::uint64_t first_event = 1;  // of the part of the run that was looked at
  std::string missing;            // what could not be found out, and why; or ""
};

Why why(const std::shared_ptr<const Scenario>& scenario, const Violation& violation,
        const WhyBudget& budget = {});
/// How this event of the run came about.
Why why(const std::shared_ptr<const Scenario>& scenario, std::uint64_t event,
        const WhyBudget& budget = {});

}  // namespace seedbed
