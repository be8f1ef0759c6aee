// A part of a run: its handlers and messages, and what each handler did to its node.
//
//   const Record record(Run(scenario), first, last);
//   record.effects(h).changes;  // role follower -> leader, current_term 3 -> 4
#pragma once

#include <algorithm>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "sim/explore/why/leaves.h"
#include "sim/run/run.h"
#include "sim/trace/message_log.h"

namespace seedbed {

class Record {
 public:
  using Handler = MessageLog::Handler;
  using Message = MessageLog::Message;
  static constexpr std::size_t kNone = MessageLog::kNone;

  struct Effects {
    std::vector<Change> changes;  // A restarted node is compared with its state before the crash.
    std::vector<std::string_view> fault_points;  // Those that fired.
    std::optional<OperationId> invoked;
    Time clock;                    // The node's wall clock.
    std::size_t previous = kNone;  // The previous handler on the same node.
    ServiceId component = {};
    std::vector<detail::CallNote> notes = {};  // Only a design has any.
  };
  /// A message's key, as used in decisions, and the event in which it was sent.
  struct Sent {
    MessageKey key;
    std::uint64_t event = 0;
  };

  /// Continues `run`, and records the events from `first` to `last`.
  Record(Run run, std::uint64_t first, std::uint64_t last);

  std::span<const Handler> handlers() const { return {log_.handlers().data(), effects_.size()}; }
  const Effects& effects(std::size_t handler) const { return effects_.at(handler); }
  /// Returns the handler that ran in this event, or kNone.
  std::size_t handler_of(std::uint64_t event) const;
  /// Includes the messages of the last handler that waited for the disk beyond the last event.
  const std::vector<Message>& messages() const { return log_.messages(); }
  const Sent& sent(std::size_t message) const { return log_.sent.at(message); }
  /// All faults since the start of the run.
  const std::vector<FaultRecord>& faults() const { return run_.chaos().records(); }
  /// Returns the event in which a fault began, or 0 if `run` was already past it.
  std::uint64_t event_of(std::size_t fault) const { return fault_events_.at(fault); }
  /// Returns a server's last described state. Its role is "down" if it has crashed since.
  Fields state(NodeId server) const;
  /// Whether any server has described its state.
  bool has_states() const {
    return std::ranges::any_of(states_, [](const auto& entry) { return !entry.second.empty(); });
  }
  /// Returns the leaves of a server's last described state.
  Fields last_leaves(NodeId server) const { return states_.at(server).leaves(); }
  /// Returns the handlers since which the nodes that this fault has stopped had unsynced writes.
  std::vector<std::size_t> unsynced_at(std::size_t fault) const {
    return lost_writes_.contains(fault) ? lost_writes_.at(fault) : std::vector<std::size_t>{};
  }

  const Scenario& scenario() const { return run_.scenario(); }
  std::shared_ptr<Scenario> scenario_to_replay() const;
  Time end() const { return end_; }
  bool is_server(NodeId n) const { return n && n.value <= scenario().servers(); }
  std::string name(NodeId n) const;

 private:
  struct Log : MessageLog {
    using MessageLog::MessageLog;
    void on_send(const MessageKey& key, const PayloadHeader& message, const Fate& fate,
                 bool cut) override;
    void on_note(const detail::CallNote& note) override { notes.push_back(note); }
    void on_event(std::uint64_t number, Time now, const Event& event, const PayloadHeader* payload,
                  std::uint64_t digest) override;
    void on_turn(const Event& event, const PayloadHeader* payload) override;
    ServiceId component;  // That of the last handler.
    std::vector<Sent> sent;
    std::vector<detail::CallNote> notes;  // Those of the last event.
  };
  bool step();
  void follow_writes(std::size_t earlier_faults);
  void await_disk();

  Run run_;
  Log log_;
  std::vector<Effects> effects_;  // Indexed by handler.
  std::vector<std::uint64_t> fault_events_;
  std::map<NodeId, DescribedState> states_;
  std::map<NodeId, std::size_t> last_;      // Each node's latest handler.
  std::map<NodeId, std::size_t> unsynced_;  // The first handler whose writes are not yet durable.
  std::map<std::size_t, std::vector<std::size_t>> lost_writes_;  // By fault.
  std::vector<NodeId> down_;
  Time end_;
};

/// Returns a server's described state, which is empty if it is down. That of a real program is
/// always empty, because it would describe only the simulator's adapter.
DescribedState state_of(const Run& run, NodeId server);
/// Returns the scenario that replays this run. `run.scenario()` also has the time by which the run
/// has extended itself, so a run of that would have other events.
std::shared_ptr<Scenario> initial_scenario(const Run& run);

}  // namespace seedbed
