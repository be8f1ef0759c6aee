// Measures of the overlap between tenants' servers, and of a noisy neighbour's impact.
#pragma once

#include <algorithm>
#include <cstdint>
#include <optional>
#include <vector>

#include "protocols/shared_tables/server.h"
#include "sim/check/measure.h"

namespace seedbed::shared_tables {

/// The overlap between the servers of two tenants.
enum class Shares : std::uint8_t { kNone, kSome, kAll };

/// The fraction of all pairs of tenants that have this overlap.
std::optional<std::int64_t> fraction_of_pairs(const World& world, Shares shares);

template <Shares shares>
class PairsThatShare : public Measure<PairsThatShare<shares>> {
 public:
  void look(const World& world, NodeId) override {
    if (!this->value_) this->value_ = fraction_of_pairs(world, shares);
  }
};

/// The fraction of tenants for which more than 10% of requests fail.
class Suffering : public Measure<Suffering> {
 public:
  void between(Time from, Time until) override { from_ = from, until_ = until; }
  void end(const World& world) override;

 private:
  Time from_;
  Time until_ = Time::never();
};

}  // namespace seedbed::shared_tables
