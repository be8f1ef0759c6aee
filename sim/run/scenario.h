// A scenario, typed: everything that, with a seed, decides a run. The reader (sim/scenario) makes
// one from YAML; tests make them by hand.
//
//   Scenario s;
//   s.protocol = find_protocol("raft");
//   s.nodes = 5;
//   s.duration = 60_s;
#pragma once

#include <algorithm>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "sim/base/node_names.h"
#include "sim/base/parameters.h"
#include "sim/base/time.h"
#include "sim/chaos/plan.h"
#include "sim/check/temporal/property.h"
#include "sim/protocol/protocol.h"
#include "sim/run/comparison_plan.h"
#include "sim/run/published.h"
#include "sim/run/schedule.h"
#include "sim/run/server_version.h"
#include "sim/run/slo.h"
#include "sim/workload/client_timers.h"
#include "sim/workload/config.h"
#include "sim/world/config.h"

namespace seedbed {

enum class OnViolation : std::uint8_t { kStop, kContinue };

/// Some nodes of a kind, in the order of their ids.
struct NodeGroup {
  std::string name;
  std::uint32_t count = 0;
  std::string region = {};
  detail::ServerVersion change = {};  // How its servers differ from what the scenario says.
};

/// From `from` until `duration`, no time longer than `within` without an acknowledged operation.
struct Steadiness {
  Duration within;
  Duration from;
};

/// `after:` or `ends_after:` of an entry of `chaos:`.
struct Trigger {
  std::size_t entry = 0;
  temporal::Formula when;
  bool ends = false;
};

/// An item of `swarm:`: what a share of a swarm's runs have together. All values are YAML text.
struct SwarmItem {
  Probability chance = Probability::percent(25);
  std::vector<std::pair<std::string, std::string>> set;  // paths and values, as `--set` takes them
  std::vector<std::string> chaos;                        // entries beside the drawn ones
  std::vector<std::string> without;                      // faults and paths that are not drawn
};

/// `adversary:` (sim/run/adversary/README.md).
struct AdversaryConfig {
  Duration round = 300_ms;           // A first guess of the time to replace a leader.
  std::vector<std::string> without;  // The faults and actions that it must not use.
  bool sends_requests = true;
  bool ends_early = false;  // The run ends as soon as the service is seen to have recovered.
  /// If `clocks.drift` is large, the reader moves it here, and the adversary decides how the clocks
  /// drift within that bound.
  std::int64_t drift_ppb = 0;
  bool walks = false;  // It makes a quorum walk instead of following tactics.
};

namespace detail {
/// An item of `extra_operations:`, which is a request of an adversary that has been written down.
struct TimedOperation {
  Time at;
  std::uint32_t client = 0;  // It counts from zero.
  ExtraOperation operation;
};
}  // namespace detail

/// How a run took its process with it, as whoever outlived that knows.
struct Breakdown {
  std::string check;        // one of kWithoutEnd: what it violates
  std::string shape;        // tells ways of ending apart: "SIGSEGV"
  std::string message;      // "the process ended by SIGSEGV (Segmentation fault)"
  std::uint64_t event = 0;  // in which it ended
};
inline constexpr std::string_view kWithoutEnd[] = {"crash", "timeout", "memory"};

struct Scenario {
  Scenario();
  Scenario(const Scenario&);
  Scenario(Scenario&&) noexcept;
  Scenario& operator=(const Scenario&);
  Scenario& operator=(Scenario&&) noexcept;
  ~Scenario();

  // --- Where it comes from

  std::string name;
  std::string about;
  std::string file;                     // It is empty if the scenario was not read from a file.
  std::string plugin;                   // The shared library that defines the protocol, if any.
  std::vector<std::string> data_files;  // The samples, matrices and graphs that it was read with.
  /// What a file that the scenario names does not do as its author may expect, with the place.
  std::vector<std::string> warnings;

  // --- The system

  const Protocol* protocol = nullptr;
  std::string variant;                     // It is empty for the protocol's defaults.
  std::string mutant;                      // It is empty for the correct protocol.
  std::vector<Value> parameters;           // One for each of protocol->parameters, in that order.
  std::vector<std::optional<Value>> with;  // Those of `parameters` that `with:` has set.
  /// What groups and upgrades may give to a server in place of `parameters`.
  std::vector<std::vector<Value>> other_parameters;
  std::uint32_t nodes = 3;
  std::uint32_t spares = 0;       // Further servers, which may join later.
  std::uint32_t first_node = 1;   // The number in the first server's name.
  std::vector<NodeGroup> groups;  // If there are any, their counts add up to `nodes`.
  WorldConfig world;              // It includes the seed.
  std::vector<detail::MovingLink> moving_links;
  /// Only a design has one. `nodes` includes the servers of its ideal services.
  std::shared_ptr<const detail::Placement> placement;

  // --- Real servers

  /// Both are set if `groups` defines services. The words of the second name the servers.
  std::shared_ptr<const detail::Application> application;
  CommandLine host_names;
  bool watches_points = false;  // They report their points even if no fault needs them.

  // --- The phases, in their order

  Duration duration = 60'000_ms;  // Faults occur, and clients send requests.
  Duration calm;                  // The network is reliable, and the clients continue.
  Duration settle = 10'000_ms;    // The clients have stopped, except for their final reads.

  // --- The load and the faults

  std::optional<WorkloadConfig> workload;
  std::vector<detail::TimedOperation> extra_operations;  // They are sorted by time.
  ChaosPlan chaos;
  std::vector<Trigger> triggers;
  std::optional<AdversaryConfig> adversary;
  /// If set, these steps are all that happens, and nothing is left to timing.
  std::optional<std::vector<ScheduleStep>> schedule;
  std::optional<Breakdown> breakdown;  // The run stops where that one ended, with its verdict.

  // --- What is checked

  ScenarioPromise promise;
  std::optional<std::vector<std::string>> checks;  // Without a list, all that apply are checked.
  std::vector<temporal::Property> properties;      // Those of `check:`, under their own names.
  bool rules = false;                              // Invariants of the kind kRule count, too.
  bool progress = true;                            // `progress: off` needs a reason in `about`.
  std::optional<Steadiness> steady;                // `progress: { within: 3s, from: 10s }`
  /// `recovery` is checked without `calm`, and whatever `checks` lists. The reader sets this.
  bool always_checks_recovery = false;
  bool allows_lost_writes = false;  // Otherwise the loss of an acknowledged write fails a check.
  /// The least fraction of the operations that must succeed.
  std::optional<Probability> availability;
  std::vector<Objective> slo;  // At most one for each metric.
  std::optional<Published> published;
  std::vector<std::string> allowed;  // The types of notes that do not keep a run from passing.
  std::vector<std::string> expected_violations;  // The checks that must fail. No other check may.
  OnViolation on_violation = OnViolation::kStop;

  // --- Settings of commands, on which no run depends

  ComparisonPlan compare;
  ExhaustBounds exhaust;
  std::vector<SwarmItem> swarm;
  std::optional<Probability> tiny_worlds;  // The fraction of a swarm's events that they get.

  /// Whether the scenario can inject a fault.
  bool has_faults() const { return !chaos.empty() || adversary; }
  /// Whether its clients repeat a request that gets no response.
  bool clients_retry() const;
  Time clients_stop() const { return Time{} + duration + calm; }
  /// Later operations are Seedbed's own. A script and a suite of commands have none of those.
  Time own_operations_end() const {
    return workload && (!workload->listed.empty() || workload->suite) ? Time::never()
                                                                      : clients_stop();
  }
  Time final_reads_at() const { return clients_stop() + settle / 2; }
  Time end() const { return clients_stop() + settle; }

  bool expects_pass() const { return expected_violations.empty(); }
  /// The check that reports name as the expected one, or "".
  std::string first_expected() const { return expects_pass() ? "" : expected_violations.front(); }
  bool expects_violation_of(std::string_view check) const {
    return std::ranges::find(expected_violations, check) != expected_violations.end();
  }
  /// Whether `check:` lists it, in which case it must be evaluated.
  bool names(std::string_view check) const {
    return checks && std::ranges::find(*checks, check) != checks->end();
  }

  std::uint32_t servers() const { return nodes + spares; }
  NodeNames node_names() const {
    return {servers(), first_node, protocol != nullptr && protocol->real_programs, host_names};
  }
  /// Without groups each node is one.
  std::vector<std::uint32_t> group_sizes() const {
    std::vector<std::uint32_t> sizes;
    for (const NodeGroup& group : groups) sizes.push_back(group.count);
    if (groups.empty()) sizes.assign(nodes, 1);
    return sizes;
  }
};

}  // namespace seedbed
