// Finds lost writes, and runs that have verified none.
#include <fmt/format.h>

#include "sim/verdict/findings.h"

namespace seedbed::verdict {

static std::string loss_text(const metrics::WriteCounts& counts) {
  return fmt::format("{} of {} acknowledged writes {} lost", counts.lost, counts.acknowledged,
                     counts.lost == 1 ? "was" : "were");
}

Found durability_turned_off(const Case& c) {
  if (c.promise.selection.allows_lost_writes) return Finding{"`lost_writes: allow` is set"};
  if (c.evidence.ending.stopped_early) return because(kStoppedEarly);
  if (!c.promise.selection.expects_other_than_loss) return std::nullopt;
  return Finding{"the scenario expects a different violation"};
}

Found allowed_loss(const Case& c) {
  const WriteEvidence& writes = c.evidence.writes;
  const std::string& why = c.promise.writes.may_lose;
  if (writes.counts.lost == 0 || c.promise.writes.forbids_losses) return std::nullopt;
  if (why.empty() && writes.conflicts < writes.counts.lost) return std::nullopt;
  return Finding{
      loss_text(writes.counts) + ", which is allowed because " +
      (why.empty() ? "the consistency model decides between writes at different servers" : why)};
}

Found implied_loss(const Case& c) {
  const std::string& cause = c.evidence.loss.earlier_failure;
  if (c.evidence.writes.counts.lost == 0 || cause.empty()) return std::nullopt;
  return Finding{fmt::format("`{}` has already failed", cause)};
}

Found unconverged_loss(const Case& c) {
  return c.evidence.writes.counts.lost == 0 ? std::nullopt : because(c.evidence.loss.why_too_early);
}

Found lost_write(const Case& c) {
  const metrics::WriteCounts& counts = c.evidence.writes.counts;
  if (counts.lost == 0) return std::nullopt;
  Finding finding{loss_text(counts) + " (if the system may lose writes, set `lost_writes: allow`)",
                  "acknowledged writes are lost"};
  if (const auto& example = c.evidence.loss.example) {
    finding.message += "; " + example->text;
    finding.at = example->at, finding.node = example->client;
    finding.operations = example->operations;
  }
  return finding;
}

Found no_verified_write(const Case& c) {
  const WriteEvidence& writes = c.evidence.writes;
  if (writes.has_survivor) return std::nullopt;
  if (writes.counts.acknowledged == 0) return Finding{"no write was acknowledged"};
  return Finding{writes.had_crash ? "no write from before the last crash was verified"
                                  : "no write was verified"};
}

}  // namespace seedbed::verdict
