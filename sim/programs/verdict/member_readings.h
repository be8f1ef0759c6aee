// What the members of a real cluster answered when the audit last asked each of them the same.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "sim/base/ids.h"
#include "sim/base/time.h"

namespace seedbed::verdict {

struct MemberReading {
  /// From a subject, such as "key 3", to what the member says of it, such as "7". Two members agree
  /// if these are equal.
  using Facts = std::map<std::string, std::string>;

  NodeId member;
  bool must_answer = false;
  std::optional<Facts> facts = {};
  std::string error = {};  // Why it has given no facts.
};

struct MemberReadings {
  std::string why_not_read = {};  // If it is not empty, there are no members.
  std::vector<MemberReading> members = {};
  Duration waited = {};  // From the end of the load to these readings.
};

/// A change of the members that has worked before, and still fails after the recovery time.
struct StuckChange {
  NodeId member;
  Time at;
  std::string shape, message;
};

}  // namespace seedbed::verdict
