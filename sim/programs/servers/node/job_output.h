// Collects the output of a job as lines.
#pragma once

#include <set>
#include <string>
#include <utility>
#include <vector>

#include "sim/programs/nodes/log.h"
#include "sim/programs/servers/traffic/round_report.h"
#include "sim/programs/tracer/turn_cache.h"

namespace seedbed::servers {

class JobOutput {
 public:
  static constexpr std::size_t kMostLines = 100'000, kMostBytes = 256 << 20;

  /// Returns the lines that the report completes, up to kMostLines in all. The end of the job
  /// completes the last one. The secrets that a client of `http` reports are no part of them.
  std::vector<std::string> add(const tracer::JobReport& report,
                               std::set<std::string>* secrets = nullptr) {
    constexpr std::size_t kLongestLine = 1 << 16;
    std::vector<std::string> lines, beyond;
    const auto end_line = [&] {
      if (secrets != nullptr && partial_.starts_with(kSecretMark))
        secrets->insert(std::exchange(partial_, {}).substr(sizeof kSecretMark - 1));
      if (partial_.empty()) return;
      if (++lines_ == kMostLines) lines.emplace_back("(the log omits its further output)");
      if (beyond.size() == kMostLines)
        beyond.erase(beyond.begin(), beyond.end() - nodes::LogExcerpt::kLastLines);
      (lines_ < kMostLines ? lines : beyond).push_back(std::exchange(partial_, {}));
    };
    bytes_ += report.output.size();
    for (const char c : report.output) {
      if (c == '\n') end_line();
      else if (partial_.size() < kLongestLine) partial_ += c;
    }
    if (report.status) end_line();
    std::vector<std::string> texts = lines;
    std::erase_if(texts, is_report), std::erase_if(beyond, is_report);
    excerpt_.add(texts);
    if (!beyond.empty()) excerpt_.add(beyond);
    return lines;
  }
  /// Whether a client of `http` has printed the line for Seedbed.
  static bool is_report(const std::string& line) {
    return line.starts_with(kAttemptMark) || line.starts_with(kReadMark) ||
           line.starts_with(kGuessMark);
  }
  bool is_endless() const { return bytes_ > kMostBytes; }

  /// The lines that best explain a failure.
  std::vector<std::string> excerpt() const { return excerpt_.lines(); }

 private:
  std::string partial_;
  std::size_t lines_ = 0, bytes_ = 0;
  nodes::LogExcerpt excerpt_;
};

}  // namespace seedbed::servers
