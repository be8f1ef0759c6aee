// The services that Maelstrom offers to programs: lin-kv, seq-kv, lww-kv and lin-tso. They all run
// on one extra node, which is exempt from fault injection.
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <string>

#include "protocols/maelstrom/wire.h"
#include "sim/world/context.h"

namespace seedbed::maelstrom {

class Services : public Process<Services, Line> {
 public:
  static bool offers(std::string_view name);

  void start(Context&, const Recovered&) {}
  void on(Context& ctx, const Envelope& from, const Line& line);

 private:
  /// Keys and values are canonical JSON, because each may be any value.
  using Map = std::map<std::string, std::string>;
  struct Change {
    std::uint64_t state = 0;  // The first state with this value.
    std::string value;
  };

  std::string answer(Context& ctx, std::string_view service, const std::string& who,
                     const Value& body);
  std::string sequential(Context& ctx, const std::string& who, const Value& body);

  Map linearizable_;
  /// The changes of each key of `seq-kv` that a request can still see, oldest first.
  std::map<std::string, std::deque<Change>> changes_;
  std::uint64_t last_state_ = 0;
  std::map<std::string, std::uint64_t> seen_;  // The last state that each node saw.
  /// Each request to `lww-kv` goes to one of two replicas. As in Maelstrom, they never merge.
  Map replicas_[2];
  std::uint64_t next_timestamp_ = 0;
};

}  // namespace seedbed::maelstrom
