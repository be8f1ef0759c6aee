// The services of an application: what each group of real servers runs, and in which order they
// start. The keys follow the Compose specification.
#pragma once

#include <algorithm>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "sim/base/command_line.h"
#include "sim/base/ids.h"
#include "sim/base/time.h"

namespace seedbed::detail {

/// What a service waits for before its first start.
struct Dependency {
  enum class Condition : std::uint8_t { kStarted, kHealthy, kCompleted };
  std::string service;
  Condition condition = Condition::kStarted;
};

enum class RestartPolicy : std::uint8_t { kAlways, kOnFailure, kNo };

/// It runs after each start of its server, until it passes.
struct HealthCheck {
  CommandLine test;
  Duration interval = 500_ms;  // The longest pause between two attempts.
  Duration timeout = 10_s;
};

/// A command or folder that is not set is taken from the keys under `with:`.
struct ServiceSpec {
  std::string name;
  NodeId first;  // Its nodes have consecutive ids.
  std::uint32_t count = 1;
  CommandLine command, install, workdir, disk;
  TextMap env;
  std::vector<Dependency> depends_on;
  HealthCheck health_check;
  RestartPolicy restart = RestartPolicy::kAlways;
  int stop_signal = 15;  // SIGTERM
  Duration stop_grace_period = 10_s;

  bool contains(NodeId node) const { return node.value - first.value < count; }
  /// "db" for the only instance, and otherwise "api-1", "api-2", ...
  std::string host_name(NodeId node) const {
    return count == 1 ? name : name + "-" + std::to_string(node.value - first.value + 1);
  }
};

struct Application {
  std::vector<ServiceSpec> services;  // By rising node id.

  /// Both return null if there is no such service.
  const ServiceSpec* of(NodeId node) const {
    const auto at = std::ranges::find_if(services, [&](const auto& s) { return s.contains(node); });
    return at == services.end() ? nullptr : &*at;
  }
  const ServiceSpec* find(std::string_view name) const {
    const auto at = std::ranges::find(services, name, &ServiceSpec::name);
    return at == services.end() ? nullptr : &*at;
  }
};

}  // namespace seedbed::detail
