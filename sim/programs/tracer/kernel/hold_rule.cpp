#include "sim/programs/tracer/kernel/hold_rule.h"

namespace seedbed::tracer {

namespace {

/// An interpreter that runs this many instructions without a call is probably in a loop.
constexpr std::uint64_t kTimeSlice = 20'000;

}  // namespace

std::optional<ThreadSwitch> HoldRule::listed_hold(const std::string& site) {
  const std::string name = latest_stop(site);
  const auto listed = listed_.find(listed_.contains(name) ? name : site);
  if (listed == listed_.end()) return std::nullopt;
  return ThreadSwitch{.name = name, .hold = listed->second};
}

/// Three seeds of four skip the boot, and hold only in a part of the rest. A window that reaches
/// the end stays open, because holds may cause further calls.
void HoldRule::draw_window() {
  constexpr std::uint64_t kLeastCalls = 256, kMostHalvings = 5;
  const std::uint64_t of_boot = options_.calls.of_boot, all = options_.calls.all;
  if (of_boot >= all || draw("window") % 4 == 0) return;
  const std::uint64_t span = all - of_boot;
  const std::uint64_t length =
      std::min(span, std::max(span >> draw("width") % (kMostHalvings + 1), kLeastCalls));
  const std::uint64_t middle = std::max(draw("middle") % span, length / 2);
  first_call_ = of_boot + std::min(middle - length / 2, span - length);
  if (first_call_ + length < all) end_call_ = first_call_ + length;
}

/// A lock is often some hundred instructions away from a call. An interpreter switches its
/// threads only if one waits for several milliseconds.
std::uint64_t HoldRule::longest_stretch(const Stop& stop) const {
  constexpr std::uint64_t kLongest[] = {128, 1'024, 4'096};
  const std::uint64_t kind = draw("stretches") % std::size(kLongest);
  if (!stop.is_in_interpreter) return kLongest[kind];
  const bool affords_slices =
      options_.hold >= 8 * os::kMillisecond && options_.steps > 3 * kTimeSlice;
  return kind > 0 && affords_slices ? kTimeSlice : kLongest[1 + kind / 2];
}

/// A step costs about as much as a call, so the budget keeps in proportion to the run. The few
/// stretches that follow a slice are what it was paid for.
bool HoldRule::has_steps(const Stretch& stretch, std::uint64_t spent) {
  constexpr std::uint64_t kStretches = 3, kStepsPerCall = 4;
  const std::uint64_t calls = std::max(calls_, options_.calls.all);
  return spent < options_.steps &&
         (spent < kStretches * stretch.longest + kStepsPerCall * calls || is_in_loop(stretch));
}

std::optional<HoldRule::Stretch> HoldRule::stretch_after(const Stop& stop) {
  if (options_.names) {
    for (const std::string& site : {own_site(stop), stop.site}) {
      if (Stretch stretch = {latest_stop(site)}; extend(stretch)) return stretch;
    }
    return std::nullopt;
  }
  if (draw("steps") % (2 * stop.rarity) != 0) return std::nullopt;
  // Steps are dear, and a race is likeliest when threads have just met.
  constexpr std::uint64_t kRarityWithoutRival = 4;
  Stretch stretch = {latest_stop(own_site(stop)), stop.thread.value(), longest_stretch(stop)};
  if (!stop.has_rival && !is_in_loop(stretch) &&
      draw(stretch.stop + " +") % kRarityWithoutRival != 0)
    return std::nullopt;
  return has_steps(stretch, steps_) && extend(stretch) ? std::optional(stretch) : std::nullopt;
}

/// After a slice, shorter stretches do as well for a while.
bool HoldRule::is_in_loop(const Stretch& stretch) {
  constexpr std::uint64_t kHoldsPerSlice = 8;
  return stretch.longest == kTimeSlice && preemptions_[stretch.thread] % kHoldsPerSlice != 0;
}

/// Returns false if the stretch has no further hold.
bool HoldRule::extend(Stretch& stretch) {
  constexpr std::uint64_t kMostAtomics = 8, kHalvings = 4, kWithinALoop = 1'024;
  if (options_.names) {
    const auto listed = listed_steps_.find(stretch.stop);
    if (listed == listed_steps_.end()) return false;
    const auto next = listed->second.upper_bound(stretch.steps);
    return next != listed->second.end() && (stretch.until = *next) > 0;
  }
  const std::uint64_t bits = hash_of(draw(stretch.stop), stretch.steps);
  const bool has_slices = stretch.longest == kTimeSlice;
  // With longer odds, the budget lasts until the later calls.
  const std::uint64_t odds = stretch.steps > 0 ? 2U : has_slices ? 1U : 2U << draw("spread") % 3;
  if (!is_in_window() || bits % (odds << doublings()) != 0) return false;
  stretch.from = stretch.steps;
  const std::uint64_t distance = scramble(bits), halvings = scale(bits, kHalvings);
  if (has_slices) {
    stretch.until =
        stretch.from + (is_in_loop(stretch) ? 1 : kTimeSlice) + scale(distance, kWithinALoop);
  } else if (draw("atomics") % 2 == 0) {
    // Between a check and an action, the best place for a hold is before the action's lock.
    stretch.until = stretch.from + stretch.longest;
    stretch.atomics = 1 + scale(distance, kMostAtomics >> halvings);
  } else {
    stretch.until = stretch.from + 1 + scale(distance, stretch.longest >> halvings);
  }
  return true;
}

ThreadSwitch HoldRule::end_stretch(std::optional<Stretch>& stretch) {
  constexpr std::uint64_t kOctavesOfPreemption = 3;  // A preempted thread waits for a time slice.
  SEEDBED_ASSERT(stretch && stretch->steps > 0, "a stretch ends after some instructions");
  ThreadSwitch hold = {stretch->stop + " +" +
                       std::to_string(options_.names ? stretch->until : stretch->steps)};
  if (const auto listed = listed_.find(hold.name); listed != listed_.end())
    hold.hold = listed->second;
  else if (stretch->longest == kTimeSlice) held_ += hold.hold = options_.hold;
  else held_ += hold.hold = length_for(draw(hold.name), kOctavesOfPreemption);
  ++preemptions_[stretch->thread];
  if (!extend(*stretch)) stretch.reset();
  return hold;
}

}  // namespace seedbed::tracer
