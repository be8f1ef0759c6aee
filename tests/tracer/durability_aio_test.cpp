// What a crash leaves of asynchronous writes and of extended attributes.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <cerrno>
#include <set>
#include <string>

#include "tests/tracer/node_driver.h"

namespace seedbed::tracer {
namespace {

using ::testing::ElementsAre;
using ::testing::IsEmpty;

class CrashAfter : public ::testing::Test {
 protected:
  void SetUp() override { SEEDBED_NEEDS("python3"); }

  /// The code starts with the helpers of linux/aio.py, and a durable file `f` that holds "old".
  static std::vector<std::string> with_context(const std::string& code) {
    return {"python3",
            "-S",
            "-B",
            "-u",
            "/scenario/async_writes.py",
            code,
            testing::source_dir() + "/tests/tracer/linux"};
  }

  static std::string contents_after(const std::string& code) {
    testing::NodeDriver driver;
    EXPECT_THAT(driver.run(with_context(code + "\nprint(contents('f'))")), ElementsAre("b'new'"));
    driver.lose_power();
    return driver.shell("cat f; echo").at(0);
  }

  /// Any sync may commit the journal, so this returns the results of several crashes.
  static std::set<std::string> attributes_after(const std::string& code,
                                                detail::FileSystem file_system = {}) {
    const std::string list = "import os; print([os.getxattr('f', a) for a in os.listxattr('f')])";
    std::set<std::string> results;
    for (std::uint64_t bits = 0; bits < 4; ++bits) {
      testing::NodeDriver driver({.file_system = file_system});
      EXPECT_THAT(driver.run(with_context(code + "\nprint('done')")), ElementsAre("done"));
      driver.lose_power(bits);
      results.insert(driver.python(list).at(0));
    }
    return results;
  }

  /// Returns the first sync that the code begins, and leaves it in progress.
  static int begin_sync(testing::NodeDriver& driver, const std::string& code) {
    driver.options.command = with_context(code);
    driver.node.start(driver.options, driver.now);
    const int first = driver.node.take_syncs().at(0).number;
    driver.node.persist(first), driver.node.synced(first);
    driver.node.run(driver.now);
    return driver.node.take_syncs().at(0).number;
  }
};

TEST_F(CrashAfter, AnAsynchronousWriteNeedsASync) {
  EXPECT_EQ(contents_after("context.run(write(f, b'new'))"), "old");
  EXPECT_EQ(contents_after("context.run(request(FSYNC, f), write(f, b'new'))"), "old");
  EXPECT_EQ(contents_after("context.run(write(f, b'new'), request(FSYNC, created('g')))"), "old");
  for (const std::string code :
       {"context.run(write(f, b'new')); context.run(request(FSYNC, f))",
        "context.run(write(f, b'new')); context.run(request(FDSYNC, f))",
        "context.run(write(f, b'new', flags=os.RWF_DSYNC | os.RWF_NOWAIT))",
        "context.run(write(os.open('f', os.O_WRONLY | os.O_DSYNC | os.O_DIRECT), b'new'))"}) {
    EXPECT_EQ(contents_after(code), "new") << code;
  }
}

constexpr char kSyncedWrite[] = "synced_write()";

TEST_F(CrashAfter, ASubmittedSyncIsNotYetDurable) {
  testing::NodeDriver driver;
  begin_sync(driver, kSyncedWrite);
  EXPECT_THAT(driver.node.take_lines(), ElementsAre("1 []"));
  driver.lose_power();
  EXPECT_THAT(driver.shell("cat f; echo"), ElementsAre("old"));
}

TEST_F(CrashAfter, AFailedSyncIsReportedInItsEvent) {
  testing::NodeDriver driver;
  begin_sync(driver, kSyncedWrite);
  driver.node.fail_syncs(EIO);
  driver.node.run(driver.now);
  EXPECT_THAT(driver.settle(), ElementsAre("1 []", "1 [(0, -5)]"));
  driver.lose_power();
  EXPECT_THAT(driver.shell("cat f; echo"), ElementsAre("old"));
}

TEST_F(CrashAfter, DestroyingAContextWaitsForItsSyncs) {
  testing::NodeDriver driver;
  const int sync =
      begin_sync(driver, "context.submit(request(FSYNC, f)); print(context.call(DESTROY))");
  EXPECT_THAT(driver.settle(), IsEmpty());
  driver.node.persist(sync), driver.node.synced(sync);
  driver.node.run(driver.now);
  EXPECT_THAT(driver.settle(), ElementsAre("0"));
}

TEST_F(CrashAfter, ExtendedAttributesNeedAFullSync) {
  const std::string change = "os.setxattr(f, 'user.a', b'new'); os.setxattr(f, 'user.b', b'b'); ";
  EXPECT_THAT(attributes_after(change + "os.fdatasync(f)"), ::testing::Contains("[b'old']"));
  for (const auto file_system : {detail::FileSystem::kGeneric, detail::FileSystem::kPosix}) {
    EXPECT_THAT(attributes_after(change + "os.fsync(f); os.removexattr(f, 'user.a')", file_system),
                ElementsAre("[b'new', b'b']"));
  }
}

}  // namespace
}  // namespace seedbed::tracer
