// The table of everything that a swarm does to real servers. A row is one experiment: a context, a
// trigger and a fault. The pilot run yields the first rows, and each experiment may lead to more.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/servers/search/known_points.h"
#include "sim/servers/search/pilot.h"
#include "sim/servers/search/steps.h"

namespace seedbed::detail {

struct Experiment {
  /// Each family has a fixed share of the time of a search, however many rows it has.
  enum class Family : std::uint8_t {
    kOutage,    // It needs no trigger.
    kRequest,   // It is a fault on a single request.
    kFirstUse,  // It must be the first experiment of its run.
    kLoad,
    kAction,
    kRecovery,
    kDiscovered,
    kTime,
    kInterleaving,
    kThreads,
    kDamage,  // The server may never return, so it is the last experiment of its run.
  };
  enum class Rank : std::uint8_t { kSuspect, kBasic, kPromising, kOther, kLeast };

  Family family = Family::kOutage;
  Rank rank = Rank::kPromising;
  std::string trigger;  // With its context, for people: "recovering: sync /data/wal".
  std::string fault;    // For people: "failed sync".
  std::vector<ExperimentStep> steps;
  Duration length = {};      // An estimate of how long it waits for its trigger and its faults.
  std::string subject = {};  // The file or route that it shares with the rows of other triggers.
  /// The restart that follows the audit of a fault on a disk, because such damage can be latent.
  std::vector<ExperimentStep> second_restart = {};
  Duration patience = {};  // If set, it replaces `wait` once the trigger has been missed.
  int depth = 0;           // The number of experiments that have led to it.
  /// If it moves the clocks ahead, the date that it must reach. A run takes such rows in this
  /// order.
  std::optional<std::int64_t> date = {};
  static constexpr std::int64_t kAfterAllDates = INT64_MAX;

  bool is_series() const { return steps.back().has("confirm"); }
  bool looks_for_race() const {
    return family == Family::kInterleaving || family == Family::kThreads;
  }
};

/// A point that an experiment has led to.
struct Discovery {
  std::string name;
  NodeId node = {};            // The first that has reached it.
  bool is_recovering = false;  // That server had not yet served since a restart.
  std::size_t faults = 0;      // How many of the experiment's faults preceded it.
  std::uint64_t count = 0;     // Its occurrences before the next one.
  Duration last = {};          // From the latest of those faults to its last occurrence.
  Duration load = {};          // How long the clients had been at work since the boot.
  std::uint64_t build = 0;     // Identifies the program in which the addresses of its stack hold.
  std::optional<std::uint64_t> like = {};  // The seed that has chosen the settings of its run.

  std::string encode() const;
  static std::optional<Discovery> decode(const std::string& text);
};

std::vector<Experiment> experiments_of(const Scenario& scenario, const Pilot& pilot);
/// `context` is the experiment that has made the discovery, with all the steps that it has run.
std::vector<Experiment> experiments_at(const Scenario& scenario, const Pilot& pilot,
                                       const Experiment& context, const Discovery& discovery,
                                       const KnownPoints::Novelty& novelty);
/// Names the kinds of rows that the scenario rules out, on a line each.
std::string omitted_experiments(const Scenario& scenario, const Pilot& pilot);

/// Whether a step has one of these faults, which `without` has named.
bool has_any_fault(const Scenario& scenario, std::span<const ExperimentStep> steps,
                   std::span<const std::string> faults);

}  // namespace seedbed::detail
