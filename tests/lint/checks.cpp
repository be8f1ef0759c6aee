// A check learns about faults only from the record of sim/verdict/disturbances.h.
#include <map>

#include "tests/lint/rules.h"

namespace seedbed::lint {

void checks_ask_the_record(const Source& source, Findings& out) {
  using Names = std::set<std::string>;
  static const Names kRaw = {"records", "chaos", "network", "loses_messages"};
  static const Names kPlan = {"records", "chaos"};
  static const std::map<std::string, Names> kAllowed = {
      // These write the record.
      {"sim/run/evaluation/disturbances.cpp", kRaw},
      {"sim/programs/servers/checks/server_disturbances.cpp", kRaw},
      // These report the plan or compare it with what happened, and excuse nothing.
      {"sim/run/evaluation/idle_faults.cpp", kPlan},
      {"sim/run/evaluation/judge.cpp", kPlan},
      {"sim/programs/servers/checks/unstruck.cpp", kPlan},
      // These inject or end faults, or decide how long a run continues.
      {"sim/audit/overload.cpp", {"chaos", "network"}},
      {"sim/run/evaluation/recovery.h", {"loses_messages"}},
      {"sim/audit/client_extension.cpp", {"loses_messages"}},
      {"sim/audit/auditor.cpp", {"chaos"}},
      {"sim/programs/servers/audit/control_runs.cpp", {"chaos"}},
      {"sim/programs/servers/audit/episode_audits.cpp", {"chaos"}},
      {"sim/programs/servers/audit/episodes.cpp", kPlan},
      {"sim/programs/servers/checks/leaks.cpp", kPlan},
      {"sim/programs/servers/audit/phases.cpp", {"chaos"}},
      {"sim/programs/servers/audit/quorum_walk.cpp", kPlan},
      {"sim/programs/servers/audit/survival_audit.cpp", {"chaos"}}};
  if (!source.in("sim/verdict/") && !source.in("sim/run/evaluation/") && !source.in("sim/audit/") &&
      !source.in("sim/programs/verdict/") && !source.in("sim/programs/servers/checks/") &&
      !source.in("sim/programs/servers/audit/"))
    return;
  const auto allowed = kAllowed.find(source.path);
  for (const Token& t : source.tokens) {
    if (t.kind != Token::Kind::kWord || !kRaw.contains(t.text)) continue;
    if (allowed != kAllowed.end() && allowed->second.contains(t.text)) continue;
    out.push_back({source.path, t.line, t.text + ": a check must ask `disturbances_of` instead"});
  }
}

}  // namespace seedbed::lint
