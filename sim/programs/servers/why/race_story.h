// What `why` and `shrink` need to know about interleavings and switches of threads.
#pragma once

#include <span>
#include <vector>

#include "sim/explore/runtime_search.h"
#include "sim/explore/why/why.h"
#include "sim/run/run.h"

namespace seedbed::servers {

/// Adds the likeliest interleaving of these faults, and their last switches.
void add_races_to_story(const Run& run, const Violation& violation,
                        std::span<const std::size_t> faults, Why& why);
std::vector<detail::RuntimeSearch::Choices> choices_of_races(
    const std::shared_ptr<const Scenario>& scenario);

}  // namespace seedbed::servers
