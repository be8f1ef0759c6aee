// The settings of an episode: a swarm run in which the adversary chooses the faults. Episodes are
// short, and their clusters, load and weather are modest, so that few events are wasted.
#pragma once

#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "sim/explore/swarm_draws.h"
#include "sim/run/scenario.h"
#include "sim/scenario/settings.h"

namespace seedbed {

/// Whether this seed of the scenario is an episode.
bool draws_episode(const Scenario& scenario, const SwarmDraws& draws);

/// Whether this episode is a quorum walk, provided that it may set the duration and the load.
bool draws_walk(const Scenario& scenario, const SwarmDraws& draws);

/// Settings that are rare must meet a rare sequence of faults, so they get a higher chance.
Probability chance_in_episodes(const SwarmItem& item);

/// The values of `network.latency` and `disk.sync` in a run that has no other weather. An empty one
/// is not set here.
struct MildWeather {
  std::string_view latency;
  std::string_view sync;
};
std::optional<MildWeather> draw_mild_weather(const SwarmDraws& draws);

std::uint32_t draw_episode_nodes(const Protocol& protocol, Rng rng);

/// The swarm values of the key `keys` of the workload `kv`. One key has the most conflicts, but
/// only a large state is stored and transferred in several pieces.
std::string_view episode_keys(const SwarmDraws& draws);

/// Returns a value within the run's length for a duration that outlasts the run, such as a time to
/// live, so that the code for its expiry meets faults. Returns "" to leave the parameter as it is.
std::string draw_short_lifetime(const Parameter& parameter, Value present, Duration run,
                                const SwarmDraws& draws);

/// What the user's `--set` options and the scenario's `swarm:` items leave to an episode.
struct EpisodeLimits {
  Duration duration;
  bool may_change_duration = true;
  bool may_change_load = true;
  std::span<const std::string> without;  // Faults, actions and paths.
  bool is_walk = false;
};

/// Returns the settings for `adversary`, `duration` and `workload.rate`.
std::vector<Setting> draw_episode(const Scenario& scenario, const EpisodeLimits& limits,
                                  const SwarmDraws& draws);

/// The value of `workload.rate` for a percentage of the usual rate, in mHz, until `duration`.
std::string rates_during_faults(std::uint64_t usual, std::uint64_t percent, Duration duration);

}  // namespace seedbed
