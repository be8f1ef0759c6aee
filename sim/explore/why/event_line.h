// One line of a causal trace: a handler, a lost message or a fault.
//
//   const StoryLine line = line_of_fault(record, 0);  // "crash for 26.7ms"
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "sim/explore/why/record.h"

namespace seedbed {

struct StoryLine {
  enum class Reason : std::uint8_t {
    kEnd,      // The event being explained.
    kNeeded,   // The check passes without it.
    kMissed,   // The check would pass if it had arrived.
    kLed,      // It concerns the violation's subjects, or led to a later line.
    kRepeats,  // It keeps happening while the system makes no progress.
  };
  struct Message {
    NodeId from, to;
    std::uint64_t sent_in = 0;
    Time sent;
    bool lost = false;
  };
  std::uint64_t event = 0;  // The event's number, as in a trace.
  Time at;
  NodeId node;  // kNobody for a fault on several nodes.
  Reason reason = Reason::kLed;
  std::string what;                // "RequestVoteReply from n1"
  std::string content;             // The message's or timer's fields: "term=10 vote_granted=true"
  std::vector<Change> changes;     // The most relevant first.
  std::vector<std::string> notes;  // "fault point skip_heartbeat fires"
  std::optional<Message> message;  // The one that was handled or lost.
  int weight = 0;                  // Where rows are scarce, the heaviest lines get their details.
  Fields held = {};  // What the node had, and the handler left unchanged. The most relevant first.
  std::vector<std::string> sent = {};  // As `sent_by` describes them.
  /// The differing field of `content`, and that of the first of `sent`, which must not be cut off.
  std::string received_field = {}, sent_field = {};
  bool is_suspect = false;   // It is the step that most likely went wrong.
  std::string excerpt = {};  // If `content` has long lists: the same with the items that matter.
};

/// Returns the name of the message or the timer's tag, or "boot".
std::string short_name(const Record::Handler& handler);
/// Whether the message never reached a handler.
inline bool is_lost(const Record::Message& m) { return m.lost || m.cut; }
/// Returns the entry of the scenario's `decisions` that loses, delays or duplicates the message, or
/// null.
const Decision* scripted(const Record& record, std::size_t message);
/// Describes the messages that a handler sent, with one text for all receivers of a broadcast.
std::vector<std::string> sent_by(const Record& record, std::size_t handler);

StoryLine line_of_handler(const Record& record, std::size_t handler);
/// Also names the other receivers that lost their copy of a broadcast.
StoryLine line_of_loss(const Record& record, std::size_t message);
StoryLine line_of_fault(const Record& record, std::size_t fault);
/// Describes the last event of the record. Its content says what it sent and what became of that.
StoryLine line_of_last(const Record& record, std::uint64_t event);

}  // namespace seedbed
