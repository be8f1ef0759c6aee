// Chooses the old messages that a walk delivers late, whether they have arrived before or not.
#pragma once

#include <cstdint>
#include <vector>

#include "sim/run/adversary/moves.h"

namespace seedbed::adversary {

class OldMessages {
 public:
  struct Message {
    const PayloadType* type = nullptr;
    NodeId from;
    Time sent;
  };
  static constexpr std::size_t kMostAtOnce = 16;
  using Messages = SmallVector<Message, kMostAtOnce>;

  /// Returns some that were sent to this server. Of the groups of messages that it has not missed
  /// in its present epoch, `percent` contribute one.
  Messages for_server(const Run& run, NodeId server, std::uint32_t percent, Random& random);

 private:
  /// The messages of one type that one server has sent to another in one epoch.
  struct Group {  // NOLINT(bugprone-exception-escape): a move may allocate
    const PayloadType* type = nullptr;
    NodeId from;
    std::uint64_t epoch = 0;
    SmallVector<Time, 8> sent = {};
    bool has_lost_one = false;  // Since it last contributed.
  };

  void catch_up(const World& world);

  std::size_t seen_ = 0;                                // Of the world's archive.
  std::vector<std::vector<Group>> groups_;              // By receiver, from the oldest on.
  std::vector<std::vector<const PayloadType*>> types_;  // Those of the groups, each once.
};

}  // namespace seedbed::adversary
