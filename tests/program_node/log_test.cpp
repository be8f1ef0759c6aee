#include "sim/programs/nodes/log.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace seedbed::nodes {
namespace {

using ::testing::IsEmpty;
using Lines = std::vector<std::string>;

Lines numbered(int first, int last) {
  Lines lines;
  for (int i = first; i <= last; ++i) lines.push_back(std::to_string(i));
  return lines;
}

Lines around(Lines head, const std::string& middle, const Lines& tail) {
  head.push_back(middle);
  head.insert(head.end(), tail.begin(), tail.end());
  return head;
}

Lines excerpt_of(const std::vector<Lines>& turns) {
  LogExcerpt log;
  for (const Lines& turn : turns) log.add(turn);
  return log.lines();
}

TEST(LogExcerpt, HasAllOfAShortLog) {
  EXPECT_THAT(excerpt_of({{}}), IsEmpty());
  EXPECT_EQ(excerpt_of({numbered(1, 2), {}, numbered(3, 5)}), numbered(1, 5));
  EXPECT_EQ(excerpt_of({numbered(1, 22)}), numbered(1, 22));
}

TEST(LogExcerpt, LeavesOutEarlierTurns) {
  EXPECT_EQ(excerpt_of({numbered(1, 50), numbered(51, 56), numbered(57, 62)}), numbered(51, 62));
}

TEST(LogExcerpt, HasBothEndsOfALongTurn) {
  EXPECT_EQ(excerpt_of({numbered(1, 23)}),
            around(numbered(1, 10), "[1 line omitted]", numbered(12, 23)));
  // A script may add a line of its own after the backtrace of its child.
  EXPECT_EQ(excerpt_of({numbered(1, 30), numbered(31, 200), numbered(201, 201)}),
            around(numbered(31, 40), "[149 lines omitted]", numbered(190, 201)));
}

TEST(Printable, EscapesInvalidBytesAndKeepsCharactersWhole) {
  EXPECT_EQ(printable("a\xff"), "a\\xff");
  EXPECT_EQ(printable("a\u00e9b", 2), "a\u00e9");
}

}  // namespace
}  // namespace seedbed::nodes
