// A file whose readiness the tracer computes, because the kernel only has a placeholder for it.
#pragma once

#include <poll.h>

#include <algorithm>
#include <cstdint>

namespace seedbed::os {

/// A set of POLLIN, POLLOUT and so on. The EPOLL constants have the same values.
using Events = std::uint32_t;
constexpr Events kReadable = POLLIN | POLLRDNORM;
constexpr Events kWritable = POLLOUT | POLLWRNORM;
/// These are reported whether or not a program asks for them.
constexpr Events kAlwaysReported = POLLERR | POLLHUP;

class Pollable {
 public:
  Pollable(const Pollable&) = delete;
  Pollable& operator=(const Pollable&) = delete;
  virtual ~Pollable() = default;

  virtual Events events() = 0;
  /// Returns the number of the last wake-up that concerns a waiter for these events. Wake-ups are
  /// numbered in order, across all files. Edge-triggered epoll reports a file once for each.
  virtual std::uint64_t last_wake(Events interest) {
    return std::max({state_wake_, (interest & kReadable) != 0 ? read_wake_ : 0,
                     (interest & kWritable) != 0 ? write_wake_ : 0});
  }

  /// A socket outlives its last descriptor, but epoll must forget it then.
  void mark_closed() { is_closed_ = true; }
  bool is_closed() const { return is_closed_; }

  void wake_readers() { read_wake_ = next_wake(); }
  void wake_writers() { write_wake_ = next_wake(); }
  void wake_all() { state_wake_ = next_wake(); }
  static std::uint64_t next_wake() { return ++counter(); }
  /// The number of the latest wake-up of any file.
  static std::uint64_t latest_wake() { return counter(); }

 protected:
  Pollable() = default;

 private:
  /// Only the order of its values matters, so the nodes of a thread can share it.
  static std::uint64_t& counter() {
    thread_local std::uint64_t wakes = 0;
    return wakes;
  }

  std::uint64_t read_wake_ = 0, write_wake_ = 0, state_wake_ = 0;
  bool is_closed_ = false;
};

}  // namespace seedbed::os
