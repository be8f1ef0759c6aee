// What a server finds on its node: the project, the disk, the addresses, and the warm-up.
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <unistd.h>

#include <filesystem>
#include <fstream>
#include <sstream>

#include "sim/external/installation.h"
#include "sim/external/kernel/kernel.h"
#include "sim/external/real_node.h"
#include "tests/cli/command_line.h"
#include "tests/support/programs.h"
#include "tests/support/temporary_folder.h"

namespace seedbed::testing {
namespace {

using ::testing::AllOf;
using ::testing::ContainsRegex;
using ::testing::HasSubstr;
using ::testing::Not;

class NodeSetup : public ::testing::Test {
 protected:
  void SetUp() override { SEEDBED_NEEDS("python3"); }

  void write(const std::string& name, const std::string& text) const {
    std::filesystem::create_directories(std::filesystem::path(folder_ / name).parent_path());
    std::ofstream(folder_ / name) << text;
  }
  /// Runs servers without clients. Their logs are in `err`.
  Outcome run(const std::string& with, const std::string& rest = "nodes: 1\nduration: 6s\n") const {
    write("test/scenario.yaml", "protocol: servers\nwith: { " + with + " }\nsettle: 0s\n" + rest);
    return seedbed("run " + folder_ / "test/scenario.yaml" + " --log-stderr");
  }
  static std::string unwrapped(const Outcome& outcome) {
    std::istringstream words(outcome.out + outcome.err);
    std::string text;
    for (std::string word; words >> word;) text += word + " ";
    return text;
  }

  TemporaryFolder folder_;
};

// --- The project

TEST_F(NodeSetup, AScriptInASubfolderFindsTheRestOfItsProject) {
  write("test/shared/name", "the shop");
  write("test/src/own", "beside it");
  write("test/src/start.sh",
        "echo $0 $(cat $(dirname $0)/../shared/name /scenario/own); exec sleep 99");
  EXPECT_THAT(run("command: sh src/start.sh").err,
              HasSubstr("/project/src/start.sh the shopbeside it"));
}

TEST_F(NodeSetup, AScriptBesideTheScenarioKeepsItsReleasedPath) {
  write("test/start.sh", "echo $0 $(pwd); exec sleep 99");
  EXPECT_THAT(run("command: sh start.sh").err, HasSubstr("/scenario/start.sh /data"));
}

TEST_F(NodeSetup, PythonFindsAModuleOfTheProject) {
  write("test/shop/__init__.py", "");
  write("test/shop/api.py", "import time\nprint(__file__, flush=True)\ntime.sleep(99)\n");
  EXPECT_THAT(run("command: python3 -m shop.api").err, HasSubstr("/project/shop/api.py"));
}

TEST_F(NodeSetup, ALinkToABinaryKeepsItsName) {
  write("test/start.sh", "");
  std::filesystem::create_symlink("/bin/sh", folder_ / "test/shell");
  EXPECT_THAT(run("command: [./shell, -c, 'echo I am $0; sleep 99']").err,
              HasSubstr("I am /project/shell"));
}

TEST_F(NodeSetup, AShrunkScenarioKeepsItsProject) {
  write("test/limit", "3");
  write("test/src/start.sh", "sleep $(cat /project/limit); kill -SEGV $$");
  ASSERT_EQ(run("command: sh src/start.sh").code, 1);
  std::filesystem::create_directory(folder_ / "other");
  const std::string small = folder_ / "other/small.yaml";
  ASSERT_EQ(seedbed("shrink " + folder_ / "test/scenario.yaml" + " --seed 1 -o " + small).code, 0);
  EXPECT_THAT(slurp(small), HasSubstr("project: ../test"));
  EXPECT_THAT(seedbed("run " + small).out, HasSubstr("as expected"));
}

TEST_F(NodeSetup, WrongFoldersAreRefusedByName) {
  EXPECT_THAT(unwrapped(run("command: sleep 9, project: nowhere")), HasSubstr("no such folder"));
  EXPECT_THAT(unwrapped(run("command: sleep 9, disk: [var/lib]")),
              HasSubstr("expected an absolute path"));
  EXPECT_THAT(unwrapped(run("command: sleep 9, disk: /proc/x")), HasSubstr("with.disk: /proc/x"));
}

// --- The disk

constexpr auto kCrashAtFour = "nodes: 1\nduration: 6s\nchaos: [{ at: 4s, crash: n1, for: 1s }]\n";

TEST_F(NodeSetup, OnlyTheWarmUpIsDurableWithoutASync) {
  write("test/start.sh",
        "echo found: $(cat early late /var/lib/shop/early /var/lib/shop/late 2>/dev/null).\n"
        "echo 1 >early; echo 2 >/var/lib/shop/early; sleep 2.01\n"
        "echo 3 >late; echo 4 >/var/lib/shop/late; exec sleep 99");
  const std::string with = "command: sh start.sh, disk: [/var/lib/shop]";
  EXPECT_THAT(run(with, kCrashAtFour).err, HasSubstr("found: 1 2."));
  EXPECT_THAT(run(with + ", durable_warmup: false", kCrashAtFour).err,
              AllOf(HasSubstr("found: ."), Not(HasSubstr("found: 1"))));
}

TEST_F(NodeSetup, AnInstallationIsDurableAndTheSameForEverySeed) {
  write("test/install.sh", "sleep 30; echo $NODE $(od -An -N4 -tx4 /dev/urandom) >installed");
  write("test/start.sh", "echo found: $(cat installed).; exec sleep 99");
  const auto log_of = [&](const std::string& seed) {
    const std::string log =
        run("command: sh start.sh, install: sh install.sh",
            "nodes: 2\nduration: 6s\nseed: " + seed + "\nchaos: [{ at: 1s, crash: n2, for: 1s }]\n")
            .err;
    return log.substr(log.rfind("found:"), 19);
  };
  EXPECT_THAT(log_of("1"), ContainsRegex("found: n2 [0-9a-f]{8}\\."));
  EXPECT_EQ(log_of("1"), log_of("2"));
}

TEST_F(NodeSetup, AnInstallationRunsOncePerProcess) {
  const auto install = [](std::uint64_t seed) {
    return external::install({.seed = seed}, {.command = {"/bin/sh", "-c", ">a"}, .seed = seed});
  };
  EXPECT_NE(install(1)->disk, nullptr);
  EXPECT_EQ(install(1), install(2));
}

TEST_F(NodeSetup, AFailedInstallationEndsTheRunWithItsLog) {
  const Outcome failed =
      run("command: sleep 9, install: [sh, -c, 'printf \"no \\033[1;31mlicence\"; exit 3']");
  EXPECT_EQ(failed.code, 2);
  EXPECT_THAT(unwrapped(failed),
              AllOf(HasSubstr("`install` on n1 exited with code 3"), HasSubstr("no licence")));
  EXPECT_THAT(unwrapped(run("command: sleep 9, install: sleep 4000")), HasSubstr("did not end"));
}

TEST_F(NodeSetup, AnInstallationThatWritesOutsideItsNodeIsReported) {
  write("outside/file", "");
  EXPECT_THAT(unwrapped(run("command: sleep 9, install: [sh, -c, 'echo >" +
                            folder_ / "outside/new" + "']")),
              AllOf(HasSubstr("outside/new"), HasSubstr("UNKNOWN")));
}

// --- The health check

TEST_F(NodeSetup, ProgramsSkipTheWarmUpOnceAllAreReady) {
  write("test/start.sh",
        "began=$(date +%s); sleep ${NODE#n}.2; >/run/up; sleep 3\n"
        "echo took $(($(date +%s) - began))s; exec sleep 99");
  const Outcome o =
      run("command: sh start.sh, ready: test -f /run/up, warmup: 60s", "nodes: 2\nduration: 70s\n");
  // n2 passes its check at 2.5 s, which the programs take to be followed by 60 s.
  EXPECT_THAT(o.err, AllOf(ContainsRegex("61\\.[67][0-9]*s n1 took 4s"),
                           ContainsRegex("62\\.[67][0-9]*s n2 took 5s")));
}

TEST_F(NodeSetup, AHealthCheckThatNeverPassesEndsTheRunWithItsOutput) {
  const Outcome o = run("command: sleep 99, ready: [sh, -c, \"echo it's down; exit 1\"]");
  EXPECT_EQ(o.code, 2);
  EXPECT_THAT(unwrapped(o), HasSubstr("n1 did not pass its health check within the warm-up of 2s"));
  EXPECT_THAT(unwrapped(run("command: sleep 99, ready: cat /run/absent")),
              HasSubstr("health check: cat: /run/absent"));
}

TEST_F(NodeSetup, ALoopThatWaitsForTheClockTicksEnds) {
  write("test/calibrate.py",
        "import os, time\nfirst = os.times().elapsed\nwhile os.times().elapsed == first: pass\n"
        "print('calibrated', flush=True)\ntime.sleep(99)\n");
  EXPECT_THAT(run("command: python3 calibrate.py").err, HasSubstr("calibrated"));
}

// --- Addresses

class PrivateAddresses : public NodeSetup {
 protected:
  void SetUp() override {
    SEEDBED_NEEDS("python3");
    if (shell("unshare -n true || unshare -Un true").code != 0) {
      GTEST_SKIP() << "this host does not permit network namespaces";
    }
  }
};

TEST_F(PrivateAddresses, ServersMeetOnTheirEthernetAddresses) {
  write("test/server.py", R"(
import os, socket, time
listener = socket.create_server((os.environ["ADDRESS"], 7000))
time.sleep(0.1)
peer = socket.create_connection(("n2" if os.environ["NODE"] == "n1" else "n1", 7000))
print("called by", listener.accept()[1][0], socket.if_nameindex(), flush=True)
time.sleep(99)
)");
  const Outcome o =
      run("command: python3 server.py, addresses: private", "nodes: 2\nduration: 3s\n");
  EXPECT_EQ(o.code, 0) << o.out;
  EXPECT_THAT(o.err, AllOf(HasSubstr("n1 called by 10.0.1.2 [(1, 'lo'), (2, 'eth0')]"),
                           HasSubstr("n2 called by 10.0.1.1")));
}

TEST_F(PrivateAddresses, TheProcessesAreInAnEmptyNetworkNamespace) {
  external::Machine machine({.ip = 0x0a000101}, folder_ / "machine");
  const auto program = external::traced_program(
      {.command = {"/bin/sh", "-c", "sleep 99 & wait"}, .machine = &machine});
  program->start({});
  const auto& processes = static_cast<external::Kernel&>(*program).processes();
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

TEST_F(PrivateAddresses, AreRefusedWithoutANamespace) {
  write("test/scenario.yaml",
        "protocol: servers\nwith: { command: sleep 9, addresses: private }\nnodes: 1\n");
  const std::string forbid = "echo 0 >/proc/sys/user/max_net_namespaces";
  if (shell("unshare -Ur sh -c '" + forbid + "'").code != 0) {
    GTEST_SKIP() << "this host does not permit user namespaces";
  }
  const Outcome o = shell("unshare -Ur sh -c '" + forbid + " && exec " + binary() + " run " +
                          folder_ / "test/scenario.yaml" + "'");
  EXPECT_EQ(o.code, 2);
  EXPECT_THAT(unwrapped(o), HasSubstr("require an empty network namespace"));
}

// --- Repeated runs

TEST_F(NodeSetup, ACachedNodeRunsNoProgramUntilItsInputsDiffer) {
  const external::TurnCache cache;
  const std::string witness = folder_ / "starts";
  const auto answer_to = [&](const std::string& line) {
    external::RealNode node({.writable = {witness}});
    node.start({.command = {"/bin/sh", "-c", "echo >>" + witness + "; read a; echo got $a"}}, {});
    node.write_stdin(line + "\n");
    node.run({});
    node.run({{external::kSecond, external::kSecond}});
    return node.take_lines().at(0);
  };
  EXPECT_EQ(answer_to("one"), "got one");
  EXPECT_EQ(answer_to("one"), "got one");
  EXPECT_EQ(slurp(witness), "\n");
  EXPECT_EQ(answer_to("two"), "got two");
  EXPECT_EQ(slurp(witness), "\n\n");
}

}  // namespace
}  // namespace seedbed::testing
