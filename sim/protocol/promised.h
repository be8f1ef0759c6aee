// What a protocol or a scenario declares about its system. sim/verdict holds the system to it.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "sim/base/parameters.h"
#include "sim/base/time.h"

namespace seedbed {

struct Deployment;
struct FaultInfo;
struct WorldConfig;
namespace faults {
struct Tolerance;
}

/// Which servers must serve clients at the end of a run.
enum class PromisedServers : std::uint8_t {
  kAsBefore,  // A server may halt or be passive, unless that leaves a client without service.
  kAll,       // Every server runs and serves.
  kAny,       // One server is enough.
};

/// `Protocol::promise`. The defaults describe a service that keeps its data and does not shed load.
struct ProtocolPromise {
  PromisedServers serving = PromisedServers::kAsBefore;
  /// It may refuse or drop requests by design, as a rate limiter does. Its recovery is then
  /// compared with a run without faults.
  bool sheds_load = false;
  /// If it serves while a fault of this kind persists at servers whose loss it would survive, this
  /// returns how long it may take to notice the fault. That is added to the recovery time.
  std::optional<Duration> (*serves_through)(std::span<const Value> parameters,
                                            const FaultInfo& kind) = nullptr;
  /// Returns the faults that it recovers from and keeps its writes through
  /// (sim/protocol/tolerance.h).
  faults::Tolerance (*tolerance)(const Deployment& deployment, const WorldConfig& world) = nullptr;
};

namespace detail {
/// What a swarm of real servers may do to them.
enum class PromisedFaults : std::uint8_t { kAll, kMinority, kDeployments };
}  // namespace detail

/// The key `promise` of a scenario. Each value that is set replaces the protocol's.
struct ScenarioPromise {
  bool recovers = true;  // If false, `recovery` is not checked.
  std::optional<Duration> recovery_time = {};
  std::optional<std::uint32_t> survives = {};  // The number of servers that may be lost.
  std::optional<PromisedServers> serving = {};
  bool keeps_writes = false;  // The scenario says `lost_writes: forbid`.
  std::optional<std::vector<const FaultInfo*>> serves_through = {};
  detail::PromisedFaults faults = detail::PromisedFaults::kAll;
  std::string repair = {};  // The action that is needed after most servers have failed.
  /// How long a fault of a minority may keep one of the other servers from serving.
  std::optional<Duration> interruption = {};
  std::uint32_t changes_at_once = 1;  // How many changes of the members may overlap.
};

}  // namespace seedbed
