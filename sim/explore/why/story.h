// The causal trace of a failure: the few events that concern its subjects or were needed for it.
//
//   const std::vector<StoryLine> lines = tell(record, focus, mattered, 18);
#pragma once

#include <cstddef>
#include <vector>

#include "sim/explore/why/event_line.h"
#include "sim/explore/why/focus.h"

namespace seedbed {

/// What replays have shown to be a cause. The vectors are indexed as in the record.
struct Mattered {
  std::vector<bool> messages;  // Whether reversing its delivery outcome avoids the failure.
  std::vector<bool> faults;
  bool tested = false;  // If not, `faults` only has those that were active at the relevant times.
  bool clocks = false;  // Whether exact clocks avoid the failure.
  /// If only a few faults mattered: those that further replays show to be causes, and the others.
  std::vector<std::size_t> confirmed_faults = {}, doubtful_faults = {};
  bool confirmed_clocks = false;
};

/// Returns at most `most` lines in time order. Unless it `is_brief`, the trace also has each kind
/// of step once, because the rule that a bug breaks often runs rarely, or has no effect.
std::vector<StoryLine> tell(const Record& record, const Focus& focus, const Mattered& mattered,
                            std::size_t most, bool is_brief = false);

}  // namespace seedbed
