#include "sim/programs/os/time_zones.h"

#include <cstdlib>
#include <ctime>
#include <filesystem>
#include <mutex>
#include <optional>

namespace seedbed::os {

/// The C library reads only the zone that the environment names.
std::int64_t utc_offset(const std::string& zone, std::int64_t seconds) {
  if (zone == "UTC") return 0;
  static std::mutex mutex;
  const std::lock_guard lock(mutex);
  std::optional<std::string> own;
  if (const char* const value = std::getenv("TZ")) own = value;
  setenv("TZ", zone.c_str(), 1);
  tzset();
  const std::time_t time = seconds;
  std::tm local = {};
  localtime_r(&time, &local);
  if (own) setenv("TZ", own->c_str(), 1);
  else unsetenv("TZ");
  tzset();
  return local.tm_gmtoff;
}

bool is_known_zone(const std::string& zone) {
  const std::filesystem::path folder = "/usr/share/zoneinfo";
  std::error_code ignored;
  return zone == "UTC" || zone.find_first_of("0123456789") != zone.npos ||
         std::filesystem::exists(folder / zone.substr(zone.starts_with(':') ? 1 : 0), ignored);
}

}  // namespace seedbed::os
