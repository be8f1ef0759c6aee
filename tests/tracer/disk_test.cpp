// The disk of real programs: what survives a power failure, writeback, and disk faults.
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <cerrno>
#include <fstream>
#include <set>

#include "tests/tracer/node_driver.h"

namespace seedbed::tracer {
namespace {

using ::testing::ElementsAre;
using testing::NodeDriver;

class RealDisk : public ::testing::Test {
 protected:
  using States = std::set<std::string>;
  static constexpr bool kTorn = true;

  void SetUp() override { SEEDBED_NEEDS("python3"); }

  /// Runs a command, and fails the syncs for which `fails` holds. They count from 1.
  static NodeDriver::Lines run_failing(NodeDriver& driver, std::vector<std::string> command,
                                       const std::function<bool(int)>& fails) {
    driver.options.command = std::move(command);
    driver.node.start(driver.options, driver.now);
    for (int count = 1; driver.node.alive(); ++count, driver.node.run(driver.now)) {
      const int sync = driver.node.take_syncs().at(0).number;
      if (fails(count)) driver.node.fail_syncs(EIO);
      else driver.node.persist(sync), driver.node.synced(sync);
    }
    return driver.node.take_lines();
  }

  /// Changes files at random, and returns whether the model in disk.py has the same after `end`.
  static NodeDriver::Lines compare_after(std::uint64_t seed,
                                         const std::function<void(NodeDriver&)>& end) {
    NodeDriver driver;
    driver.options.seed = seed;
    EXPECT_THAT(driver.probe("disk", {}), ElementsAre("done"));
    end(driver);
    return driver.probe("disk", {});
  }

  /// Expects these results from crashes with different bits, and no others unless they are `torn`.
  /// After a few crashes, it stops as soon as it has seen them all.
  static void expect_results(const States& expected, bool torn,
                             const std::function<std::string(std::uint64_t, bool)>& crash) {
    States found;
    for (std::uint64_t bits = 0;
         bits < 8 || (!std::ranges::includes(found, expected) && bits < 200); ++bits) {
      found.insert(crash(bits, torn && bits % 3 != 0));
    }
    EXPECT_THAT(found, ::testing::IsSupersetOf(expected));
    if (torn) return;
    EXPECT_EQ(found, expected);
  }

  /// The same for what `look` prints, with its lines joined, after crashes that follow `script`.
  static void expect_states(const std::string& script, const std::string& look,
                            const States& expected, bool torn = false,
                            const MachineOptions& machine = {}) {
    SCOPED_TRACE(script);
    expect_results(expected, torn, [&](std::uint64_t bits, bool tears) {
      NodeDriver driver(machine);
      EXPECT_THAT(driver.shell("set -e; " + script + "; echo done"), ElementsAre("done"));
      driver.lose_power(bits, tears);
      return fmt::format("{}", fmt::join(driver.shell(look), " "));
    });
  }

  /// Returns a command that executes a statement in probes/pages.py, where the file "f" is `f`.
  static std::vector<std::string> with_file(const std::string& code) {
    return {"python3", "-S", "-u", "/scenario/pages.py", code};
  }

  /// Returns the first byte of each page of "f", with a dot for zero.
  static std::string pages(const NodeDriver& driver) {
    std::ifstream file(driver.node.data() + "/f");
    const std::string bytes(std::istreambuf_iterator<char>(file), {});
    std::string firsts;
    for (std::size_t at = 0; at < bytes.size(); at += 4096) firsts += bytes[at] ? bytes[at] : '.';
    return firsts;
  }
  static std::string pages_after_crash(const std::string& code) {
    NodeDriver driver;
    EXPECT_THAT(driver.run(with_file(code + "\nprint('done')")), ElementsAre("done"));
    driver.lose_power();
    return pages(driver);
  }
};

// --- a random model

TEST_F(RealDisk, APowerFailureLeavesWhatWasSynced) {
  const auto sync_and_crash = [](NodeDriver& driver) {
    driver.shell("sync");
    driver.lose_power(driver.options.seed, kTorn);
  };
  for (std::uint64_t seed = 1; seed <= 20; ++seed)
    EXPECT_THAT(compare_after(seed, sync_and_crash), ElementsAre("as written")) << seed;
}

TEST_F(RealDisk, AKillLeavesWhatWasWritten) {
  for (std::uint64_t seed = 1; seed <= 3; ++seed) {
    EXPECT_THAT(compare_after(seed, [](NodeDriver& d) { d.node.terminate(); }),
                ElementsAre("as written"));
  }
}

// --- the range of a sync

TEST_F(RealDisk, MsyncCoversOnlyItsPages) {
  EXPECT_EQ(pages_after_crash("msync_one_page()"), "oono");
}

TEST_F(RealDisk, ASynchronousWriteCoversOnlyItsPages) {
  for (const std::string write : {"os.pwrite(os.open('f', os.O_RDWR | os.O_DSYNC), b'x', PAGE + 9)",
                                  "os.pwrite(os.open('f', os.O_RDWR | os.O_SYNC), b'x', PAGE + 9)",
                                  "os.pwritev(f, [b'x'], PAGE + 9, os.RWF_DSYNC)"}) {
    EXPECT_EQ(pages_after_crash("overwrite(3); " + write), "ono") << write;
  }
}

TEST_F(RealDisk, ARangeSyncPersistsOnlyTheSizeThatItNeeds) {
  const std::string grow = "append_pages(b'abcd'); ";
  EXPECT_EQ(pages_after_crash(grow + "os.pwritev(f, [b'x'], PAGE, os.RWF_DSYNC)"), ".x");
  EXPECT_EQ(pages_after_crash(grow + "os.pwritev(f, [b'x'], 0, os.RWF_DSYNC | os.RWF_APPEND)"),
            "....x");
  const std::string cut = grow + "os.fsync(f); os.ftruncate(f, 2 * PAGE)\n";
  EXPECT_EQ(pages_after_crash(cut + "os.pwritev(f, [b'x'], 0, os.RWF_DSYNC)"), "xbcd");
  EXPECT_EQ(pages_after_crash(cut + "os.pwritev(f, [b'x'], 3 * PAGE, os.RWF_DSYNC)"), "ab.x");
}

// --- truncations and holes

TEST_F(RealDisk, ATruncationMaySurviveOrNot) {
  const std::string fill = "printf %08000d 0 > f; sync; ";
  const std::string count = "wc -c < f; tr -cd 0 < f | wc -c";
  expect_states(fill + "truncate -s 700 f", count, {"700 700", "8000 8000"}, kTorn);
  expect_states(fill + "truncate -s 700 f; truncate -s 9000 f", count,
                {"700 700", "8000 8000", "9000 700"}, kTorn);
  expect_states(fill + "printf %8000s x > f", count, {"0 0", "8000 0", "8000 8000"}, kTorn);
}

TEST_F(RealDisk, ACutOfAMappedFileMaySurviveOrNot) {
  const std::pair<std::string, States> cases[] = {
      {"os.ftruncate(f, PAGE); os.ftruncate(f, 4 * PAGE)", {"o", "o...", "oooo"}},
      {"fallocate(3, PAGE, 2 * PAGE)", {"o..o", "oooo"}},
      {"fallocate(16, PAGE, 4 * PAGE)", {"o...", "o....", "oooo"}}};
  for (const auto& [cut, expected] : cases) {
    const std::string code = "os.write(f, b'o' * 4 * PAGE); mmap.mmap(f, 0).flush()\n" + cut;
    SCOPED_TRACE(cut);
    expect_results(expected, kTorn, [&](std::uint64_t bits, bool tears) {
      NodeDriver driver;
      driver.run(with_file(code));
      driver.lose_power(bits, tears);
      return pages(driver);
    });
  }
}

TEST_F(RealDisk, TruncationsAndNamesSurviveInTheirCommonOrder) {
  const std::string files = "echo full > f; : > a; : > b; sync; rm a; : > f; rm b";
  const std::string look = "echo *; cat f";
  expect_states(files, look, {"a b f full", "b f full", "b f", "f"}, kTorn);
  expect_states(files + "; sync -d f", look, {"a b f", "b f", "f"});
}

// --- failed syncs

TEST_F(RealDisk, AFailedSyncLeavesItsPagesReadableButNeverWritesThem) {
  const std::string retry = "overwrite(2); attempt(os.fsync, f); ";
  const std::pair<std::string, std::string> cases[] = {
      {"attempt(os.fsync, f)", "ooo"},
      {"attempt(os.sync)", "ooo"},
      {"os.pwrite(f, b'x', PAGE + 9); attempt(os.fsync, f)", "ono"}};
  for (const auto& [then, expected] : cases) {
    NodeDriver driver({.writeback = 1'000'000'000});
    EXPECT_THAT(run_failing(driver, with_file(retry + then), [](int sync) { return sync == 2; }),
                ElementsAre("EIO", "None"));
    driver.shell("sleep 2; sleep 2");
    EXPECT_EQ(pages(driver), "nno");
    driver.lose_power(1, true);
    EXPECT_EQ(pages(driver), expected) << then;
  }
}

// --- names

TEST_F(RealDisk, ASyncOfAnotherFileMayOrMayNotPersistARename) {
  const std::string rename = "echo old > f; echo new > g; touch log; sync; mv g f";
  expect_states(rename + "; sync -d log", "cat f", {"new", "old"});
  expect_states(rename + "; sync log", "cat f", {"new", "old"});
  expect_states(rename + "; sync .", "cat f", {"new"});
  expect_states(rename + "; sync -f log", "cat f", {"new"});
}

TEST_F(RealDisk, NamesSurviveInTheirOrder) {
  const std::string script = "touch log; sync; touch a b; sync log; touch c";
  expect_states(script, "ls", {"a b log", "a log", "log"});
  expect_states(script, "ls", {"a b c log", "a b log", "a log", "log"}, kTorn);
}

TEST_F(RealDisk, ADirectorySyncCoversItsEntriesAndItsAncestors) {
  const std::string script = "mkdir -p a/b; touch other a/b/f; sync a/b";
  expect_states(script, "find * | sort", {"a a/b a/b/f other"});
  expect_states(script, "find * | sort", {"", "a", "a a/b a/b/f", "a a/b a/b/f other"}, !kTorn,
                {.file_system = detail::FileSystem::kPosix});
  expect_states("mkdir new; touch new/f; mv new a; sync .", "find * | sort", {"a", "a a/f"}, !kTorn,
                {.file_system = detail::FileSystem::kPosix});
}

TEST_F(RealDisk, AFileSyncCoversItsOwnNamesExceptUnderPosix) {
  const std::string create = "mkdir d; echo x > d/f; sync -d d/f";
  expect_states(create, "cat d/f", {"x"});
  expect_states(create, "cat d/f", {"", "x"}, !kTorn, {.file_system = detail::FileSystem::kPosix});
  const std::string rename = "touch a; sync; mv a b; ln b c; ";
  expect_states(rename + "sync b", "ls", {"b c"});
  expect_states(rename + "sync -d b", "ls", {"a", "b", "b c"});
}

TEST_F(RealDisk, ARemovedDirectoryReturnsWithItsFiles) {
  expect_states("mkdir -p a/b; echo x > a/b/f; sync; rm -r a; mkdir a", "cat a/b/f", {"x"});
}

TEST_F(RealDisk, AnExchangeIsAtomic) {
  expect_results({"fg", "gf"}, !kTorn, [](std::uint64_t bits, bool) {
    NodeDriver driver;
    driver.shell("printf f > f; printf g > g; sync");
    driver.run(with_file("ctypes.CDLL(None).renameat2(-100, b'f', -100, b'g', 2)"));
    driver.lose_power(bits, kTorn);
    return driver.shell("cat f g; echo").at(0);
  });
}

// --- a full disk

TEST_F(RealDisk, AFullDiskAcceptsWritesOnlyIntoAllocatedBlocks) {
  NodeDriver driver;
  driver.run(with_file("allocate_some_blocks()"));
  driver.lose_power();
  driver.now.disk_full = true;
  EXPECT_THAT(driver.run(with_file("write_to_a_full_disk()")),
              ElementsAre("4000", "ENOSPC", "4000", "ENOSPC", "4096", "5000", "3191", "ENOSPC",
                          "None", "ENOSPC", "ENOSPC", "EEXIST", "None"));
}

TEST_F(RealDisk, BlocksFollowTruncationsAndCrashes) {
  NodeDriver driver;
  driver.shell("for f in cut lost; do printf %8192s x > $f; done; touch grown; sync");
  driver.shell("truncate -s 0 cut; sync; truncate -s 0 lost; echo x > grown");
  driver.lose_power();
  driver.now.disk_full = true;
  EXPECT_THAT(driver.shell("for f in *; do echo x 1<> $f && echo $f; done"), ElementsAre("lost"));
}

// --- other faults

TEST_F(RealDisk, OldWritesAreDurableWithoutASync) {
  NodeDriver driver({.writeback = 30'000'000'000});
  driver.shell("echo old > a; sleep 20; echo new > b; sleep 16");
  driver.lose_power();
  EXPECT_THAT(driver.shell("cat *"), ElementsAre("old"));
}

TEST_F(RealDisk, MsyncCoversOnlyItsOwnFile) {
  NodeDriver driver;
  driver.run(with_file("msync_one_file()"));
  driver.lose_power();
  EXPECT_THAT(driver.shell("cat f other"), ElementsAre("new"));
}

TEST_F(RealDisk, TemporaryFilesArePrivateAndDoNotSurvive) {
  NodeDriver driver, other;
  const std::string list = "cat /run/seedbed-f /tmp/seedbed-f /dev/shm/seedbed-f";
  driver.shell("for d in /run /tmp /dev/shm; do echo $d > $d/seedbed-f; done; sync");
  EXPECT_THAT(driver.shell(list), ElementsAre("/run", "/tmp", "/dev/shm"));
  EXPECT_THAT(other.shell(list), ElementsAre());
  driver.lose_power();
  EXPECT_THAT(driver.shell(list), ElementsAre());
}

TEST_F(RealDisk, ARelativePathFromTheRootStaysInTheNode) {
  EXPECT_THAT(NodeDriver().shell("echo own > seedbed-f; cd /; cat data/seedbed-f ./data/seedbed-f"),
              ElementsAre("own", "own"));
}

TEST_F(RealDisk, AFailedSyncIsReportedAndMakesNothingDurable) {
  NodeDriver driver;
  driver.options.command = {"sh", "-c", "echo x > f; sync f || echo failed"};
  driver.node.start(driver.options, {});
  ASSERT_EQ(driver.node.take_syncs().size(), 1);
  driver.node.fail_syncs(EIO);
  driver.node.run({});
  EXPECT_THAT(driver.node.take_lines(), ElementsAre("failed"));
  driver.lose_power();
  EXPECT_THAT(driver.shell("ls"), ElementsAre());
}

TEST_F(RealDisk, BitsFlipOnlyWhereThereIsData) {
  NodeDriver driver;
  driver.shell("truncate -s 1M hole; echo a > letter; sync");
  ASSERT_EQ(driver.node.sectors(), 1);
  driver.node.flip_bit(0, 1);
  EXPECT_THAT(driver.shell("cat letter"), ElementsAre("c"));
}

TEST_F(RealDisk, AMisdirectedWriteMissesItsPlace) {
  NodeDriver driver;
  driver.shell("echo old > f; sync");
  driver.options.command = {"sh", "-c", "echo new 1<> f; sync f"};
  driver.node.start(driver.options, {});
  EXPECT_EQ(driver.node.misdirect(driver.node.take_syncs().at(0).number, 0), "new\n");
  EXPECT_THAT(driver.shell("cat f"), ElementsAre("old"));
}

TEST_F(RealDisk, ACopyHasItsOwnFilesAndProcesses) {
  NodeDriver driver;
  driver.shell("echo durable > f; sync; echo lost >> f");
  driver.lose_power();
  driver.shell("while read line; do echo $line >> f; cat f; done");
  NodeDriver copy = driver;
  for (const auto& [one, line] : {std::pair(&driver, "original"), std::pair(&copy, "copy")}) {
    one->node.write_stdin(std::string(line) + "\n");
    one->node.run(one->now);
    EXPECT_THAT(one->settle(), ElementsAre("durable", line));
  }
}

}  // namespace
}  // namespace seedbed::tracer
