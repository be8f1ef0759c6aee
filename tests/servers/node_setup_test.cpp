// A node's network namespace, and the work that repeated runs share.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <filesystem>

#include "sim/programs/tracer/installation.h"
#include "sim/programs/tracer/kernel/kernel.h"
#include "sim/programs/tracer/real_node.h"
#include "tests/cli/command_line.h"
#include "tests/support/programs.h"
#include "tests/support/temporary_folder.h"

namespace seedbed::testing {
namespace {

using ::testing::AllOf;
using ::testing::HasSubstr;
using ::testing::Not;

TEST(NodeSetup, AnInstallationRunsOncePerProcess) {
  SEEDBED_NEEDS("sh");
  const auto install = [](std::uint64_t seed) {
    return tracer::install({.seed = seed}, {.command = {"/bin/sh", "-c", ">a"}, .seed = seed});
  };
  EXPECT_NE(install(1)->disk, nullptr);
  EXPECT_EQ(install(1), install(2));
}

TEST(NodeSetup, ACachedNodeRunsNoProgramUntilItsInputsDiffer) {
  SEEDBED_NEEDS("sh");
  const TemporaryFolder folder;
  const tracer::TurnCache cache;
  const std::string witness = folder / "starts";
  const auto answer_to = [&](const std::string& line) {
    tracer::RealNode node({.writable = {witness}});
    node.start({.command = {"/bin/sh", "-c", "echo >>" + witness + "; read a; echo got $a"}}, {});
    node.write_stdin(line + "\n");
    node.run({});
    node.run({{os::kSecond, os::kSecond}});
    return node.take_lines().at(0);
  };
  EXPECT_EQ(answer_to("one"), "got one");
  EXPECT_EQ(answer_to("one"), "got one");
  EXPECT_EQ(slurp(witness), "\n");
  EXPECT_EQ(answer_to("two"), "got two");
  EXPECT_EQ(slurp(witness), "\n\n");
}

TEST(PrivateAddresses, TheProcessesAreInAnEmptyNetworkNamespace) {
  SEEDBED_NEEDS("sh");
  if (shell("unshare -n true || unshare -Un true").code != 0) {
    GTEST_SKIP() << "this host does not permit network namespaces";
  }
  const TemporaryFolder folder;
  tracer::Machine machine({.ip = 0x0a000101}, folder / "machine");
  const auto program = tracer::traced_program(
      {.command = {"/bin/sh", "-c", "sleep 99 & wait"}, .machine = &machine});
  program->start({});
  const auto& processes = static_cast<tracer::Kernel&>(*program).processes();
  ASSERT_EQ(processes.size(), 2U);
  for (const auto& [number, process] : processes) {
    const std::string proc = "/proc/" + std::to_string(process.id);
    EXPECT_NE(std::filesystem::read_symlink(proc + "/ns/net"),
              std::filesystem::read_symlink("/proc/self/ns/net"));
    // Without an address or a route, not even the loopback interface can carry a packet.
    EXPECT_THAT(slurp(proc + "/net/fib_trie"), Not(HasSubstr("LOCAL")));
    EXPECT_THAT(slurp(proc + "/net/dev"), AllOf(HasSubstr("lo:"), Not(HasSubstr("eth"))));
  }
}

}  // namespace
}  // namespace seedbed::testing
