#include "sim/report/graph_layout.h"

#include <algorithm>
#include <boost/graph/adjacency_list.hpp>
#include <boost/graph/circle_layout.hpp>
#include <boost/graph/fruchterman_reingold.hpp>
#include <boost/graph/topology.hpp>
#include <cmath>

namespace seedbed::host {

std::vector<std::array<int, 2>> lay_out_graph(
    std::size_t vertices, std::span<const std::pair<std::size_t, std::size_t>> edges) {
  constexpr double kRadius = 1'000;
  constexpr std::size_t kPairs = 2'000'000;  // Each round computes a force for all pairs.
  using Graph = boost::adjacency_list<boost::vecS, boost::vecS, boost::undirectedS>;
  using Plane = boost::square_topology<>;
  const Graph graph(edges.begin(), edges.end(), vertices);
  std::vector<Plane::point_type> points(vertices);
  const auto positions =
      boost::make_iterator_property_map(points.begin(), get(boost::vertex_index, graph));
  if (vertices > 1) boost::circle_graph_layout(graph, positions, kRadius);
  // The algorithm keeps the vertices within the plane, which must not distort the graph.
  const Plane plane(100 * kRadius);
  const double ideal = 2 * kRadius / std::sqrt(static_cast<double>(vertices));
  const auto attraction = [=](auto /*edge*/, double /*k*/, double distance, const Graph&) {
    return distance * distance / ideal;
  };
  const auto repulsion = [=](auto /*a*/, auto /*b*/, double /*k*/, double distance, const Graph&) {
    return ideal * ideal / distance;
  };
  // A graph that is too large for enough rounds stays on the circle.
  if (const std::size_t rounds = std::min<std::size_t>(kPairs / vertices / vertices, 500);
      rounds >= 40) {
    std::vector<Plane::point_difference_type> moves(vertices);
    boost::fruchterman_reingold_force_directed_layout(
        graph, positions, plane, attraction, repulsion, boost::all_force_pairs(),
        boost::linear_cooling<double>(rounds, kRadius / 2),
        boost::make_iterator_property_map(moves.begin(), get(boost::vertex_index, graph)));
  }
  std::vector<std::array<int, 2>> rounded;
  rounded.reserve(vertices);
  for (const Plane::point_type& point : points)
    rounded.push_back({static_cast<int>(point[0]), static_cast<int>(point[1])});
  return rounded;
}

}  // namespace seedbed::host
