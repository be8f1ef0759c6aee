// tools/mutate: what it changes and what it spares, its errors, and its outcomes for a plugin.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>

#include "tests/cli/command_line.h"
#include "tests/support/programs.h"
#include "tests/support/temporary_folder.h"

namespace seedbed::testing {
namespace {

using ::testing::AllOf;
using ::testing::ContainsRegex;
using ::testing::HasSubstr;

class Mutate : public ::testing::Test {
 protected:
  void SetUp() override {
    if (!is_installed("python3")) GTEST_SKIP() << "python3 is not installed";
    std::filesystem::create_directory(folder_ / "tmp");
  }
  void TearDown() override { EXPECT_EQ(in_folder("ls -A tmp 2>/dev/null").out, ""); }

  void put(const std::string& name, const std::string& text) const {
    std::ofstream(folder_ / name) << text;
  }
  Outcome in_folder(const std::string& command) const {
    return shell("cd '" + folder_ / "" + "' && export TMPDIR=\"$PWD/tmp\" SEEDBED= && " + command);
  }
  Outcome mutate(const std::string& arguments) const {
    return in_folder("SEEDBED='" + binary() + "' '" + source_dir() + "/tools/mutate' " + arguments);
  }

  TemporaryFolder folder_;
};

TEST_F(Mutate, ListsTheMutationsOfHandlersInSourcesAndTheirHeaders) {
  put("s.yaml", "");
  put("a.cpp", "#include \"a.h\"\nvoid f() {\n  ++count;\n}\n");
  put("a.h", R"(struct Server {
  void on(Context& ctx, const Report& m) {
    if (m.term < term || !up(a || b)) return;
    ctx.count("reports");
    // mutate: off
    log(m);
    // mutate: on
    term = m.term;
  }
  void describe(auto& d) const {
    d("term", term);
  }
};
struct Deaf : Mutant<Deaf, Server> {
  void hear() {
    forget();
  }
};
void after(const Servers<Server>& servers, Report& report) {
  if (servers.size() > 1) report.examined();
}
)");
  const std::string condition = "  a.h:3  if (m.term < term || !up(a || b)) -> if ";
  EXPECT_EQ(mutate("s.yaml a.cpp --list").out,
            "   0  a.cpp:3  skips ++count\n"
            "   1" +
                condition +
                "(false)\n"
                "   2" +
                condition +
                "(!up(a || b))\n"
                "   3" +
                condition +
                "(m.term < term)\n"
                "   4" +
                condition +
                "(m.term <= term || !up(a || b))\n"
                "   5  a.h:8  skips term = m.term\n");
}

TEST_F(Mutate, SaysWhatIsWrong) {
  put("s.yaml", "");
  put("empty.cpp", "int f() { return 1; }\n");
  put("broken.cpp", "void f() {\n  undeclared();\n}\n");
  put("mutation-0.so", "notes");
  for (const auto& [arguments, complaint] :
       {std::pair{"s.yaml empty.cpp", "no mutation was found in empty.cpp"},
        {"s.yaml broken.cpp", "broken.cpp:2:.*do not compile"},
        {"s.yaml broken.cpp --rerun 1", "numbered 0 to 0"},
        {"s.yaml broken.cpp --rerun 0", "exists and is not a mutated plugin"},
        {"s.yaml", "must be followed by its C"},
        {"rafts", "not a built-in protocol"}}) {
    const Outcome o = mutate(arguments);
    EXPECT_EQ(o.code, 2) << arguments;
    EXPECT_THAT(o.err, ContainsRegex(complaint));
  }
}

class MutateLong : public Mutate {};

TEST_F(MutateLong, OnceInstalledItTestsANewProject) {
  const auto build = std::filesystem::path(binary()).parent_path().parent_path().string();
  ASSERT_EQ(in_folder("cmake --install '" + build + "' --prefix usr").code, 0);
  ASSERT_EQ(in_folder("usr/bin/seedbed new protocol relay").code, 0);
  const std::string command = "usr/bin/seedbed-mutate relay/relay.yaml relay/relay.cpp --seeds 30";
  const Outcome all = in_folder(command);
  EXPECT_THAT(all.out, AllOf(ContainsRegex("killed +3 [^\n]*skips record[^\n]*linearizable"),
                             HasSubstr("sampled from 5\n")))
      << all.err;

  const Outcome one = in_folder(command + " --rerun 3 | tail -n 1 | sh");
  EXPECT_EQ(one.code, 1) << one.err;
  EXPECT_THAT(one.out, HasSubstr("linearizable"));

  const Outcome failing =
      in_folder("echo 'mutant: keeps-nothing' >>relay/relay.yaml && " + command);
  EXPECT_EQ(failing.code, 2);
  EXPECT_THAT(failing.err, HasSubstr("the unchanged protocol fails its swarm"));
}

TEST_F(MutateLong, TellsTheThreeOutcomesApartForABuiltInProtocol) {
  const Outcome o = mutate("simple_paxos --headers --seeds 30");
  EXPECT_THAT(o.out, ContainsRegex("simple_paxos: [1-9][0-9]* killed, [1-9][0-9]* survived, [1-9]"))
      << o.err;
}

TEST_F(MutateLong, KnowsTheStandardNamesOfParameters) {
  const Outcome o = mutate("gossip --sample 1 --seeds 5");
  EXPECT_EQ(o.code, 0) << o.err;
}

}  // namespace
}  // namespace seedbed::testing
