// Places the vertices of a graph in the plane, so that neighbours are close to each other.
#pragma once

#include <array>
#include <cstddef>
#include <span>
#include <utility>
#include <vector>

namespace seedbed::host {

/// Returns a point for each vertex, in arbitrary units.
std::vector<std::array<int, 2>> lay_out_graph(
    std::size_t vertices, std::span<const std::pair<std::size_t, std::size_t>> edges);

}  // namespace seedbed::host
