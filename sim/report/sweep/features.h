// Finds the swarm settings that are more common in failing runs than in passing runs.
//
//   Features failed = ..., passed = ...;                 // add(row.settings) for each run
//   for (const Telling& t : telling(failed, passed)) ... // "crash": in 12 of 12, and in 31 of 85
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace seedbed::host {

/// Counts the runs with each feature: a fault's name, or "PATH=VALUE" for any other setting.
struct Features {
  std::uint64_t runs = 0;
  std::map<std::string, std::uint64_t, std::less<>> with;

  /// Adds one run. `settings` has the swarm's choices, one PATH=VALUE per line.
  void add(std::string_view settings);
};

struct Telling {
  std::string feature;
  std::uint64_t failed = 0, passed = 0;  // Numbers of runs with this feature.
};

/// Returns the features significantly more common in failed runs, most significant first.
std::vector<Telling> telling(const Features& failed, const Features& passed);

}  // namespace seedbed::host
