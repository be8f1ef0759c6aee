#include "sim/host/option_values.h"

#include <fmt/format.h>

#include <algorithm>
#include <charconv>

#include "sim/base/os/platform.h"
#include "sim/base/sanitizers.h"
#include "sim/base/text.h"
#include "sim/host/format.h"
#include "sim/run/result.h"
#include "sim/scenario/yaml/units.h"

namespace seedbed::host {

std::optional<std::chrono::nanoseconds> duration_of(const std::string& text, const char* option) {
  if (text.empty()) return std::nullopt;
  const Parsed<Duration> parsed = parse_duration(text);
  if (!parsed.value) throw BadInput(fmt::format("{}: {}", option, parsed.error));
  return std::chrono::nanoseconds(parsed.value->count());
}

Time time_of(const std::string& text, const char* option, Time otherwise) {
  const auto duration = duration_of(text, option);
  return duration ? Time{} + Duration(duration->count()) : otherwise;
}

std::vector<NodeId> nodes_of(const std::string& text, const Run& run) {
  std::vector<NodeId> nodes;
  for (std::size_t from = 0; from < text.size();) {
    const std::size_t end = std::min(text.find(',', from), text.size());
    const std::string name = text.substr(from, end - from);
    from = end + 1;
    const std::size_t before = nodes.size();
    for (std::uint32_t n = 1; n <= run.world().nodes(); ++n) {
      if (run.world().names()(NodeId{n}) == name) nodes.push_back({n});
    }
    if (nodes.size() == before) {
      throw BadInput(fmt::format(
          "--nodes: unknown node '{}'; expected a server ({}, ...) or a client (c1, ...)",
          shown(name), run.world().names()({1})));
    }
  }
  std::sort(nodes.begin(), nodes.end());
  nodes.erase(std::unique(nodes.begin(), nodes.end()), nodes.end());
  return nodes;
}

Probability share_of(const std::string& text, const char* option) {
  const Parsed<Probability> parsed = parse_percent(text);
  if (!parsed.value) throw BadInput(fmt::format("{}: {}", option, parsed.error));
  return *parsed.value;
}

unsigned jobs_of(unsigned asked) { return asked != 0 ? asked : os::usable_cpus(); }

std::uint64_t memory_for(unsigned processes) {
  if (detail::has_address_sanitizer()) return 0;
  // An eighth is reserved for this process, which must outlive the others to report on them.
  return os::usable_memory() / 8 * 7 / std::max(processes, 1U);
}

SeedRange parse_seeds(const std::string& text) {
  SeedRange range;
  const std::size_t dots = text.find("..");
  const auto number = [&](std::string_view part) {
    std::uint64_t value = 0;
    const auto [end, error] = std::from_chars(part.data(), part.data() + part.size(), value);
    if (part.empty() || error != std::errc{} || end != part.data() + part.size()) {
      throw BadInput(fmt::format("--seeds: expected a seed range such as 1..100, got '{}'", text));
    }
    return value;
  };
  range.first = number(std::string_view(text).substr(0, dots));
  range.last =
      dots == std::string::npos ? range.first : number(std::string_view(text).substr(dots + 2));
  if (range.last < range.first) {
    throw BadInput(
        fmt::format("--seeds: invalid range {}: the last seed is less than the first", text));
  }
  return range;
}

}  // namespace seedbed::host
