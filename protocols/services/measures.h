// How evenly calls are spread over the instances of the last service.
#pragma once

#include <cstdint>
#include <optional>

#include "protocols/services/instance.h"
#include "sim/check/measure.h"
#include "sim/check/per_node.h"

namespace seedbed::services {

/// Counts the requests that each instance starts.
class Spread {
 public:
  void between(Time from, Time until) {
    from_ = from;
    until_ = until;
  }
  void look(const World& world, NodeId touched);
  /// The requests that the instances of the last service have started.
  struct Requests {
    std::int64_t instances = 0;
    std::int64_t all = 0;   // total
    std::int64_t most = 0;  // maximum on one instance
    std::int64_t idle = 0;  // number of instances without a request
  };
  Requests of_last_service(const World& world);

 private:
  struct Count {
    std::uint32_t service = 0;
    std::uint64_t seen = 0;  // in the current incarnation
    std::int64_t begun = 0;
  };
  PerNode<Count> counts_;
  std::uint32_t last_service_ = 0;
  Time from_;
  Time until_ = Time::never();
};

/// A measure that `find` computes from the spread at the end of a run, in billionths.
template <auto find>
class OfSpread : public Measure<OfSpread<find>> {
 public:
  void between(Time from, Time until) override { spread_.between(from, until); }
  void look(const World& world, NodeId touched) override { spread_.look(world, touched); }
  void end(const World& world) override { this->value_ = find(spread_.of_last_service(world)); }

 private:
  Spread spread_;
};

/// The ratio of the busiest instance's requests to the mean.
std::optional<std::int64_t> busiest(const Spread::Requests& requests);
/// The fraction of instances that received no request.
std::optional<std::int64_t> idle(const Spread::Requests& requests);

}  // namespace seedbed::services
