// What a scenario can set of a cache (`with:`).
#pragma once

#include <cstdint>
#include <string_view>

#include "sim/base/parameters.h"
#include "sim/base/time.h"

namespace seedbed::cache {

enum class Strategy : std::uint8_t { kAside, kRefreshAhead, kThrough, kBehind, kCdn };
constexpr std::string_view name_of(Strategy s) {
  constexpr std::string_view kNames[] = {"aside", "refresh_ahead", "through", "behind", "cdn"};
  return kNames[static_cast<std::uint8_t>(s)];
}

struct Parameters {
  Strategy strategy = Strategy::kAside;
  std::uint32_t caches = 1;
  Duration ttl = 3_s;
  Probability jitter = Probability::percent(10);
  std::uint32_t capacity = 1'000;
  bool leases = true;
  Duration lease = 1_s;
  Duration stale;
  std::uint32_t beta = 1;
  Duration flush = 1_s;
  Duration timeout = 200_ms;
  Duration takes = 2_ms;
  Duration lag;
  Probability private_keys;
  Duration shield_ttl;
  Duration origin_ttl;

  constexpr void parameters(auto& p) {
    p("strategy", strategy,
      "aside: applications read the database and fill the cache, and a write deletes; "
      "refresh_ahead: the same, and some reader fills before an entry expires; through: the cache "
      "reads and writes the database; behind: it writes later; cdn: edges ask shields, and these "
      "the origin",
      Strategy::kAside, Strategy::kCdn);
    p("caches", caches, "how many there are: n2 and so on; cdn: shields", 1, 1'000, "1 | 4+ 2");
    p("ttl", ttl, "how long an entry lives; 0s: for ever", Duration{}, 1'000'000_s,
      "0s | 1s | 1s | 3s | 3s");
    p("jitter", jitter, "an entry lives shorter by up to so much, so that not all expire at once",
      Probability{}, Probability::percent(100), "0% | 10% | 50%");
    p("capacity", capacity, "entries of a cache; the least recently used makes room", 1, 10'000'000,
      "1 | 1000");
    p("leases", leases,
      "one reader at a time fills an entry, and only if no write has come in between",
      "true | true | false");
    p("lease", lease, "after so long without a result another reader may fill, too", 1_ms, 3'600_s,
      "1s | 10s");
    p("stale", stale,
      "for so long after an entry has expired readers are given it, while one of them fills it "
      "anew",
      Duration{}, 1'000'000_s, "0s | 0s | 2s");
    p("beta", beta,
      "refresh_ahead: how early entries are filled anew, in times that it takes; 0: never", 0,
      1'000, "0 | 1 | 10");
    p("flush", flush, "behind: how often what was written goes to the database", 1_ms, 3'600_s,
      "100ms | 1s");
    p("timeout", timeout, "after so long without an answer a question is repeated", 1_ms, 3'600_s);
    p("takes", takes, "how long the database works for a read or a write", Duration{}, 3'600_s,
      "0s | 2ms | 10ms");
    p("lag", lag, "how far the replica of the database is behind from which entries are filled",
      Duration{}, 3'600_s, "0s | 0s | 500ms");
    p("private", private_keys, "the share of the keys of which each user has a page of its own",
      Probability{}, Probability::percent(100), "0% | 50%");
    p("shield_ttl", shield_ttl, "cdn: how long an entry of a shield lives; 0s: as long as others",
      Duration{}, 1'000'000_s, "0s | 500ms | 4s");
    p("origin_ttl", origin_ttl, "cdn: how long one of the origin lives; 0s: it has none",
      Duration{}, 1'000'000_s, "0s | 1s");
  }
};

/// The application asks the cache and the database, each for itself.
constexpr bool looks_aside(const Parameters& p) {
  return p.strategy == Strategy::kAside || p.strategy == Strategy::kRefreshAhead;
}

}  // namespace seedbed::cache
