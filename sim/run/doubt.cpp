#include "sim/run/doubt.h"

#include <sstream>
#include <string>

namespace seedbed::detail {

/// Two doubts have the same shape if their reasons differ only in nodes, numbers and times.
static std::string shape_of_doubt(const std::string& reason) {
  std::string shape = "undecided:";
  std::istringstream words(reason);
  for (std::string word; words >> word;) {
    if (word.find_first_of("0123456789") == word.npos) shape += " " + word;
  }
  return shape;
}

std::optional<Violation> violation_or_doubt(const Result& result, std::string_view check) {
  if (check.empty() && result.first_violation) return result.first_violation;
  for (const CheckResult& c : result.checks) {
    if (!check.empty() && c.name != check) continue;
    if (!c.violations.empty()) return c.violations.front();
    if (c.verdict != Verdict::kUnknown) continue;
    // A run that is too short leaves many checks undecided, so a doubt is treated like liveness.
    return Violation{.check = c.name,
                     .at = result.simulated,
                     .event = result.events,
                     .nodes = c.doubt.nodes,
                     .message = c.note,
                     .shape = shape_of_doubt(c.note),
                     .subjects = {c.doubt.operations, {}},
                     .liveness = Liveness::kUndiagnosed,
                     .is_doubt = true};
  }
  return std::nullopt;
}

}  // namespace seedbed::detail
