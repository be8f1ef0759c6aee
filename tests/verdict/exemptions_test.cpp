// What a protocol's tolerance excuses, for faults that are written by hand.
#include "sim/verdict/exemptions.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace seedbed::verdict {
namespace {

using faults::Copies;
using faults::Need;
using faults::server_range;
using faults::Tolerance;
using ::testing::HasSubstr;

Time second(std::int64_t n) { return Time{} + 1_s * n; }

/// Five servers, for which faults 2 s apart are separate episodes.
struct FiveServers : FaultHistory {
  FiveServers() {
    configurations = {{{1}, {2}, {3}, {4}, {5}}};
    settles_in = 2_s, now = second(100);
  }
  FiveServers& kill(std::uint32_t n, std::int64_t at) {
    stops.push_back({second(at), {n}}), losses.push_back({second(at), {n}});
    return *this;
  }
  FiveServers& restart(std::uint32_t n, std::int64_t at) {
    stops.push_back({second(at), {n}});
    return disturb(at, at + 1);
  }
  FiveServers& disturb(std::int64_t from, std::int64_t until) {
    disturbances.push_back({second(from), second(until)});
    return *this;
  }
  FiveServers& request(std::set<NodeId> members) {
    configurations.push_back(std::move(members));
    return *this;
  }
};

TEST(Exemptions, AreCertainOnlyIfNoConfigurationHasAMajority) {
  FiveServers faults = FiveServers().request({{1}, {2}}).kill(2, 5);
  EXPECT_FALSE(exemption_from_recovery({}, faults).is_certain);
  EXPECT_THAT(exemption_from_recovery({.is_fragile = true}, faults).why, HasSubstr("settings"));
  const Exemption exemption = exemption_from_recovery({}, faults.kill(3, 5).kill(4, 5));
  EXPECT_TRUE(exemption.is_certain && !exemption.why.empty());
}

TEST(Exemptions, NeedAMajorityOfEveryRequestedConfiguration) {
  EXPECT_EQ(why_beyond_recovery({}, FiveServers().kill(1, 5).kill(2, 5)), "");
  EXPECT_EQ(why_beyond_recovery({}, FiveServers().kill(1, 5).kill(2, 5).kill(3, 9)),
            "the cluster needs 3 of its 5 servers, but has permanently lost 3");
  EXPECT_EQ(why_beyond_recovery({}, FiveServers().request({{1}, {2}}).kill(3, 5)), "");
  EXPECT_THAT(why_beyond_recovery({}, FiveServers().request({{1}, {2}}).kill(2, 5)),
              HasSubstr("a requested configuration"));
}

TEST(Exemptions, ARemovedServerDisruptsOnlyWhileItRuns) {
  const Tolerance t{.removed_members_disrupt = true};
  const std::set<NodeId> four = {{1}, {2}, {3}, {4}};
  EXPECT_THAT(why_beyond_recovery(t, FiveServers().request(four)), HasSubstr("disrupt"));
  EXPECT_EQ(why_beyond_recovery(t, FiveServers().request(four).kill(5, 9)), "");
}

TEST(Exemptions, ASurvivorMayBeBehindOnlyInTheEpisodeOfTheLoss) {
  const Tolerance t{.needs = {{"a partition", server_range(1, 3), 1, Need::Survivor::kInSync}}};
  EXPECT_NE(why_beyond_recovery(t, FiveServers().disturb(5, 9).kill(1, 10)), "");
  EXPECT_NE(why_beyond_recovery(t, FiveServers().kill(1, 10).disturb(11, 12)), "");
  EXPECT_EQ(why_beyond_recovery(t, FiveServers().disturb(5, 8).kill(1, 10)), "");
  EXPECT_EQ(why_beyond_recovery(t, FiveServers().disturb(5, 9).kill(4, 10)), "");
}

TEST(Exemptions, RestartsCountOnlyTogetherAndAfterALoss) {
  const Tolerance t{
      .needs = {Need::majority("the group", server_range(1, 5), Need::Survivor::kWithMemory)}};
  EXPECT_NE(why_beyond_recovery(t, FiveServers().kill(1, 5).restart(2, 20).restart(3, 22)), "");
  EXPECT_EQ(why_beyond_recovery(t, FiveServers().kill(1, 5).restart(2, 20).restart(3, 23)), "");
  EXPECT_EQ(why_beyond_recovery(t, FiveServers().restart(2, 5).restart(3, 5).kill(1, 20)), "");
  EXPECT_NE(why_beyond_recovery({.most_stops = 1}, FiveServers().restart(2, 5).restart(3, 7)), "");
  EXPECT_EQ(why_beyond_recovery({.most_stops = 1}, FiveServers().restart(2, 5).restart(3, 8)), "");
}

TEST(Exemptions, TheStartLastsAsLongAsItsEpisode) {
  const Tolerance t{.needs_all_to_start = true};
  EXPECT_NE(why_beyond_recovery(t, FiveServers().disturb(1, 8).kill(1, 9)), "");
  EXPECT_EQ(why_beyond_recovery(t, FiveServers().disturb(2, 8).kill(1, 9)), "");
}

bool excuses(const Copies& copies, const FaultHistory& faults, std::int64_t at) {
  return !why_write_may_be_lost({.copies = copies}, faults, {{second(at), second(at)}}).empty();
}

TEST(Exemptions, OneRestartTakesOnlyARecentWrite) {
  const Copies three{1, 3, /*are_in_memory=*/true};
  EXPECT_TRUE(excuses(three, FiveServers().restart(1, 10), 9));
  EXPECT_FALSE(excuses(three, FiveServers().restart(1, 10), 8));
  EXPECT_FALSE(excuses(three, FiveServers().restart(1, 10), 11));
  EXPECT_TRUE(excuses(three, FiveServers().disturb(5, 7).restart(1, 30), 6));
  EXPECT_FALSE(excuses({1, 3, true, {}, {}, {}, 1_s}, FiveServers().restart(1, 10), 9));
  EXPECT_FALSE(excuses({1, 3}, FiveServers().restart(1, 10), 9)) << "its copy is on a disk";
}

TEST(Exemptions, RepairRestoresTheCopiesOfAWrite) {
  const FaultHistory faults = FiveServers().restart(1, 10).restart(2, 20);
  EXPECT_TRUE(excuses({1, 2, true}, faults, 5));
  EXPECT_TRUE(excuses({1, 2, true, 8_s}, faults, 5));
  EXPECT_FALSE(excuses({1, 2, true, 7_s}, faults, 5));
  EXPECT_TRUE(excuses({.expire_after = 95_s}, FiveServers(), 5));
  EXPECT_FALSE(excuses({.expire_after = 96_s}, FiveServers(), 5));
}

}  // namespace
}  // namespace seedbed::verdict
