// What the adversary decides once per run: which tactics it has, and which cues they wait for.
#pragma once

#include <cstdint>
#include <vector>

#include "sim/run/adversary/cues.h"
#include "sim/run/adversary/moves.h"
#include "sim/run/adversary/random.h"

namespace seedbed::adversary {

/// A tactic waits for a cue, makes its move, waits for another cue, and ends that move's faults.
struct Tactic {
  Move move = Move::kSplit;
  std::uint64_t pattern_seed = 0;  // It fixes some choices for the whole run.
  std::vector<Cue> start_cues = {};
  std::vector<Cue> end_cues = {};
  bool repeats = false;  // It repeats its move at short intervals.
};

/// What is the same for all tactics of a run.
struct RunWeights {
  std::int64_t max_wait_rounds = 0;  // The longest wait for a cue.
  std::uint32_t heal_percent = 0;    // Splits that are followed by a whole network.
  int acks_until_heal = 0;           // How many acknowledged operations end a split or an outage.
  std::uint32_t delay_percent = 0;   // Moves that come some events after their cue.
  std::uint32_t aim_percent = 0;     // Moves against the server of their cue.
  std::uint32_t read_percent = 0;    // Requests that only read.
  std::int64_t requests_per_round = 0;
  std::uint32_t late_percent =
      0;  // Splits that change as soon as a message is held, or arrives late.
  std::uint32_t idle_percent = 0;  // Waits before a split that leave the protocol alone for long.
  bool sends_bursts = true;        // A server may get several requests at once.
  bool watches_field = false;      // The cue kField is available.
};

struct Strategy {
  RunWeights weights;
  std::vector<Tactic> tactics;
  bool joins_spares = false;
};

Strategy draw_strategy(const Scenario& scenario, Random& random);

}  // namespace seedbed::adversary
