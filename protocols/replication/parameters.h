// What a scenario can set of a replicated store (`with:`).
#pragma once

#include <cstdint>
#include <string_view>

#include "sim/base/parameters.h"
#include "sim/base/time.h"

namespace seedbed::replication {

/// Who must have a write before it is acknowledged, beside the leader.
enum class Waits : std::uint8_t { kNobody, kOne, kAll, kChain, kLiving };
constexpr std::string_view name_of(Waits w) {
  constexpr std::string_view kNames[] = {"nobody", "one", "all", "chain", "living"};
  return kNames[static_cast<std::uint8_t>(w)];
}

enum class Reads : std::uint8_t { kLeader, kCaughtUp, kSame, kAny, kAsked, kSession };
constexpr std::string_view name_of(Reads r) {
  constexpr std::string_view kNames[] = {"leader", "caught_up", "same", "any", "asked", "session"};
  return kNames[static_cast<std::uint8_t>(r)];
}

struct Parameters {
  Waits waits_for = Waits::kOne;
  Reads reads = Reads::kLeader;
  Duration fall_back;
  Duration heartbeat = 100_ms;
  Duration give_up = 1_s;

  constexpr void parameters(auto& p) {
    p("waits_for", waits_for,
      "who must have a write on its disk before it is acknowledged, beside the leader. chain: all, "
      "each from the one before it; living: all but those that the monitor has given up",
      Waits::kNobody, Waits::kLiving, "one | all | chain | living");
    p("reads", reads,
      "who answers reads. leader, or the tail of a chain; caught_up: a follower that has all that "
      "the leader has acknowledged; same: always the same server for a client; any: whichever; "
      "asked: the one that the client asks; session: as same, and it answers the client's writes, "
      "too, once it has them",
      Reads::kLeader, Reads::kSession, "leader | caught_up | same | any | asked | session");
    p("fall_back", fall_back,
      "after so long without an answer of its followers the leader waits for nobody, until they "
      "have caught up; 0s: never",
      Duration{}, 3'600_s, "0s | 0s | 0s | 0s | 300ms");
    p("heartbeat", heartbeat, "how often leader and monitor speak to everybody", 1_ms, 60_s,
      "50ms | 100ms");
    p("give_up", give_up, "a server that the monitor has not heard of for so long is given up",
      10_ms, 600_s, "500ms | 1s");
  }
};

/// Acknowledged writes are on as many disks as the monitor's choice of a leader counts on.
constexpr bool keeps_acknowledged(const Parameters& p) {
  return p.waits_for != Waits::kNobody && p.fall_back == Duration{};
}

}  // namespace seedbed::replication
