// Limits the messages that one program sends to other nodes in a second of simulated time. Under
// Maelstrom a storm is slowed down by the processor; here computing takes no time, so nothing would
// bring the run to its end.
#pragma once

#include <cstdint>
#include <map>
#include <string>

#include "protocols/maelstrom/wire.h"
#include "sim/base/time.h"

namespace seedbed::maelstrom {

class StormLimit {
 public:
  /// Counts a message. Asserts that there were at most `limit` since this second began.
  void count(Time now, const Value& body, std::uint32_t limit);

 private:
  struct Kind {
    std::uint32_t count = 0;
    std::string example;
  };

  Time second_ends_;
  std::uint32_t sent_ = 0;
  std::map<std::string, Kind> kinds_;  // By type, for the last tenth of the messages.
};

}  // namespace seedbed::maelstrom
