// The clocks of a traced program. They live in the page that it shares with the tracer.
#pragma once

#include <algorithm>
#include <string>

#include "sim/tracer/kernel/syscall_result.h"
#include "sim/tracer/ptrace/clock_page.h"
#include "sim/tracer/running_program.h"

namespace seedbed::external {

class NodeClocks {
 public:
  /// Creates the page as a file in `folder`. `epoch` is the date at which the wall clock reads 0.
  NodeClocks(const std::string& folder, Nanoseconds epoch);
  NodeClocks(const NodeClocks&) = delete;
  NodeClocks& operator=(const NodeClocks&) = delete;
  ~NodeClocks();

  const std::string& file() const { return file_; }
  ClockPage& page() const { return *page_; }

  /// `delay` puts the clocks ahead of the world's.
  void start(Clocks now, Nanoseconds delay);
  /// Returns whether the wall clock has jumped.
  bool set(Clocks now);
  /// Advances the clocks by the time that reading them takes.
  void count_read() { external::count_read(*page_); }
  void charge(Nanoseconds time) {
    page_->monotonic += time, page_->wall += time, page_->cpu_time += time;
  }
  /// Whether reads have taken the clocks as far ahead of the world as they may be.
  bool is_far_ahead() const { return page_->monotonic >= page_->limit; }

  /// The monotonic clock would show this time if it were not ahead.
  Nanoseconds world() const { return page_->limit - kLargestLead; }
  Nanoseconds monotonic() const { return page_->monotonic; }
  Nanoseconds wall() const { return page_->wall; }
  Deadline after(Nanoseconds duration) const { return {later(monotonic(), duration)}; }
  /// Returns the deadline on the monotonic clock.
  Nanoseconds due(Deadline deadline) const {
    return deadline.is_wall ? later(monotonic() - wall(), deadline.time) : deadline.time;
  }
  bool has_passed(Deadline deadline) const { return due(deadline) <= monotonic(); }
  Nanoseconds left_until(Deadline deadline) const {
    return std::max<Nanoseconds>(0, due(deadline) - monotonic());
  }
  /// Converts a time on the program's monotonic clock to one on the node's.
  static Nanoseconds for_world(Nanoseconds time) { return time == kNever ? time : time - kUptime; }

 private:
  /// The monotonic clock does not start at 0, because Go treats that as a broken clock.
  static constexpr Nanoseconds kUptime = 1'000 * kSecond;
  static constexpr Nanoseconds kLargestLead = 2 * kMillisecond;

  std::string file_;
  Nanoseconds epoch_;
  Nanoseconds polls_until_ = 0;  // A thread that has polled the clock resumes before this time.
  ClockPage* page_ = nullptr;
};

}  // namespace seedbed::external
