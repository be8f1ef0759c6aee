// Finds real programs that have crashed, or whose behaviour Seedbed could not observe in full.
#include <fmt/format.h>

#include "sim/programs/verdict/program_rules.h"

namespace seedbed::verdict {

Found crashed_server(const Case& c) {
  // Stopping is the safe response to a failed sync, and PostgreSQL, for one, does so by abort().
  const auto is_bug = [](const Service::Death& d) { return !d.is_abort || !d.has_bad_disk; };
  Finding finding;
  for (const Service& service : application_of(c.evidence).services) {
    const auto signal = std::ranges::find_if(service.fatal_signals, is_bug);
    const bool has_signal = signal != service.fatal_signals.end();
    if (!has_signal && !service.forbidden_exit) continue;
    const Service::Death& death = has_signal ? *signal : *service.forbidden_exit;
    finding.violations.push_back(
        {std::string(kNoCrash),
         death.at,
         c.evidence.events,
         {service.node},
         fmt::format("the server on {} {}{}{}", c.evidence.names(service.node), death.how,
                     has_signal ? "" : ", which only `with: { exits: allow }` permits",
                     death.details),
         "a server " + death.how + death.cause});
  }
  if (finding.violations.empty()) return std::nullopt;
  std::ranges::stable_sort(finding.violations, {}, &Violation::at);
  return finding;
}

Found state_outside_node(const Case& c) {
  const ApplicationEvidence& application = application_of(c.evidence);
  if (!application.has_state_outside) return std::nullopt;
  return Finding{application.outside_changes +
                 "; no fault reaches files outside the node's disk, so keep all data in /data, and "
                 "list mere outputs in `with.writable`"};
}

/// What cannot be read may be a failed assertion.
Found unreadable_assertions(const Case& c) {
  const std::string& why = application_of(c.evidence).unreadable_assertions;
  return why.empty() ? std::nullopt : because("cannot read the output of an SDK: " + why);
}

Found unserved_request(const Case& c) {
  for (const DeclaredDuty& duty : application_of(c.evidence).requests) {
    if (!duty.why_unmet.empty()) return Finding{duty.why_unmet};
  }
  return std::nullopt;
}

}  // namespace seedbed::verdict
