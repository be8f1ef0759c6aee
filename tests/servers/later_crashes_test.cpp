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
  EXPECT_THAT(with(unsynced, "--skip rerun"), Ends(1, "After a kill and a restart"));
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

TEST_F(Crashes, AnUnreportedOperationMayPrecedeThoseOfTheSecondRun) {
  EXPECT_THAT(crashes("echo 0 >f", kSave + std::string("save $(($(cat f) + 1)); cat f"),
                      "n=0; while read -r i; do [ $i = $((n += 1)) ] || exit; done; grep -qx -e $n "
                      "-e $((n + 1)) f"),
              AllOf(Ends(0, "second runs"), Not(Ends(0, "because"))));
}

TEST_F(Crashes, AMarkerOfAnUncleanStopSwitchesNoStageOff) {
  const auto with = [&](const std::string& start) {
    return crashes(
        ": >log",
        "set -e; " + start + "; for i in 1 2; do echo a >>log; sync log; echo; done; rm -r busy",
        "[ $(grep -ac a log) -ge $(wc -l) ]", "--until-failure --skip restart");
  };
  EXPECT_THAT(with("mkdir busy"), Ends(1, "the second run exited with code 1"));
  EXPECT_THAT(with("mkdir busy || : >log"), Ends(1, "resize log to 0 bytes"));
  EXPECT_THAT(with("mkdir -p busy"), Ends(0, "PASS"));
}

TEST_F(Crashes, AProgramThatRefusesASecondRunIsStillResumed) {
  const auto with = [&](const std::string& copy) {
    return crashes("echo data >old", "set -e; [ -e old ]; " + copy + "; sync new .; rm old",
                   "grep -qs data old new", "--skip restart");
  };
  EXPECT_THAT(with("[ -s new ] || cat old >new"), Ends(1, "Before a second run"));
  EXPECT_THAT(with("cat old >new"), Ends(0, "a second run exited with code 1"));
  EXPECT_THAT(with("mkdir lock || exit 2; cat old >new"),
              Ends(1, "the second run exited with code 2"));
}

TEST_F(Crashes, ALossOfTheSecondRunIsNamedAsTheCause) {
  EXPECT_THAT(
      crashes(": >log; : >old",
              "set -e; [ ! -s log ] || { cat log >>old; : >log; }; echo a >>log; sync log; echo",
              "[ $(cat log old | grep -ac a) -ge $(wc -l) ]", "--skip restart"),
      AllOf(Ends(1, "1. During a second run, a power failure loses the write to old"),
            Ends(1, "lost write old"), Ends(1, "sync old after")));
}

TEST_F(Crashes, ASecondRunMustStayOnTheDisk) {
  write("home/log", "");
  EXPECT_THAT(replace(kSave + std::string("grep -q old f || echo x >>~/log; save new"), ""),
              Ends(3, "which is not on the simulated disk"));
}

TEST_F(Crashes, AnOperationThatIsReplayedTwiceIsFound) {
  EXPECT_THAT(crashes("echo 0 >f",
                      kSave + std::string("add() { save $(($(cat f) + 1)); rm intent; sync .; }; [ "
                                          "! -e intent ] || add; : >intent; add; echo"),
                      "n=$(wc -l); grep -qx -e $n -e $((n + 1)) f", "--until-failure"),
              Ends(1, "FAIL"));
}

TEST_F(Crashes, AnErrorThatOnlyASecondRunIgnoresIsFound) {
  const auto with = [&](const std::string& copy) {
    return crashes("echo 0 >f",
                   kSave + ("grep -q 0 f || { " + copy +
                            "; mv u f; }; for i in 1 2; do save $i; echo $i; done"),
                   "[ $(cat f) -ge 0$(tail -n 1) ]", "--skip restart");
  };
  EXPECT_THAT(with("cat f >u || :; sync u"), Ends(1, "After a failed write to u in a second run"));
  EXPECT_THAT(with("cat f >u; sync u || :"), Ends(1, "After a failed sync of u in a second run"));
  EXPECT_THAT(with("cat f >u; sync u"), Ends(0, "PASS"));
}

TEST_F(Crashes, AnErrorThatARepairIgnoresIsFound) {
  const auto with = [&](const std::string& copy) {
    return replace(kSave + ("if [ -e t ]; then " + copy +
                            "; sync u; mv u f; fi; echo new >t; sync t; [ -s f ]; mv t f; sync ."),
                   "--skip restart");
  };
  EXPECT_THAT(with("cat f >u || :"), Ends(1, "After a failed write to u in a second run"));
  EXPECT_THAT(with("cat f >u"), Ends(0, "PASS"));
}

TEST_F(Crashes, AnExportMayStartOverButALogMustKeepItsEntries) {
  const auto with = [&](const std::string& entries, const std::string& check,
                        const std::string& options = "") {
    return crashes(": >f",
                   "set -e; : >f; for i in " + entries + "; do echo $i >>f; sync f; echo $i; done",
                   check + " | while read -r i; do grep -aqx $i f || exit; done", options);
  };
  EXPECT_THAT(with("1 2", "tail -n 1"), Ends(0, "A second run undoes"));
  EXPECT_THAT(with("$(date +%s)", "cat"), Ends(3, "a second run destroys"));
  EXPECT_THAT(with("$(date +%s)", "cat", "--skip rerun"), Ends(0, "PASS"));
}

}  // namespace
}  // namespace seedbed::testing
