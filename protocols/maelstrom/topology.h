// The neighbours that the `topology` message of the broadcast workload suggests to each node. They
// are only advice: the network still connects all nodes.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "sim/base/node_names.h"

namespace seedbed::maelstrom {

enum class Neighbours : std::uint8_t { kGrid, kLine, kTotal, kTree, kTree2, kTree3, kTree4 };
constexpr std::string_view name_of(Neighbours shape) {
  constexpr std::string_view kNames[] = {"grid",  "line",  "total", "tree",
                                         "tree2", "tree3", "tree4"};
  return kNames[static_cast<std::uint8_t>(shape)];
}

/// Returns a JSON object that lists the neighbours of each node, in Maelstrom's order.
std::string topology_json(Neighbours shape, std::uint32_t nodes, const NodeNames& names);

}  // namespace seedbed::maelstrom
