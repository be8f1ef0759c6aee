// A C library in process (tests/plugin/library.cpp): copies by replay, and the refusal of a library
// that depends on more than its inputs.
#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <regex>

#include "tests/cli/command_line.h"
#include "tests/plugin/journal_library.h"

namespace seedbed::testing {
namespace {

using ::testing::HasSubstr;

/// Standard error is unwrapped, so that a phrase can be found in it.
Outcome with_library(std::string_view command, std::string_view options = "", int flaw = 0) {
  Outcome o =
      seedbed(fmt::format("{} tests/plugin/library.yaml --plugin '{}' --set with.flaw={} {}",
                          command, built("liblibrary_example.so"), flaw, options));
  o.err = std::regex_replace(o.err, std::regex(R"(\s+)"), " ");
  return o;
}

constexpr std::string_view kTinyWorld =
    "--set nodes=2 --set workload.clients=1 --operations 2 --timeouts 1 --crashes 1";

TEST(Library, PassesAndReplaysAlthoughItUsesClocksAndRandomNumbers) {
  const Outcome swept = with_library("sweep", "--swarm --seeds 1..30");
  EXPECT_EQ(swept.code, 0) << swept.out << swept.err;
  const Outcome verified = with_library("verify", "--seeds 1..3");
  EXPECT_EQ(verified.code, 0) << verified.out << verified.err;
  EXPECT_THAT(with_library("run").out, HasSubstr("one_value_per_index"));
}

TEST(Library, ReadyMadeInvariantsCanFail) {
  EXPECT_THAT(with_library("run", "--quiet --mutant all-lead").out,
              HasSubstr("FAIL  one_leader_per_term"));
  EXPECT_THAT(with_library("run", "--quiet --mutant keeps-nothing").out,
              HasSubstr("FAIL  one_value_per_index"));
}

TEST(Library, FailureIsShrunkAndExplained) {
  const Outcome shrunk = with_library("shrink", "--mutant keeps-nothing");
  EXPECT_THAT(shrunk.out + shrunk.err, HasSubstr("after: 1 fault, 2 operations, 1 node"));
  const Outcome why = with_library("why", "--mutant keeps-nothing");
  EXPECT_THAT(why.out, HasSubstr("at index 1")) << why.err;
  EXPECT_THAT(why.out, HasSubstr("crash"));
}

// The library has then changed a global variable, and cannot be closed.
TEST(Library, FailedCAssertionIsAViolation) {
  const Outcome o = with_library("run", "", JOURNAL_OVERFLOWS);
  EXPECT_EQ(o.code, 1) << o.err;
  EXPECT_THAT(o.out, HasSubstr("FAIL  assert"));
  EXPECT_THAT(o.out, HasSubstr("journal_append"));
}

TEST(Library, AnAcknowledgementCanOvertakeItsWrite) {
  const std::string options = "--seeds 1..20 --set 'check=[linearizable]' --set disk.sync=20ms";
  EXPECT_EQ(with_library("sweep", options).code, 0);
  const Outcome early = with_library("sweep", options + " --mutant responds-early");
  EXPECT_EQ(early.code, 1) << early.out << early.err;
}

TEST(Library, IsExploredInEveryOrder) {
  const Outcome correct = with_library("exhaust", kTinyWorld);
  EXPECT_EQ(correct.code, 0) << correct.out << correct.err;
  const Outcome mutant =
      with_library("exhaust", fmt::format("{} --mutant keeps-nothing", kTinyWorld));
  EXPECT_EQ(mutant.code, 1) << mutant.out << mutant.err;
}

TEST(Library, GlobalThatNothingDependsOnIsHarmless) {
  const Outcome o = with_library("sweep", "--seeds 1..5", JOURNAL_COUNTS_APPENDS);
  EXPECT_EQ(o.code, 0) << o.out << o.err;
}

// Without the check these pass: all servers of the first flaw see one linearizable journal.
TEST(Library, StateInGlobalsIsNamedByEveryCommand) {
  const std::pair<int, const char*> flaws[] = {{JOURNAL_SHARES_RECORDS, "shared_records"},
                                               {JOURNAL_REMEMBERS_FIRST, "first_journal"}};
  const std::pair<const char*, std::string_view> commands[] = {
      {"run", ""}, {"sweep", "--seeds 1..3"}, {"exhaust", kTinyWorld}};
  for (const auto& [flaw, variable] : flaws) {
    for (const auto& [command, options] : commands) {
      const Outcome o = with_library(command, options, flaw);
      EXPECT_EQ(o.code, 2) << command << "\n" << o.out;
      EXPECT_THAT(o.err, HasSubstr(fmt::format("global or static variables: {}.", variable)));
    }
  }
}

TEST(Library, DependenceOnAnAddressIsRefused) {
  const Outcome o = with_library("run", "", JOURNAL_USES_ADDRESS);
  EXPECT_EQ(o.code, 2) << o.out;
  EXPECT_THAT(o.err, HasSubstr("n1 behaves differently when its inputs are replayed, first at its "
                               "boot"));
}

}  // namespace
}  // namespace seedbed::testing
