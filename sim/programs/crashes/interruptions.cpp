#include "sim/programs/crashes/interruptions.h"

#include <algorithm>
#include <map>
#include <utility>

#include "sim/base/hash.h"
#include "sim/programs/crashes/steps.h"

namespace seedbed::crashes {

namespace {

using crash::Plan;

std::uint64_t hash_of_crash(const crash::Crash& crash) {
  std::uint64_t hash = hash_of(crash.point, crash.has_garbage);
  if (crash.tear) hash = hash_of(hash, crash.tear->kept.from, crash.tear->kept.to);
  for (const crash::EffectId id : crash.lost) hash = hash_of(hash, id);
  return hash;
}

}  // namespace

std::vector<CrashSituation> situations_of(const crash::Model& model) {
  std::vector<CrashSituation> situations;
  std::map<std::uint64_t, std::size_t> unsynced;  // The point at which each kind becomes durable.
  std::uint64_t previous = 0;
  for (std::size_t i = 0; i < model.end(); ++i) {
    const crash::DiskCall& call = model.recording().calls[i];
    const std::uint64_t kind = hash_text(kind_of_call(call));
    for (auto id = model.effects_before(i), end = model.effects_before(i + 1); id < end; ++id) {
      const crash::Effect& effect = model.effects()[id];
      if (effect.kind == crash::Effect::Kind::kTime || effect.is_bound) continue;
      std::size_t& durable_at = unsynced[hash_of(kind, effect.appends)];
      durable_at = std::max(durable_at, effect.durable_at);
    }
    std::erase_if(unsynced, [&](const auto& entry) { return entry.second <= i + 1; });
    std::uint64_t code = kind;
    for (const std::string& frame : call.stack) code = hash_of(code, hash_text(frame));
    const bool prints = model.recording().printed_at(i + 1).size() > call.printed;
    CrashSituation situation = hash_of(code, std::exchange(previous, code), prints);
    for (const auto& [other, durable_at] : unsynced) situation = hash_of(situation, other);
    situations.push_back(situation);
  }
  return situations;
}

bool has_new_situation(const crash::Model& model, const std::set<CrashSituation>& known) {
  return std::ranges::any_of(situations_of(model),
                             [&](CrashSituation own) { return !known.contains(own); });
}

std::vector<crash::Crash> interruptions_of(const crash::Model& model,
                                           const std::set<CrashSituation>& known,
                                           CrashSample sample) {
  constexpr std::size_t kMostRepetitions = 4;
  const std::vector<CrashSituation> situations = situations_of(model);
  std::vector<Plan> plans = plans_of(model).all;
  std::erase_if(plans, [&](const Plan& plan) { return plan.point <= sample.after; });
  std::ranges::stable_sort(plans, {}, [&](const Plan& plan) {
    return hash_of(sample.seed, plan.point, plan.effect, plan.detail);
  });

  // The situations take turns, so that a loop cannot crowd out the calls around it.
  std::map<std::pair<CrashSituation, Plan::Loss>, std::size_t> turns;
  std::multimap<std::pair<std::size_t, std::uint64_t>, Plan> ranked;
  for (const Plan& plan : plans) {
    const std::size_t turn = turns[{situations[plan.point - 1], plan.loss}]++;
    ranked.insert({{turn, hash_of(sample.seed, ranked.size())}, plan});
  }

  std::vector<crash::Crash> crashes;
  std::set<std::uint64_t> chosen;
  std::size_t unlimited = SIZE_MAX;
  for (const auto& [rank, plan] : ranked) {
    const bool is_new =
        rank.first < kMostRepetitions && !known.contains(situations[plan.point - 1]);
    std::size_t& allowance = !is_new                             ? sample.others
                             : plan.loss == Plan::Loss::kNothing ? unlimited
                                                                 : sample.new_losses;
    if (allowance == 0) continue;
    crash::Crash crash = crash_of(model, plan);
    if (!chosen.insert(hash_of_crash(crash)).second) continue;
    --allowance;
    crashes.push_back(std::move(crash));
  }
  // A task reports its first failure, which should be the simplest.
  std::ranges::stable_sort(crashes, {}, [](const crash::Crash& crash) {
    return std::pair(crash.lost.size(), crash.point);
  });
  return crashes;
}

}  // namespace seedbed::crashes
