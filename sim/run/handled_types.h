// The set of message and timer types that the servers of a run have handled.
#pragma once

#include <algorithm>
#include <array>
#include <string_view>
#include <vector>

#include "sim/kernel/payload.h"
#include "sim/run/run.h"

namespace seedbed {

class HandledTypes : public detail::MonitorOf<HandledTypes> {
 public:
  /// Call this before the first event. The result grows with the run, and lives as long.
  static const HandledTypes& record(Run& run) {
    run.world().record_exchanges();
    return run.monitors().find_or_add<HandledTypes>();
  }

  bool on_event(Run& run, const Step& step) override {
    if (step.node.value <= run.world().servers()) add_last(run.world());
    return true;
  }
  /// A fault or an action may call a handler without an event.
  void on_milestone(Run& run, detail::Milestone milestone) override {
    if (milestone == detail::Milestone::kChaosHasActed) add_last(run.world());
  }
  bool contains(std::string_view name) const {
    return std::ranges::find(all_, name, &PayloadType::name) != all_.end();
  }

 private:
  void add_last(const World& world) {
    if (const Payload handled = world.exchange().handled)
      add(*world.payloads().header(handled).type);
  }
  void add(const PayloadType& type) {
    const PayloadType*& cached = cache_[type.id % cache_.size()];
    if (cached == &type) return;
    cached = &type;
    if (std::ranges::find(all_, &type) == all_.end()) all_.push_back(&type);
  }

  std::array<const PayloadType*, 128> cache_{};  // Each entry is null or in `all_`.
  std::vector<const PayloadType*> all_;
};

}  // namespace seedbed
