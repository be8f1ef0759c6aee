// Receives the notes and the progress of a driver. The default implementation ignores them.
#pragma once

#include <chrono>
#include <cstdint>
#include <optional>
#include <string_view>

namespace seedbed::host {

class Listener {
 public:
  virtual ~Listener() = default;

  /// A remark for the user, without a final newline.
  virtual void note(std::string_view /*text*/) {}

  /// The preparation of a command has reached this stage.
  virtual void prepare(std::string_view /*stage*/) {}
  /// A sweep of `total` runs starts, of which `done` are already stored.
  virtual void begin(std::optional<std::uint64_t> /*total*/, std::uint64_t /*done*/,
                     std::optional<std::chrono::nanoseconds> /*budget*/) {}
  /// Called at least ten times per second during a sweep.
  virtual void tick(std::uint64_t /*done*/, std::uint64_t /*failures*/) {}
  virtual void end() {}
  /// Says where a search of real programs stands. It belongs to the following ticks.
  virtual void searching(std::string_view /*experiments*/, std::string_view /*run*/) {}
};

}  // namespace seedbed::host
