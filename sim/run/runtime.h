// All that the engine asks about the way in which a protocol's nodes run. This class answers for
// models. sim/servers derives the answers for real programs from it, and the engine includes
// nothing from there.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "sim/run/experiment_tally.h"
#include "sim/run/result.h"
#include "sim/run/scenario.h"
#include "sim/verdict/application.h"

namespace seedbed {

class Cursor;
class SwarmDraws;
struct Draft;
struct PropertyWords;
struct Shape;
struct SwarmExperiments;
struct SwarmShape;
struct Trace;
struct Why;
namespace verdict {
struct Evidence;
struct Promise;
}  // namespace verdict

/// A check that runs have whatever their scenarios list under `check:`.
struct ServerCheck {
  std::string_view name, about;
};

namespace detail {

struct Pilot;

class Runtime {
 public:
  using Words = std::vector<std::string>;
  virtual ~Runtime() = default;

  // --- Keys and faults, in addition to those of the engine

  virtual std::span<const FaultInfo* const> faults() const { return {}; }
  virtual std::span<const Workload* const> workloads() const { return {}; }
  virtual std::span<const ServerCheck> checks() const { return {}; }
  /// Reads `compose` and `groups`, or returns false to leave them to the engine.
  virtual bool read_groups(const Cursor& /*root*/, Draft&) const { return false; }
  virtual void describe_group(Shape&) const {}
  /// Completes one of its own workloads, before the clients are counted.
  virtual void settle_workload(const Cursor& /*keys*/, WorkloadConfig&) const {}
  /// Applies its defaults and its rules between keys.
  virtual void settle(const Cursor& /*root*/, Draft&) const {}
  virtual void add_words(PropertyWords&) const {}
  /// Whether `expect` may name a check that is known only once the user's tests run.
  virtual bool may_name_test(const Workload*, std::string_view /*name*/,
                             const std::vector<std::string_view>& /*known*/) const {
    return false;
  }

  // --- Phases

  /// The time before clients and repeating faults begin.
  virtual Duration warmup(const Scenario&) const { return {}; }
  /// Adds the nodes of the clients, or returns false to leave that to the engine.
  virtual bool add_clients(World&, const Scenario&, const Deployment&) const { return false; }
  /// It is called after each event until it returns false, and before each action of the run.
  virtual bool advance_phases(Run&) const { return false; }
  /// Whether the run must go on beyond its planned end.
  virtual bool has_open_phase(const Run&) const { return false; }

  // --- Evidence

  virtual bool is_within_fault_model(const Protocol& protocol, const FaultInfo& fault) const {
    return protocol.tolerates(fault);
  }
  /// When the last effect of its own faults was over.
  virtual Time end_of_faults(const Run&) const { return {}; }
  /// Whether the node's program has exited since then, and has not served again.
  virtual bool has_stopped_since(const Run&, NodeId, Time) const { return false; }
  virtual void complete_promise(const Run&, verdict::Promise&) const {}
  virtual void complete_evidence(const Run&, verdict::Evidence&) const {}
  /// Adds to the outcomes of the engine's checks, and may revise them.
  virtual void add_checks(const Run&, const std::vector<Operation>&,
                          std::vector<CheckOutcome>&) const {}
  virtual void add_results(const Run&, Result&) const {}
  /// Returns the requests of a route, for an `slo`.
  virtual std::vector<Operation> requests_of(const Run&, std::string_view /*route*/) const {
    return {};
  }
  /// Passes on a trace for each request so far. Its texts last only for the call.
  virtual void trace_requests(const Run&, const std::function<void(const Trace&)>&) const {}
  /// What some run of a sweep must show, and whether this one has.
  virtual std::vector<verdict::DeclaredDuty> duties(const Run&, bool /*is_swarm*/) const {
    return {};
  }

  // --- Search

  /// The numbers of nodes that a swarm or a shrinker may try.
  virtual Range<std::uint32_t> sizes(const Scenario&) const { return {1, ~0U}; }
  virtual bool knows_role(const Scenario&, std::string_view /*role*/) const { return true; }
  /// Returns the values that a swarm tries at this path, as `Parameter::swarm` lists them.
  virtual std::string_view swarm_values(const Scenario&, std::string_view /*path*/,
                                        std::string_view usual) const {
    return usual;
  }
  /// Returns keys of the workload with such values, for a protocol whose runs are costly.
  virtual std::vector<std::pair<std::string_view, std::string>> workload_values(
      const WorkloadConfig&, const SwarmDraws&) const {
    return {};
  }
  /// Returns entries of `chaos`. `usual` draws the engine's, without the faults that it is given.
  virtual Words draw_faults(const Scenario&, const SwarmShape&, Words without, const SwarmDraws&,
                            const std::function<Words(const Words&)>& usual) const {
    without.emplace_back(faults::kTerminate.name);  // Without connections, it is a mild crash.
    return usual(without);
  }
  /// Fills in this seed's part of a systematic search, or returns false to draw a random schedule.
  virtual bool draw_experiments(const Scenario&, const Pilot*, std::uint64_t /*seed*/,
                                const Words& /*without*/, SwarmExperiments&) const {
    return false;
  }
  /// The run is one that a swarm has drawn from the scenario.
  virtual ExperimentTally tally_experiments(const Scenario&, const Pilot*, const Run&) const {
    return {};
  }
  /// Returns the scenario of a run that measures the system before a swarm, or null. Its result is
  /// bytes, because it comes from another process.
  virtual std::shared_ptr<const Scenario> pilot_scenario(const Scenario&) const { return nullptr; }
  virtual std::string run_pilot(Run&, const std::function<void(std::string_view)>&) const {
    return "";
  }
  virtual std::shared_ptr<const Pilot> read_pilot(const std::string&) const { return nullptr; }

  // --- Explanation

  /// Explains a violation, or returns false to leave that to the engine. `needed` are indexes of
  /// the fault records without which it does not occur.
  virtual bool explain(const std::shared_ptr<const Scenario>&, const Violation&,
                       const std::optional<std::vector<std::size_t>>& /*needed*/, Why&) const {
    return false;
  }
  /// The number of nodes, from the first, that have a log and make system calls.
  virtual std::uint32_t program_nodes(const Scenario&) const { return 0; }
  /// Returns the commands and the paths, other than parameters, that may name files of the host.
  virtual std::vector<Words> named_commands(const Scenario&) const { return {}; }
};

const Runtime& runtime_of(const Protocol& protocol);
inline const Runtime& runtime_of(const Scenario& scenario) {
  return runtime_of(*scenario.protocol);
}
/// Those of the built-in protocols, other than that of models.
std::vector<const Runtime*> all_runtimes();

}  // namespace detail
}  // namespace seedbed
