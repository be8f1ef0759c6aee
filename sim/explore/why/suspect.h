// Finds the step that most likely went wrong, which often precedes the one that reveals it. It
// knows the protocol's invariants and the record, but nothing about a mutant.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "sim/explore/why/story.h"

namespace seedbed::detail {

struct Suspect {
  StoryLine line;
  std::optional<StoryLine> cause = {};  // The step of a server that led directly to it.
  bool is_cause = false;                // There is evidence against it, so other steps matter less.
  std::string reason = {};              // A sentence, or "" if the violation says it all.
};

/// Returns a step that breaks one of the protocol's rules, whether or not the scenario checks them.
/// The manual lists what it takes otherwise. `last` is the last event of the record.
std::optional<Suspect> find_suspect(const Record& record, const Focus& focus,
                                    const Mattered& mattered, std::uint64_t last);

/// Says which of the violation's fields have not changed since the last fault, and which messages
/// no server has received. It is empty if all of them have changed.
std::string missing_change(const Record& record, const Focus& focus);

}  // namespace seedbed::detail
