// The rolling restart of a model. Real servers have their own fault of this name, whose row also
// documents the keys below. A swarm draws only that one.
#pragma once

#include "sim/chaos/fault.h"

namespace seedbed::detail {

struct RollOptions {
  bool upgrades_program() const { return command || env.number != 0; }

  // Of real servers.
  Duration grace;       // The time between SIGTERM and SIGKILL. Zero leaves it to the service.
  CommandLine command;  // It replaces the server's command.
  TextMap env;          // These variables are added to its environment.

  // Of models.
  std::string variant, mutant;
  ChangedParameters with;
  std::optional<Duration> downtime, interval;
};

inline constexpr FaultField kRollingRestartOfModelFields[] = {
    {"rolling_restart", &Fault::who, true, "servers to restart, one after the other"},
    {"variant", kOwnOption<&RollOptions::variant>, false,
     "of a model: variant that they run from then on, or `none`"},
    {"mutant", kOwnOption<&RollOptions::mutant>, false,
     "of a model: mutant that they run from then on, or `none`"},
    {"with", kOwnOption<&RollOptions::with>, false,
     "of a model: parameters that they have from then on"},
    {"downtime", kOwnOption<&RollOptions::downtime>, false,
     "of a model: time for which each is down (default: 100ms)"},
    {"interval", kOwnOption<&RollOptions::interval>, false,
     "of a model: least time from one server's start to the next one's stop (default: 1s)"},
};

}  // namespace seedbed::detail
