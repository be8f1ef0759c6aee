// What a scenario can set of the event log (`with:`).
#pragma once

#include <cstdint>
#include <string_view>

#include "sim/base/parameters.h"
#include "sim/schema/evolution.h"

namespace seedbed::event_log {

/// When a record counts as written.
enum class Acks : std::uint8_t {
  kLeader,  // when its leader has it
  kAll,     // when all replicas that are in sync have it
};
constexpr std::string_view name_of(Acks a) { return a == Acks::kAll ? "all" : "leader"; }

/// How partitions are dealt out when consumers come and go.
enum class Assign : std::uint8_t {
  kSticky,  // as few as possible change hands
  kRange,   // each gets some that lie side by side
};
constexpr std::string_view name_of(Assign a) { return a == Assign::kSticky ? "sticky" : "range"; }

struct Parameters {
  std::uint32_t brokers = 3;
  std::uint32_t producers = 1;
  std::uint32_t groups = 1;
  std::uint32_t partitions = 6;
  std::uint32_t replicas = 3;
  std::uint32_t in_sync = 2;
  Acks acks = Acks::kAll;
  std::uint32_t in_flight = 5;
  Duration broker_timeout = 9_s;
  Duration session = 45_s;
  Duration lag = 30_s;
  Duration commit_every;
  Assign assign = Assign::kSticky;
  Duration takes = 1_ms;
  schema::Format format = schema::Format::kProtobuf;
  schema::Mode compatible = schema::Mode::kBackward;

  constexpr void parameters(auto& p) {
    p("brokers", brokers, "the first so many nodes have the log; n1 says who leads what", 1, 64,
      "1 | 2 | 3 | 3 | 3 | 4");
    p("producers", producers,
      "the next so many write what clients hand to them; all others are consumers", 1, 1'000,
      "1 | 2");
    p("groups", groups,
      "consumers join them in turn; each group reads everything, however late it comes", 1, 100,
      "1 | 2");
    p("partitions", partitions, "a record goes to one of them by its key", 1, 1'000,
      "1 | 2 | 3 | 6");
    p("replicas", replicas, "how many brokers have each partition", 1, 64, "1 | 2 | 3 | 3");
    p("in_sync", in_sync, "a partition takes nothing while fewer of its replicas are in sync", 1,
      64, "1 | 2");
    p("acks", acks, "a record is written when its leader has it, or all replicas that are in sync",
      Acks::kLeader, Acks::kAll);
    p("in_flight", in_flight, "how many requests a producer has under way to a partition", 1, 1'000,
      "1 | 5");
    p("broker_timeout", broker_timeout, "a broker that is not heard of for so long leads no more",
      1_s, 3'600_s, "2s | 9s");
    p("session", session, "a consumer that is not heard of for so long has left its group", 1_s,
      3'600_s, "3s | 45s");
    p("lag", lag, "a replica that was not up to date for so long is not in sync", 1_s, 3'600_s,
      "2s | 30s");
    p("commit_every", commit_every,
      "how often a consumer says how far it has come; 0s: after each record", Duration{}, 3'600_s,
      "0s | 5s");
    p("assign", assign,
      "who gets which partitions of a group. sticky: as few as possible change hands; range: each "
      "gets some that lie side by side",
      Assign::kSticky, Assign::kRange, "sticky | range");
    p("takes", takes, "how long a consumer works on a record", Duration{}, 3'600_s, "1ms | 10ms");
    p("format", format, "how records are written", schema::Format::kJson, schema::Format::kAvro,
      "json | protobuf | avro");
    // A swarm upgrades nodes in any order, which only full compatibility allows.
    p("compatible", compatible, "which next version of a record the registry takes",
      schema::Mode::kNone, schema::Mode::kFullTransitive, "full | full_transitive");
  }
};

}  // namespace seedbed::event_log
