#include "sim/programs/tracer/crash_states/plans.h"

#include <algorithm>
#include <bit>
#include <span>

namespace seedbed::tracer::crash {

namespace {

using Loss = Plan::Loss;

/// Takes the first and the last quarter of `most` items, and spreads the rest evenly.
std::vector<std::size_t> sample(std::span<const std::size_t> all, std::size_t most) {
  if (all.size() <= most) return {all.begin(), all.end()};
  const std::size_t edge = most / 4, middle = most - 2 * edge;
  std::vector<std::size_t> some;
  for (std::size_t i = 0; i < most; ++i) {
    if (i < edge) some.push_back(all[i]);
    else if (i >= edge + middle) some.push_back(all[all.size() - most + i]);
    else some.push_back(all[edge + (i - edge) * (all.size() - 2 * edge) / middle]);
  }
  return some;
}

bool may_be_lost(const Effect& effect, std::size_t point) {
  return effect.durable_at > point && !effect.is_bound;
}

/// The times that `fdatasync` leaves behind do not count.
bool is_unsynced(const Model& model, std::size_t call, std::size_t point) {
  for (EffectId id = model.effects_before(call), end = model.effects_before(call + 1); id < end;
       ++id) {
    const Effect& effect = model.effects()[id];
    if (may_be_lost(effect, point) && effect.kind != Effect::Kind::kTime) return true;
  }
  return false;
}

/// The bits of Plan::detail stand for these effects. There are none if they would be too many.
std::vector<EffectId> members_of_subsets(const Model& model, std::size_t point) {
  constexpr std::size_t kMostMembers = 32;
  std::vector<EffectId> members;
  for (EffectId id = 0, end = model.effects_before(point); id < end; ++id) {
    const Effect& effect = model.effects()[id];
    if (may_be_lost(effect, point) && is_unsynced(model, effect.call, point)) members.push_back(id);
    if (members.size() > kMostMembers) return {};
  }
  return members;
}

/// Returns the offsets that lie between two changed parts of a page.
std::vector<std::size_t> places_to_tear(const Effect& page) {
  std::vector<std::size_t> places;
  for (unsigned bits = page.changed_sectors; (bits &= bits - 1) != 0;)
    places.push_back(page.bytes.from / kPage * kPage +
                     kSector * static_cast<unsigned>(std::countr_zero(bits)));
  if (places.empty()) places.push_back(page.bytes.from + page.bytes.size() / 2);
  return places;
}

/// Limits for the pages of one write, the tears of one page, and the subsets of a whole run.
struct Effort {
  std::size_t pages = 8, tears = 2, subsets = 0;
};

class Planner {
 public:
  Planner(const Model& model, Effort effort) : model_(model), effort_(effort) {}

  Plans plan() {
    std::vector<std::size_t> unsynced, critical;
    for (; point_ <= model_.end(); ++point_) {
      if (point_ > 0 && model_.recording().calls[point_ - 1].is_sync())
        std::erase_if(unsynced,
                      [&](std::size_t call) { return !is_unsynced(model_, call, point_); });
      if (point_ > 0 && is_unsynced(model_, point_ - 1, point_)) unsynced.push_back(point_ - 1);
      add_losses(unsynced);
      if (!unsynced.empty() && (precedes_sync() || has_printed())) critical.push_back(point_);
    }
    for (std::size_t i = 0; i < critical.size(); ++i) {
      point_ = critical[i];
      plans_.is_sample |= !add_subsets(effort_.subsets / (critical.size() - i));
    }
    return std::move(plans_);
  }

 private:
  void add(Loss loss, EffectId effect = 0, std::uint64_t detail = 0) {
    plans_.all.push_back({point_, loss, effect, detail});
  }
  bool precedes_sync() const {
    return point_ == model_.end() || model_.recording().calls[point_].is_sync();
  }
  bool has_printed() const {
    const Recording& recording = model_.recording();
    return point_ > 0 &&
           recording.printed_at(point_ - 1).size() < recording.printed_at(point_).size();
  }

  void add_losses(std::span<const std::size_t> unsynced) {
    add(Loss::kNothing);
    if (has_printed() || point_ == model_.end()) add(Loss::kTimes);
    if (unsynced.empty()) return;
    add(Loss::kEverything);
    std::set<FileId> files;
    for (const std::size_t index : sample(unsynced, precedes_sync() ? 64 : has_printed() ? 8 : 4)) {
      const DiskCall& call = model_.recording().calls[index];
      const EffectId first = model_.effects_before(index);
      add(Loss::kCall, first), add(Loss::kOtherCalls, first);
      if (call.writes() && files.insert(call.file).second)
        add(Loss::kFile, first), add(Loss::kFileData, first);
      if (precedes_sync() || index + 1 == point_) add_parts_of_call(index);
    }
  }

  /// Losing a page whose bytes have not changed would show nothing.
  void add_parts_of_call(std::size_t call) {
    const bool writes = model_.recording().calls[call].writes();
    const EffectId first = model_.effects_before(call), end = model_.effects_before(call + 1);
    std::vector<EffectId> parts;
    for (EffectId id = first; id < end; ++id) {
      const Effect& effect = model_.effects()[id];
      if (may_be_lost(effect, point_) &&
          (writes ? effect.appends || effect.changed_sectors != 0 : end - first > 1))
        parts.push_back(id);
    }
    for (const EffectId id : sample(parts, effort_.pages)) {
      const Effect& part = model_.effects()[id];
      const bool is_arbitrary = part.appends && model_.rules().is_arbitrary;
      add(Loss::kEffect, id);
      if (part.appends) add(Loss::kEffect, id + 1);
      if (is_arbitrary) add(Loss::kGarbage, id);
      if (!model_.may_tear(id)) continue;
      for (const std::size_t place : sample(places_to_tear(part), effort_.tears)) {
        add(Loss::kTornEnd, id, place), add(Loss::kTornStart, id, place);
        if (is_arbitrary) add(Loss::kShortEnd, id, place);
      }
    }
  }

  /// Adds every combination of lost effects and returns true, unless there are too many.
  bool add_subsets(std::size_t most) {
    if (most == 0) return false;
    const std::vector<EffectId> members = members_of_subsets(model_, point_);
    std::vector<std::uint64_t> subsets = {0};
    for (std::size_t i = 0; i < members.size() && subsets.size() <= most; ++i) {
      std::uint64_t needs = 0;
      for (std::size_t j = 0; j < i; ++j) {
        if (std::ranges::count(model_.effects()[members[i]].needs, members[j]) > 0)
          needs |= std::uint64_t{1} << j;
      }
      for (const std::uint64_t lost : std::exchange(subsets, {})) {
        subsets.push_back(lost | std::uint64_t{1} << i);
        if ((lost & needs) == 0) subsets.push_back(lost);
      }
    }
    if (members.empty() || subsets.size() > most) return false;
    for (const std::uint64_t lost : subsets) add(Loss::kSubset, members.back(), lost);
    effort_.subsets -= subsets.size();
    return true;
  }

  const Model& model_;
  Effort effort_;
  std::size_t point_ = 0;
  Plans plans_;
};

Crash torn(const Model& model, const Plan& plan) {
  const os::Extent bytes = model.effects()[plan.effect].bytes;
  Crash crash = model.losing(plan.point, [&](EffectId id) {
    return id == plan.effect || (plan.loss == Loss::kShortEnd && id == plan.effect + 1);
  });
  crash.tear = {plan.effect, plan.loss == Loss::kTornStart ? os::Extent{plan.detail, bytes.to}
                                                           : os::Extent{bytes.from, plan.detail}};
  return crash;
}

}  // namespace

Plans plans_of(const Model& model) {
  constexpr std::size_t kShortRun = 400;
  Plans plans = Planner(model, {}).plan();
  if (plans.all.size() > kShortRun) return plans;
  return Planner(model, {.pages = 64, .tears = 7, .subsets = 512}).plan();
}

Crash crash_of(const Model& model, const Plan& plan) {
  const auto& effects = model.effects();
  const auto is_of_call = [&](EffectId id) {
    return effects[id].call == effects[plan.effect].call;
  };
  const auto is_any = [](EffectId) { return true; };
  switch (plan.loss) {
    case Loss::kNothing: return {plan.point};
    case Loss::kEverything: return model.losing(plan.point, is_any);
    case Loss::kFile:
    case Loss::kFileData:
      return model.losing(plan.point, [&](EffectId id) {
        const Effect::Kind kind = effects[id].kind;
        return model.call_of(id).file == model.call_of(plan.effect).file &&
               (kind == Effect::Kind::kData ||
                (kind == Effect::Kind::kGrowth && plan.loss == Loss::kFile));
      });
    case Loss::kCall: return model.losing(plan.point, is_of_call);
    case Loss::kOtherCalls: return model.keeping(model.losing(plan.point, is_any), is_of_call);
    case Loss::kEffect:
    case Loss::kGarbage: {
      Crash crash = model.losing(plan.point, [&](EffectId id) { return id == plan.effect; });
      crash.has_garbage = plan.loss == Loss::kGarbage;
      return crash;
    }
    case Loss::kTimes:
      return model.losing(plan.point,
                          [&](EffectId id) { return effects[id].kind == Effect::Kind::kTime; });
    case Loss::kSubset: {
      const std::vector<EffectId> members = members_of_subsets(model, plan.point);
      return model.losing(plan.point, [&](EffectId id) {
        return (plan.detail >> (std::ranges::find(members, id) - members.begin()) & 1) != 0;
      });
    }
    case Loss::kTornEnd:
    case Loss::kTornStart:
    case Loss::kShortEnd: break;
  }
  return torn(model, plan);
}

}  // namespace seedbed::tracer::crash
