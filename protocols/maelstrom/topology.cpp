#include "protocols/maelstrom/topology.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <vector>

namespace seedbed::maelstrom {

namespace {

/// Positions count from 0. The result may include positions beyond the last node.
std::vector<std::uint32_t> neighbours_of(std::uint32_t n, Neighbours shape, std::uint32_t nodes) {
  std::vector<std::uint32_t> others;
  if (shape == Neighbours::kGrid) {
    std::uint32_t width = 1;
    while (width * width < nodes) ++width;
    others.push_back(n + width);
    if (n >= width) others.push_back(n - width);
    if (n % width + 1 < width) others.push_back(n + 1);
    if (n % width > 0) others.push_back(n - 1);
  } else if (shape == Neighbours::kTotal) {
    for (std::uint32_t other = 0; other < nodes; ++other) {
      if (other != n) others.push_back(other);
    }
  } else {
    const std::uint32_t children = shape == Neighbours::kLine    ? 1
                                   : shape == Neighbours::kTree3 ? 3
                                   : shape == Neighbours::kTree4 ? 4
                                                                 : 2;
    if (n > 0) others.push_back((n - 1) / children);
    for (std::uint32_t i = 1; i <= children; ++i) others.push_back(n * children + i);
  }
  return others;
}

}  // namespace

std::string topology_json(Neighbours shape, std::uint32_t nodes, const NodeNames& names) {
  if (shape == Neighbours::kLine && nodes == 1) return "{}";  // Maelstrom omits the only node.
  const auto quoted = [&](std::uint32_t n) { return '"' + names({n + 1}) + '"'; };
  std::vector<std::string> entries;
  for (std::uint32_t n = 0; n < nodes; ++n) {
    std::vector<std::string> list;
    for (const std::uint32_t other : neighbours_of(n, shape, nodes)) {
      if (other < nodes) list.push_back(quoted(other));
    }
    entries.push_back(fmt::format("{}:[{}]", quoted(n), fmt::join(list, ",")));
  }
  return fmt::format("{{{}}}", fmt::join(entries, ","));
}

}  // namespace seedbed::maelstrom
