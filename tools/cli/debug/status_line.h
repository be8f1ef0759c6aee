// The progress of a slow command on stderr, if that is a terminal. Ctrl-C cancels the command.
#pragma once

#include <chrono>
#include <exception>
#include <string>
#include <string_view>

namespace seedbed::cli {

struct Cancelled : std::exception {};

class StatusLine {
 public:
  /// Shows that this fraction of the work is done. Throws Cancelled after Ctrl-C.
  void show(std::string_view work, double fraction);
  /// Call it before printing anything else.
  void clear();

  std::string stage;  // It precedes the name of the work.

 private:
  std::chrono::steady_clock::time_point next_;
  bool is_shown_ = false;
};

void throw_if_cancelled();

}  // namespace seedbed::cli
