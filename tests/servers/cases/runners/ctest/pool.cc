#include <gtest/gtest.h>

#include <cstdlib>

TEST(Pool, HasItsSize) { EXPECT_STREQ(std::getenv("SIZE"), "2"); }
