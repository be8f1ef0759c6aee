// Which of a swarm's experiments on real servers have been carried out.
#pragma once

#include <map>
#include <string>

namespace seedbed {

/// By trigger and then by fault, whether a run has struck so.
using ExperimentTally = std::map<std::string, std::map<std::string, bool>>;

}  // namespace seedbed
