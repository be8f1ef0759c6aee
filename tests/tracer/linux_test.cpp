// The tracer compared with the kernel. The probes and the comparison are in linux/.
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <linux/filter.h>
#include <linux/seccomp.h>
#include <sys/prctl.h>
#include <sys/syscall.h>

#include <cerrno>
#include <cstdlib>
#include <fstream>
#include <iostream>
#include <sstream>
#include <string>
#include <thread>

#include "tests/support/temporary_folder.h"
#include "tests/tracer/node_driver.h"

namespace seedbed::tracer {
namespace {

class LikeLinux : public ::testing::Test {
 protected:
  void SetUp() override { SEEDBED_NEEDS("python3"); }

  static std::string script(const std::string& name) {
    return testing::source_dir() + "/tests/tracer/linux/" + name;
  }

  /// Runs compare.py, and returns whether it found no fault. Its output is printed in any case,
  /// because it names the probes that this host cannot run.
  bool agrees(const std::string& subject, const std::string& options) {
    const std::string command = "python3 '" + script("compare.py") + "' '" + subject + "' " +
                                options + " >'" + folder_ / "output" + "' 2>&1";
    const int status = std::system(command.c_str());
    std::ostringstream text;
    text << std::ifstream(folder_ / "output").rdbuf();
    output_ = text.str();
    std::cout << output_;
    return status == 0;
  }

  /// Returns the option for a page that accepts `count` times that `probe` differs.
  std::string accepting(const std::string& probe, int count) {
    std::ofstream page(folder_ / "page.md");
    page << "## Accepted differences from Linux\n\n| Probes | Difference |\n|---|---|\n";
    for (int row = 0; row < count; ++row) page << "| `" << probe << "` | It differs. |\n";
    return " --accepted '" + folder_ / "page.md" + "'";
  }

  /// Docker's default profile does this, so the tracer cannot use a program's files itself.
  static void forbid_pidfd_getfd() {
    sock_filter code[] = {BPF_STMT(BPF_LD | BPF_W | BPF_ABS, 0),
                          BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, SYS_pidfd_getfd, 0, 1),
                          BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ERRNO | EPERM),
                          BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ALLOW)};
    const sock_fprog filter = {std::size(code), code};
    ASSERT_EQ(prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0), 0);
    ASSERT_EQ(prctl(PR_SET_SECCOMP, SECCOMP_MODE_FILTER, &filter), 0);
  }

  testing::TemporaryFolder folder_;
  std::string output_;
};

using LikeLinuxLong = LikeLinux;

TEST_F(LikeLinux, ProbesGiveTheSameResults) { EXPECT_TRUE(agrees(testing::binary(), "--probes")); }

TEST_F(LikeLinux, RandomSequencesGiveTheSameResults) {
  EXPECT_TRUE(agrees(testing::binary(), "--random 1..16"));
}

TEST_F(LikeLinuxLong, HundredsOfRandomSequencesGiveTheSameResults) {
  EXPECT_TRUE(agrees(testing::binary(), "--random 17..216"));
}

TEST_F(LikeLinuxLong, TheKernelAgreesWithItself) {
  EXPECT_TRUE(agrees("native", "--probes --random 1..200"));
}

TEST_F(LikeLinux, TheyBehaveTheSameInAContainer) {
  std::thread([this] {  // The filter ends with this thread.
    forbid_pidfd_getfd();
    testing::NodeDriver driver({.ip = 0x7f000101});
    testing::NodeDriver::Lines lines;
    ASSERT_NO_THROW(lines =
                        driver.run({"env", "NODE=n1", "python3", "-S", "-B", script("runner.py")}));
    std::ofstream log(folder_ / "log");
    for (const std::string& line : lines) log << line << '\n';
  })
      .join();
  EXPECT_TRUE(agrees(folder_ / "log", "--log"));
}

TEST_F(LikeLinux, AWrongResultIsReported) {
  std::ofstream(folder_ / "log") << "@begin invalid.dup\n@result [\"0\"]$\n@end invalid.dup\n";
  EXPECT_FALSE(agrees(folder_ / "log", "--log --probes invalid.dup"));
  EXPECT_THAT(output_, ::testing::HasSubstr("('closed', 'EBADF')\n  Seedbed: 0\n"));
}

TEST_F(LikeLinux, AnAcceptedDifferenceMustExist) {
  EXPECT_FALSE(agrees(testing::binary(), "--probes invalid.dup" + accepting("invalid.dup", 10)));
  EXPECT_THAT(output_, ::testing::HasSubstr("invalid.dup no longer differs"));
}

TEST_F(LikeLinux, AtMostTenDifferencesAreAccepted) {
  EXPECT_FALSE(agrees(testing::binary(), "--probes invalid.dup" + accepting("invalid.dup", 11)));
  EXPECT_THAT(output_, ::testing::HasSubstr("the limit is 10"));
}

}  // namespace
}  // namespace seedbed::tracer
