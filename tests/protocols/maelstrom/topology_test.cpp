#include "protocols/maelstrom/topology.h"

#include <gtest/gtest.h>

namespace seedbed::maelstrom {
namespace {

TEST(MaelstromTopology, EachShapeListsItsNeighbours) {
  const auto of = [](Neighbours shape, std::uint32_t nodes) {
    std::string json = topology_json(shape, nodes, {.servers = nodes, .first = 0});
    std::erase_if(json, [](char c) { return c == '"' || c == 'n'; });
    return json;
  };
  EXPECT_EQ(of(Neighbours::kGrid, 5), "{0:[3,1],1:[4,2,0],2:[1],3:[0,4],4:[1,3]}");
  EXPECT_EQ(of(Neighbours::kGrid, 1), "{0:[]}");
  EXPECT_EQ(of(Neighbours::kLine, 3), "{0:[1],1:[0,2],2:[1]}");
  EXPECT_EQ(of(Neighbours::kLine, 1), "{}");
  EXPECT_EQ(of(Neighbours::kTotal, 3), "{0:[1,2],1:[0,2],2:[0,1]}");
  EXPECT_EQ(of(Neighbours::kTree, 6), "{0:[1,2],1:[0,3,4],2:[0,5],3:[1],4:[1],5:[2]}");
  EXPECT_EQ(of(Neighbours::kTree2, 6), of(Neighbours::kTree, 6));
  EXPECT_EQ(of(Neighbours::kTree3, 6), "{0:[1,2,3],1:[0,4,5],2:[0],3:[0],4:[1],5:[1]}");
  EXPECT_EQ(of(Neighbours::kTree4, 6), "{0:[1,2,3,4],1:[0,5],2:[0],3:[0],4:[0],5:[1]}");
}

}  // namespace
}  // namespace seedbed::maelstrom
