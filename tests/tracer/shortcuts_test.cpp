// A call that takes a shortcut has exactly the effect of one that stops. A program whose calls are
// logged takes none, and so serves as the reference.
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <sys/syscall.h>

#include <fstream>

#include "sim/programs/os/costs.h"
#include "tests/tracer/node_driver.h"

namespace seedbed::tracer {
namespace {

using ::testing::ElementsAre;
using testing::NodeDriver;

class Shortcuts : public ::testing::TestWithParam<const char*> {
 protected:
  using Lines = NodeDriver::Lines;

  void SetUp() override {
    SEEDBED_NEEDS("python3");
    std::filesystem::create_directory(project_ / "app");
    std::ofstream(project_ / "app/file") << "abc";
    std::filesystem::copy(testing::source_dir() + "/tests/tracer/probes/shortcuts.py",
                          project_ / "app");
    os::Costs::begin();
    os::Costs::of_this_thread()->shortcuts.clear();
  }

  /// Runs functions of probes/shortcuts.py on one machine, with a power failure after each.
  Lines run(const std::vector<std::string>& probes, std::uint64_t seed = 0) {
    Lines outputs[2];
    for (const bool is_logged : {false, true}) {
      NodeDriver driver({.project = project_ / "app", .root = {GetParam(), {}, {}}});
      driver.options.logs_syscalls = is_logged;
      driver.options.shuffle = (driver.options.seed = seed) != 0;
      for (const std::string& probe : probes) {
        std::ranges::copy(driver.run({"python3", "-S", "-u", "/project/shortcuts.py", probe}),
                          std::back_inserter(outputs[is_logged]));
        EXPECT_EQ(driver.node.ended(), 0) << ::testing::PrintToString(driver.node.take_log());
        for (const auto& [call, count] : os::Costs::of_this_thread()->shortcuts)
          taken_[call] += count;
        driver.lose_power();
      }
    }
    EXPECT_EQ(outputs[0], outputs[1]);
    return outputs[0];
  }

  testing::TemporaryFolder project_;
  std::map<long, std::int64_t> taken_;
};

INSTANTIATE_TEST_SUITE_P(, Shortcuts, ::testing::Values("", "/"), [](const auto& test) {
  return *test.param == '\0' ? "OnTheHost" : "InAnImage";
});

TEST_P(Shortcuts, GiveTheAnswersOfTheTracerAlsoAfterARestart) {
  const Lines lines = run({"every_shortcut", "every_shortcut"});
  EXPECT_THAT(lines.at(1), ::testing::EndsWith("'abc', b'b')"));
  EXPECT_EQ(lines.at(3), "-2");
  for (const long call :
       {SYS_close, SYS_dup, SYS_geteuid, SYS_getpid, SYS_gettid, SYS_ioctl, SYS_newfstatat,
        SYS_openat, SYS_pread64, SYS_read, SYS_statx, SYS_sysinfo, SYS_write, SYS_fcntl})
    EXPECT_GT(taken_[call], 20) << "system call " << call;
}

TEST_P(Shortcuts, FollowAChangeOfAFile) {
  EXPECT_THAT(run({"change_a_file"}), ElementsAre("3", "abc", "5", "other", "-2", "-2"));
}

TEST_P(Shortcuts, FollowNewNamesAndTheirLoss) {
  const Lines lines = run({"create_a_link", "follow_the_link"});
  EXPECT_THAT(lines,
              ElementsAre("False", ::testing::Ne(lines.at(3)), "True", ::testing::_, "False"));
}

TEST_P(Shortcuts, FollowANewFileOfTheHost) {
  EXPECT_THAT(run({"create_a_folder"}), ElementsAre("False", "True", "False"));
}

TEST_P(Shortcuts, FailForAWrongAddress) {
  EXPECT_THAT(run({"wrong_addresses"}), ElementsAre("0", "14", "14", "14"));
}

TEST_P(Shortcuts, DoNotKeepAGeneratedFileStale) {
  EXPECT_THAT(run({"generated_file"}), ElementsAre("50"));
}

TEST_P(Shortcuts, ChangeNeitherTheOrderOfThreadsNorTheTime) {
  for (const std::uint64_t seed : {0U, 1U, 2U}) {
    const Lines lines = run({"threads"}, seed);
    EXPECT_THAT(lines.at(0), ::testing::ContainsRegex("[abc]1.*a.*b.*a"));
  }
  EXPECT_GT(taken_[SYS_futex], 20);
}

}  // namespace
}  // namespace seedbed::tracer
