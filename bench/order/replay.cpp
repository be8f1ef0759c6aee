#include "bench/order/replay.h"

#include <fmt/format.h>

#include <algorithm>
#include <deque>

#include "sim/base/hash.h"
#include "sim/host/drivers/dealer.h"

namespace seedbed::bench {

using Outcome = ExperimentRecord::Outcome;

Replay::Replay(const BugRecord& bug)
    : bug_(bug),
      journal_(servers::make_journal(*host::ScenarioSource(bug.scenario).read(),
                                     servers::decode_pilot(bug.pilot), {})) {
  for (const ExperimentRecord& e : journal_->records()) first_table_.insert(name_of(e));
  for (const RecordedBoot& boot : bug.boots) {
    (boot.is_schedule ? schedules_ : boots_).push_back(&boot);
    for (std::size_t i = 1; i < boot.cpu_ms.size(); ++i) {
      const ExperimentRecord& e = boot.experiments[i - 1];
      if (e.outcome == Outcome::kUntried) continue;
      Tries& tries = experiments_[name_of(e)].own;
      tries.push_back(
          {&e, boot.cpu_ms[i], e.outcome == Outcome::kFailed && bug.is_exposed_by(boot)});
      if (tries.size() > 1) continue;
      for (const std::string& group : groups_of(e)) groups_[group].push_back(&tries);
    }
  }
  if (experiments_.empty()) throw host::BadInput(bug.file.string() + ": has no experiment");
  for (const ExperimentRecord& e : journal_->records()) with_peers(e);
}

/// Names the groups of similar experiments, from the narrowest to the widest.
std::vector<std::string> Replay::groups_of(const ExperimentRecord& experiment) const {
  const std::string stratum = bug_.is_relevant(experiment) ? "relevant" : "other";
  const std::string origin = stratum + (first_table_.contains(name_of(experiment)) ? "" : " added");
  return {origin + ": " + experiment.fault, origin + ":", stratum, ""};
}

const Replay::Experiment& Replay::with_peers(const ExperimentRecord& experiment) {
  Experiment& known = experiments_[name_of(experiment)];
  if (known.peers != nullptr) return known;
  for (const std::string& group : groups_of(experiment)) {
    // An experiment is not its own only peer, unless its stratum has no other.
    const bool needs_another = !known.own.empty() && group.find(':') != group.npos;
    known.peers = &groups_[group];
    if (known.peers->size() > (needs_another ? 1U : 0U)) break;
  }
  SEEDBED_ASSERT(!known.peers->empty(), "the widest group has all recorded experiments");
  return known;
}

/// A few tries say little, so one try of a similar experiment counts beside them. That peer is the
/// same throughout a sweep, because repeating an experiment does not turn it into another one.
const Replay::Try& Replay::draw_try(const ExperimentRecord& experiment, std::uint64_t sweep,
                                    Rng& rng) {
  const auto& [own, peers] = with_peers(experiment);
  if (const std::uint64_t i = rng.below(own.size() + 1); i < own.size()) return own[i];
  const Tries& peer = *(*peers)[hash_of(sweep, hash_text(name_of(experiment))) % peers->size()];
  return peer[rng.below(peer.size())];
}

/// A sweep repeats a failing experiment alone, and replays the failure that it reports.
Replay::Boot Replay::draw_boot(const std::vector<ExperimentRecord>& experiments,
                               std::uint64_t sweep, Rng& rng) {
  const auto& recorded = experiments.empty() ? schedules_ : boots_;
  if (recorded.empty()) throw host::BadInput(bug_.file.string() + ": has too few boots");
  const RecordedBoot& like = *recorded[rng.below(recorded.size())];
  Boot boot = {experiments, like.cpu_ms[0]};
  if (like.is_schedule || like.experiments[0].outcome == Outcome::kUntried) {
    boot.exposes = bug_.is_exposed_by(like);
    boot.cpu_ms *= boot.exposes ? 2 : 1;
    return boot;
  }
  for (ExperimentRecord& result : boot.results) {
    const Try& drawn = draw_try(result, sweep, rng);
    result = *drawn.result;
    boot.cpu_ms += drawn.cpu_ms;
    if (result.outcome <= Outcome::kPassed) continue;
    const bool is_repeated = result.outcome == Outcome::kFailed && &result != boot.results.data();
    boot.exposes = drawn.exposes;
    boot.cpu_ms += (like.cpu_ms[0] + drawn.cpu_ms) * (is_repeated + drawn.exposes);
    break;
  }
  for (std::size_t i = 0; i < experiments.size(); ++i) boot.results[i].add(experiments[i]);
  return boot;
}

bool Replay::can_find() const {
  return std::ranges::any_of(bug_.boots,
                             [&](const auto& boot) { return bug_.is_exposed_by(boot); });
}

std::optional<std::int64_t> Replay::time_to_find(std::uint64_t first_seed,
                                                 std::int64_t limit_ms) && {
  Rng rng(first_seed);
  std::deque<Boot> unlearned;
  std::int64_t spent = bug_.pilot_cpu_ms;
  for (std::size_t dealt = 0;; ++dealt) {
    for (; unlearned.size() >= host::Dealer::window_after(dealt); unlearned.pop_front()) {
      for (const ExperimentRecord& result : unlearned.front().results) journal_->learn(result);
    }
    unlearned.push_back(draw_boot(journal_->deal(first_seed + dealt).records, first_seed, rng));
    spent += unlearned.back().cpu_ms;
    if (spent > limit_ms) return std::nullopt;
    if (unlearned.back().exposes) return spent;
  }
}

std::string Replay::table() && {
  for (const RecordedBoot& boot : bug_.boots) {
    for (const ExperimentRecord& result : boot.experiments) journal_->learn(result);
  }
  std::string text;
  for (const ExperimentRecord& e : journal_->records()) {
    text += fmt::format("{} {}", bug_.is_relevant(e) ? '*' : ' ', name_of(e));
    const auto known = experiments_.find(name_of(e));
    if (known != experiments_.end() && !known->second.own.empty()) {
      const Tries& tries = known->second.own;
      text += fmt::format(": {} of {}", std::ranges::count_if(tries, &Try::exposes), tries.size());
    }
    text += '\n';
  }
  return text;
}

}  // namespace seedbed::bench
