#include "sim/host/limits.h"

#include <fmt/format.h>

#include <algorithm>

#include "sim/base/text.h"
#include "sim/host/format.h"
#include "sim/scenario/yaml/units.h"

namespace seedbed::host {

WorkerLimits limits_of(const ScenarioOptions& options, unsigned processes) {
  WorkerLimits limits;
  limits.timeout = duration_of(options.timeout, "--timeout").value_or(std::chrono::minutes(5));
  if (limits.timeout.count() == 0) limits.event = {};
  limits.memory = memory_for(processes);
  if (!options.memory.empty()) {
    const Parsed<std::uint64_t> size = parse_size(options.memory);
    if (!size.value) throw BadInput(fmt::format("--memory: {}", size.error));
    limits.memory = *size.value;
  }
  limits.memory = within_inherited_limit(limits.memory);
  return limits;
}

Outcome run_repeating(WorkerLimits limits,
                      const std::function<int(Workplace& place, bool repeated)>& body) {
  constexpr std::size_t kMostDeaths = 4;
  for (std::vector<Death> deaths;;) {
    Workplace place;
    place.repeat(deaths);
    Outcome outcome = run_apart(limits, place, [&] { return body(place, !deaths.empty()); });
    if (outcome.exit_code || !outcome.death.is_worth_repeating()) return outcome;
    deaths.push_back(outcome.death);
    if (deaths.size() == kMostDeaths) return outcome;
    // The repeat stops before the event that exceeded the limit, but needs memory for its result.
    if (limits.memory != 0) {
      limits.memory = within_inherited_limit(std::max(limits.memory, memory_for(1)));
    }
  }
}

std::string death_text(const Death& death) {
  std::string text = death.message;
  text += death.reached == 0 ? ", outside any simulated event"
                             : fmt::format(", after {} at {}", count_of(death.reached, "event"),
                                           to_text(death.at));
  if (death.ending == Ending::kTimeout) text += "; --timeout 0s disables the limit";
  return text;
}

int exit_code_or_throw(const Outcome& outcome) {
  if (outcome.exit_code) return *outcome.exit_code;
  throw RunAborted(fmt::format("{}: {}", name_of(outcome.death.ending), death_text(outcome.death)));
}

const Violation* breakdown_of(const Run& run) {
  if (run.violations().empty()) return nullptr;
  const Violation& last = run.violations().back();
  const bool ended = std::ranges::find(kWithoutEnd, last.check) != std::end(kWithoutEnd);
  return ended || last.is_message_storm ? &last : nullptr;
}

std::string breakdown_text(const Violation& violation) {
  return fmt::format("{} at {}, event {}: {}", violation.check, to_text(violation.at),
                     violation.event, shown(violation.message));
}

}  // namespace seedbed::host
