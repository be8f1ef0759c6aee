// The rule that makes threads late: at any stop, the seed may hold the thread for a while.
//
// A stop is named by its site and by the number of earlier stops there. Its draw depends only on
// that name, so a list of the holds that were made repeats a run, and a shrinker can remove some.
#pragma once

#include <algorithm>
#include <map>
#include <optional>
#include <string>

#include "sim/base/assert.h"
#include "sim/base/hash.h"
#include "sim/base/rng.h"
#include "sim/tracer/thread_switches.h"

namespace seedbed::external {

class HoldRule {
 public:
  struct Stop {
    std::string site;
    std::uint64_t context = 0;  // It tells apart the callers of one site.
    std::uint64_t rarity = 1;   // It multiplies the odds. With 0, the first holds are certain.
    bool is_packet =
        false;  // In half of the seeds, each one has at least a short hold: its latency.
  };

  HoldRule(SwitchOptions options, std::uint64_t seed) : options_(std::move(options)), seed_(seed) {
    SEEDBED_ASSERT(options_.hold > 0 && options_.odds > 0, "a rule must be able to hold a thread");
    for (std::size_t i = 0; options_.names && i < options_.names->size(); ++i) {
      const std::string& name = (*options_.names)[i];
      const Nanoseconds length = i < options_.lengths.size() ? options_.lengths[i] : 0;
      listed_[name] = length > 0 ? length : options_.hold;
      listed_.try_emplace(name.substr(0, name.rfind(" #")), 0);
    }
  }

  const SwitchOptions& options() const { return options_; }
  std::uint64_t draw(std::string_view name) const { return hash_of(seed_, hash_text(name)); }
  /// Whether a list names any stop at this site.
  bool lists(const std::string& site) const { return listed_.contains(site); }

  /// Counts the stop, and returns its hold if it has one.
  std::optional<ThreadSwitch> decide(const Stop& stop) {
    Site& site = sites_[stop.site];
    ThreadSwitch hold = {stop.site + " #" + std::to_string(++site.stops)};
    if (options_.names) {
      const auto listed = listed_.find(listed_.contains(hold.name) ? hold.name : stop.site);
      hold.hold = listed == listed_.end() ? 0 : listed->second;
      return hold.hold > 0 ? std::optional(hold) : std::nullopt;
    }
    constexpr std::uint64_t kMostCertainHolds = 8;
    std::uint64_t& earlier = site.holds_by_context[stop.context];
    // Fading odds leave time for the rare sites. Constant ones reach a busy site at a rare moment.
    const bool fades = !options_.is_everywhere || draw("fades") % 4 != 0;
    const std::uint64_t of_site = site.holds * site.holds / (options_.is_everywhere ? 64 : 4);
    const std::uint64_t odds =
        options_.odds * stop.rarity + (fades ? earlier * earlier + of_site : 0);
    // The odds also double with the time that was held, which therefore grows only logarithmically.
    constexpr Nanoseconds kHoldsPerDoubling = 32, kMostDoublings = 24;
    const Nanoseconds doublings =
        std::min(held_ / options_.hold / kHoldsPerDoubling, kMostDoublings);
    const std::uint64_t bits = draw(hold.name);
    if (stop.rarity == 0 ? earlier >= kMostCertainHolds : bits % (odds << doublings) != 0) {
      if (!stop.is_packet || draw("latency") % 2 != 0) return std::nullopt;
      constexpr Nanoseconds kLongestLatency = 500 * kMicrosecond;
      const auto most =
          static_cast<std::uint64_t>(std::min(options_.hold, kLongestLatency) / kMicrosecond);
      hold.hold = static_cast<Nanoseconds>(1 + scale(scramble(bits), most)) * kMicrosecond;
      return hold;
    }
    ++earlier, ++site.holds;
    hold.hold = options_.hold;
    if (options_.is_everywhere) held_ += hold.hold = length_for(scramble(bits));
    return hold;
  }

 private:
  struct Site {
    std::uint64_t stops = 0, holds = 0;
    std::map<std::uint64_t, std::uint64_t> holds_by_context;
  };

  /// The lengths are whole microseconds, and about uniform on a logarithmic scale.
  Nanoseconds length_for(std::uint64_t bits) const {
    constexpr std::uint64_t kOctaves = 10;
    const auto most = static_cast<std::uint64_t>(options_.hold / kMicrosecond) >> bits % kOctaves;
    const std::uint64_t length = most - bits / kOctaves % (most / 2 + 1);
    return static_cast<Nanoseconds>(std::max<std::uint64_t>(length, 1)) * kMicrosecond;
  }

  SwitchOptions options_;
  std::uint64_t seed_;
  Nanoseconds held_ = 0;                       // The sum of the drawn lengths.
  std::map<std::string, Nanoseconds> listed_;  // A site has 0 unless each of its stops is listed.
  std::map<std::string, Site> sites_;
};

}  // namespace seedbed::external
