// The journal of a group, whose calls can be lost, late or repeated.
#include "protocols/commit_over_raft/journal.h"

#include <gtest/gtest.h>

namespace seedbed::commit_over_raft {
namespace {

tpc::Record decided(std::int64_t second) {
  return {tpc::RecordKind::kDecided, {Time{} + 1_s * second, {4}, 7}, true, {{1}, {4}}, {}};
}

TEST(Journal, GivesTheNextLeaderWhatItHasNotRead) {
  Journal journal;
  journal.apply(Journal::Open{3});
  EXPECT_EQ(journal.apply(Journal::Append{3, 0, {decided(1), decided(2)}}).written, 2U);
  EXPECT_EQ(journal.apply(Journal::Open{5, 1}).records, std::vector{decided(2)});
  EXPECT_EQ(journal.apply(Journal::Append{5, 0, {decided(3)}}).written, 1U);
  EXPECT_EQ(journal.records.size(), 3U);
}

TEST(Journal, FencesAnEarlierLeader) {
  Journal journal;
  journal.apply(Journal::Open{5});
  EXPECT_EQ(journal.apply(Journal::Open{3}).life, 5U);
  EXPECT_EQ(journal.apply(Journal::Append{3, 0, {decided(1)}}).life, 5U);
  EXPECT_TRUE(journal.records.empty());
}

TEST(Journal, StoresARepeatedRecordOnce) {
  Journal journal;
  journal.apply(Journal::Open{3});
  journal.apply(Journal::Append{3, 0, {decided(1)}});
  journal.apply(Journal::Open{3});
  EXPECT_EQ(journal.apply(Journal::Append{3, 0, {decided(1), decided(2)}}).written, 2U);
  ASSERT_EQ(journal.records.size(), 2U);
  EXPECT_EQ(journal.records[2], decided(2));
}

TEST(Journal, ReportsAGapInsteadOfLeavingOne) {
  Journal journal;
  journal.apply(Journal::Open{3});
  EXPECT_TRUE(journal.apply(Journal::Append{3, 1, {decided(2)}}).has_gap);
  EXPECT_TRUE(journal.records.empty());
  EXPECT_FALSE(journal.apply(Journal::Append{3, 0, {}}).has_gap);
}

}  // namespace
}  // namespace seedbed::commit_over_raft
