// No command replaces one of its inputs, another output, or a file of another kind.
#include <gmock/gmock.h>

#include <map>

#include "tests/cli/command_line.h"
#include "tests/support/programs.h"
#include "tests/support/temporary_folder.h"

namespace seedbed::testing {
namespace {

using ::testing::HasSubstr;
using ::testing::StartsWith;

class ProtectedFiles : public ::testing::Test {
 protected:
  void SetUp() override {
    put("s.yaml",
        "protocol: raft\nnodes: 3\nduration: 300ms\nworkload: { kind: kv, clients: 1 }\n");
    put("bug.yaml", slurp(source_dir() + "/scenarios/regressions/raft-forgets-vote.yaml"));
    put("world.yaml", slurp(source_dir() + "/scenarios/raft/small-world.yaml"));
    put("h.edn",
        "{:type :invoke, :process 0, :f :write, :key 1, :value 2}\n"
        "{:type :ok, :process 0, :f :write, :key 1, :value 2}\n");
    std::filesystem::copy(source_dir() + "/tests/cli/programs/echo.py", folder_ / "node.py");
    put("echo.yaml",
        "protocol: maelstrom\nwith: { command: ./node.py }\nnodes: 1\nduration: 1s\n"
        "workload: { kind: echo, clients: 1, rate: 5/s }\n");
  }

  void put(const std::string& name, const std::string& text) const {
    std::ofstream(folder_ / name) << text;
  }
  Outcome in_folder(const std::string& command) const {
    return shell("cd '" + folder_ / "' && " + command);
  }
  Outcome call(const std::string& arguments) const {
    return in_folder("env -u GITHUB_STEP_SUMMARY '" + binary() + "' " + arguments);
  }
  std::map<std::string, std::string> contents() const {
    std::map<std::string, std::string> all;
    for (const auto& entry : std::filesystem::recursive_directory_iterator(folder_ / "")) {
      all[entry.path()] = entry.is_regular_file() ? slurp(entry.path()) : "";
    }
    return all;
  }
  void expect_refused(const std::string& arguments, const std::string& why) const {
    SCOPED_TRACE(arguments);
    const auto before = contents();
    const Outcome o = call(arguments);
    EXPECT_EQ(o.code, arguments.starts_with("maelstrom") ? 254 : 2);
    EXPECT_THAT(o.err, HasSubstr(why));
    EXPECT_EQ(o.out, "");
    EXPECT_TRUE(contents() == before) << "a file was changed or created";
  }

  static constexpr const char* kInput = "an input of this command";
  static constexpr const char* kOtherKind = "the file exists and is not";
  const std::string maelstrom_ =
      "maelstrom test -w echo --bin node.py --node-count 1 --time-limit 1 ";
  TemporaryFolder folder_;
};

struct OutputOption {
  std::string command;  // It ends with the option.
  std::string input;
};

const OutputOption kOutputOptions[] = {
    {"run s.yaml --history", "s.yaml"},
    {"run s.yaml --trace", "s.yaml"},
    {"run s.yaml --spans", "s.yaml"},
    {"run s.yaml --report", "s.yaml"},
    {"trace s.yaml -o", "s.yaml"},
    {"trace s.yaml --from 100ms -o", "s.yaml"},
    {"trace s.yaml --export json -o", "s.yaml"},
    {"trace s.yaml --export perfetto -o", "s.yaml"},
    {"trace s.yaml --export shiviz -o", "s.yaml"},
    {"trace s.yaml --export mermaid -o", "s.yaml"},
    {"sweep s.yaml -j1 --seeds 1 --junit", "s.yaml"},
    {"sweep s.yaml -j1 --seeds 1 --summary", "s.yaml"},
    {"sweep s.yaml -j1 --seeds 1 --report", "s.yaml"},
    {"sweep s.yaml -j1 --seeds 1 --resume --out", "s.yaml"},
    {"bench s.yaml -j1 --seeds 1 --csv", "s.yaml"},
    {"bench s.yaml -j1 --seeds 1 --summary", "s.yaml"},
    {"bench s.yaml -j1 --seeds 1 --report", "s.yaml"},
    {"bench s.yaml -j1 --seeds 1 --resume --out", "s.yaml"},
    {"shrink bug.yaml -j1 --runs 1 -o", "bug.yaml"},
    {"exhaust world.yaml --mutant forgets-vote -o", "world.yaml"},
    {"check h.edn --report", "h.edn"}};

TEST_F(ProtectedFiles, EveryOptionRefusesItsInputAndAFileOfAnotherKind) {
  put("notes.txt", "x");
  for (const auto& [command, input] : kOutputOptions) {
    expect_refused(command + " " + input, kInput);
    expect_refused(command + " notes.txt", kOtherKind);
    expect_refused(command + " echo.yaml", kOtherKind);
    expect_refused(command + " missing/out", "cannot be written");
  }
  expect_refused("run s.yaml --history h.edn", kOtherKind);
  put("index.html", "<!doctype html>\n<p>Mine.\n");
  expect_refused("run s.yaml --report index.html", kOtherKind);
  put("x.db-wal", "mine");
  expect_refused("sweep s.yaml --out x.db", kOtherKind);
}

TEST_F(ProtectedFiles, EveryOptionReplacesAnEmptyFileAndItsEarlierOutput) {
  int number = 0;
  for (const auto& [command, input] : kOutputOptions) {
    const std::string file = "out" + std::to_string(++number);
    put(file, "");
    for (int time = 0; time < 2; ++time) {
      const Outcome o = call(command + " " + file);
      EXPECT_LE(o.code, 1) << command << '\n' << o.err;
      EXPECT_NE(slurp(folder_ / file), "") << command;
    }
  }
}

TEST_F(ProtectedFiles, AnInputIsRecognizedUnderAnyName) {
  ASSERT_EQ(call("shrink bug.yaml -j1 --runs 1 -o small.yaml").code, 0);
  ASSERT_EQ(
      in_folder("mkdir d && ln -s .. d/up && ln -s small.yaml soft && ln small.yaml hard").code, 0);
  for (const std::string& name :
       std::vector<std::string>{"./small.yaml", "d/../small.yaml", "d/up/small.yaml", "soft",
                                "hard", folder_ / "small.yaml"}) {
    expect_refused("shrink small.yaml -o " + name, kInput);
  }
  expect_refused("run - --trace s.yaml < s.yaml", kInput);
  expect_refused("check - --report h.edn < h.edn", kInput);
  expect_refused("check 'h.edn#1' --report h.edn", kInput);
  expect_refused("run s.yaml --logs new --trace new/../s.yaml", kInput);
}

TEST_F(ProtectedFiles, FilesThatAScenarioNamesAreInputs) {
  put("delays.csv", "from,a\na,1\n");
  put("far.yaml",
      "protocol: raft\nnodes: 3\nduration: 1s\n"
      "network: { topology: { regions: delays.csv, place: { a: 3 } } }\n");
  expect_refused("bench far.yaml --csv delays.csv", kInput);
  expect_refused("run echo.yaml --trace node.py", kInput);
  expect_refused("sweep s.yaml echo.yaml --junit node.py", kInput);
  std::filesystem::copy_file(reckless_plugin(), folder_ / "plugin.so");
  expect_refused("run s.yaml --plugin ./plugin.so --report plugin.so", kInput);
  ASSERT_EQ(call("sweep far.yaml -j1 --seeds 1 --out a.db").code, 0);
  for (const std::string file : {"a.db", "far.yaml", "delays.csv"}) {
    expect_refused("merge all.db a.db --report " + file, kInput);
  }
}

TEST_F(ProtectedFiles, TwoOutputsNeverShareAFile) {
  ASSERT_EQ(in_folder("ln -s x dangling && touch one && ln one two").code, 0);
  for (const char* arguments :
       {"run s.yaml --history x --report ./x", "run s.yaml --history x --trace dangling",
        "run s.yaml --history one --report two", "run s.yaml --logs x --report x",
        "run s.yaml --logs x --trace x/n2.log", "run echo.yaml --data x --logs x/n1",
        "sweep s.yaml --out x --junit x", "sweep s.yaml --out x --junit x-wal",
        "bench s.yaml --csv x --summary x"}) {
    expect_refused(arguments, "conflicts with");
  }
  expect_refused("run s.yaml --report one > one", "stdout or stderr is redirected");
  EXPECT_EQ(call("run s.yaml --logs x --report x/r.html").code, 0);
}

TEST_F(ProtectedFiles, AGeneratedScenarioIsKeptOnceItIsEdited) {
  const std::string shrink = "shrink bug.yaml -j1 --runs 1 -o small.yaml";
  ASSERT_EQ(call(shrink).code, 0);
  put("small.yaml", "# This is my note.\n" + slurp(folder_ / "small.yaml"));
  expect_refused(shrink, kOtherKind);
}

TEST_F(ProtectedFiles, DevicesPipesAndStdoutWork) {
  EXPECT_EQ(call("run s.yaml --history /dev/null --trace /dev/null --report /dev/null").code, 0);
  EXPECT_THAT(call("run s.yaml --quiet --history /dev/stdout | cat").out,
              StartsWith("PASS\n{:index 0"));
  put("log", "before\n");
  EXPECT_EQ(call("run s.yaml --quiet --history /dev/stdout >> log").code, 0);
  EXPECT_THAT(slurp(folder_ / "log"), StartsWith("before\nPASS\n{:index 0"));
  EXPECT_THAT(call("run s.yaml --trace -").out, StartsWith("#1 "));
  for (const std::string out : {"-", "/dev/stdout | cat"}) {
    EXPECT_THAT(call("shrink bug.yaml -j1 --runs 1 -o " + out).out, StartsWith("name: "));
  }
  for (const char* command : {"run s.yaml --history -", "sweep s.yaml --out -",
                              "check h.edn --report -", "run s.yaml --logs -"}) {
    expect_refused(command, "cannot share stdout");
  }
}

TEST_F(ProtectedFiles, FoldersKeepOtherFiles) {
  ASSERT_EQ(in_folder("mkdir logs && echo mine > logs/n2.log").code, 0);
  expect_refused("run s.yaml --logs logs", kOtherKind);
  expect_refused("run s.yaml --logs h.edn", "expected a directory");
  expect_refused("run echo.yaml --data logs", "expected a new or empty directory");
  expect_refused("run s.yaml --report logs", "expected a file");
}

TEST_F(ProtectedFiles, ARunThatCannotStartKeepsEarlierOutputs) {
  SEEDBED_NEEDS("python3");
  const std::string outputs = " --trace t --logs logs --history h --report r";
  for (int time = 0; time < 2; ++time) ASSERT_EQ(call("run echo.yaml" + outputs).code, 0);
  ASSERT_THAT(slurp(folder_ / "logs/n1.log"), HasSubstr("handled"));
  put("idle.yaml", "protocol: maelstrom\nnodes: 1\nduration: 1s\n");
  expect_refused("run idle.yaml" + outputs, "command");
  expect_refused("run idle.yaml --in-process" + outputs, "command");
  expect_refused("trace idle.yaml -o t", "command");
  expect_refused("run echo.yaml --data-at 1h --data copies" + outputs, "--data-at");
}

TEST_F(ProtectedFiles, MaelstromTestWritesNothingIfAnOutputIsRefused) {
  SEEDBED_NEEDS("python3");
  expect_refused(maelstrom_ + "--report node.py", kInput);
  expect_refused(maelstrom_ + "--scenario node.py", kInput);
  expect_refused(maelstrom_ + "--scenario s.yaml", kOtherKind);
  expect_refused(maelstrom_ + "--scenario x --report x", "conflicts with");
  for (const char* seconds : {"1", "1", "2"}) {
    const Outcome o = call(maelstrom_ + "--scenario x --report r --time-limit " + seconds);
    EXPECT_EQ(o.code, 0) << o.err;
  }
  EXPECT_THAT(slurp(folder_ / "x"), HasSubstr("duration: 2s"));
}

}  // namespace
}  // namespace seedbed::testing
