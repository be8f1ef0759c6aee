// The rule that makes threads late: at any stop, the seed may hold the thread for a while.
//
// A stop is named by its site and by the number of earlier stops there. Its draw depends only on
// that name, so a list of the holds that were made repeats a run, and a shrinker can remove some.
//
// The end of a call may begin a stretch, in which each instruction is a stop. Its name is that of
// the call's stop, and the number of instructions since: "after futex in thread 2 #5 +310".
#pragma once

#include <algorithm>
#include <charconv>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>

#include "sim/base/assert.h"
#include "sim/base/hash.h"
#include "sim/base/rng.h"
#include "sim/programs/tracer/thread_switches.h"

namespace seedbed::tracer {

class HoldRule {
 public:
  struct Stop {
    std::string site;
    std::uint64_t context = 0;  // It tells apart the callers of one site.
    std::uint64_t rarity = 1;   // It multiplies the odds. With 0, the first holds are certain.
    bool is_packet = false;     // In half of the seeds, each one has a latency.
    /// If it is set, the stop is numbered within this thread, so other holds rarely rename it.
    std::optional<int> thread = {};
    bool is_in_interpreter = false;
    bool has_rival = false;  // Another thread is runnable, or held.
  };
  /// The instructions that a thread executes singly, until it is held or makes its next call.
  struct Stretch {
    std::string stop;
    int thread = 0;
    std::uint64_t longest = 0;  // The most instructions between two drawn holds.
    std::uint64_t steps = 0, from = 0, until = 0;
    std::uint64_t atomics = 0;  // If positive, the stretch ends before this atomic instruction.

    /// Counts the next instruction if it is atomic, and returns whether the hold precedes it.
    bool ends_before(bool is_atomic) {
      return steps >= until || (is_atomic && steps > from && atomics > 0 && --atomics == 0);
    }
  };

  HoldRule(SwitchOptions options, std::uint64_t seed) : options_(std::move(options)), seed_(seed) {
    SEEDBED_ASSERT(options_.hold > 0 && options_.odds > 0, "a rule must be able to hold a thread");
    for (std::size_t i = 0; options_.names && i < options_.names->size(); ++i) {
      const std::string& name = (*options_.names)[i];
      const os::Nanoseconds length = i < options_.lengths.size() ? options_.lengths[i] : 0;
      listed_[name] = length > 0 ? length : options_.hold;
      if (const std::size_t plus = name.rfind(" +"); plus != name.npos) {
        std::uint64_t steps = 0;
        std::from_chars(&name[plus + 2], name.data() + name.size(), steps);
        listed_steps_[name.substr(0, plus)].insert(steps);
      }
      const std::size_t mark = name.rfind(" #");
      std::uint64_t number = UINT64_MAX;  // A name without a number lists each stop at its site.
      if (mark != name.npos) std::from_chars(&name[mark + 2], name.data() + name.size(), number);
      std::uint64_t& last = sites_[name.substr(0, mark)].last_listed;
      last = std::max(last, number);
    }
    draw_window();
  }

  const SwitchOptions& options() const { return options_; }
  std::uint64_t draw(std::string_view name) const { return hash_of(seed_, hash_text(name)); }
  /// Returns how many more stops at a site are worth a breakpoint: up to the last one that a list
  /// names, or else up to `most` in all. So a list needs no more traps than the run that made it.
  std::uint64_t stops_left(const std::string& name, std::uint64_t most) const {
    const auto site = sites_.find(name);
    if (site == sites_.end()) return options_.names ? 0 : most;
    const std::uint64_t last = options_.names ? site->second.last_listed : most;
    return last - std::min(last, site->second.stops);
  }

  void count_call() { ++calls_; }

  /// Counts the stop, and returns its hold if it has one.
  std::optional<ThreadSwitch> decide(const Stop& stop) {
    Site& site = sites_[stop.site];
    ++site.stops;
    if (stop.thread) ++sites_[own_site(stop)].stops;
    if (options_.names) {
      const std::optional<ThreadSwitch> own = listed_hold(own_site(stop));
      return own || !stop.thread ? own : listed_hold(stop.site);
    }
    if (!is_in_window()) return std::nullopt;
    ThreadSwitch hold = {latest_stop(own_site(stop))};
    constexpr std::uint64_t kMostCertainHolds = 8;
    std::uint64_t& earlier = site.holds_by_context[stop.context];
    const std::uint64_t bits = draw(hold.name);
    if (stop.rarity == 0 ? earlier >= kMostCertainHolds
                         : bits % odds_at(site, earlier, stop.rarity) != 0) {
      if (!stop.is_packet || draw("latency") % 2 != 0) return std::nullopt;
      constexpr os::Nanoseconds kLongestLatency = 500 * os::kMicrosecond;
      const auto most =
          static_cast<std::uint64_t>(std::min(options_.hold, kLongestLatency) / os::kMicrosecond);
      hold.hold = static_cast<os::Nanoseconds>(1 + scale(scramble(bits), most)) * os::kMicrosecond;
      return hold;
    }
    ++earlier, ++site.holds;
    hold.hold = options_.hold;
    if (options_.is_everywhere) held_ += hold.hold = length_for(scramble(bits), kOctaves);
    return hold;
  }

  /// Returns the stretch that follows the stop which was just decided. Its `rarity` applies to the
  /// seeds that have any.
  std::optional<Stretch> stretch_after(const Stop& stop);
  /// Counts an instruction against the seed's budget, and returns whether that allows it.
  bool spend_step(const Stretch& stretch) { return options_.names || has_steps(stretch, ++steps_); }
  /// Returns the hold at the end of a stretch, which it extends or resets.
  ThreadSwitch end_stretch(std::optional<Stretch>& stretch);

  /// Returns how many of the next stops at a site have no hold, up to `most`.
  std::uint64_t stops_before_hold(const std::string& site, std::uint64_t most) {
    SEEDBED_ASSERT(options_.is_steady && !options_.names, "only steady odds are known in advance");
    const std::uint64_t next = sites_[site].stops + 1;
    std::uint64_t stops = 0;
    while (stops < most && draw(name_of(site, next + stops)) % options_.odds != 0) ++stops;
    return stops;
  }
  /// Counts stops that are known to have no hold.
  void pass(const std::string& site, std::uint64_t stops) { sites_[site].stops += stops; }

 private:
  static constexpr std::uint64_t kOctaves = 10;

  struct Site {
    std::uint64_t stops = 0, holds = 0, last_listed = 0;
    std::map<std::uint64_t, std::uint64_t> holds_by_context;
  };

  static std::string name_of(const std::string& site, std::uint64_t stop) {
    return site + " #" + std::to_string(stop);
  }

  static std::string own_site(const Stop& stop) {
    return stop.thread ? stop.site + " in thread " + std::to_string(*stop.thread) : stop.site;
  }
  std::string latest_stop(const std::string& site) { return name_of(site, sites_[site].stops); }
  std::optional<ThreadSwitch> listed_hold(const std::string& site);
  void draw_window();
  bool is_in_window() const { return first_call_ <= calls_ && calls_ < end_call_; }
  std::uint64_t longest_stretch(const Stop& stop) const;
  bool has_steps(const Stretch& stretch, std::uint64_t spent);
  bool is_in_loop(const Stretch& stretch);
  bool extend(Stretch& stretch);

  /// `earlier` counts the holds with the same context.
  std::uint64_t odds_at(const Site& site, std::uint64_t earlier, std::uint64_t rarity) const {
    if (options_.is_steady) return options_.odds * rarity;
    // Fading odds leave time for the rare sites. Constant ones reach a busy site at a rare moment.
    const bool fades = !options_.is_everywhere || draw("fades") % 4 != 0;
    const std::uint64_t of_site = site.holds * site.holds / (options_.is_everywhere ? 64 : 4);
    return (options_.odds * rarity + (fades ? earlier * earlier + of_site : 0)) << doublings();
  }
  /// The odds also double with the time that was held, which therefore grows only logarithmically.
  os::Nanoseconds doublings() const {
    constexpr os::Nanoseconds kHoldsPerDoubling = 32, kMostDoublings = 24;
    return std::min(held_ / options_.hold / kHoldsPerDoubling, kMostDoublings);
  }

  /// The lengths are whole microseconds, and about uniform on a logarithmic scale.
  os::Nanoseconds length_for(std::uint64_t bits, std::uint64_t octaves) const {
    const auto most =
        static_cast<std::uint64_t>(options_.hold / os::kMicrosecond) >> bits % octaves;
    const std::uint64_t length = most - bits / octaves % (most / 2 + 1);
    return static_cast<os::Nanoseconds>(std::max<std::uint64_t>(length, 1)) * os::kMicrosecond;
  }

  SwitchOptions options_;
  std::uint64_t seed_;
  os::Nanoseconds held_ = 0;                       // The sum of the drawn lengths.
  std::map<std::string, os::Nanoseconds> listed_;  // The lengths, by the name of a stop or a site.
  std::map<std::string, std::set<std::uint64_t>> listed_steps_;  // By the name of a stop.
  std::map<std::string, Site> sites_;
  std::uint64_t calls_ = 0, first_call_ = 0, end_call_ = UINT64_MAX;
  std::uint64_t steps_ = 0;
  std::map<int, std::uint64_t> preemptions_;  // By thread.
};

}  // namespace seedbed::tracer
