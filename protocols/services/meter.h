// Measures the utilization and queue length of each service, detects overload before the first
// fault, and counts lost and duplicated writes.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "protocols/services/instance.h"
#include "protocols/services/ledger.h"
#include "sim/check/per_node.h"
#include "sim/workload/service_meter.h"

namespace seedbed::services {

class LoadMeter : public calls::Meter {
 public:
  explicit LoadMeter(Time clients_stop) : clients_stop_(clients_stop) {}

  std::unique_ptr<Meter> clone() const override { return std::make_unique<LoadMeter>(*this); }
  void look(const World& world, NodeId touched, std::size_t faults) override;
  calls::Readings read(const World& world) const override;
  void count_writes(metrics::WriteCounts& counts) const override;

 private:
  /// A number that changes over time, and its integral.
  struct Gauge {
    std::int64_t value = 0;
    double integral = 0;  // in value times nanoseconds
  };
  /// The sums over the instances of one service.
  struct Totals {
    Time until;  // end of the integrals
    Gauge instances, cores, workers, queue;
    std::int64_t max_queue = 0;
    std::uint64_t received = 0, offered = 0, begun = 0;
    void advance(Time now);
  };
  struct Sample {
    std::uint32_t incarnation = 0;
    Instance::Usage usage{.is_running = false};
  };

  void sample(const World& world, NodeId n);
  std::vector<Totals> totals_at(const World& world) const;
  std::uint32_t cores_of(const World& world, std::uint32_t service) const;
  std::string overload(const World& world, std::uint32_t service, const Totals& totals,
                       double demand) const;

  Time clients_stop_;
  std::shared_ptr<const ServiceGraph> graph_;  // null until the first instance boots
  PerNode<Sample> samples_;
  std::vector<Totals> totals_;
  std::optional<std::vector<Totals>> before_faults_;
  std::size_t faults_ = 0;
  Ledger ledger_;
};

}  // namespace seedbed::services
