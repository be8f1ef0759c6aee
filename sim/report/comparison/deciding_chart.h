// Chooses the one chart that explains a recommendation, and computes its points from the medians.
#pragma once

#include <cstdint>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include "sim/host/comparison/recommendation.h"

namespace seedbed::host {

struct DecidingChart {
  enum class Kind : std::uint8_t {
    kLoad,    // Points are a throughput per second, and a median latency in ms.
    kFault,   // Points are a time since the first fault in ms, and a throughput per second.
    kMetric,  // Each series has one point, whose y is its median of `column`.
  };
  struct Series {
    const BenchRow* row = nullptr;
    std::string name;
    std::vector<std::pair<double, double>> points;  // There is at least one.
  };

  Kind kind = Kind::kMetric;
  std::string title;
  std::vector<Series> series;  // It is empty if nothing was measured.
  Column column;
  std::vector<std::pair<double, double>> faults;  // The x at which each begins and ends.
};

/// Orders rows by their rate, their clients and their think time.
using OfferedLoad = std::tuple<std::uint64_t, std::uint64_t, std::int64_t>;
OfferedLoad offered_load_of(const BenchRow& row);

DecidingChart deciding_chart(const std::vector<BenchRow>& rows, const Recommendation& deciding);

}  // namespace seedbed::host
