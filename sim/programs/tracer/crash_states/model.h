// The states in which a file system may leave a recorded disk.
//
//   const Model model(recording, rules_of(detail::FileSystem::kExt4));
//   const DiskState disk = model.state(model.losing(point, {effect}));
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <vector>

#include "sim/programs/tracer/crash_states/effects.h"

namespace seedbed::tracer::crash {

/// One power failure.
struct Crash {
  /// A lost page of which some sectors have reached the disk.
  struct Tear {
    EffectId effect = 0;
    os::Extent kept;
  };

  std::size_t point = 0;
  std::set<EffectId> lost = {};
  std::optional<Tear> tear = {};
  bool has_garbage = false;  // It replaces the zeros of lost appends.
  /// Further torn pages, with a bit for each sector that has reached the disk.
  std::map<EffectId, std::uint8_t> kept_sectors = {};
};

class Model {
 public:
  using Choice = std::function<bool(EffectId)>;

  Model(std::shared_ptr<const Recording> recording, const Rules& rules)
      : recording_(std::move(recording)), rules_(rules), effects_(effects_of(*recording_, rules)) {}

  Model under(const Rules& rules) const { return {recording_, rules}; }
  const Recording& recording() const { return *recording_; }
  const Rules& rules() const { return rules_; }
  const std::vector<Effect>& effects() const { return effects_; }
  const DiskCall& call_of(EffectId id) const { return recording_->calls[effects_[id].call]; }
  std::size_t end() const { return recording_->calls.size(); }
  /// The number of effects of the calls before this point.
  EffectId effects_before(std::size_t point) const;

  /// Loses the chosen effects that are not durable at the point, and all that need them. The time
  /// of a write is lost only if nothing else needs it.
  Crash losing(std::size_t point, const Choice& is_lost) const;
  /// Keeps the chosen effects after all, and all that they need.
  Crash keeping(Crash crash, const Choice& is_kept) const;
  /// The lost effects that need no other lost one. Times count only if nothing else is lost.
  std::vector<EffectId> causes_of(const Crash& crash) const;
  bool may_tear(EffectId id) const;
  bool permits(const Crash& crash) const;

  DiskState state(const Crash& crash) const;

 private:
  bool is_gone(const Crash& crash, EffectId id) const {
    return effects_[id].kind != Effect::Kind::kTime && crash.lost.contains(id);
  }
  void apply_effect(EffectId id, os::Extent part, DiskState& disk) const;

  std::shared_ptr<const Recording> recording_;
  const Rules& rules_;
  std::vector<Effect> effects_;
};

}  // namespace seedbed::tracer::crash
