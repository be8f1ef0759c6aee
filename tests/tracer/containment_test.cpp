// Real programs reach nothing outside their node, and leave nothing behind. Every listener and
// process at which a program aims here was started by the test.
#if defined(__linux__) && defined(__x86_64__)
#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <netinet/in.h>
#include <poll.h>
#include <sched.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#include <csignal>
#include <filesystem>
#include <fstream>
#include <sstream>

#include "sim/base/os/descriptor.h"
#include "sim/programs/tracer/ptrace/pinning.h"
#include "tests/cli/waiting.h"
#include "tests/support/temporary_folder.h"
#include "tests/tracer/node_driver.h"

namespace seedbed::tracer {
namespace {

using ::testing::ElementsAre;
using testing::NodeDriver;

class Containment : public ::testing::Test {
 protected:
  void SetUp() override { SEEDBED_NEEDS("python3"); }

  static bool has_input(const os::Descriptor& file) {
    pollfd ready = {*file, POLLIN, 0};
    return poll(&ready, 1, 0) != 0;
  }
  /// A child that calls this does not outlive the test.
  [[noreturn]] static void wait_to_be_killed() {
    prctl(PR_SET_PDEATHSIG, SIGKILL);
    while (true) pause();
  }

  NodeDriver driver_{{.ip = 0x7f000101}};
};

TEST_F(Containment, NoSocketReachesAListenerOfTheHost) {
  const testing::TemporaryFolder folder;
  const os::Descriptor tcp(socket(AF_INET, SOCK_STREAM, 0)), udp(socket(AF_INET, SOCK_DGRAM, 0));
  const os::Descriptor local(socket(AF_UNIX, SOCK_STREAM, 0));
  const auto port_of = [](const os::Descriptor& file) {
    sockaddr_in at = {AF_INET, 0, {htonl(INADDR_LOOPBACK)}, {}};
    socklen_t size = sizeof at;
    EXPECT_EQ(bind(*file, reinterpret_cast<sockaddr*>(&at), size), 0);
    getsockname(*file, reinterpret_cast<sockaddr*>(&at), &size);
    return std::to_string(ntohs(at.sin_port));
  };
  const std::string tcp_port = port_of(tcp), udp_port = port_of(udp);
  const sockaddr_un path = os::unix_address(folder / "s");
  ASSERT_EQ(bind(*local, reinterpret_cast<const sockaddr*>(&path), sizeof path), 0);
  ASSERT_EQ(listen(*tcp, 1) + listen(*local, 1), 0);
  EXPECT_THAT(driver_.probe("containment", {"connect", tcp_port, udp_port, folder / "s"}),
              ElementsAre("111", "111", "111", "111", "1"));
  EXPECT_FALSE(has_input(tcp) || has_input(udp) || has_input(local));
}

TEST_F(Containment, NoSignalReachesAProcessOfTheHost) {
  const pid_t outsider = fork();
  if (outsider == 0) wait_to_be_killed();
  setpgid(outsider, outsider);
  EXPECT_THAT(driver_.probe("containment", {"send_signals", std::to_string(outsider)}),
              ElementsAre("-1 -1 -1 -1 -1 -1 -1 -1 -1 "));
  kill(outsider, SIGUSR1);
  int status = 0;
  waitpid(outsider, &status, 0);
  EXPECT_EQ(WTERMSIG(status), SIGUSR1) << "another signal came first";
}

/// Returns the real ids of a process's descendants.
std::vector<pid_t> descendants_of(pid_t parent) {
  std::vector<pid_t> all;
  std::ifstream children(fmt::format("/proc/{0}/task/{0}/children", parent));
  for (pid_t child = 0; children >> child;) {
    all.push_back(child);
    for (const pid_t further : descendants_of(child)) all.push_back(further);
  }
  return all;
}

bool has_exited(pid_t process) {
  std::string stat;
  std::getline(std::ifstream(fmt::format("/proc/{}/stat", process)), stat);
  return stat.empty() || stat.contains(") Z");
}

int segments_created_by(pid_t process) {
  int count = 0;
  std::ifstream table("/proc/sysvipc/shm");
  for (std::string row; std::getline(table, row);) {
    std::string key, id, mode, size, creator;
    std::istringstream(row) >> key >> id >> mode >> size >> creator;
    count += creator == std::to_string(process) ? 1 : 0;
  }
  return count;
}

TEST_F(Containment, NothingIsLeftAfterTheSimulatorIsKilled) {
  int report[2];
  ASSERT_EQ(pipe(report), 0);
  const pid_t simulator = fork();
  if (simulator == 0) {
    NodeDriver own;
    own.probe("containment", {"hold_resources"});
    (void)!write(report[1], own.node.data().data(), own.node.data().size());
    wait_to_be_killed();
  }
  close(report[1]);
  char data[4096] = {};
  EXPECT_GT(::read(report[0], data, sizeof data - 1), 0);
  close(report[0]);
  const std::filesystem::path folder = std::filesystem::path(data).parent_path().parent_path();
  const std::vector<pid_t> processes = descendants_of(simulator);
  EXPECT_EQ(processes.size(), 3) << "the program's two, and the one that cleans up";
  EXPECT_EQ(segments_created_by(simulator), 1);
  EXPECT_TRUE(std::filesystem::exists(folder));
  kill(simulator, SIGKILL);
  waitpid(simulator, nullptr, 0);
  testing::poll_until([&] { return std::ranges::all_of(processes, has_exited); });
  EXPECT_FALSE(std::filesystem::exists(folder));
  EXPECT_EQ(segments_created_by(simulator), 0);
}

TEST(Pinning, UsesOneAllowedCpuAndRestoresTheOthers) {
  const auto affinity = [] {
    cpu_set_t set = {};
    sched_getaffinity(0, sizeof set, &set);
    return set;
  };
  const cpu_set_t before = affinity();
  {
    const Pinning pinning;
    cpu_set_t during = affinity();
    CPU_AND(&during, &during, &before);
    EXPECT_EQ(CPU_COUNT(&during), 1);
  }
  const cpu_set_t after = affinity();
  EXPECT_TRUE(CPU_EQUAL(&before, &after));
}

}  // namespace
}  // namespace seedbed::tracer
#endif
