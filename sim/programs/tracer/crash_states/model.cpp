#include "sim/programs/tracer/crash_states/model.h"

#include <algorithm>
#include <bit>

#include "sim/base/hash.h"

namespace seedbed::tracer::crash {

EffectId Model::effects_before(std::size_t point) const {
  const auto is_before = [point](const Effect& effect) { return effect.call < point; };
  return static_cast<EffectId>(std::partition_point(effects_.begin(), effects_.end(), is_before) -
                               effects_.begin());
}

Crash Model::losing(std::size_t point, const Choice& is_lost) const {
  Crash crash = {point};
  std::set<EffectId> overtaking;  // They are durable without something that they need.
  const auto is_missing = [&](EffectId need) {
    return is_gone(crash, need) || overtaking.contains(need);
  };
  for (EffectId id = 0, end = effects_before(point); id < end; ++id) {
    const Effect& effect = effects_[id];
    if (effect.durable_at <= point) {
      if (rules_.syncs_apart && std::ranges::any_of(effect.needs, is_missing))
        overtaking.insert(overtaking.end(), id);
      continue;
    }
    if ((!effect.is_bound && is_lost(id)) || std::ranges::any_of(effect.needs, is_missing)) {
      crash.lost.insert(crash.lost.end(), id);
    } else {
      for (const EffectId time : effect.needs) crash.lost.erase(time);
    }
  }
  return crash;
}

Crash Model::keeping(Crash crash, const Choice& is_kept) const {
  std::vector<EffectId> open;
  std::ranges::copy_if(crash.lost, std::back_inserter(open), is_kept);
  while (!open.empty()) {
    const EffectId id = open.back();
    open.pop_back();
    if (crash.lost.erase(id) > 0)
      open.insert(open.end(), effects_[id].needs.begin(), effects_[id].needs.end());
  }
  crash.lost = losing(crash.point, [&](EffectId id) { return crash.lost.contains(id); }).lost;
  if (crash.tear && !crash.lost.contains(crash.tear->effect)) crash.tear.reset();
  return crash;
}

std::vector<EffectId> Model::causes_of(const Crash& crash) const {
  std::vector<EffectId> causes;
  for (const EffectId id : crash.lost) {
    if (is_gone(crash, id) && std::ranges::none_of(effects_[id].needs, [&](EffectId need) {
          return is_gone(crash, need);
        }))
      causes.push_back(id);
  }
  if (causes.empty()) causes.assign(crash.lost.begin(), crash.lost.end());
  return causes;
}

bool Model::may_tear(EffectId id) const {
  const Effect& effect = effects_[id];
  if (effect.kind != Effect::Kind::kData) return false;
  if (effect.appends && rules_.is_arbitrary) return effect.bytes.size() > 1;
  return !rules_.copies_on_write && std::popcount(effect.changed_sectors) > 1;
}

bool Model::permits(const Crash& crash) const {
  if (crash.has_garbage && !rules_.is_arbitrary) return false;
  if (crash.tear && !may_tear(crash.tear->effect)) return false;
  return losing(crash.point, [&](EffectId id) { return crash.lost.contains(id); }).lost ==
         crash.lost;
}

void Model::apply_effect(EffectId id, os::Extent part, DiskState& disk) const {
  using enum Effect::Kind;
  const DiskCall& call = call_of(id);
  DiskFile& file = disk[call.file].edit();
  switch (effects_[id].kind) {
    case kTime: return file.inode.modify(call.time);
    case kGrowth: file.size = std::max(file.size, part.to); return;
    case kData:
      if (call.cuts()) return file.erase(part);
      return file.write(
          part.from, std::string_view(call.data).substr(part.from - call.bytes.from, part.size()));
    case kCut:
      if (call.kind == DiskCall::Kind::kResize) {
        if (rules_.has_journal) break;  // The journal waits for the zeros in the last page.
        file.size = part.from = call.bytes.to;
      }
      part = {os::rounded_out({0, part.from}, kPage).to, part.to / kPage * kPage};
      return file.inode.modify(call.time), file.erase(part);
    case kName:
      if (id + 1 == effects_.size() || effects_[id + 1].kind != kDeparture) break;
      return apply_call(
          {.kind = DiskCall::Kind::kLink, .file = call.file, .to = call.to, .time = call.time},
          disk);
    case kDeparture:
      return apply_call(
          {.kind = DiskCall::Kind::kRemove, .file = call.file, .to = call.from, .time = call.time},
          disk);
    case kStatus: break;
  }
  apply_call(call, disk);
}

DiskState Model::state(const Crash& crash) const {
  DiskState disk = recording_->files;
  for (EffectId id = 0, end = effects_before(crash.point); id < end; ++id) {
    const Effect& effect = effects_[id];
    if (!crash.lost.contains(id)) {
      apply_effect(id, effect.bytes, disk);
    } else if (crash.tear && crash.tear->effect == id) {
      apply_effect(id, crash.tear->kept, disk);
      if (effect.appends && rules_.is_arbitrary) apply_effect(id + 1, crash.tear->kept, disk);
    } else if (const auto torn = crash.kept_sectors.find(id); torn != crash.kept_sectors.end()) {
      for (std::uint64_t at = effect.bytes.from, to = 0; at < effect.bytes.to; at = to) {
        to = std::min(effect.bytes.to, at / kSector * kSector + kSector);
        if ((torn->second >> at % kPage / kSector & 1) != 0) apply_effect(id, {at, to}, disk);
      }
    } else if (crash.has_garbage && effect.appends && !crash.lost.contains(id + 1)) {
      const std::uint64_t from = std::max(effect.bytes.from, effects_[id + 1].bytes.from);
      std::string garbage;
      for (std::uint64_t at = from; at < effect.bytes.to; ++at)
        garbage += static_cast<char>(hash_of(id, at));
      disk[call_of(id).file].edit().write(from, garbage);
    }
  }
  for (FileId id = 0; id < disk.size(); ++id) {  // A page may have persisted without its growth.
    if (!disk[id].is(recording_->files[id])) disk[id].edit().resize(disk[id]->size);
  }
  return disk;
}

}  // namespace seedbed::tracer::crash
