// Explains a failed run, starting from what its violation is about. Everything is computed by
// running the seed again, so nothing needs to be recorded in advance.
//
//   const Why found = why(scenario, *judge(run).first_violation);
//   for (const StoryLine& line : found.story) ...
//   for (const Futures& f : found.no_return.curve) ...
#pragma once

#include <array>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "sim/check/verdict/verdict.h"
#include "sim/explore/why/no_return.h"
#include "sim/explore/why/summary.h"
#include "sim/run/scenario.h"

namespace seedbed {

class Run;

/// The total cost allowed for replays, in events (Recurrence::spent). It is not a time limit, so
/// that a seed gives the same answer on every machine.
struct WhyBudget {
  std::uint64_t story = 600'000;
  std::uint64_t no_return = 1'800'000;
  std::size_t lines = 22;
  /// It tests no message, and without replays it examines fewer events. See also `tell`.
  bool is_brief = false;
};

/// Two concurrent activities, with their steps in the order in which those took effect.
struct SideBySide {
  struct Step {
    std::size_t side = 0;
    Time at;
    std::string what, reply = {};
    bool waits = false;
  };
  std::array<std::string, 2> titles;
  std::vector<Step> steps;
};

struct Why {
  std::vector<std::string> summary;  // Sentences, with the cause first where it is known.
  std::vector<Subject> subjects;     // The values that the story follows.
  std::vector<StoryLine> story;      // In time order.
  States states;                     // At the violation.
  NoReturn no_return;
  std::optional<StoryLine> turn;  // The critical event.
  std::uint64_t first_event = 1;  // The start of the examined part of the run.
  std::string missing;            // What could not be determined and why, or "".
  std::optional<SideBySide> interleaving = {};
};

/// `scenario` is the one with which the failed run began: see `initial_scenario`.
Why why(const std::shared_ptr<const Scenario>& scenario, const Violation& violation,
        const WhyBudget& budget = {});
/// The same for the end of a model's run that is at hand, at about the cost of that run.
Why why_briefly(const Run& finished, const Violation& violation);
/// Explains the causes of one event of the run.
Why why(const std::shared_ptr<const Scenario>& scenario, std::uint64_t event,
        const WhyBudget& budget = {});

}  // namespace seedbed
