// The rules that the guarantees of a workflow engine rest on, and its liveness. These invariants
// read the engine's histories, timers and messages, and do not rely on the flow's code.
#pragma once

#include <cstdint>
#include <map>
#include <string_view>
#include <utility>

#include "protocols/workflow_engine/engine.h"
#include "protocols/workflow_engine/worker.h"
#include "sim/check/invariant.h"

namespace seedbed::workflow_engine {

/// Each event of a history follows from the earlier ones, and the engine's messages follow from
/// its durable histories.
class HistoryIsValid {
 public:
  static constexpr std::string_view kName = "history_is_valid";
  static constexpr std::string_view kVacuousIf = "no flow started";
  static constexpr bool kSeesMessages = true;
  void after(const Servers<Engine>& servers, NodeId n, const Engine& engine, Report& report);

 private:
  /// The state of a flow, over all of its runs.
  struct FlowState {
    Order order;
    std::size_t events = 0;
    StepSet performing;
    StepSet done;
    StepSet undoing;
    StepSet undone;
    Version version = 0;  // The current run's code version.
    bool backward = false;
    bool waited = false;
    bool ended = false;

    /// Why the event cannot come next, or "".
    std::string_view objection(const Event& event, const Engine& engine) const;
    void apply(const Event& event);
  };
  void follow(const SagaId& id, const Engine& engine, Report& report);
  void check_messages(const Servers<Engine>& servers, Report& report);

  std::uint64_t writes_ = 0;
  std::map<SagaId, FlowState> flows_;
};

/// A restart changes neither the deadline of a flow's timer, nor a step's timeout or backoff.
class TimersAreKept {
 public:
  static constexpr std::string_view kName = "timers_are_kept";
  static constexpr std::string_view kVacuousIf = "the engine never restarted with a flow";
  static constexpr bool kSeesMessages = true;
  static void after(const Servers<Engine>& servers, NodeId n, const Engine& engine, Report& report);
};

/// In the end, every flow has ended, and every thread of a live worker polls for tasks.
class EveryFlowEnds {
 public:
  static constexpr std::string_view kName = "every_flow_ends";
  static constexpr std::string_view kVacuousIf = "no flow started";
  void after(const Servers<Engine>& servers, NodeId, const Engine& engine, Report&) {
    if (std::exchange(writes_, engine.writes()) == engine.writes()) return;
    progress_at_ = servers.world().now();
  }
  void when_settled(const Servers<Engine>& servers, Report& report) const;

 private:
  static void check_threads(const Servers<Worker>& servers, const Engine& engine, Report& report);

  std::uint64_t writes_ = 0;
  Time progress_at_;
};

}  // namespace seedbed::workflow_engine
