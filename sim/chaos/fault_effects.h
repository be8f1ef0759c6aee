// A scenario cannot exclude a fault that did not exist when it was written. So each fault since
// release 0.6.0 lists the older ones whose effect it has, and their exclusion applies to it too.
#pragma once

#include <algorithm>
#include <string>
#include <string_view>
#include <vector>

#include "sim/base/list_text.h"

namespace seedbed::detail {

struct FaultEffects {
  std::string_view fault;
  std::string_view older;  // A list of names. It is empty if the effect is a new one.
};

/// A fault follows those that it lists.
inline constexpr FaultEffects kFaultEffects[] = {
    {"redeliver", "replay, duplicate, delay, reorder"},
    {"delay_timers", "pause"},
    {"lose_request", "reset"},
    {"fail_request", "reset"},
    {"lose_reply", "reset"},
    {"delay_reply", "delay, pause"},
    {"hang_request", "drop, delay_reply, lose_request"},
    {"truncate_reply", "lose_reply"},
    {"repeat_request", ""},
    {"abandon_request", "lose_request"},
    {"skip_time", "clock_jump, pause"},
    {"skip_to", "skip_time"},
    {"interleave", "delay_reply"},
    {"switch_threads", "stall, pause"},
    {"hold_threads", "switch_threads, delay"},
    {"add_member", ""},
    {"remove_member", ""},
    {"upgrade_member", ""},
    {"walk", "partition, isolate"},
};

inline void add_inherited_exclusions(std::vector<std::string>& without) {
  for (const FaultEffects& row : kFaultEffects) {
    const auto is_older = [&](const std::string& name) { return list_contains(row.older, name); };
    if (std::ranges::any_of(without, is_older) && std::ranges::count(without, row.fault) == 0)
      without.emplace_back(row.fault);
  }
}

}  // namespace seedbed::detail
