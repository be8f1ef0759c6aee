// How many clients a swarm gives to real servers.
#pragma once

#include <cstdint>
#include <string_view>

#include "sim/base/hash.h"
#include "sim/explore/swarm_draws.h"
#include "sim/programs/servers/spec/commands.h"
#include "sim/run/scenario.h"

namespace seedbed::servers {

inline constexpr std::string_view kClientsPath = "workload.clients";

inline std::string_view swarm_values_of_clients(const Scenario& s) {
  if (runs_commands(s.workload)) return " | | 2 | 3";
  // Transactions have anomalies only if they overlap.
  if (s.workload->kind->service == kTxnWorkload.service) return " | | 3 | 10 | 10";
  // With fewer clients than servers, some servers would get hardly any request.
  return s.nodes > 1 ? " | | | | | | 3 | 10" : " | | | 1 | 1 | 3 | 3 | 10";
}

/// Each experiment of such a seed costs several times as much as usual.
inline bool draws_many_clients(const Scenario& s, std::uint64_t seed) {
  Rng rng = SwarmDraws(seed).of(kClientsPath);
  return s.workload && draw_value(swarm_values_of_clients(s), s.nodes, rng) == "10";
}

/// Returns this seed, or another one if it draws many clients that the workload does not need.
inline std::uint64_t seed_with_few_clients(const Scenario& s, std::uint64_t seed) {
  constexpr std::uint64_t kShortSeeds = 1'000'000;  // The command of a failure shows it.
  if (s.workload && s.workload->kind->service == kTxnWorkload.service) return seed;
  std::uint64_t other = seed;
  for (std::uint64_t i = 0; draws_many_clients(s, other); ++i)
    other = hash_of(seed, i) % kShortSeeds;
  return other;
}

}  // namespace seedbed::servers
