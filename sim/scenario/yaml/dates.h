// Dates and times of day, as a scenario writes them.
//
//   parse_date("2026-06-01").value;                 // 1780272000
//   parse_date("2026-06-01 14:00 +02:00").value;    // 1780315200
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "sim/scenario/yaml/units.h"

namespace seedbed {

extern const UnitForm kDateForm;

/// Returns seconds since 1970. A time without an offset is in UTC.
Parsed<std::int64_t> parse_date(std::string_view text);
/// Returns the day in UTC that contains this second, such as "2026-06-01".
std::string date_text(std::int64_t seconds);

}  // namespace seedbed
