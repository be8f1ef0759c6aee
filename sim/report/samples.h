// Samples a whole run for its HTML report: numeric fields and counters as time series, and the log
// lines of external programs.
//
//   Sampler sampler(nodes, end);
//   sampler.run_to_end(run, cluster);
//   plot(sampler.series());
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <tuple>
#include <vector>

#include "sim/report/cluster_history.h"
#include "sim/run/run.h"

namespace seedbed::host {

struct Series {
  enum class Kind : std::uint8_t {
    kField,    // A described field of one node.
    kCounter,  // A running total of the protocol or the network.
    kSent,     // The running total of the messages of one type that one node has sent.
  };
  Kind kind = Kind::kField;
  std::string name;
  NodeId node;                                      // Nobody for a counter.
  std::vector<std::optional<std::int64_t>> values;  // A field has none while its node is down.
};

struct OutputLine {
  Time at;
  NodeId node;
  std::string text;
};

class Sampler : public Observer {
 public:
  /// Each series has a value at the start of the run and at the end of each interval.
  static constexpr std::size_t kIntervals = 200;

  /// `nodes` must be sorted. `end` is the time at which the run ends.
  Sampler(std::vector<NodeId> nodes, Time end);

  /// `cluster` follows the same run, and is sampled at the same times.
  void run_to_end(Run& run, ClusterHistory& cluster);

  Duration interval() const { return interval_; }
  /// Returns the series that are not constant: counters first, and then by node.
  std::vector<Series> series() const;
  const std::vector<OutputLine>& output() const { return output_; }

  void on_send(const MessageKey& key, const PayloadHeader& message, const Fate& fate,
               bool cut) override;
  void on_event(std::uint64_t number, Time now, const Event& event, const PayloadHeader* payload,
                std::uint64_t digest) override;

 private:
  void sample(const Run& run, std::size_t i);
  void set(Series::Kind kind, NodeId node, std::string_view name, std::size_t i,
           std::int64_t value);

  std::vector<NodeId> nodes_;
  Duration interval_;
  std::map<std::tuple<NodeId, Series::Kind, std::string>, Series> series_;
  std::map<std::pair<NodeId, std::string_view>, std::int64_t> sent_;
  std::vector<OutputLine> output_;
};

/// Returns the lines nearest to the `moments` that fit in about `most_bytes`, in time order.
std::vector<OutputLine> lines_near(const std::vector<OutputLine>& lines, std::vector<Time> moments,
                                   std::size_t most_bytes);

}  // namespace seedbed::host
