// What a scenario can set of a store without a leader (`with:`).
#pragma once

#include <cstdint>
#include <string_view>

#include "sim/base/parameters.h"
#include "sim/base/time.h"

namespace seedbed::quorum_store {

/// What becomes of two versions of which neither replaces the other.
enum class Resolve : std::uint8_t { kSiblings, kLatest };
constexpr std::string_view name_of(Resolve r) {
  constexpr std::string_view kNames[] = {"siblings", "latest"};
  return kNames[static_cast<std::uint8_t>(r)];
}

struct Parameters {
  std::uint32_t copies = 3;
  std::uint32_t read = 2;
  std::uint32_t write = 2;
  Resolve resolve = Resolve::kSiblings;
  bool atomic = false;
  bool asks_all = true;
  bool hints = true;
  Duration compare = 1_s;
  Duration grace = 864'000_s;
  Duration heartbeat = 100_ms;
  Duration give_up = 500_ms;

  constexpr void parameters(auto& p) {
    p("copies", copies, "how many servers keep a key: N", 1U, 16U, "1 | 2 | 3 | 3 | 3 | 5");
    p("read", read, "how many of them a read waits for: R", 1U, 16U, "1 | 2 | 2 | 3");
    p("write", write, "how many of them a write waits for: W", 1U, 16U, "1 | 2 | 2 | 3");
    p("resolve", resolve,
      "what becomes of versions that were written without knowing of each other: siblings are "
      "kept side by side until somebody who has read them writes; of the others the latest wins",
      Resolve::kSiblings, Resolve::kLatest, "siblings | latest");
    p("atomic", atomic,
      "a read writes what it found to W servers before it answers, and a write first asks R for "
      "the latest version",
      "false | false | false | true");
    p("asks_all", asks_all,
      "a request goes to all N servers that keep the key; if not, to R or W of them, drawn anew "
      "each time",
      "true | true | false");
    p("hints", hints, "another server stands in for one that is down, and gives it later what came",
      "true | false");
    p("compare", compare, "how often servers compare what they have, by trees of hashes", 10_ms,
      3'600_s, "200ms | 1s");
    p("grace", grace, "how long a deletion is remembered", Duration{}, 8'640'000_s);
    p("heartbeat", heartbeat, "how often servers say that they are up, and ask again", 1_ms, 60_s);
    p("give_up", give_up, "who has not been heard of for so long is held for down", 10_ms, 600_s,
      "300ms | 500ms");
  }
};

}  // namespace seedbed::quorum_store
