// Finds out what a checker's verdict on the history of a run is worth.
#include "sim/verdict/findings.h"

namespace seedbed::verdict {

Found history_check_turned_off(const Case& c) { return because(c.evidence.history.why_off); }

Found vacuous_history(const Case& c) {
  const std::optional<std::string>& why = c.evidence.history.why_vacuous;
  return why ? Found{{*why}} : std::nullopt;
}

Found unconverged_history(const Case& c) {
  const HistoryEvidence& history = c.evidence.history;
  return history.verdict == Verdict::kFail ? because(history.why_too_early) : std::nullopt;
}

Found violated_history(const Case& c) {
  if (c.evidence.history.verdict != Verdict::kFail) return std::nullopt;
  return Finding{.message = "", .violations = c.evidence.history.violations};
}

Found no_final_read_promised(const Case& c) {
  const HistoryEvidence& history = c.evidence.history;
  return history.verdict == Verdict::kUnknown ? because(history.why_no_final_reads) : std::nullopt;
}

Found undecided_history(const Case& c) {
  if (c.evidence.history.verdict != Verdict::kUnknown) return std::nullopt;
  return Finding{c.evidence.history.note};
}

}  // namespace seedbed::verdict
