// The programs with one protocol, which tools/seedbed builds for a first result.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>
#include <map>
#include <string>
#include <vector>

#include "sim/check/history/families.h"
#include "sim/protocol/protocol.h"
#include "sim/workload/workload.h"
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
  EXPECT_EQ(chosen("protocol: paxos\n", "sweep s.yaml s.yaml"), "sweep-paxos");
  EXPECT_EQ(chosen("protocol: 'vr'\n", "bench --seeds 1..2 s.yaml"), "bench-vr");
  EXPECT_EQ(chosen("protocol: servers\n", "debug s.yaml"), "only-servers");
  EXPECT_EQ(chosen("protocol: raft\n", "run s.yaml --trace -"), "run-raft");
  EXPECT_EQ(chosen("nodes: 3\r\nprotocol: raft\r\n", "run s.yaml"), "run-raft");
  EXPECT_EQ(chosen("# protocol: vr\nprotocol: raft  # or paxos\n", "run s.yaml"), "run-raft");
}

TEST_F(SmallestProgram, ReadsEachWayToNameAScenario) {
  EXPECT_EQ(chosen(R"({"protocol":"vr","nodes":3})", "run s.yaml --spans -"), "run-vr");
  EXPECT_EQ(chosen("about: Try protocol=raft.\nprotocol: vr\n", "sweep ."), "sweep-vr");
  EXPECT_EQ(chosen("protocol: vr\n", "diff s.yaml@1 s.yaml@2"), "sweep-vr");
  std::ofstream(folder_ / "other.yml") << "protocol: raft\n";
  EXPECT_EQ(chosen("protocol: vr\n", "sweep ."), "seedbed");
}

TEST_F(SmallestProgram, IsASmallOneForHelpAndTypos) {
  for (const char* arguments : {"run --help", "run absent.yaml", "run s.yaml"}) {
    EXPECT_EQ(chosen("protocol: rfat\n", arguments), "run-raft") << arguments;
  }
  EXPECT_EQ(chosen("", "rnu s.yaml"), "only-raft");
}

TEST_F(SmallestProgram, HasNoModelForApplicationsFilesAndHistories) {
  EXPECT_EQ(chosen("", "new app"), "only-new");
  EXPECT_EQ(chosen("", "crashes --run a --check b"), "only-crashes");
  EXPECT_EQ(chosen("", "check history.edn"), "only-check");
}

TEST_F(SmallestProgram, IsTheCompleteOneInEveryOtherCase) {
  for (const char* arguments :
       {"run s.yaml --set protocol=paxos", "run s.yaml --set=protocol=paxos",
        "run s.yaml --plugin a.so", "run - <s.yaml", "run /dev/stdin <s.yaml",
        "merge a.db b.db --report a.html", "bench s.yaml --vary protocol=raft,vr", "new protocol a",
        "list protocols", "explain raft", "schema", "--version"}) {
    EXPECT_EQ(chosen("protocol: raft\n", arguments), "seedbed") << arguments;
  }
  for (const char* scenario :
       {"protocol: raft\nplugin: a.so\n", "protocol:\n  vr\n",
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
      {"sweep-raft", "why scenarios/regressions/raft-figure-8.yaml"},
      {"bench-raft", "validate" + faults},
      {"run-chord", "run scenarios/chord/swarm.yaml --quiet"},
      {"run-gossip", "run scenarios/gossip/swarm.yaml --quiet"},
      {"only-check", "check README.md --model nonsense"},
      {"only-crashes", "crashes --run true --check false"},
      {"only-new", "new server Invalid"},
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
  ASSERT_EQ(run_program("sweep-raft", sweep).code, 0);
  const Outcome resumed = run_program("seedbed", sweep + " --resume");
  EXPECT_EQ(resumed.code, 0) << resumed.err;
}

TEST(SmallPrograms, MergeNeedsNoProtocol) {
  for (const std::string options : {"--swarm", "--mutant votes-twice"}) {
    TemporaryFolder folder;
    const Outcome swept = seedbed("sweep scenarios/tutorial/faults.yaml --seeds 1..4 " + options +
                                  " --out " + folder / "a.db");
    const std::string merge = "merge -v " + folder / "all.db " + folder / "a.db";
    const Outcome small = run_program("only-merge", merge);
    std::filesystem::remove(folder / "all.db");
    EXPECT_EQ(small.code, swept.code) << small.err;
    EXPECT_EQ(small.out, run_program("seedbed", merge).out);
  }
}

/// Returns the commands that a build of this target from nothing would run.
std::string build_commands(const std::string& target) {
  return shell("ninja -C '" + programs_folder().parent_path().string() + "' -t commands " + target)
      .out;
}

TEST(SmallPrograms, BuildOnlyWhatTheyNeed) {
  const std::string model = "together/protocols/paxos-", tracer = "together/sim/tracer/syscalls";
  const std::string domain = "together/sim/check/domain", orders = "together/sim/check/orders";
  const std::pair<std::string, std::vector<std::string>> omissions[] = {
      {"bench-raft", {model, tracer, domain}},
      {"bench-chord", {model, tracer, domain, orders, "together/sim/check/transactions"}},
      {"only-check", {model, tracer}},
      {"only-crashes", {model, domain, orders}},
      {"only-new only-servers servers_test", {model}},
      {"world_test", {model, tracer, domain, orders}}};
  const std::string complete = build_commands("seedbed");
  for (const auto& [target, units] : omissions) {
    const std::string commands = build_commands(target);
    ASSERT_NE(commands, "") << target;
    for (const std::string& unit : units) {
      EXPECT_NE(complete.find(unit), complete.npos) << unit;
      EXPECT_EQ(commands.find(unit), commands.npos) << target << " builds " << unit;
    }
  }
}

TEST(SmallPrograms, HaveTheChecksOfEveryWorkloadOfTheirProtocol) {
  std::map<std::string_view, std::string> adder_of_check;
  for (const auto& [name, add] :
       {std::pair("add_register_checks", &detail::add_register_checks),
        std::pair("add_domain_checks", &detail::add_domain_checks),
        std::pair("add_transaction_checks", &detail::add_transaction_checks)}) {
    detail::LinkedChecks family;
    add(family);
    for (const HistoryCheck* check : family.rows) adder_of_check[check->name] = name;
  }
  for (const Protocol* protocol : all_protocols()) {
    const std::string tables = slurp(fmt::format("{}/../programs/run-{}_tables.cpp",
                                                 programs_folder().string(), protocol->name));
    for (const Workload* workload : all_workloads()) {
      if (!protocol->offers(workload->service)) continue;
      std::string_view check = workload->checks.empty() ? workload->name : "kv";
      if (workload->judged_as != nullptr) check = workload->judged_as({});
      EXPECT_THAT(tables, HasSubstr(adder_of_check[check])) << protocol->name << " needs " << check;
    }
  }
}

TEST(SmallProgramsLong, EveryProtocolRunsAlone) {
  for (const Protocol* protocol : all_protocols()) {
    const std::string name(protocol->name);
    const Outcome built = shell(
        fmt::format("cd '{}/..' && flock .lock ninja run-{}", programs_folder().string(), name));
    ASSERT_EQ(built.code, 0) << built.out << built.err;
    if (protocol->real_programs) continue;
    const Outcome ran = run_program("run-" + name, "run scenarios/" + name + "/swarm.yaml --quiet");
    EXPECT_EQ(ran.out, "PASS\n") << name << "\n" << ran.err;
  }
}

}  // namespace
}  // namespace seedbed::testing
