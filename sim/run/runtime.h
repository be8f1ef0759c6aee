// What a run asks about the way in which a protocol's nodes run. This class answers for models.
// sim/programs derives the answers for real programs from it, and the engine includes
// nothing from there. The layers above have interfaces of their own: RuntimeKeys and RuntimeSearch.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <span>
#include <string_view>
#include <vector>

#include "sim/base/secrets.h"
#include "sim/run/phases.h"
#include "sim/run/result.h"
#include "sim/run/scenario.h"

namespace seedbed {

struct Trace;
namespace verdict {
struct DeclaredDuty;
struct DeclaredPromise;
struct Disturbance;
struct Disturbances;
struct Evidence;
struct Note;
struct Promise;
struct Rule;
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
  virtual std::span<const verdict::Rule> rules() const { return {}; }

  // --- Phases

  /// The time before clients and repeating faults begin.
  virtual Duration warmup(const Scenario&) const { return {}; }
  virtual void adapt_clients(WorkloadConfig&) const {}
  /// Adds the nodes of the clients, or returns false to leave that to the engine.
  virtual bool add_clients(World&, const Scenario&, const Deployment&) const { return false; }
  virtual void add_monitors(Run&) const {}
  /// Null stands for the phases of models.
  virtual std::unique_ptr<Phases> make_phases() const { return nullptr; }
  /// Whether the audit may let the clients of a scenario without `calm` continue.
  virtual bool may_add_recovery_phase(const Scenario& scenario) const;
  /// Is called while an exception of a process is handled. If it returns, that is the protocol's
  /// bug.
  virtual void rethrow_own_error() const {}
  /// While the result lives, a replay in this thread repeats only what is new.
  virtual std::shared_ptr<void> remember_runs() const { return nullptr; }
  /// The CPU time after which one event counts as stuck, or zero for no limit.
  virtual Duration longest_event(Duration usual) const { return usual; }
  /// Removes from the host what a process with such runs may have left when it died.
  virtual void clean_up_after_process() const {}

  // --- Evidence

  virtual bool is_within_fault_model(const Protocol& protocol, const FaultInfo& fault) const {
    return protocol.tolerates(fault);
  }
  /// Whether the protocol's description says which losses of servers the system survives.
  virtual bool declares_losses(const Protocol& protocol) const {
    return protocol.recovery != nullptr || protocol.needs_every_server ||
           protocol.promise.tolerance != nullptr;
  }
  /// Whether the clients may rely on what this check of their workload demands.
  virtual bool promises(const Scenario&, std::string_view check) const;
  /// Whether the recovery time begins only when this fault has ended.
  virtual bool postpones_recovery(const Scenario&, const verdict::Disturbance& fault) const;
  /// Until when the disks and links had a backlog that the record of disturbances does not show.
  virtual Time unrecorded_backlog(const World& world) const { return world.backlog_until(); }
  /// How long the replicas may take to converge, if that is known.
  virtual std::optional<Duration> time_to_converge(const Run& run) const;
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
  /// Takes a note of bad news that has not become a check.
  virtual void add_remark(const Violation& note, Result& result) const {
    result.notes.push_back(note.message);
  }
  virtual void mask_result(Result&) const {}
  /// Returns what reports must hide, or nothing if their texts need no masking.
  virtual std::optional<Secrets> secrets_in(const Run&) const { return std::nullopt; }
  /// Returns the term that reports show for a change of role with this epoch.
  virtual std::uint64_t term_of(std::uint64_t epoch) const { return epoch; }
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
  virtual std::vector<verdict::DeclaredDuty> duties(const Run&, bool /*is_swarm*/) const;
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
