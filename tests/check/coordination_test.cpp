// The checks of work queues, locks with fencing tokens, and watches.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "sim/check/history/check_rows.h"
#include "tests/check/domain_support.h"

namespace seedbed {
namespace {

using ::testing::ElementsAre;
using testing_domain::Ops;

struct CoordinationCase {
  std::string_view model;
  Ops operations;
  std::string_view outcome;  // "pass", "unknown", or the only anomaly.
  std::string level = {};
};

void expect_outcomes(const std::vector<CoordinationCase>& cases) {
  for (const CoordinationCase& c : cases) {
    SCOPED_TRACE(testing_domain::history(c.operations));
    const CheckReport report = testing_domain::judge(c.model, c.operations, c.level);
    if (c.outcome == "pass" || c.outcome == "unknown") {
      EXPECT_EQ(report.verdict, c.outcome == "pass" ? Verdict::kPass : Verdict::kUnknown)
          << report.message;
    } else {
      EXPECT_THAT(testing_domain::names(report), ElementsAre(c.outcome));
    }
  }
}

TEST(CoordinationChecks, HideNoOtherModel) {
  for (const HistoryCheck& check : domain_checks())
    EXPECT_EQ(find_history_check(check.name)->about, check.about);
}

TEST(WorkQueue, AMessageIsLostOnlyIfNothingElseExplainsIt) {
  const auto after_three = [](const Ops& more, std::string_view outcome, std::string level = "") {
    Ops all = {"0 enqueue - 7", "0 enqueue - 8", "0 enqueue - 9", "1 dequeue - 8"};
    all.insert(all.end(), more.begin(), more.end());
    return CoordinationCase{"work-queue", all, outcome, std::move(level)};
  };
  const std::string_view begins = "invoke: 2 dequeue - nil", times_out = "info: 2 dequeue - nil";
  expect_outcomes({
      after_three({"1 dequeue - 7", "1 dequeue - 9"}, "pass"),
      after_three({"1 dequeue - 7", "1 dequeue - nil"}, "lost"),
      after_three({"1 dequeue - 7"}, "unknown"),
      after_three({"2 dequeue - 7", "1 dequeue - nil"}, "unknown"),  // Its server may have more.
      after_three({begins, times_out, "1 dequeue - 7", "1 dequeue - nil"}, "pass"),
      after_three({begins, times_out, "1 dequeue - nil"}, "lost"),
      after_three({"1 dequeue - 7", "1 dequeue - 9", "1 dequeue - 5"}, "unexpected"),
      after_three({"1 dequeue - 7", "1 dequeue - 9", "1 dequeue - 9"}, "pass"),
      after_three({"1 dequeue - 7", "1 dequeue - 9", "1 dequeue - 9"}, "duplicated",
                  "exactly-once"),
      after_three({"1 dequeue - 7", "1 dequeue - 9"}, "reordered", "fifo"),
      {"work-queue", {"0 enqueue - 7", begins, times_out, "1 dequeue - nil"}, "unknown"},
  });
}

TEST(WorkQueue, AnUnknownDequeueExplainsOnlyAMessageThatItCanHaveTaken) {
  const std::string_view begins = "invoke: 2 dequeue - nil", times_out = "info: 2 dequeue - nil";
  const Ops taken = {"0 enqueue - 7", "0 enqueue - 8", begins,
                     times_out,       "1 dequeue - 8", "1 dequeue - nil"};
  const Ops overtaken = {"0 enqueue - 7", "0 enqueue - 8", "1 dequeue - 8",
                         begins,          times_out,       "1 dequeue - nil"};
  const Ops later = {begins,          times_out,       "0 enqueue - 7",
                     "1 dequeue - 7", "0 enqueue - 8", "1 dequeue - nil"};
  expect_outcomes({
      {"work-queue", taken, "pass"},
      {"work-queue", taken, "pass", "fifo"},
      {"work-queue", taken, "lost", "total-queue"},
      {"work-queue", overtaken, "unknown"},
      {"work-queue", overtaken, "lost", "fifo"},
      {"work-queue", later, "unknown"},
  });
  const Ops two = {"0 enqueue - 7", begins,          times_out,        "0 enqueue - 8",
                   "1 dequeue - 8", "0 enqueue - 9", "1 dequeue - nil"};
  EXPECT_THAT(testing_domain::judge("work-queue", two).message,
              ::testing::HasSubstr("the first is message 9"));
}

TEST(WorkQueue, OnlyAnEmptyFifoQueueReturnsNothing) {
  const Ops waiting = {"0 enqueue - 7", "1 dequeue - nil", "1 dequeue - 7"};
  expect_outcomes({
      {"work-queue", waiting, "pass"},
      {"work-queue", waiting, "not-empty", "fifo"},
      {"work-queue",
       {"0 enqueue - 7", "invoke: 2 dequeue - nil", "1 dequeue - nil", "ok: 2 dequeue - 7"},
       "pass",
       "fifo"},
  });
}

TEST(FencedLock, ALockLastsUntilItsReleaseOrTheEndOfItsLease) {
  const std::string_view releases = "invoke: 0 release - nil",
                         not_held = "fail: 0 release - :not-held";
  const Ops stolen = {"0 acquire - 1", "1 acquire - 2", releases, not_held};
  const Ops lost = {"0 acquire - 1", releases, not_held, "1 acquire - 2"};
  Ops after_timeout = {"invoke: 2 release - nil", "info: 2 release - nil"};
  after_timeout.insert(after_timeout.end(), lost.begin(), lost.end());
  expect_outcomes({
      {"leased-lock", stolen, "two-holders", "lease:4s"},
      {"leased-lock", stolen, "pass", "lease:3s"},
      {"leased-lock", stolen, "unknown", "mutual-exclusion"},
      {"leased-lock", lost, "lost-lock", "lease:4s"},
      {"leased-lock", lost, "pass", "lease:3s"},
      {"leased-lock", lost, "unknown", "mutual-exclusion"},
      {"leased-lock", after_timeout, "pass", "lease:4s"},
      // The server refused the release.
      {"leased-lock",
       {"0 acquire - 1", releases, "fail: 0 release - nil", "1 acquire - 2"},
       "pass",
       "lease:4s"},
  });
}

TEST(FencedLock, TokensGrowAndOnlyAReleaseProvesThatTheLockWasHeld) {
  const std::string exclusion = "mutual-exclusion";
  const Ops overlap = {"0 acquire - 1", "1 acquire - 2", "0 release - 1"};
  expect_outcomes({
      {"leased-lock", {"0 acquire - 1", "0 release - 1", "1 acquire - 5"}, "pass"},
      {"leased-lock", {"0 acquire - 1", "0 release - 1", "1 acquire - 5"}, "pass", exclusion},
      {"leased-lock", {"0 acquire - 5", "1 acquire - 4"}, "stale-token"},
      {"leased-lock", {"0 acquire - 5", "1 acquire - 5"}, "duplicate-token"},
      {"leased-lock", {"invoke: 1 acquire - nil", "0 acquire - 5", "ok: 1 acquire - 4"}, "pass"},
      {"leased-lock", {"0 acquire - 1"}, "unknown"},
      {"leased-lock", overlap, "pass"},
      {"leased-lock", overlap, "two-holders", exclusion},
      // The first lease has expired.
      {"leased-lock", {"0 acquire - 1", "1 acquire - 2", "1 release - 2"}, "pass", exclusion},
      // The slow response is that of an earlier lease, unless its release says otherwise.
      {"leased-lock",
       {"invoke: 1 acquire - nil", "0 acquire - 2", "ok: 1 acquire - 1", "0 release - 2"},
       "pass",
       "lease:2s"},
      {"leased-lock",
       {"invoke: 1 acquire - nil", "0 acquire - 2", "ok: 1 acquire - 1", "0 release - 2",
        "1 release - 1"},
       "two-holders",
       exclusion},
  });
}

TEST(WatchCheck, EventsAreTheNextChangesInOrder) {
  const std::string_view deletes = "invoke: 2 delete - nil", times_out = "info: 2 delete - nil";
  const std::string_view sees_all = "1 watch - {:after 0, :events [[2 7] [3 nil]]}";
  const auto after_three = [](const Ops& more, std::string_view outcome) {
    Ops all = {"0 put - [2 7]", "0 delete - [3 nil]", "0 delete - nil", "0 put - [6 8]"};
    all.insert(all.end(), more.begin(), more.end());
    return CoordinationCase{"watch", all, outcome};
  };
  expect_outcomes({
      after_three({"1 watch - {:after 0, :events [[2 7] [3 nil] [6 8]]}"}, "pass"),
      after_three({"1 watch - {:compacted 6}", "1 watch - {:after 5, :events [[6 8]]}"}, "pass"),
      after_three({"1 watch - {:after 0, :events []}"}, "unknown"),
      after_three({"1 watch - {:after 2, :events [[6 8]]}"}, "skipped"),
      after_three({"1 watch - {:after 3, :events [[3 nil]]}"}, "nonmonotonic"),
      after_three({"1 watch - {:after 0, :events [[2 8]]}"}, "divergent"),
      after_three({"1 watch - {:after 6, :events [[7 8]]}"}, "duplicated"),
      after_three({"1 watch - {:after 6, :events [[7 9]]}"}, "unexpected"),
      after_three({"invoke: 0 put - 9", "info: 0 put - 9", "1 watch - {:after 6, :events [[7 9]]}"},
                  "pass"),
      after_three({"1 watch - {:after 6, :events [[7 nil]]}"}, "unexpected"),
      after_three({deletes, times_out, "1 watch - {:after 6, :events [[7 nil]]}"}, "pass"),
      after_three({deletes, times_out, "1 watch - {:after 6, :events [[7 nil] [8 nil]]}"},
                  "unexpected"),
      after_three({"1 watch - {:after 6, :events [[7 nil]]}", deletes, times_out}, "unexpected"),
      after_three({sees_all, "0 delete - nil"}, "ignored-delete"),
      after_three({sees_all, deletes, times_out, "0 delete - nil"}, "pass"),
      after_three({sees_all, deletes, "0 delete - nil", "ok: 2 delete - [7 nil]"}, "pass"),
      after_three({sees_all, "0 delete - nil", "0 delete - [7 nil]"}, "ignored-delete"),
      after_three({sees_all, "0 put - [5 9]"}, "stale-revision"),
      after_three({sees_all, "1 watch - {:compacted 7, :after 6}"}, "false-compaction"),
      after_three({sees_all, "1 watch - {:compacted 7, :after 5}"}, "pass"),
      after_three({sees_all, "1 watch - {:compacted 7}", "0 put - [7 1]", "0 put - [8 2]",
                   "0 put - [9 3]", "0 put - [10 4]", "0 put - [11 5]"},
                  "unknown"),
  });
}

}  // namespace
}  // namespace seedbed
