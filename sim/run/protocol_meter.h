// Shows each event to the meter of a protocol that has one.
#pragma once

#include <memory>
#include <utility>

#include "sim/run/run.h"
#include "sim/workload/service_meter.h"

namespace seedbed::detail {

class ProtocolMeter : public MonitorOf<ProtocolMeter> {
 public:
  explicit ProtocolMeter(std::unique_ptr<calls::Meter> meter) : meter_(std::move(meter)) {}

  /// Returns null if the protocol has no meter.
  static const calls::Meter* of(const Run& run) {
    const auto* const found = run.monitors().find<ProtocolMeter>();
    return found != nullptr ? found->meter_.get() : nullptr;
  }

  bool after_event(Run& run, const Step& step) override {
    meter_->look(run.world(), step.node, run.chaos().records().size());
    return true;
  }

 private:
  Cloned<calls::Meter> meter_;
};

}  // namespace seedbed::detail
