// The time zones of this machine, as its C library knows them. No run may depend on them, so only
// the planning of experiments asks.
#pragma once

#include <cstdint>
#include <string>

namespace seedbed::os {

/// Returns how many seconds the zone is ahead of UTC at a time since 1970. `zone` is a value of TZ.
/// Like the programs, this takes an unknown one for UTC.
std::int64_t utc_offset(const std::string& zone, std::int64_t seconds);
/// Returns false for a name such as Europe/Berln, which is neither a rule nor a file of tzdata.
bool is_known_zone(const std::string& zone);

}  // namespace seedbed::os
