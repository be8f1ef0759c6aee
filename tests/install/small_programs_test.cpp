// The programs with one protocol, which tools/seedbed builds for a first result.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>
#include <string>

#include "sim/protocol/protocol.h"
#include "tests/cli/command_line.h"
#include "tests/support/temporary_folder.h"

namespace seedbed::testing {
namespace {

using ::testing::HasSubstr;

std::filesystem::path programs_folder() { return std::filesystem::path(binary()).parent_path(); }

/// Runs a program under the name that tools/seedbed gives to all of them.
Outcome run_program(const std::string& name, const std::string& arguments) {
  return shell("SEEDBED_CALLED=tools/seedbed '" + (programs_folder() / name).string() + "' " +
               arguments);
}

class SmallestProgram : public ::testing::Test {
 protected:
  /// Returns the choice for `arguments`, in a folder where s.yaml has the text `scenario`.
  std::string chosen(const std::string& scenario, const std::string& arguments) const {
    std::ofstream(folder_ / "s.yaml") << scenario;
    const Outcome o = shell("(root=$PWD && . tools/setup.sh && cd '" + folder_ / "" +
                            "' && smallest_program " + arguments + ")");
    return o.out.substr(0, o.out.find('\n'));
  }

  TemporaryFolder folder_;
};

TEST_F(SmallestProgram, HasTheOnlyProtocolThatIsNamed) {
  EXPECT_EQ(chosen("protocol: raft\n", "run s.yaml --seed 3"), "run-raft");
  EXPECT_EQ(chosen("protocol: paxos\n", "sweep s.yaml s.yaml"), "only-paxos");
  EXPECT_EQ(chosen("nodes: 3\r\nprotocol: raft\r\n", "run s.yaml"), "run-raft");
  EXPECT_EQ(chosen("# protocol: vr\nprotocol: raft  # or paxos\n", "run s.yaml"), "run-raft");
}

TEST_F(SmallestProgram, IsTheCompleteOneInEveryOtherCase) {
  for (const char* arguments :
       {"run s.yaml --set protocol=paxos", "run s.yaml --set=protocol=paxos",
        "run s.yaml --plugin a.so", "run - <s.yaml", "run /dev/stdin <s.yaml", "run absent.yaml",
        "sweep s.yaml .", "bench s.yaml", "list protocols", ""}) {
    EXPECT_EQ(chosen("protocol: raft\n", arguments), "seedbed") << arguments;
  }
  for (const char* scenario :
       {"protocol: raft\nplugin: a.so\n", "{ protocol: raft, nodes: 3 }\n", "protocol: rfat\n",
        "protocol: raft\ncompare:\n  protocol: [raft, vr]\n", "protocol: ../sim\n", "nodes: 3\n"}) {
    EXPECT_EQ(chosen(scenario, "run s.yaml"), "seedbed") << scenario;
  }
}

TEST(SmallPrograms, PrintWhatTheCompleteOnePrints) {
  const std::string faults = " scenarios/tutorial/faults.yaml";
  const std::pair<std::string, std::string> cases[] = {
      {"run-raft", "run" + faults + " --digest"},
      {"run-raft", "run" + faults + " --swarm --seed 7 --digest"},
      {"run-raft", "run" + faults + " --set nodse=3"},
      {"run-raft", "run" + faults + " --help"},
      {"only-raft", "why scenarios/regressions/raft-figure-8.yaml"},
      {"run-servers",
       "run tools/new/server/scenario.yaml --set name=a --set clocks={} "
       "--set duration=3s --set chaos=[] --digest"}};
  for (const auto& [program, arguments] : cases) {
    const Outcome small = run_program(program, arguments);
    const Outcome complete = run_program("seedbed", arguments);
    EXPECT_NE(small.out + small.err, "") << arguments;
    EXPECT_EQ(small.code, complete.code) << arguments;
    EXPECT_EQ(small.out, complete.out) << arguments;
    EXPECT_EQ(small.err, complete.err) << arguments;
  }
}

TEST(SmallPrograms, SayHowToGetTheCompleteAnswer) {
  for (const char* setting : {"protocol=paxos", "'chaos=[{at: 1s, upgrade: n1}]'"}) {
    const std::string arguments = std::string("run scenarios/raft/chaos.yaml --set ") + setting;
    const Outcome o = run_program("run-raft", arguments);
    EXPECT_EQ(o.code, 2);
    EXPECT_THAT(o.err, HasSubstr("--version")) << setting;
    EXPECT_THAT(run_program("seedbed", arguments).err, ::testing::Not(HasSubstr("--version")));
  }
}

TEST(SmallPrograms, TheCompleteOneResumesTheirSweeps) {
  TemporaryFolder folder;
  const std::string sweep =
      "sweep scenarios/tutorial/faults.yaml --seeds 1..2 --out '" + folder / "a.db" + "'";
  ASSERT_EQ(run_program("only-raft", sweep).code, 0);
  const Outcome resumed = run_program("seedbed", sweep + " --resume");
  EXPECT_EQ(resumed.code, 0) << resumed.err;
}

TEST(SmallProgramsLong, EveryProtocolLinksAlone) {
  std::string targets;
  for (const Protocol* protocol : all_protocols()) targets += " run-" + std::string(protocol->name);
  const Outcome o =
      shell("cmake --build '" + programs_folder().parent_path().string() + "' --target" + targets);
  EXPECT_EQ(o.code, 0) << o.out << o.err;
}

}  // namespace
}  // namespace seedbed::testing
