// The table of everything that a swarm does to real servers. A row is one experiment: a context, a
// trigger and a fault. The pilot run yields the first rows, and each experiment may lead to more.
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "sim/programs/servers/search/known_points.h"
#include "sim/programs/servers/search/pilot.h"
#include "sim/programs/servers/search/steps.h"

namespace seedbed::servers {

struct Experiment {
  /// Each list gets an equal share of the tries, however many rows it has.
  enum class List : std::uint8_t {
    kOutages,   // They need no trigger.
    kMainPath,  // They strike at the files and calls of ordinary requests.
    kOthers,
    kWalks,  // Only a cluster has it. Each try of a walk has other faults.
  };
  /// Where it stands among the experiments of one boot.
  enum class Place : std::uint8_t {
    kFirst,  // It needs servers that have only just booted.
    kEarly,  // It looks for a race, whose errors an earlier fault would excuse.
    kAny,
    kLate,  // It takes long or is likely to fail, and should not keep the others from running.
    kLast,  // A server may never return.
  };

  List list = List::kOthers;
  std::string trigger;  // With its context, for people: "recovering: sync /data/wal".
  std::string fault;    // For people: "failed sync".
  std::vector<ExperimentStep> steps;
  Place place = Place::kAny;
  std::string kind = {};          // It is the same for similar rows. By default, it is the fault.
  bool is_severe = false;         // It has the effects of several milder outages.
  bool is_required = false;       // A sweep cannot pass without it.
  std::uint64_t occurrences = 0;  // Those of its point, unless that recurs without end.
  /// It may follow the audit of a fault on a disk, because such damage can be latent.
  std::vector<ExperimentStep> second_restart = {};
  Duration patience = {};  // If set, it replaces `wait` once the trigger has been missed.
  int depth = 0;           // The number of experiments that have led to it.
  /// If it moves the clocks ahead, the date that it must reach. A run takes such rows in this
  /// order.
  std::optional<std::int64_t> date = {};
  static constexpr std::int64_t kAfterAllDates = INT64_MAX;

  bool is_series() const { return steps.back().has("confirm"); }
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
  std::uint64_t conditions = 0;            // Those of the try; see conditions.h.

  std::string encode() const;
  static std::optional<Discovery> decode(const std::string& text);
};

/// The promise may yet exclude some of these rows. `omissions` gets those that lack another key.
std::vector<Experiment> experiments_of(const Scenario& scenario, const Pilot& pilot,
                                       std::set<std::string>* omissions = nullptr);
/// `context` is the experiment that has made the discovery, with all the steps that it has run.
std::vector<Experiment> experiments_at(const Scenario& scenario, const Pilot& pilot,
                                       const Experiment& context, const Discovery& discovery,
                                       const std::string& name);

/// Whether a step has one of these faults, which `without` has named.
bool has_any_fault(const Scenario& scenario, std::span<const ExperimentStep> steps,
                   std::span<const std::string> faults);

}  // namespace seedbed::servers
