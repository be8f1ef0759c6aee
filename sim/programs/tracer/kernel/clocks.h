// The clocks of a traced program. They live in the page that it shares with the tracer.
#pragma once

#include <algorithm>
#include <string>

#include "sim/programs/tracer/kernel/syscall_result.h"
#include "sim/programs/tracer/ptrace/clock_page.h"
#include "sim/programs/tracer/running_program.h"

namespace seedbed::tracer {

class NodeClocks {
 public:
  /// Creates the page as a file in `folder`. `epoch` is the date at which the wall clock reads 0.
  NodeClocks(const std::string& folder, os::Nanoseconds epoch);
  NodeClocks(const NodeClocks&) = delete;
  NodeClocks& operator=(const NodeClocks&) = delete;
  ~NodeClocks();

  const std::string& file() const { return file_; }
  ClockPage& page() const { return *page_; }

  /// `delay` puts the clocks ahead of the world's.
  void start(Clocks now, os::Nanoseconds delay);
  /// Returns whether the wall clock has jumped.
  bool set(Clocks now);
  /// Advances the clocks by the time that reading them takes.
  void count_read(bool is_wall = false) { tracer::count_read(*page_, is_wall); }
  void charge(os::Nanoseconds time) {
    page_->monotonic += time, page_->wall += time, page_->cpu_time += time;
  }
  /// Whether reads have taken the clocks as far ahead of the world as they may be.
  bool is_far_ahead() const { return page_->monotonic >= page_->limit; }

  /// The monotonic clock would show this time if it were not ahead.
  os::Nanoseconds world() const { return page_->limit - kLargestLead; }
  os::Nanoseconds monotonic() const { return page_->monotonic; }
  os::Nanoseconds wall() const { return page_->wall; }
  Deadline after(os::Nanoseconds duration) const { return {os::later(monotonic(), duration)}; }
  /// Returns the deadline on the monotonic clock.
  os::Nanoseconds due(Deadline deadline) const {
    return deadline.is_wall ? os::later(monotonic() - wall(), deadline.time) : deadline.time;
  }
  bool has_passed(Deadline deadline) const { return due(deadline) <= monotonic(); }
  os::Nanoseconds left_until(Deadline deadline) const {
    return std::max<os::Nanoseconds>(0, due(deadline) - monotonic());
  }
  /// Converts a time on the program's monotonic clock to one on the node's.
  static os::Nanoseconds for_world(os::Nanoseconds time) {
    return time == os::kNever ? time : time - kUptime;
  }

 private:
  /// The monotonic clock does not start at 0, because Go treats that as a broken clock.
  static constexpr os::Nanoseconds kUptime = 1'000 * os::kSecond;
  static constexpr os::Nanoseconds kLargestLead = 2 * os::kMillisecond;

  std::string file_;
  os::Nanoseconds epoch_;
  os::Nanoseconds polls_until_ = 0;  // A thread that has polled the clock resumes before this time.
  ClockPage* page_ = nullptr;
};

}  // namespace seedbed::tracer
