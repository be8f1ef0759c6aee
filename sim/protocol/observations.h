// What the simulator has noticed about a run's real programs. No event depends on it.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "sim/base/ids.h"
#include "sim/external/gap.h"

namespace seedbed {

struct Observations {
  std::set<std::string> nondeterminism;  // Reasons why a replay may differ.
  std::set<std::string> refused;         // Connections that were refused.
  std::string untraced;                  // The reason why programs run in real time.
  std::map<NodeId, std::set<external::Gap>> gaps;

  /// Both return sorted gaps without duplicates.
  std::vector<external::Gap> gaps_of(NodeId node) const;
  std::vector<external::Gap> all_gaps() const;
};

/// Returns a remark in parentheses on gaps that may explain a program's failure, or "" if there
/// are none. The gaps must be sorted.
std::string gaps_remark(const std::vector<external::Gap>& gaps);

}  // namespace seedbed
