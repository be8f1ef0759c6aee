// What a run of real servers is busy with, for sim/programs/os/costs.h.
#pragma once

#include <algorithm>
#include <string_view>

#include "sim/programs/servers/node/server_journal.h"

namespace seedbed::servers {

inline std::string_view activity_of(const ServerJournal& journal, Time now) {
  // A start takes no simulated time unless it waits, and not every server shows when it is over.
  constexpr Duration kUsualStart = 100_ms, kLongestStart = 2_s;
  const PhaseState& state = journal.phases;
  // The adapters start with their first requests.
  if (state.phase < Phase::kFaults || now < state.faults_began_at + kUsualStart) return "boot";
  const auto is_restarting = [&](const ServerRecord& server) {
    const bool is_away = server.last_served && server.last_served < server.started_at;
    return server.starts > 1 && now < server.started_at + (is_away ? kLongestStart : kUsualStart);
  };
  if (std::ranges::any_of(journal.servers, is_restarting)) return "restarts";
  return state.phase == Phase::kFaults ? "load" : "audits";
}

}  // namespace seedbed::servers
