// Says whether a service that has not recovered in time is stuck, slow or metastable.
#include <fmt/format.h>

#include <algorithm>

#include "sim/base/text.h"
#include "sim/verdict/findings.h"
#include "sim/verdict/next_step.h"

namespace seedbed::verdict {

void add_diagnosis(const Case& c, Finding& finding) {
  detail::Diagnosis diagnosis = c.evidence.extension.recovery;
  if (diagnosis.liveness == Liveness::kUndiagnosed) {
    if (const auto since = serves_again(c, c.due)) diagnosis = {Liveness::kSlow, *since};
  }
  finding.liveness = diagnosis.liveness;
  // An outage that background loss has not excused ended long before the audit's faults did.
  if (c.evidence.faults.added_by_loss > Duration{} && !failure_to_recover(c)) return;
  const std::string longer = rounded_text(diagnosis.at - c.evidence.clients_stop());
  if (diagnosis.liveness == Liveness::kSlow) {
    // An operation of several requests may be complete although one of them has failed.
    for (const Operation& request : c.evidence.requests) {
      if (!metrics::succeeded(request) && !request.failed_over &&
          request.returned_at != Time::never())
        diagnosis.at = std::max(diagnosis.at, request.returned_at);
    }
    finding.message += fmt::format("; the service is slow: it took {} to recover",
                                   rounded_text(diagnosis.at - c.evidence.faults.end));
  } else if (diagnosis.liveness == Liveness::kStuck) {
    finding.message += fmt::format(
        "; the service is stuck: another {} on a perfect network at a low load does not help",
        longer);
  } else if (diagnosis.liveness == Liveness::kMetastable) {
    finding.message += fmt::format(
        "; the failure is metastable: it lasts another {} as things are, but ends on a perfect "
        "network at a low load",
        longer);
  }
}

std::string rounded_text(Duration duration) {
  return to_text(100_ms * ((duration + 100_ms - 1_ns).count() / (100_ms).count()));
}

}  // namespace seedbed::verdict
