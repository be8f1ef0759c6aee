// Fits a result into a number of terminal rows by leaving out its least important parts.
//
//   Layout layout;
//   layout.add(title);
//   layout.add({{Priority::kRequired, count}, {Priority::kLow, names}});
//   fmt::print(result_stream(), "{}", layout.fitted(kRowsForPass));
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "tools/cli/text/streams.h"

namespace seedbed::cli {

inline constexpr std::size_t kRowsForPass = 24;
inline constexpr std::size_t kRowsForFailure = 40;

/// Required text is printed even if it exceeds the limit.
enum class Priority : std::uint8_t { kRequired, kHigh, kMedium, kLow };

class Layout {
 public:
  /// One way to print a part. Its text consists of whole lines.
  struct Form {
    Priority priority;
    std::string text;
  };

  /// Appends a part with these forms, the shortest first. At most one of them is printed.
  void add(std::vector<Form> forms);
  void add(std::string text, Priority priority = Priority::kRequired);
  /// Leaves room for text that the caller prints.
  void reserve(std::string_view text);

  /// Tries the forms in order of priority, and from the top within one priority.
  std::string fitted(std::size_t rows) const;

 private:
  std::vector<std::vector<Form>> parts_;
  std::size_t reserved_ = 0;
};

enum class Keep : std::uint8_t { kFirst, kLast, kBothEnds };

/// Shortens `text` to `lines` lines, one of which counts those that were left out.
std::string excerpt(std::string_view text, std::size_t lines, Keep keep = Keep::kFirst);

}  // namespace seedbed::cli
