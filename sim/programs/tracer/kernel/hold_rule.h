// The rule that makes threads late: at any stop, the seed may hold the thread for a while.
//
// A stop is named by its site and by the number of earlier stops there. Its draw depends only on
// that name, so a list of the holds that were made repeats a run, and a shrinker can remove some.
#pragma once

#include <algorithm>
#include <charconv>
#include <cstdint>
#include <map>
#include <optional>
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
  };

  HoldRule(SwitchOptions options, std::uint64_t seed) : options_(std::move(options)), seed_(seed) {
    SEEDBED_ASSERT(options_.hold > 0 && options_.odds > 0, "a rule must be able to hold a thread");
    for (std::size_t i = 0; options_.names && i < options_.names->size(); ++i) {
      const std::string& name = (*options_.names)[i];
      const os::Nanoseconds length = i < options_.lengths.size() ? options_.lengths[i] : 0;
      listed_[name] = length > 0 ? length : options_.hold;
      const std::size_t mark = name.rfind(" #");
      std::uint64_t number = UINT64_MAX;  // A name without a number lists each stop at its site.
      if (mark != name.npos) std::from_chars(&name[mark + 2], name.data() + name.size(), number);
      std::uint64_t& last = sites_[name.substr(0, mark)].last_listed;
      last = std::max(last, number);
    }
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

  /// Counts the stop, and returns its hold if it has one.
  std::optional<ThreadSwitch> decide(const Stop& stop) {
    Site& site = sites_[stop.site];
    ThreadSwitch hold = {name_of(stop.site, ++site.stops)};
    if (options_.names) {
      const auto listed = listed_.find(listed_.contains(hold.name) ? hold.name : stop.site);
      hold.hold = listed == listed_.end() ? 0 : listed->second;
      return hold.hold > 0 ? std::optional(hold) : std::nullopt;
    }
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
    if (options_.is_everywhere) held_ += hold.hold = length_for(scramble(bits));
    return hold;
  }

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
  struct Site {
    std::uint64_t stops = 0, holds = 0, last_listed = 0;
    std::map<std::uint64_t, std::uint64_t> holds_by_context;
  };

  static std::string name_of(const std::string& site, std::uint64_t stop) {
    return site + " #" + std::to_string(stop);
  }

  /// `earlier` counts the holds with the same context.
  std::uint64_t odds_at(const Site& site, std::uint64_t earlier, std::uint64_t rarity) const {
    if (options_.is_steady) return options_.odds * rarity;
    // Fading odds leave time for the rare sites. Constant ones reach a busy site at a rare moment.
    const bool fades = !options_.is_everywhere || draw("fades") % 4 != 0;
    const std::uint64_t of_site = site.holds * site.holds / (options_.is_everywhere ? 64 : 4);
    // The odds also double with the time that was held, which therefore grows only logarithmically.
    constexpr os::Nanoseconds kHoldsPerDoubling = 32, kMostDoublings = 24;
    return (options_.odds * rarity + (fades ? earlier * earlier + of_site : 0))
           << std::min(held_ / options_.hold / kHoldsPerDoubling, kMostDoublings);
  }

  /// The lengths are whole microseconds, and about uniform on a logarithmic scale.
  os::Nanoseconds length_for(std::uint64_t bits) const {
    constexpr std::uint64_t kOctaves = 10;
    const auto most =
        static_cast<std::uint64_t>(options_.hold / os::kMicrosecond) >> bits % kOctaves;
    const std::uint64_t length = most - bits / kOctaves % (most / 2 + 1);
    return static_cast<os::Nanoseconds>(std::max<std::uint64_t>(length, 1)) * os::kMicrosecond;
  }

  SwitchOptions options_;
  std::uint64_t seed_;
  os::Nanoseconds held_ = 0;                       // The sum of the drawn lengths.
  std::map<std::string, os::Nanoseconds> listed_;  // The lengths, by the name of a stop or a site.
  std::map<std::string, Site> sites_;
};

}  // namespace seedbed::tracer
