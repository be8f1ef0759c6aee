// `seedbed crashes` also interrupts what follows a fault: its handler, a recovery or a second run.
#include "tests/servers/crashes.h"

namespace seedbed::testing {
namespace {

using ::testing::AllOf;
using ::testing::Not;

constexpr const char* kSave = "set -e; save() { echo $1 >t && sync t && mv t f && sync .; }; ";

TEST_F(Crashes, TheHandlingOfAnErrorMayBeInterrupted) {
  const auto with = [&](const std::string& handler) {
    return crashes("echo a >f", "echo a >t; sync t || { " + handler + "; exit; }; mv t f; sync .",
                   "[ -s f ] && [ ! -e busy ]", "--skip full-disk,restart");
  };
  EXPECT_THAT(with("mkdir busy; rmdir busy; sync ."), Ends(1, "After a failed sync"));
  EXPECT_THAT(with("rm t"), Ends(0, "PASS"));
}

TEST_F(Crashes, TheHandlingOfAnErrorNeedsItsSyncs) {
  const auto with = [&](const std::string& retry) {
    return replace("set -e; if echo new >t && sync t; then mv t f; else echo new >u; " + retry +
                       "; fi; sync .",
                   "");
  };
  EXPECT_THAT(with("mv u f; sync f"), Ends(1, "a power failure loses the write to u"));
  EXPECT_THAT(with("sync u; mv u f"), Ends(0, "PASS"));
}

/// Only a second run finds a log to compact, and it has repaired all damage when it reports.
TEST_F(Crashes, ACompactionAtTheStartIsInterrupted) {
  const auto with = [&](const std::string& compaction, const std::string& options) {
    return crashes(": >log",
                   "set -e; if [ -s log ]; then tr -d '\\0' <log >t; " + compaction +
                       "; fi; echo a >>log; sync log; echo ok",
                   "! grep -q ok || grep -q a log", options);
  };
  const std::string unsynced = "mv t log; sync log .";
  EXPECT_THAT(with(unsynced, ""),
              AllOf(Ends(1, "During a second run, a power failure loses the write to t"),
                    Ends(1, "sync t after the write to t"), Ends(1, "FAIL 1 failure")));
  EXPECT_THAT(with(": >log; echo compacting; cat t >log", ""),
              Ends(1, "a crash after the resize of log loses nothing"));
  EXPECT_THAT(with("sync t; mv t log; sync .", ""), Ends(0, "PASS"));
}

TEST_F(Crashes, ARepairThatOnlyAFaultCausesIsInterrupted) {
  const auto with = [&](const std::string& repair, const std::string& options) {
    return replace(kSave + ("if [ -e t ]; then " + repair + "; fi; save new"), options);
  };
  const std::string unsynced = "cat f >u; mv u f";
  EXPECT_THAT(with(unsynced, "--skip restart"), Ends(1, "During a second run"));
  EXPECT_THAT(with(unsynced, "--skip rerun"), Ends(1, "After a kill and a restart"));
  EXPECT_THAT(with("rm t", ""), Ends(0, "PASS"));
}

TEST_F(Crashes, ASecondRunIsInterruptedBetweenItsStores) {
  const auto with = [&](const std::string& value, const std::string& options) {
    write("project/run.py",
          "import mmap, os\nm = mmap.mmap(os.open('f', 2), 0)\nif m[9]: m[5] = ord('" + value +
              "'); m[5] = 0\nm[9] = 120; m.flush(); print()");
    return crashes("head -c 4096 /dev/zero >f", "python3 -S run.py",
                   "! grep -q B f && { ! read -r _ || grep -q x f; }", options);
  };
  EXPECT_THAT(with("B", ""), AllOf(Ends(1, "During a second run"), Ends(1, "FAIL 1 failure")));
  EXPECT_THAT(with("B", "--skip rerun"), Ends(1, "After a kill and a restart"));
  EXPECT_THAT(with("A", ""), Ends(0, "PASS"));
}

TEST_F(Crashes, TwoCrashesMayLeaveTwoUnreportedOperations) {
  EXPECT_THAT(crashes("echo 0 >f",
                      kSave + std::string("for i in 1 2; do save $(($(cat f) + 1)); echo ok; done"),
                      "n=$(wc -l); grep -qx -e $n -e $((n + 1)) f"),
              AllOf(Ends(0, "second runs"), Not(Ends(0, "There are no"))));
}

TEST_F(Crashes, ARunMayStartOverButMustNotDamageItsFiles) {
  const auto with = [&](const std::string& start) {
    return crashes("echo 0 >f", kSave + start + "for i in 1 2; do save $i; echo $i; done",
                   "[ -s f ] && while read -r n; do [ $(cat f) -ge $n ] || exit; done");
  };
  EXPECT_THAT(with(""), Ends(0, "A second run undoes the work of the first"));
  EXPECT_THAT(with("grep -q 0 f || echo 0 >f; "), Ends(1, "During a second run"));
}

}  // namespace
}  // namespace seedbed::testing
