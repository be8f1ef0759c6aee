// The seccomp filter of a traced program. It stops the program at every system call that no rule
// allows, so that none goes unnoticed.
#pragma once

#include <linux/filter.h>

#include <cstdint>
#include <span>
#include <vector>

namespace seedbed::tracer {

/// Holds if the low 32 bits of an argument, masked, lie in a range. The default always holds.
struct ArgumentTest {
  unsigned index = 0;
  std::uint32_t mask = 0;
  std::uint32_t low = 0, high = 0;  // If `low` is greater, the range wraps around.
};
constexpr ArgumentTest lacks_bits(unsigned index, std::uint32_t bits) { return {index, bits}; }
constexpr ArgumentTest is_between(unsigned index, std::uint32_t low, std::uint32_t high) {
  return {index, ~0U, low, high};
}
constexpr ArgumentTest is_not(unsigned index, std::uint32_t value) {
  return is_between(index, value + 1, value - 1);
}

/// Allows a call to run without a stop if all tests hold.
struct FilterRule {
  long call = 0;
  std::vector<ArgumentTest> tests = {};
  bool is_reported = false;  // The call does stop, but only so that its thread can be held.
};

std::vector<sock_filter> make_filter(std::span<const FilterRule> rules);
/// Call this in the child before exec; its descendants inherit the filter. Returns false and sets
/// errno on failure.
bool install_filter(std::vector<sock_filter>& filter);

}  // namespace seedbed::tracer
