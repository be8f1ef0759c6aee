// A scenario file that is parsed once, and then read with the settings of each seed of a swarm.
#pragma once

#include <algorithm>
#include <functional>
#include <optional>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "sim/explore/swarm.h"
#include "sim/scenario/setting_cache.h"

namespace seedbed::detail {

class SwarmSource {
 public:
  /// Returns why the scenario rejects these settings, or "".
  using Objection = std::function<std::string(const std::vector<Setting>&)>;

  /// The items of `swarm` have been checked with the whole file, and no run needs them.
  SwarmSource(std::string file, YamlNode root) : file_(std::move(file)), root_(std::move(root)) {
    std::erase_if(root_.children, [](const YamlNode& child) { return child.key == "swarm"; });
  }

  ReadResult read(std::vector<Setting> pinned, std::span<const Setting> drawn) const {
    std::erase_if(pinned, [](const Setting& s) { return s.path.starts_with("swarm"); });
    pinned.insert(pinned.end(), drawn.begin(), drawn.end());
    return cache_.read_parsed_scenario(file_, root_, pinned);
  }

  /// Returns what `draw` chooses, and the scenario with those settings.
  std::pair<SwarmDraw, ReadResult> read(
      const std::vector<Setting>& pinned,
      const std::function<SwarmDraw(const Objection&)>& draw) const {
    // The last settings that the swarm tries are usually the final ones, so their scenario is kept.
    std::optional<ReadResult> last;
    std::vector<Setting> tried;
    SwarmDraw drawn = draw([&](const std::vector<Setting>& settings) -> std::string {
      last = read(pinned, tried = settings);
      return last->scenario ? "" : last->errors.front().message;
    });
    const auto same = [](const Setting& a, const Setting& b) {
      return a.path == b.path && a.value == b.value;
    };
    if (!last || !std::ranges::equal(tried, drawn.settings, same))
      last = read(pinned, drawn.settings);
    return {std::move(drawn), std::move(*last)};
  }

 private:
  std::string file_;
  YamlNode root_;
  mutable SettingCache cache_;
};

}  // namespace seedbed::detail
