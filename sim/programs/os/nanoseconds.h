// Times and durations as programs pass them, converted to nanoseconds.
#pragma once

#include <sys/time.h>

#include <cstdint>
#include <ctime>

namespace seedbed::os {

using Nanoseconds = std::int64_t;

constexpr Nanoseconds kMicrosecond = 1'000;
constexpr Nanoseconds kMillisecond = 1'000'000;
constexpr Nanoseconds kSecond = 1'000'000'000;
constexpr Nanoseconds kNever = INT64_MAX;

/// Programs pass huge timeouts to mean forever, so these saturate.
constexpr Nanoseconds nanoseconds(const timespec& t) {
  return t.tv_sec >= kNever / kSecond - 1 ? kNever : t.tv_sec * kSecond + t.tv_nsec;
}
constexpr Nanoseconds nanoseconds(const timeval& t) {
  return nanoseconds(timespec{t.tv_sec, t.tv_usec * kMicrosecond});
}
constexpr Nanoseconds later(Nanoseconds time, Nanoseconds by) {
  return by == kNever || (time > 0 && by > kNever - time) ? kNever : time + by;
}
constexpr timespec to_timespec(Nanoseconds ns) { return {ns / kSecond, ns % kSecond}; }
constexpr timeval to_timeval(Nanoseconds ns) { return {ns / kSecond, ns % kSecond / kMicrosecond}; }

}  // namespace seedbed::os
