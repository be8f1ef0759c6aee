// What a sharded store can be told to do.
#pragma once

#include <cstdint>

#include "sim/base/hash.h"
#include "sim/base/parameters.h"
#include "sim/base/time.h"

namespace seedbed::sharded_store {

/// How shards are placed on members: sim/hashing, or as the coordinator says.
enum class Placement : std::uint8_t { kRing, kJump, kRendezvous, kBounded, kRange };

struct Parameters {
  std::uint32_t shards = 16;
  std::uint32_t placement = 0;
  std::uint32_t points = 20;
  std::uint32_t load_factor = 125;
  PerSecond most_load{100'000};
  Duration heartbeat = 100_ms;

  constexpr void parameters(auto& p) {
    p("shards", shards, "into how many parts the keys are divided; a part moves as a whole", 1U,
      100'000U, "1 | 4 | 16 | 64");
    p("placement", placement,
      "who owns a shard: 0 a hash ring, 1 jump hash over the members by rising id, 2 rendezvous "
      "hashing, 3 a hash ring with bounded loads, 4 ranges of keys, which are split and merged",
      0U, 4U, "0 | 4");
    p("points", points, "of each member on the hash ring", 1U, 10'000U, "1 | 20");
    p("load_factor", load_factor,
      "with bounded loads: of the mean number of shards a member has this many percent at the most",
      100U, 10'000U, "100 | 125");
    p("most_load", most_load,
      "a range that is asked for more often is split in the middle of its requests, and two that "
      "are together asked for less than half as often are merged",
      PerSecond{1}, PerSecond{1'000'000'000}, "5/s | 100/s");
    p("heartbeat", heartbeat,
      "how often a server asks for a newer configuration, and tries again what was not answered",
      1_ms, Duration(3'600'000'000'000), "20ms | 100ms | 1s");
  }
  Placement method() const { return static_cast<Placement>(placement); }
  bool by_range() const { return method() == Placement::kRange; }
  /// So many heartbeats it is between two reports of how often ranges are asked for.
  static constexpr std::uint32_t kBeatsOfLoad = 10;
  /// The longest wait, in heartbeats, before an unanswered Move is repeated.
  static constexpr std::uint32_t kBeatsBetweenMoves = 16;
  /// That a range may be asked in that time.
  std::uint64_t most_requests() const {
    const auto period = static_cast<std::uint64_t>(heartbeat.count()) * kBeatsOfLoad;
    return static_cast<std::uint64_t>(Uint128{most_load.millihertz} * period / 1'000'000'000'000);
  }
};

}  // namespace seedbed::sharded_store
