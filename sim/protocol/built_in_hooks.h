// The parts of a protocol's description that connect one or two built-in protocols with internals
// of the simulator. They are not part of the public API.
#pragma once

#include <memory>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "sim/base/os/gap.h"
#include "sim/base/parameters.h"
#include "sim/world/direction.h"
#include "sim/world/process.h"

namespace seedbed {

struct Deployment;
struct ServerStatus;
struct WorkloadConfig;
namespace calls {
class Meter;
}

/// A name that scenarios use for some of the messages of another name.
struct MessageAlias {
  std::string_view name;
  std::string_view message;
  detail::Direction direction = detail::Direction::kAny;
};

/// What a protocol adds whose nodes are network servers, which know nothing of Seedbed's workloads.
struct NetworkServers {
  /// Creates the process that runs beside each client, as its service kAdapterService, and passes
  /// its requests on to the servers. For the workload `commands`, it is the client itself.
  std::unique_ptr<ProcessBase> (*adapter)(const Deployment& deployment);
  /// How long the servers get to start before clients and repeating faults begin.
  Duration (*warmup)(std::span<const Value> parameters);
  /// Whether the scenario says how to recognise a server of this role.
  bool (*knows_role)(std::span<const Value> parameters, std::string_view role);
  /// Why a run without a workload has shown nothing of the servers, or "".
  std::string (*idle)(const World& world);
  /// What has become of each server so far (sim/protocol/server_status.h).
  std::vector<ServerStatus> (*status)(const World& world) = nullptr;
};

namespace detail {

class Runtime;

inline constexpr std::string_view kStateIsOutside =
    "its state lies outside its servers, where the search cannot copy it";

struct BuiltInHooks {
  /// Why an exhaustive search would say nothing about its guarantees. It follows "because".
  std::string_view not_explorable = {};
  const Runtime& (*runtime)() = nullptr;  // See sim/run/runtime.h.
};

}  // namespace detail
}  // namespace seedbed
