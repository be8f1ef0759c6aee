// Tells a temporal watch (sim/check/temporal) what happens in a run: messages as an observer of the
// world, faults, role changes and operations by looking for new ones after each event. A value.
//
//   Temporal temporal(scenario.properties, world.names());
//   temporal.before(world);  auto step = world.step();
//   temporal.after(world, chaos, step, report);
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "sim/base/assert.h"
#include "sim/chaos/injector.h"
#include "sim/check/temporal/watch.h"
#include "sim/run/scenario.h"
#include "sim/world/world.h"

namespace seedbed {

/// Ends a run where another process ended with it.
class EndOfProcess : public AssertionFailed {
 public:
  EndOfProcess(const Breakdown& breakdown, const std::string& message)
      : AssertionFailed(breakdown.shape, message), check_(breakdown.check) {}
  const std::string& check() const { return check_; }

 private:
  std::string check_;
};

class Temporal final : public Observer {
 public:
  Temporal(const std::vector<temporal::Property>& properties, const NodeNames& names,
           const std::optional<Breakdown>& breakdown = {});

  /// Makes this the last observer, so that the others see an event before a breakdown throws.
  void before(World& world) {
    if (state_.of_messages) world.observers().add(*this);
  }
  void after(const World& world, const Injector& chaos, const Step& step, Report& report);
  void end(const World& world, Report& report) { state_.watch.end(world, report); }
  const temporal::Watch& watch() const { return state_.watch; }
  bool has_triggered() const { return state_.watch.has_triggered(); }
  std::vector<std::size_t> take_triggered() { return state_.watch.take_triggered(); }
  const std::vector<NodeId>& subjects() const { return state_.watch.subjects(); }
  std::vector<temporal::Outcome> outcomes(bool ended, Time now) const {
    return state_.watch.outcomes(ended, now);
  }

  void on_send(const MessageKey& key, const PayloadHeader& payload, const Fate& fate,
               bool cut) override;
  void on_event(std::uint64_t number, Time at, const Event& event, const PayloadHeader* payload,
                std::uint64_t digest) override;
  void on_turn(const Event& event, const PayloadHeader* payload) override;

 private:
  struct State {
    temporal::Watch watch;
    bool of_messages = false, of_faults = false, of_roles = false, of_operations = false;
    bool of_logs = false;
    std::size_t faults = 0;  // seen so far, of each
    std::size_t roles = 0;
    std::size_t invocations = 0;
    std::size_t completions = 0;
    std::vector<std::size_t> under_way = {};  // faults that have an end
    std::optional<Breakdown> breakdown = {};
    NodeNames names;
  };

  void arriving(const Event& event, const PayloadHeader* payload);
  void break_down(const Event& event, const PayloadHeader* payload) const;
  void happened(temporal::Happens what, std::string_view name, NodeId who);
  void see_faults(const World& world, const Injector& chaos);
  void see_roles(const World& world);
  void see_operations(const World& world);

  State state_;
  std::string_view arriving_;  // the message or tag whose event is under way
  NodeId sender_;
  /// The log line or the point whose event is in progress.
  std::optional<std::pair<temporal::Happens, std::string>> line_;
  bool breaks_down_ = false;  // in the event that is under way
};

}  // namespace seedbed
