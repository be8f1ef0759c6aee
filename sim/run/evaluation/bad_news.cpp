#include "sim/run/evaluation/bad_news.h"

#include <fmt/format.h>

#include <algorithm>

#include "sim/base/text.h"
#include "sim/run/evaluation/disturbances.h"
#include "sim/run/evaluation/evidence.h"
#include "sim/run/replica_lag.h"
#include "sim/run/runtime.h"
#include "sim/verdict/notes.h"

namespace seedbed::detail {

namespace {

std::vector<verdict::Note> typed_notes_on(const Run& run) {
  std::vector<verdict::Note> notes;
  const auto rounded = [](Duration d) { return to_text(100_ms * (d.count() / (100_ms).count())); };
  for (const ReplicaLag& lag : LagMonitor::lags_of(run)) {
    notes.push_back(note_of(
        verdict::kLagNote,
        fmt::format("{} may be unable to catch up under load: after {} without a fault, it was "
                    "still {} entries ({}) behind",
                    run.world().names()(lag.server), rounded(lag.undisturbed), lag.entries,
                    rounded(lag.age))));
    // A swarm may choose hardware that is too slow for the load.
    notes.back().is_allowed = !run.scenario().progress || has_drawn_faults(run.scenario());
  }
  for (const auto& [function, malformed] : run.world().history().malformed()) {
    notes.push_back(
        note_of(verdict::kMalformedNote,
                fmt::format("malformed responses to `{}` count as no response ({} in total): {}",
                            function, malformed.count, malformed.first)));
  }
  runtime_of(run.scenario()).add_notes(run, notes);
  return notes;
}

CheckOutcome outcome_of_notes(const verdict::NoteType& type, std::vector<Violation> findings) {
  SEEDBED_ASSERT(!findings.empty(), "only a note of `{}` becomes that check", type.name);
  const std::string advice = fmt::format(
      "if that is by design, {}add `allow: [{}]`",
      &type == &verdict::kServerErrorNote ? "list it in `with.expected_errors`, or " : "",
      type.name);
  verdict::Observed seen;
  if (type.verdict == Verdict::kFail) {
    findings.front().message += "\n" + advice;
    seen.violations = std::move(findings);
  } else {
    for (const Violation& finding : findings) seen.why_undecided += finding.message + "; ";
    seen.why_undecided += advice;
  }
  return outcome_of_observer(verdict::kNote, std::move(seen), type.name);
}

}  // namespace

void add_bad_news(const Run& run, std::vector<CheckOutcome>& outcomes, Result& result) {
  const std::vector<verdict::Note> notes = typed_notes_on(run);
  const bool has_failed =
      !run.violations().empty() || std::ranges::any_of(outcomes, [](const CheckOutcome& outcome) {
        const auto* const check = std::get_if<CheckResult>(&outcome);
        return check != nullptr && check->verdict == Verdict::kFail;
      });
  for (const verdict::NoteType* type : verdict::kNoteTypes) {
    const bool is_remark = has_failed || std::ranges::count(run.scenario().allowed, type->name) > 0;
    std::vector<Violation> findings;
    for (const verdict::Note& note : notes) {
      if (note.type != type) continue;
      if (!is_remark && !note.is_allowed) {
        findings.push_back(note.finding);
        continue;
      }
      detail::runtime_of(run.scenario()).add_remark(note.finding, result);
    }
    if (!findings.empty()) outcomes.push_back(outcome_of_notes(*type, std::move(findings)));
  }
}

}  // namespace seedbed::detail
