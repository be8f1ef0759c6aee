// How far the dates that programs see have moved from true time, and how far they may.
#pragma once

#include <cstdint>
#include <string>

#include "sim/base/command_line.h"
#include "sim/base/text.h"
#include "sim/scenario/yaml/dates.h"

namespace seedbed::servers {

/// Dates are seconds since 1970.
struct Calendar {
  static constexpr std::int64_t kHour = 3'600, kDay = 24 * kHour, kYear2200 = 7'258'118'400;

  void limit_to(CommandLine date) {
    if (date) latest = parse_date(date.words().front()).value.value_or(latest);
  }
  /// The run goes on after a skip, and one of its clocks may then be an hour fast.
  bool allows(std::int64_t date) const { return date + 2 * kHour <= latest; }

  std::int64_t latest = kYear2200;
  Duration skipped;             // By faults. It never shrinks, because monotonic clocks include it.
  std::int64_t skipped_to = 0;  // By the latest of them.
  Duration skipped_warmup;      // The clocks of the programs have stood still for this long.
};

/// Returns "2 hours" or "400 days" for a whole number of these, and otherwise the usual text.
inline std::string calendar_text(Duration length) {
  for (const auto& [unit, name] : {std::pair{Calendar::kDay, " day"}, {Calendar::kHour, " hour"}}) {
    const std::int64_t count = length.count() / (1_s * unit).count();
    if (count > 0 && 1_s * unit * count == length)
      return std::to_string(count) + name + (count == 1 ? "" : "s");
  }
  return to_text(length);
}

}  // namespace seedbed::servers
