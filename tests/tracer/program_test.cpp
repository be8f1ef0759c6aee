// Real programs in simulated time: clocks, randomness, threads, child processes and misbehavior.
#if defined(__linux__) && defined(__x86_64__)
#include <arpa/inet.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <netinet/in.h>
#include <poll.h>
#include <sys/socket.h>
#include <unistd.h>

#include <cctype>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <sstream>

#include "sim/programs/tracer/kernel/kernel.h"
#include "tests/support/paths.h"
#include "tests/support/programs.h"
#include "tests/support/temporary_folder.h"

namespace seedbed::tracer {
namespace {

using ::testing::HasSubstr;
using ::testing::StartsWith;

class ProgramTest : public ::testing::Test {
 protected:
  void SetUp() override { SEEDBED_NEEDS("python3"); }

  ProgramOptions options(std::vector<std::string> command) const {
    return {.command = std::move(command),
            .environment = environment(),
            .directory = folder_ / "",
            .log = folder_ / "log",
            .seed = 7};
  }
  /// Returns the options that run a function of probes/program.py.
  ProgramOptions probe(const std::string& name) const {
    return options(
        {"python3", "-S", "-u", testing::source_dir() + "/tests/tracer/probes/program.py", name});
  }

  testing::TemporaryFolder folder_;
};

TEST_F(ProgramTest, AnswersWhatItIsGivenAndThenRests) {
  const auto cat = traced_program(options({"cat"}));
  cat->start({});
  EXPECT_EQ(cat->take_output(), "");
  EXPECT_EQ(cat->wakes(), os::kNever);
  cat->write_stdin("one\n");
  EXPECT_EQ(cat->take_output(), "") << "nobody lets it run";
  cat->run({1, 1});
  EXPECT_EQ(cat->take_output(), "one\n");
  EXPECT_TRUE(cat->alive());
}

TEST_F(ProgramTest, SleepsInSimulatedTime) {
  const auto sleeper = traced_program(probe("sleep_for_an_hour"));
  sleeper->start({});
  EXPECT_NEAR(static_cast<double>(sleeper->wakes()), 3600e9, 1e8);
  sleeper->run({sleeper->wakes() - 1, 0});
  EXPECT_EQ(sleeper->take_output(), "");
  sleeper->run({sleeper->wakes(), 0});
  EXPECT_EQ(sleeper->take_output(), "3600\n");
}

/// A wait for a child is held behind its system call, a sleep before it.
TEST_F(ProgramTest, SleepsInSimulatedTimeAfterItHasWaitedForAChild) {
  const auto sleeper = traced_program(options({"sh", "-c", "sleep 1; exec sleep 3600"}));
  sleeper->start({});
  sleeper->run({sleeper->wakes(), 0});
  EXPECT_NEAR(static_cast<double>(sleeper->wakes()), 3601e9, 1e8);
  sleeper->run({sleeper->wakes(), 0});
  EXPECT_FALSE(sleeper->alive());
}

std::string what_it_says(const ProgramOptions& options) {
  const auto program = traced_program(options);
  program->start({});
  while (program->wakes() != os::kNever) program->run({program->wakes(), program->wakes()});
  return program->take_output();
}

TEST_F(ProgramTest, DoesTheSameWithTheSameSeed) {
  ProgramOptions options = probe("use_randomness");
  const std::string first = what_it_says(options);
  EXPECT_THAT(first, StartsWith("["));
  for (int i = 0; i < 5; ++i) EXPECT_EQ(what_it_says(options), first);
  options.seed = 8;
  EXPECT_NE(what_it_says(options), first);
}

TEST_F(ProgramTest, ItsSyncsTakeAsLongAsSomebodySays) {
  ProgramOptions options = probe("sync_twice");
  std::vector<int> syncs;
  options.directory.clear();
  options.on_sync = [&](const SyncScope&, int sync) { syncs.push_back(sync); };
  const auto program = traced_program(options);
  program->start({});
  ASSERT_EQ(syncs.size(), 1);
  EXPECT_EQ(program->take_output(), "");
  program->synced(syncs[0], 0);
  program->run({os::kSecond, os::kSecond});
  EXPECT_EQ(program->take_output(), "synced\n");
  ASSERT_EQ(syncs.size(), 2);
  program->synced(syncs[1], EIO);
  program->run({os::kSecond, os::kSecond});
  EXPECT_EQ(program->take_output(), "Input/output error\n");
}

// --- programs that misbehave

TEST_F(ProgramTest, ThatIsNotThereSaysSo) {
  const auto missing = traced_program(options({"./no-such-program"}));
  EXPECT_THROW(
      {
        try {
          missing->start({});
        } catch (const os::ProgramFailed& failed) {
          EXPECT_THAT(failed.what(), HasSubstr("./no-such-program: not found"));
          throw;
        }
      },
      os::ProgramFailed);
}

TEST_F(ProgramTest, ThatEndsTellsHow) {
  const auto ends = traced_program(options({"sh", "-c", "exit 3"}));
  ends->start({});
  EXPECT_FALSE(ends->alive());
  ASSERT_TRUE(ends->ended());
  EXPECT_EQ(WEXITSTATUS(*ends->ended()), 3);
}

void expect_failure(const ProgramOptions& options, const std::string& what) {
  const auto program = traced_program(options);
  try {
    program->start({});
    FAIL() << "it came to rest";
  } catch (const os::ProgramFailed& failed) {
    EXPECT_THAT(failed.what(), HasSubstr(what));
  }
}

TEST_F(ProgramTest, ThatComputesForEverIsGivenUp) {
  ProgramOptions options = probe("compute");
  options.cpu_limit = 1;
  expect_failure(options, "ran for 1 s without blocking");
}

TEST_F(ProgramTest, ThatSpinsAloneFailsOnAnyHost) {
  expect_failure(probe("spin"), "is in an endless loop");
}

TEST_F(ProgramTest, ThatPollsAFileLetsTimePass) {
  ProgramOptions options = probe("poll_a_file");
  options.cpu_limit = 1;
  const auto program = traced_program(options);
  program->start({});
  program->write_stdin("go\n");
  program->run({1, 1});
  EXPECT_TRUE(program->alive());
  EXPECT_LT(program->wakes(), 10 * os::kMillisecond);
}

TEST_F(ProgramTest, ThatWritesWithoutEndIsGivenUp) {
  expect_failure(options({"yes"}), "wrote more than 64 MiB without blocking");
}

TEST_F(ProgramTest, ThatTakesMoreMemoryThanItMayIsGivenUp) {
  ProgramOptions options = probe("allocate");
  options.memory = 64 << 20;
  expect_failure(options, "uses more than 64 MiB of memory");
}

/// Processes that have ended may still be listed until they are reaped.
int living_in(pid_t group) {
  int living = 0;
  for (const auto& entry : std::filesystem::directory_iterator("/proc")) {
    if (!std::isdigit(static_cast<unsigned char>(entry.path().filename().string()[0]))) continue;
    std::ifstream file(entry.path() / "stat");
    const std::string stat((std::istreambuf_iterator<char>(file)), {});
    char state = 'Z';
    int parent = 0;
    int own_group = 0;
    const std::size_t name = stat.rfind(')');
    if (name == std::string::npos) continue;
    std::istringstream(stat.substr(name + 1)) >> state >> parent >> own_group;
    living += own_group == group && state != 'Z' ? 1 : 0;
  }
  return living;
}

TEST_F(ProgramTest, ThatForksWithoutEndIsGivenUpAndLeavesNobodyBehind) {
  ProgramOptions options = probe("fork");
  options.threads = 20;
  pid_t group = 0;
  {
    const auto program = traced_program(options);
    EXPECT_THROW(program->start({}), os::ProgramFailed);
    group = dynamic_cast<Kernel&>(*program).first_process();
    EXPECT_EQ(living_in(group), 20) << "they are there as long as the program is";
  }
  EXPECT_EQ(living_in(group), 0);
}

/// The only external endpoint in this test is a listener that the test opens on loopback.
TEST_F(ProgramTest, IsNotLetOut) {
  const int listener = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
  sockaddr_in address = {.sin_family = AF_INET, .sin_addr = {htonl(INADDR_LOOPBACK)}};
  socklen_t size = sizeof address;
  ASSERT_EQ(bind(listener, reinterpret_cast<const sockaddr*>(&address), size), 0);
  ASSERT_EQ(listen(listener, 1), 0);
  ASSERT_EQ(getsockname(listener, reinterpret_cast<sockaddr*>(&address), &size), 0);
  const std::string port = std::to_string(ntohs(address.sin_port));
  ProgramOptions options = probe("connect");
  options.command.push_back(port);
  const auto program = traced_program(options);
  program->start({});
  EXPECT_EQ(program->take_output(), "Connection refused\nto itself\n");
  EXPECT_EQ(program->refused(), "127.0.0.1:" + port);
  pollfd called = {listener, POLLIN, 0};
  EXPECT_EQ(poll(&called, 1, 0), 0) << "nobody has called";
  close(listener);
}

}  // namespace
}  // namespace seedbed::tracer
#endif
