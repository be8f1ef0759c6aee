// Records every handler in a time window of a run, and every message with its sending and receiving
// handlers. Diagrams and exports are built from this log.
//
//   MessageLog log(run.world(), {.from = Time{} + 5_s, .until = Time{} + 6_s});
//   run.observe(&log);
//   run.to_end();
//   for (const MessageLog::Message& m : log.messages()) draw(m.from, m.sent, m.to, m.arrived);
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <tuple>
#include <vector>

#include "sim/world/world.h"

namespace seedbed {

class MessageLog : public Observer {
 public:
  static constexpr std::size_t kNone = ~std::size_t{0};

  struct Window {
    Time from;
    Time until = Time::never();
    std::vector<NodeId> nodes = {};  // Empty means all nodes.
  };
  struct Handler {
    std::uint64_t event = 0;  // The event's number, as in a TextTrace.
    Time at;
    NodeId node;
    std::string_view kind;        // "message", "timer", "boot", ...
    std::string text;             // The message or the timer's tag.
    std::size_t message = kNone;  // The handled message, if it was sent in the window.
    /// The handler that sent its message, set its timer, or requested the completed write. kNone if
    /// that is outside the window, if a fault caused it, or if the timer is repeatedly postponed,
    /// like an election timeout.
    std::size_t cause = kNone;
  };
  struct Message {
    NodeId from;
    NodeId to;
    Time sent;
    std::optional<Time> arrived;  // Empty if lost, cut off or still in flight.
    std::string_view name;
    std::string text;
    bool lost = false;
    bool cut = false;
    bool duplicated = false;
    std::size_t handler = kNone;  // The sending handler. The message may have waited for the disk.
    std::size_t number = 0;       // Its index among all messages in the window.
  };

  MessageLog(const World& world, Window window) : world_(world), window_(std::move(window)) {}

  const std::vector<Handler>& handlers() const { return handlers_; }
  const std::vector<Message>& messages() const { return messages_; }
  bool covers(Time t) const { return t >= window_.from && t < window_.until; }

  /// The messages before this index are no longer in flight, so their outcomes are final.
  std::size_t settled() const;
  /// Drops the handlers and the settled messages, except those that later ones may refer to. This
  /// changes all indices. Call it between events, to write a long window piece by piece.
  void forget_settled();

  void on_send(const MessageKey& key, const PayloadHeader& message, const Fate& fate,
               bool cut) override;
  void on_event(std::uint64_t number, Time now, const Event& event, const PayloadHeader* payload,
                std::uint64_t digest) override;
  void on_turn(const Event& event, const PayloadHeader* payload) override;
  void on_defer(const PayloadHeader& payload, bool may_be_put_off) override;
  void on_idle() override;
  void on_miss() override;
  void on_drop(const Event& message) override;
  void on_duplicate(const Event& message) override;

 protected:
  /// Returns the number of the latest event.
  std::uint64_t event() const { return event_; }

 private:
  /// The sender, the receiver and the payload's handle.
  using Key = std::tuple<NodeId, NodeId, std::uint32_t>;

  bool is_wanted(NodeId node) const;
  std::size_t cause_of(Payload payload) const;
  std::size_t arrive(const Event& event, Time now);
  void handle(const Event& event, const PayloadHeader* payload, std::size_t message);

  const World& world_;
  Window window_;
  std::vector<Handler> handlers_;
  std::vector<Message> messages_;
  std::map<Key, std::deque<std::pair<Time, std::size_t>>> under_way_;  // With their due times.
  std::map<Key, std::deque<std::size_t>> waiting_;  // Messages queued at a busy node.
  std::map<Key, std::size_t> archived_;             // Messages that may arrive at any later time.
  std::map<std::uint32_t, std::size_t> causes_;     // The handler that created each payload.
  std::size_t sent_ = 0;                            // Messages sent in the window.
  std::uint64_t event_ = 0;
  Time now_;
  Key last_;
  std::size_t arrived_ = kNone;
  std::size_t running_ = kNone;
  bool disk_is_done_ = false;  // Whether this event is a sync, which releases waiting messages.
};

}  // namespace seedbed
