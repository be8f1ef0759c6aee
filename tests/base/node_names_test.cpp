#include "sim/base/node_names.h"

#include <gtest/gtest.h>

namespace seedbed {
namespace {

TEST(NodeNames, FromOneOnlyClientsAreRewritten) {
  const NodeNames names{.servers = 3};
  EXPECT_EQ(names.rewritten("n4#38"), "c1#38");
  EXPECT_EQ(names.rewritten("from=n3 to=[n4 n12 n13] via n5"), "from=n3 to=[c1 c9 c10] via c2");
  EXPECT_EQ(names.rewritten("value=\"n4\" from n4"), "value=\"n4\" from c1");
  for (const char* unchanged : {"", "n", "n0 n1 n3", "txn4 n4x", "n99999999999"}) {
    EXPECT_EQ(names.rewritten(unchanged), unchanged);
  }
}

TEST(NodeNames, FromZeroServersMoveAndClientsDoNot) {
  const NodeNames names{.servers = 10, .first = 0};
  EXPECT_EQ(names.rewritten("n1 n10 | n11 \"n1\""), "n0 n9 | c1 \"n1\"");
  EXPECT_EQ(names(kNobody), "nobody");
  EXPECT_EQ(names.server(0), NodeId{1});
  EXPECT_EQ(names.server(10), kNobody);
  EXPECT_EQ(NodeNames{.servers = 10}.server(0), kNobody);
}

TEST(NodeNames, WhatAProgramWroteIsKept) {
  const NodeNames names{.servers = 3, .first = 0, .of_programs = true};
  EXPECT_EQ(names.rewritten_content("n1 cannot reach n7 for n4#2"), "n1 cannot reach n7 for c1#2");
}

}  // namespace
}  // namespace seedbed
