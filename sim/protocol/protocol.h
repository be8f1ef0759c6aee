// What a protocol tells the world about itself: one constant in each folder of protocols/. The
// registry (all_protocols) is generated from the folders; from it come `list`, `explain`, the
// schema, the reader's checks, and the tests that every protocol gets for free.
//
//   constinit const Protocol kProtocol = {.name = "echo", .title = "Echo", ..., .make = make};
#pragma once

#include <algorithm>
#include <memory>
#include <optional>
#include <span>
#include <stdexcept>
#include <string>
#include <string_view>
#include <type_traits>
#include <vector>

#include "sim/base/list_text.h"
#include "sim/base/parameters.h"
#include "sim/base/server_set.h"
#include "sim/chaos/fault.h"
#include "sim/check/invariant.h"
#include "sim/check/measure.h"
#include "sim/protocol/built_in_hooks.h"
#include "sim/protocol/component_info.h"
#include "sim/protocol/promised.h"
#include "sim/protocol/recovery_time.h"
#include "sim/workload/metrics/write_counts.h"
#include "sim/world/config.h"
#include "sim/world/process.h"

namespace seedbed {

struct Workload;
struct WorkloadConfig;
namespace detail {
struct Application;
}

/// A rule of the protocol broken on purpose, and the invariant that must notice.
struct MutantInfo {
  std::string_view name;
  std::string_view about;
  std::string_view dies_by;  // or: linearizable, progress, recovery, assert
  std::unique_ptr<ProcessBase> (*make)(std::span<const Value> parameters);
  std::string_view breaks = "";  // the message or timer whose handler it changes
};

enum class InvariantKind : std::uint8_t {
  /// What the protocol promises its users. It is checked in every run.
  kTheorem,
  /// A rule that the theorems rest on, which a bug breaks long before it does damage. It needs
  /// `rules: true`, and is skipped if another violation is expected or a fault exceeds the model.
  kRule,
  /// What must have happened by the end of a run with a calm phase (`when_settled`).
  kLiveness,
};

struct InvariantInfo {
  std::string_view name;
  std::string_view about;
  std::string_view source;
  bool at_end = false;  // told by the end of a run only: one that stopped early is undecided
  InvariantKind kind = InvariantKind::kTheorem;
};

/// A figure of a run that papers publish.
struct MeasureInfo {
  std::string_view name;
  std::string_view about;
  std::string_view source;
  MeasureKind kind = MeasureKind::kTime;
  std::unique_ptr<MeasureBase> (*make)() = nullptr;
};

/// A variant is a set of parameters under a name.
struct VariantInfo {
  std::string_view name;
  std::string_view about;
  struct Setting {
    std::string_view parameter;
    Value value;
  };
  std::span<const Setting> settings;
  /// What systems run: a run without a variant says what it leaves out of this one.
  bool recommended = false;
};

/// setting("pre_vote", true), setting("session_timeout", 60_s).
constexpr VariantInfo::Setting setting(std::string_view parameter, auto value) {
  if constexpr (std::is_enum_v<decltype(value)>) {
    return setting(parameter, static_cast<std::int64_t>(value));
  } else {
    return {parameter, detail::bits_of(value)};
  }
}

struct RoleInfo {
  std::string_view name;    // as `role()` reports it, and the selector of the one with the top term
  std::string_view plural;  // the selector of all of them
  /// "leader", "leaders": what scenarios that several protocols share call a primary.
  std::string_view also = "";
  std::string_view also_plural = "";
};

struct MetricInfo {
  std::string_view name;
  std::string_view about;
};

/// A place in the code where something rare but allowed may happen: `ctx.maybe(name)`.
struct FaultPointInfo {
  std::string_view name;
  std::string_view about;
};

/// Rules by which a node may deceive the others, `betray: n2, how: NAME`, beside those ways that
/// need none (sim/world/faults/traitor.h).
struct TraitorInfo {
  std::string_view name;
  std::string_view about;
  std::unique_ptr<ProcessBase> (*make)(std::span<const Value> parameters);
};

/// What people look for by a name that their field has for it, such as "2PC" or "outbox": `explain`
/// finds it by any of its names, `list topics` lists it.
struct TopicInfo {
  std::string_view name;
  std::string_view also;   // its other names: "2PC, atomic commit"
  std::string_view about;  // what it is, and what a run must show; "": it is the protocol itself
  std::string_view see;    // "scenarios/saga/trip.yaml: what can be seen there"
};

struct ClientPlan;

/// What is known before the first node boots.
struct Deployment {
  std::uint64_t seed = 0;
  std::uint32_t nodes = 0;    // n1, n2, ...: those that the run begins with
  std::uint32_t servers = 0;  // and its spares
  std::uint32_t clients = 0;  // whose ids follow
  std::string_view service;   // which of its services the clients ask for
  std::span<const Value> parameters = {};  // The protocol's parameters, for bind_parameters().
  /// The size of each of the scenario's groups, by rising id. Without groups, each node is one.
  std::span<const std::uint32_t> groups = {};
  const WorkloadConfig* workload = nullptr;  // The scenario's `workload:`, or null.
  /// The services of real servers, or null if all nodes run the same command.
  std::shared_ptr<const detail::Application> application = {};
  Time clients_stop = {};
  bool watches_logs = false;  // A fault may follow a line of a program's log.
  bool watches_points = false;  // A fault may strike before a system call.
  bool has_recovery_phase = false;
  const detail::Placement* placement = nullptr;  // Only a design has one.
};

/// A process class that some servers run instead of the one that `Protocol::make` creates.
struct NodeClass {
  std::unique_ptr<ProcessBase> (*make)(std::span<const Value> parameters);
  bool (*runs_on)(NodeId node, const Deployment& deployment);
};

/// This machine, or what the scenario names, cannot do what a protocol needs: what() says why.
class CannotRun : public std::runtime_error {
 public:
  using std::runtime_error::runtime_error;
};

/// The note of a run of real programs after which a second one was not asked for.
inline constexpr std::string_view kReplaysExactly =
    "exact replay expected but not verified (use --verify)";

/// Plugins list the members in this order, so those that the manual shows keep their places.
struct Protocol {
  // --- What it is, and what a scenario can select

  std::string_view name;
  std::string_view title;
  std::string_view paper;
  std::string_view about;
  std::string_view workload;  // the service that it offers: "kv" (Workload::service); "kv, txn"
  std::uint32_t min_nodes = 1;
  std::uint32_t max_nodes = 0;  // 0: as many as there are
  std::span<const Parameter> parameters = {};
  std::span<const VariantInfo> variants = {};
  std::span<const RoleInfo> roles = {};
  std::span<const InvariantInfo> invariants = {};
  std::span<const MakeWatch> watches = {};  // who looks for them: one for each type of process
  std::span<const MutantInfo> mutants = {};
  std::span<const ProtocolAction> actions = {};
  /// Faults that its paper rules out, such as a disk that forgets what it synced: a swarm leaves
  /// them out, because a violation under them is no bug.
  std::span<const FaultInfo* const> beyond_its_model = {};
  std::span<const std::string_view> weather_beyond_its_model = {};  // "network.loss", ...
  std::span<const MetricInfo> metrics = {};
  std::span<const FaultPointInfo> fault_points = {};
  std::span<const MeasureInfo> measures = {};

  // --- How it runs, and what it promises

  /// Says what is wrong with a set of parameters that are each within bounds, or "". `nodes`: the
  /// servers that the run begins with, or its groups, for who uses them.
  std::string_view (*validate)(std::span<const Value> parameters, std::uint32_t nodes) = nullptr;
  /// How long after the last fault has ended the service may take to answer again; null: 10 s
  /// in a run with a calm phase, else no promise. It is a duration or a function.
  detail::RecoveryTime recovery = {};
  /// A node's process before its first start.
  std::unique_ptr<ProcessBase> (*make)(std::span<const Value> parameters) = nullptr;
  /// Gives it what all nodes share from the beginning, such as a ring that was built by whoever
  /// deployed them; once a run, before any is copied from it. It must not change while they run.
  void (*deploy)(ProcessBase& process, const Deployment& deployment) = nullptr;
  /// Of the service `lookup`: whose a key is now that nothing is under way any more.
  NodeId (*owner)(const World& world, std::uint64_t key) = nullptr;
  /// Tells it of how many nodes each group of the scenario is, by rising id; without groups, one
  /// of each node. Null for whom groups are but names.
  void (*use_groups)(ProcessBase& process, std::span<const std::uint32_t> sizes) = nullptr;
  /// Who belongs to the configuration, for protocols in which a server that joins does not by that
  /// alone; null: whoever is there takes part.
  ServerSet (*members)(const World& world) = nullptr;
  /// The names that people look for it by, or for a part of it.
  std::span<const TopicInfo> topics = {};
  /// The consistency models of `kv` ("monotonic-reads, eventual") and the isolation levels of `txn`
  /// that clients may count on with these parameters. They are checked if a scenario lists no
  /// checks. "" promises none, and null the workload's defaults.
  std::string_view (*promises)(std::span<const Value> parameters) = nullptr;
  /// Of a plugin: services that Seedbed does not know, each with its clients and its checks
  /// (sim/workload/workload.h).
  std::span<const Workload* const> workloads = {};
  std::span<const TraitorInfo> traitors = {};
  /// Of the service `kv`, of so many servers: how many must answer alike before a client believes
  /// them. It then signs what it asks for (kv::SignedRequest). Null: whoever answers is believed.
  std::uint32_t (*believes)(std::uint32_t nodes) = nullptr;
  /// Functions that it refuses by design, such as "cas". `progress` does not expect them to work.
  std::span<const std::string_view> unsupported = {};
  /// Why a history without a violation proves nothing yet, such as messages that still wait for a
  /// consumer, or "". The workload's checks can then fail, but not pass.
  std::string (*unfinished)(const World& world) = nullptr;
  /// It stays safe when a server or its data is lost for good, but not available.
  bool needs_every_server = false;
  /// Refines the counts that the clients' history gives, from the servers' state at the end.
  void (*count_writes)(const World& world, metrics::WriteCounts& counts) = nullptr;
  /// For one class per role. A server runs the first of these that accepts it, or else the process
  /// of `make`. A mutant or a Byzantine behaviour replaces only the class that it derives from.
  std::span<const NodeClass> node_classes = {};
  /// Creates the client with this zero-based number, in place of the workload's own.
  std::shared_ptr<const ProcessBase> (*client)(std::shared_ptr<const ClientPlan> plan,
                                               std::uint32_t number) = nullptr;
  /// It stays correct if all handlers of one incarnation draw the same random numbers, as it does
  /// if they only choose delays. `exhaust` can then leave the generator out of a server's state.
  bool draws_may_repeat = false;
  /// What it promises besides its recovery time and the losses that it survives.
  ProtocolPromise promise = {};
  /// The parts of a design, which scenarios place on servers (sim/protocol/design/README.md). With
  /// them, `make` is not used.
  std::span<const detail::ComponentInfo> components = {};
  /// Lets a design's scenario name this protocol under `replication`. It creates one replica.
  std::unique_ptr<detail::Replication> (*replicate)(std::span<const Value> parameters) = nullptr;
  /// The described fields that a report's view of the cluster shows first: "term, voted_for".
  std::string_view shown_first = {};

  // --- What only built-in protocols need

  /// What its runs say beside the result, such as what became of a node's program.
  std::vector<std::string> (*notes)(const World& world) = nullptr;
  /// Creates the meter for the workload `calls`, whose clients stop at `clients_stop`.
  std::unique_ptr<calls::Meter> (*meter)(Time clients_stop) = nullptr;
  /// Replaces `recovery` if the bound also depends on the settings of the scenario's workload.
  Duration (*recovery_under)(std::span<const Value> parameters,
                             const WorkloadConfig& workload) = nullptr;
  detail::BuiltInHooks hooks = {};

  // --- Real programs

  /// Its nodes are programs outside of the simulator. The engine cannot copy or print their state,
  /// their messages have no types, they know no request ids, and a run takes seconds.
  bool real_programs = false;
  /// A process beside the servers, which serves them, and which no fault hits; its node's id is the
  /// one after the last client's.
  std::unique_ptr<ProcessBase> (*helper)() = nullptr;
  const NetworkServers* network_servers = nullptr;
  std::span<const MessageAlias> message_aliases = {};
  /// Returns what its programs have used in a run that Seedbed does not simulate.
  std::vector<external::Gap> (*gaps)(const World& world) = nullptr;

  /// Creates one process of each class: those of `node_classes`, and then that of `make`. For a
  /// design, these are its components, and each service in every form.
  std::vector<std::unique_ptr<ProcessBase>> make_each(std::span<const Value> values) const;
  /// Returns the index in make_each() of the process that a server runs.
  std::size_t class_of(NodeId node, const Deployment& deployment) const {
    std::size_t i = 0;
    while (i < node_classes.size() && !node_classes[i].runs_on(node, deployment)) ++i;
    return i;
  }

  /// Whether the scenario's groups are more than names to it.
  bool counts_groups() const {
    return use_groups != nullptr ||
           std::ranges::any_of(components, &detail::ComponentInfo::group_form);
  }
  /// Whether the fault can affect its nodes at all.
  bool admits(const FaultInfo& fault) const { return !fault.needs_servers || network_servers; }
  /// Whether the fault is within its fault model.
  bool tolerates(const FaultInfo& fault) const {
    const auto excludes = [&](const FaultInfo& f) {
      return std::ranges::find(beyond_its_model, &f) != beyond_its_model.end();
    };
    if (!admits(fault)) return false;
    if (&fault == &faults::kChurn) return tolerates(faults::kCrash);
    if (&fault == &faults::kRollingRestartOfModel) return tolerates(faults::kTerminate);
    if (&fault == &faults::kTerminate && excludes(faults::kCrash)) return false;
    if (&fault == &faults::kDelayTimers && excludes(faults::kPause)) return false;
    const bool repeats = &fault == &faults::kReplay || &fault == &faults::kRedeliver;
    const bool is_late = repeats || &fault == &faults::kHold;
    if (is_late && (excludes(faults::kDelay) || excludes(faults::kReorder))) return false;
    if (&fault == &faults::kRedeliver && excludes(faults::kReplay)) return false;
    return !excludes(fault) && !(repeats && excludes(faults::kDuplicate));
  }
  bool expects_traitors() const { return believes != nullptr || !traitors.empty(); }
  /// Whether it promises to serve on after the permanent loss of some servers.
  bool survives_losses() const { return recovery != nullptr && !needs_every_server; }

  constexpr bool offers(std::string_view service) const {
    return service.empty() ? workload.empty() : list_contains(workload, service);
  }
};

/// All of them, sorted by name: the folders of protocols/, and what plugins added.
std::span<const Protocol* const> all_protocols();
/// Adds a plugin's protocol and its workloads, which must live as long as the program; before any
/// scenario is read. False if there is one of that name.
bool add_protocol(const Protocol& protocol);
/// Not one that a plugin or another program added.
bool is_built_in(const Protocol& protocol);
/// Null where there is no such protocol.
inline const Protocol* find_protocol(std::string_view name) {
  for (const Protocol* p : all_protocols()) {
    if (p->name == name) return p;
  }
  return nullptr;
}

/// A plugin is a shared library with this one C symbol. It returns its protocol, or null if `abi`
/// is not the kPluginAbi that it was built with.
///
///   extern "C" const seedbed::Protocol* seedbed_protocol(unsigned abi) {
///     return abi == seedbed::kPluginAbi ? &kMine : nullptr;
///   }
///
///   c++ -std=c++20 -shared -fPIC -ffp-contract=off -I SEEDBED mine.cpp -o libmine.so
///   tools/seedbed run mine.yaml --plugin ./libmine.so
constexpr unsigned kPluginAbi = 42;
using PluginEntry = const Protocol* (*)(unsigned abi);

}  // namespace seedbed
