// The story of a failure: the few things among all that happened before it which mattered, and what
// connects them.
//
//   const std::vector<StoryLine> lines = tell(record, ends, but_for, 20);
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <string>
#include <vector>

#include "sim/explore/why/record.h"

namespace seedbed {

struct StoryLine {
  enum class Reason : std::uint8_t {
    kEnd,        // what the story is about
    kNeeded,     // without it the check holds
    kMissed,     // had it arrived, the check would hold
    kLed,        // it led to what follows
    kIdle,       // and changed nothing, as long as the check failed
    kMilestone,  // see milestones.h
  };
  std::uint64_t event = 0;  // its number in the run, as in a trace
  Time at;
  NodeId node;  // nobody: a fault of several
  Reason reason = Reason::kLed;
  std::string what;     // "RequestVoteReply from n1"
  std::string content;  // of the message or the timer's tag: "term=10 vote_granted=true"
  std::string changed;  // in the described state of the node: "role candidate -> leader"
};

/// Which messages and faults of a record mattered, by their places in it.
struct Mattered {
  std::vector<bool> messages;  // without it, or of a lost one: with it
  std::vector<bool> faults;
  std::vector<bool> milestones = {};  // by handler; may be empty
};

/// The handlers that happened before these, or are these.
std::vector<bool> causal_past(const Record& record, const std::vector<std::size_t>& ends);

/// At most `most` lines, by rising time. `happened`: in the one handler that is among `ends`; else
/// those are the last ones of whom it is about.
std::vector<StoryLine> tell(const Record& record, const std::vector<std::size_t>& ends,
                            bool happened, const Mattered& mattered, std::size_t most);

}  // namespace seedbed
