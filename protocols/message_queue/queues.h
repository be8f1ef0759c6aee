// The queues of a broker: a state machine, so that every broker of a group has the same ones. It
// says which messages wait, who has which, and what became of the others. Every rule that messages
// rest on is a virtual of its own, so that a mutant is a name and one broken rule.
//
//   Queues queues;
//   queues.configure(parameters);
//   queues.apply(command, deliveries);    // and whoever leads sends these
#pragma once

#include <cstdint>
#include <map>
#include <string_view>
#include <vector>

#include "protocols/message_queue/command.h"
#include "protocols/message_queue/parameters.h"
#include "sim/base/shared_log.h"
#include "sim/interfaces/messages.h"

namespace seedbed::message_queue {

using messages::MessageId;

/// In one queue; a message that several queues got has a place in each.
struct Message {
  MessageId id = 0;
  std::uint32_t queue = 0;
  std::uint32_t returns = 0;  // how often it was given back
  Time published;
};

/// A message that a consumer has, by the number of the delivery.
struct Held {
  std::uint64_t place = 0;
  NodeId consumer;
  Time at;
  Message message;
};

struct Delivery {
  std::uint64_t number = 0;
  std::uint64_t session = 0;
  Held held;
};

struct Ended {
  enum class Why : std::uint8_t { kDone, kRejected, kReturnedTooOften, kExpired, kOverflow };
  MessageId message = 0;
  Why why = Why::kDone;
  Message copy;  // As it was in its queue.
};
constexpr std::string_view name_of(Ended::Why why) {
  constexpr std::string_view kNames[] = {"done", "rejected", "returned too often", "expired",
                                         "overflow"};
  return kNames[static_cast<std::uint8_t>(why)];
}

class Queues {
 public:
  struct Consumer {
    std::uint64_t session = 0;
    std::uint32_t queue = 0;
    std::uint32_t holds = 0;
    bool connected = false;
  };

  virtual ~Queues() = default;
  void configure(const Parameters& parameters);
  void apply(const Command& command, std::vector<Delivery>& deliveries);

  /// By place: the order in which they were published.
  const std::map<std::uint64_t, Message>& waiting(std::uint32_t queue) const {
    return queues_[queue].waiting;
  }
  std::uint64_t waiting() const;
  /// By the number of the delivery.
  const std::map<std::uint64_t, Held>& held() const { return held_; }
  std::uint64_t deliveries() const { return last_delivery_; }
  const std::map<NodeId, Consumer>& consumers() const { return consumers_; }
  /// What was published, in order; and what ended, dead letters too.
  const SharedLog<MessageId>& published() const { return published_; }
  const SharedLog<Ended>& ended() const { return ended_; }
  /// The most returns of any message that was put back.
  std::uint32_t most_returns() const { return most_returns_; }
  const Parameters& parameters() const { return parameters_; }

 protected:
  Queues() = default;
  Queues(const Queues&) = default;
  Queues& operator=(const Queues&) = default;

  // The rules.

  /// A message is done when its consumer says so.
  virtual bool waits_for_acknowledgement() const { return true; }
  /// Whoever gets a message has it alone.
  virtual bool leaves_its_queue() const { return true; }
  /// A consumer that has enough gets no more.
  virtual bool has_room(const Consumer& c) const { return c.holds < parameters_.prefetch; }
  /// A message that nobody can work on does not circle for ever.
  virtual bool may_return(const Message& m) const {
    return m.returns <= parameters_.delivery_limit;
  }

 private:
  struct Queue {
    std::map<std::uint64_t, Message> waiting;
    NodeId last;  // whose turn it was
  };

  void publish(const Command& c);
  void put(std::uint32_t queue, const Command& c);
  void connect(const Command& c);
  void disconnect(NodeId consumer);
  Held take(std::map<std::uint64_t, Held>::iterator held);
  void settle(const Command& c);
  void put_back(const Held& held);
  void expire(std::uint64_t place);
  void end(const Message& m, Ended::Why why) { ended_.append({m.id, why, m}); }
  void deliver(Time at, std::uint32_t queue, std::vector<Delivery>& deliveries);
  Consumer* next_of(std::uint32_t queue);

  Parameters parameters_;
  std::vector<Queue> queues_;
  std::map<std::uint64_t, Held> held_;
  std::map<NodeId, Consumer> consumers_;
  std::uint64_t last_place_ = 0;
  std::uint64_t last_delivery_ = 0;
  std::uint32_t most_returns_ = 0;
  SharedLog<MessageId> published_;
  SharedLog<Ended> ended_;
};

}  // namespace seedbed::message_queue
