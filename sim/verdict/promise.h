// What a system owes its clients. The rules know nothing else about the protocol or the scenario.
#pragma once

#include <optional>
#include <span>
#include <string_view>

#include "sim/base/time.h"
#include "sim/workload/workload.h"

namespace seedbed::verdict {

struct Promise {
  const Workload* workload = nullptr;                  // Null if there are no clients.
  std::span<const std::string_view> unsupported = {};  // These functions need never succeed.
  Duration timeout = {};                               // How long clients wait.
  /// The longest time that may pass without an acknowledged operation.
  std::optional<Duration> longest_silence = {};

  bool clients_retry = false;
  /// A client tries at least two servers before its operation times out.
  bool clients_try_other_servers = false;
  bool has_maelstrom_clients = false;

  /// The system may refuse most requests by design, as a rate limiter does. It is then compared
  /// with a run without faults, and not with its own behaviour before the first fault.
  bool may_shed_load = false;
  /// The scenario may be meant to show a collapse, so one success of each kind is progress.
  bool may_collapse = false;
  /// Whether `progress` is checked. If not, `recovery` looks for servers that take no part.
  bool makes_progress = true;
};

}  // namespace seedbed::verdict
