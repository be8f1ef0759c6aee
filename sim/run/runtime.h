// What a run asks about the way in which a protocol's nodes run. This class answers for models.
// sim/servers derives the answers for real programs from it, and the engine includes nothing from
// there. The layers above have interfaces of their own: RuntimeKeys and RuntimeSearch.
#pragma once

#include <functional>
#include <span>
#include <string_view>
#include <vector>

#include "sim/run/result.h"
#include "sim/run/scenario.h"
#include "sim/verdict/application.h"

namespace seedbed {

struct Trace;
namespace verdict {
struct Disturbances;
struct Evidence;
struct Note;
struct Promise;
}  // namespace verdict

/// A check that runs have whatever their scenarios list under `check:`.
struct ServerCheck {
  std::string_view name, about;
};

namespace detail {

class RuntimeKeys;
class RuntimeSearch;

class Runtime {
 public:
  virtual ~Runtime() = default;

  /// Null stands for the answers for models. Callers use `runtime_keys` and `runtime_search`.
  virtual const RuntimeKeys* keys() const { return nullptr; }
  virtual const RuntimeSearch* search() const { return nullptr; }

  // --- Faults, workloads and checks, in addition to those of the engine

  virtual std::span<const FaultInfo* const> faults() const { return {}; }
  virtual std::span<const Workload* const> workloads() const { return {}; }
  virtual std::span<const ServerCheck> checks() const { return {}; }

  // --- Phases

  /// The time before clients and repeating faults begin.
  virtual Duration warmup(const Scenario&) const { return {}; }
  /// Adds the nodes of the clients, or returns false to leave that to the engine.
  virtual bool add_clients(World&, const Scenario&, const Deployment&) const { return false; }
  virtual void add_monitors(Run&) const {}
  /// Whether the run must go on beyond its planned end.
  virtual bool has_open_phase(const Run&) const { return false; }

  // --- Evidence

  virtual bool is_within_fault_model(const Protocol& protocol, const FaultInfo& fault) const {
    return protocol.tolerates(fault);
  }
  /// Adds what its own faults have done. The record has one entry for each fault of the run.
  virtual void complete_disturbances(const Run&, verdict::Disturbances&) const {}
  /// Says why this entry of `chaos` had to strike and has not, if only the runtime can tell.
  virtual std::string why_entry_is_incomplete(const Run&, std::size_t /*entry*/) const {
    return "";
  }
  /// Removes the entries of a history that are no operations of the workload.
  virtual void keep_workload_operations(const Scenario&, std::vector<Operation>&) const {}
  virtual void complete_promise(const Run&, verdict::Promise&) const {}
  virtual void complete_evidence(const Run&, verdict::Evidence&) const {}
  /// Returns why a pass of this one of the engine's checks cannot be trusted, or "".
  virtual std::string doubt_about(const Run&, std::string_view /*check*/) const { return ""; }
  /// Adds to the outcomes of the engine's checks, and may revise them.
  virtual void add_checks(const Run&, const std::vector<Operation>&,
                          std::vector<CheckOutcome>&) const {}
  /// Adds the notes that report bad news. `add_results` may add only remarks.
  virtual void add_notes(const Run&, std::vector<verdict::Note>&) const {}
  virtual void add_results(const Run&, Result&) const {}
  /// Returns the requests of a route, for an `slo`.
  virtual std::vector<Operation> requests_of(const Run&, std::string_view /*route*/) const {
    return {};
  }
  /// Returns the value of the objective `amplification`, or nothing if no call has failed.
  virtual std::optional<std::int64_t> amplification(const Run&) const { return std::nullopt; }
  /// Passes on a trace for each request so far. Its texts last only for the call.
  virtual void trace_requests(const Run&, const std::function<void(const Trace&)>&) const {}
  virtual void add_promises(const Run&, std::vector<verdict::DeclaredPromise>&) const {}
  /// What some run of a sweep must show, and whether this one has.
  virtual std::vector<verdict::DeclaredDuty> duties(const Run&, bool /*is_swarm*/) const {
    return {};
  }
  /// The number of nodes, from the first, that have a log and make system calls.
  virtual std::uint32_t program_nodes(const Scenario&) const { return 0; }
};

const Runtime& runtime_of(const Protocol& protocol);
inline const Runtime& runtime_of(const Scenario& scenario) {
  return runtime_of(*scenario.protocol);
}
/// Those of the built-in protocols, other than that of models.
std::vector<const Runtime*> all_runtimes();

}  // namespace detail
}  // namespace seedbed
