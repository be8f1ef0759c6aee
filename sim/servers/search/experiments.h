// The table of everything that a swarm does to real servers. A row is one experiment: a context, a
// trigger and a fault. It depends only on the scenario and its pilot run.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "sim/servers/search/pilot.h"

namespace seedbed::detail {

struct Experiment {
  /// Each seed takes some rows of each lane, so the short lanes are covered first.
  enum class Lane : std::uint8_t {
    kFirstUse,   // It must be the first episode of its run.
    kBasic,      // Every system should survive these.
    kRequest,    // The faults on single requests, which need no restart.
    kOutage,     // The other faults that need no trigger.
    kPoint,      // The most promising faults at points,
    kSidePoint,  // and the rest.
    kLong,       // It takes longer than many others together.
    kDamage,     // The server may never return, so it is the last episode of its run.
  };
  struct Step {
    std::string_view fault;  // Its name, by which a scenario can exclude it.
    std::string keys;        // Those of an entry of `chaos`.
  };

  Lane lane = Lane::kOutage;
  std::string trigger;  // With its context, for people: "recovering: sync /data/wal".
  std::string fault;    // For people: "failed sync".
  std::vector<Step> steps;
  Duration length;                  // An estimate of the whole episode.
  std::string_view resembles = {};  // A further fault whose exclusion applies to it.
};

std::vector<Experiment> experiments_of(const Scenario& scenario, const Pilot& pilot);

}  // namespace seedbed::detail
