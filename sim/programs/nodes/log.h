// The lines that real programs log, and the excerpt of them that explains an exit.
#pragma once

#include <cstddef>
#include <deque>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "sim/interfaces/program_events.h"

namespace seedbed::nodes {

/// Returns about `most` bytes from the start of a program's text, as valid UTF-8.
std::string printable(std::string_view text, std::size_t most = 300);

/// Returns the line without colours and punctuation, and with `*` for numbers and temporary files.
std::string shape_of_line(std::string_view line);

/// Whether the line has a word such as "error" or "panic".
bool reports_problem(std::string text);

/// Keeps the last lines of a log. If they begin in the middle of a turn's output, it also keeps the
/// first lines of that turn, because a backtrace may name its cause at either end.
class LogExcerpt {
 public:
  static constexpr std::size_t kFirstLines = 10;
  static constexpr std::size_t kLastLines = 12;

  /// Adds the lines of one turn. If that `continues` the previous one, the two count as one.
  void add(const std::vector<std::string>& lines, bool continues = false);
  /// Returns the shapes of the lines of the last turn that report a problem.
  const std::set<std::string>& problems() const { return problems_; }
  /// Returns printable lines. One of them counts those that are omitted in the middle.
  std::vector<std::string> lines() const;

 private:
  struct Turn {
    std::size_t first = 0;  // The index of its first line in the log.
    std::vector<std::string> head;
  };

  std::size_t count_ = 0;
  std::deque<std::string> tail_;
  std::set<std::string> problems_;
  std::deque<Turn> turns_;  // Those that have a line in `tail_`.
};

}  // namespace seedbed::nodes
