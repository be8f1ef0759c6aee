// The seeds that one process has run, as the value of --after: "1..5,9".
#pragma once

#include <fmt/format.h>

#include <algorithm>
#include <cstdint>
#include <string>
#include <vector>

#include "sim/base/list_text.h"
#include "sim/host/option_values.h"

namespace seedbed::host {

class SeedList {
 public:
  SeedList() = default;
  /// Throws BadInput.
  explicit SeedList(const std::string& text) {
    for (const std::string_view part : split_list(text))
      ranges_.push_back(parse_seeds(std::string(part)));
  }

  /// The list must fit into a command, so a long one also gets the seeds between its last ones.
  void add(std::uint64_t seed) {
    constexpr std::size_t kMostRanges = 100;
    if (ranges_.empty() || (ranges_.back().last + 1 != seed && ranges_.size() < kMostRanges))
      return ranges_.push_back({seed, seed});
    ranges_.back().last = std::max(ranges_.back().last, seed);
  }

  const std::vector<SeedRange>& ranges() const { return ranges_; }
  std::string text() const {
    std::string text;
    for (const auto& [first, last] : ranges_) {
      text += fmt::format("{}{}", text.empty() ? "" : ",", first);
      if (last != first) text += fmt::format("..{}", last);
    }
    return text;
  }

 private:
  std::vector<SeedRange> ranges_;
};

}  // namespace seedbed::host
