#include "sim/programs/tracer/crash_states/random_crash.h"

#include <algorithm>
#include <map>
#include <utility>
#include <vector>

#include "sim/base/assert.h"
#include "sim/base/hash.h"
#include "sim/base/rng.h"

namespace seedbed::tracer::crash {

namespace {

using EffectKind = Effect::Kind;

bool is_in_journal(const Effect& effect) {
  return effect.kind >= EffectKind::kCut && effect.kind <= EffectKind::kStatus;
}

class CrashSampler {
 public:
  CrashSampler(const Model& model, std::uint64_t bits)
      : model_(model), effects_(model.effects()), rng_(hash_of(bits)) {
    for (EffectId id = 0; id < effects_.size(); ++id) {
      if (effects_[id].durable_at > model.end() && !effects_[id].is_bound) unsynced_.push_back(id);
    }
  }

  /// Half of these crashes keep a prefix of the journal, because any sync may have committed it.
  Crash without_data() {
    std::size_t synced = 0;
    for (const DiskCall& call : model_.recording().calls) {
      if (call.kind == DiskCall::Kind::kSync) synced = std::max(synced, call.covers);
    }
    std::vector<EffectId> ends;
    std::ranges::copy_if(unsynced_, std::back_inserter(ends), [&](EffectId id) {
      return effects_[id].call < synced && is_in_journal(effects_[id]);
    });
    const EffectId end = ends.empty() || one_in(2) ? 0 : ends[rng_.below(ends.size())] + 1;
    return losing([&](EffectId id) { return id >= end || !is_in_journal(effects_[id]); });
  }

  /// Most bugs need a state in which some changes are kept and others are lost.
  Crash torn() {
    constexpr int kAttempts = 16;
    if (one_in(8)) {
      const bool loses_times = one_in(2);
      return losing(
          [&](EffectId id) { return loses_times && effects_[id].kind == EffectKind::kTime; });
    }
    for (int i = 0; i < kAttempts; ++i) {
      if (Crash crash = any(); is_partial(crash)) return crash;
    }
    return without_data();
  }

 private:
  bool one_in(std::uint64_t n) { return rng_.below(n) == 0; }

  /// No writeback reaches a page that a failed sync has marked clean.
  Crash losing(const Model::Choice& is_lost) const {
    return model_.losing(model_.end(),
                         [&](EffectId id) { return effects_[id].is_dropped || is_lost(id); });
  }

  /// The journal, and the data, size and times of each file, are drawn independently. So the many
  /// writes to one file do not make a loss in another one rare.
  Crash any() {
    std::map<std::pair<FileId, EffectKind>, std::vector<EffectId>> groups;
    for (const EffectId id : unsynced_) {
      const Effect& effect = effects_[id];
      if (is_in_journal(effect)) groups[{kWholeDisk, EffectKind::kName}].push_back(id);
      else groups[{model_.call_of(id).file, effect.kind}].push_back(id);
    }
    std::vector<bool> is_lost(effects_.size());
    for (const auto& [key, group] : groups) {
      // Much depends on the journal and on sizes, so they are kept more often than data.
      if (!one_in(key.second == EffectKind::kData ? 4 : 2)) choose_losses(group, is_lost);
    }
    Crash crash = losing([&](EffectId id) { return is_lost[id]; });
    if (!model_.rules().copies_on_write) tear_pages(crash);
    if (model_.rules().is_arbitrary) spoil_appends(crash);
    return crash;
  }

  void choose_losses(const std::vector<EffectId>& group, std::vector<bool>& is_lost) {
    enum Pattern : std::uint8_t { kAll, kOne, kRest, kScattered, kPatterns };
    const std::uint64_t pattern = rng_.below(kPatterns);
    const std::size_t chosen = rng_.below(group.size());
    for (std::size_t i = 0; i < group.size(); ++i) {
      is_lost[group[i]] = pattern == kAll || (pattern == kOne && i == chosen) ||
                          (pattern == kRest && i >= chosen) || (pattern == kScattered && one_in(2));
    }
  }

  /// In a torn page, some sectors have a later version than the others.
  void tear_pages(Crash& crash) {
    if (one_in(2)) return;
    std::map<EffectId, std::uint8_t> sectors;  // Of the page's version that ends with this effect.
    for (const EffectId id : crash.lost) {
      const Effect& effect = effects_[id];
      if (effect.changed_sectors == 0 || effect.is_dropped || one_in(4)) continue;
      auto kept = static_cast<std::uint8_t>(rng_.next());
      for (const EffectId need : effect.needs) {
        if (crash.lost.contains(need)) kept = sectors[need];
      }
      sectors[id] = kept;
      if ((kept &= effect.changed_sectors) != 0) crash.kept_sectors[id] = kept;
    }
  }

  void spoil_appends(Crash& crash) {
    crash.has_garbage = one_in(2);
    const auto is_lost = [&](EffectId id) { return crash.lost.contains(id); };
    std::vector<EffectId> ends;  // The appends within which a file may end.
    std::ranges::copy_if(crash.lost, std::back_inserter(ends), [&](EffectId id) {
      return effects_[id].appends && model_.may_tear(id) && is_lost(id + 1) &&
             std::ranges::none_of(effects_[id].needs, is_lost) &&
             std::ranges::none_of(effects_[id + 1].needs, is_lost);
    });
    if (ends.empty() || one_in(2)) return;
    const EffectId id = ends[rng_.below(ends.size())];
    const os::Extent bytes = effects_[id].bytes;
    crash.tear = {id, {bytes.from, bytes.from + 1 + rng_.below(bytes.size() - 1)}};
  }

  /// Appended data is invisible without its growth, and a torn page may have all its changes.
  bool is_partial(const Crash& crash) const {
    bool loses = false, keeps = crash.tear || !crash.kept_sectors.empty();
    for (const EffectId id : unsynced_) {
      if (effects_[id].kind == EffectKind::kTime) continue;
      const auto torn = crash.kept_sectors.find(id);
      if (!crash.lost.contains(id)) keeps |= !effects_[id].appends;
      else
        loses |= torn == crash.kept_sectors.end() || torn->second != effects_[id].changed_sectors;
    }
    return loses && keeps;
  }

  const Model& model_;
  const std::vector<Effect>& effects_;
  Rng rng_;
  std::vector<EffectId> unsynced_;
};

}  // namespace

Crash random_crash(const Model& model, std::uint64_t bits, bool torn) {
  CrashSampler sampler(model, bits);
  Crash crash = torn ? sampler.torn() : sampler.without_data();
  const auto is_durable = [&](EffectId id) { return model.effects()[id].durable_at != SIZE_MAX; };
  SEEDBED_ASSERT(std::ranges::none_of(crash.lost, is_durable),
                 "a crash loses nothing that is durable");
  return crash;
}

}  // namespace seedbed::tracer::crash
