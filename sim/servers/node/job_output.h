// Collects the output of a job as lines.
#pragma once

#include <string>
#include <utility>
#include <vector>

#include "sim/external/turn_cache.h"
#include "sim/programs/log.h"

namespace seedbed::servers {

class JobOutput {
 public:
  /// Returns the lines that the report completes. The end of the job completes the last one.
  std::vector<std::string> add(const external::JobReport& report) {
    constexpr std::size_t kLongestLine = 1 << 16;
    std::vector<std::string> lines;
    for (const char c : report.output) {
      if (c != '\n' && partial_.size() < kLongestLine) partial_ += c;
      if (c == '\n' && !partial_.empty()) lines.push_back(std::exchange(partial_, {}));
    }
    if (report.status && !partial_.empty()) lines.push_back(std::exchange(partial_, {}));
    excerpt_.add(lines);
    return lines;
  }

  /// The lines that best explain a failure.
  std::vector<std::string> excerpt() const { return excerpt_.lines(); }

 private:
  std::string partial_;
  programs::LogExcerpt excerpt_;
};

}  // namespace seedbed::servers
