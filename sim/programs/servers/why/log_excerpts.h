// Records the logs of real programs, and chooses the lines that explain a failure.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "sim/world/observer.h"

namespace seedbed::servers {

class LogRecorder final : public Observer {
 public:
  struct Line {
    std::uint64_t event = 0;
    Time at;
    NodeId node;
    std::string text;
  };

  void on_event(std::uint64_t number, Time now, const Event& event, const PayloadHeader* payload,
                std::uint64_t digest) override;

  const std::vector<Line>& lines() const { return lines_; }
  /// They are recorded only if the scenario watches points.
  const std::vector<Line>& points() const { return points_; }
  /// Returns the number of the last event at or before this time.
  std::uint64_t event_at(Time at) const;
  /// Returns the point at which a thread of the node waited at this time, or "".
  std::string point_at(NodeId node, Time at) const;

  /// Returns the first different lines that have this word, provided that it first occurs soon
  /// after `since`. Otherwise the same number probably stands for something else.
  std::vector<std::size_t> mentions(std::string_view word, Time since, std::size_t most) const;
  /// Returns lines of the node between these times that resemble none before them. Those that
  /// report a problem come first.
  std::vector<std::size_t> news(NodeId node, Time from, Time until, std::size_t most) const;

 private:
  std::vector<Line> lines_, points_;
  std::vector<std::pair<Time, std::uint64_t>> last_events_;  // Of each instant.
};

/// Removes the timestamp, which the trace has anyway. Of a JSON object, it keeps the message and
/// the fields after it.
std::string gist_of(std::string_view line);

}  // namespace seedbed::servers
