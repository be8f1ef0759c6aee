// Work that a run or a sweep does only once, and that must be done again when it would differ.
#include "tests/servers/application.h"

namespace seedbed::testing {
namespace {

using ::testing::AllOf;
using ::testing::HasSubstr;
using ::testing::Not;

class Reuse : public ApplicationTest {
 protected:
  /// Runs a command on the scenario, and returns how often its programs have made this call.
  int calls_of(const std::string& call, const std::string& verb, const std::string& options = "") {
    std::filesystem::remove(other_ / "costs");
    setenv("SEEDBED_COSTS", (other_ / "costs").c_str(), 1);
    setenv("XDG_CACHE_HOME", (other_ / "cache").c_str(), 1);
    last_ = this->call(verb, options);
    for (const char* name : {"SEEDBED_COSTS", "XDG_CACHE_HOME"}) unsetenv(name);
    std::ifstream costs(other_ / "costs");
    int count = 0;
    for (std::string kind, name, amount; costs >> kind >> name >> amount;)
      count += kind == "stops" && name == call ? std::stoi(amount) : 0;
    return count;
  }
  void python_driver(const std::string& code) const {
    write("tests/serial_driver_a.py", "#!/usr/bin/env python3\n" + code);
    scenario(std::string(kCallsNothing) + R"(groups: [{ name: api, command: sleep 999 }]
with: { forks_python: true }
duration: 10s
workload: { kind: commands, folder: tests, clients: 1, think: 10ms, operations: 6, timeout: 2s }
)");
  }

  TemporaryFolder other_;
  Outcome last_;
};

TEST_F(Reuse, AnInstallationIsRepeatedOnlyIfOneOfItsFilesHasChanged) {
  write("install.sh", "sync; ln -s /project/in in; cat in/first in/second >/data/text; true");
  write("in/first", "one\n");
  scenario(
      "nodes: 1\nduration: 3s\nwith: { install: sh install.sh, command: 'cat text; sleep 99' }");
  const auto installs = [&](const std::string& more = "") {
    return calls_of("sync", "run", "--log-stderr " + more) > 0;
  };
  EXPECT_TRUE(installs());
  EXPECT_FALSE(installs("--seed 2"));
  EXPECT_THAT(last_.out, HasSubstr(" one "));
  EXPECT_TRUE(installs("--verify"));
  EXPECT_TRUE(installs("--set with.env.A=b"));
  for (const auto& [file, text] : {std::pair{"in/first", "two"}, {"in/second", "three"}}) {
    write(file, text + std::string("\n"));
    EXPECT_TRUE(installs());
    EXPECT_THAT(last_.out, HasSubstr(text));
  }
  EXPECT_FALSE(installs());
  for (const auto& entry :
       std::filesystem::directory_iterator(other_ / "cache/seedbed/installations"))
    std::filesystem::resize_file(entry, entry.file_size() - 1);
  EXPECT_TRUE(installs());
}

TEST_F(Reuse, AForkedCommandHasItsOwnStateRandomBytesOutputAndStatus) {
  python_driver(R"(import os, random, sys
assert __name__ == "__main__" and sys.argv == [__file__] and not hasattr(os, "used")
os.used = True
os.mkdir(f"/tmp/{random.random()}")
count = len(os.listdir("/tmp"))
print("call", count)
assert count < 6, "too many"
)");
  const int forked = calls_of("execve", "run", "--log-stderr");
  EXPECT_THAT(last_, Ends(1, "AssertionError: too many"));
  EXPECT_THAT(last_.out, AllOf(HasSubstr("#5: call 5"), Not(HasSubstr("seedbed_template"))));
  EXPECT_LT(forked * 2, calls_of("execve", "run", "--set with.forks_python=false"));
  shell("chmod +x " + folder_ / "tests/serial_driver_a.py");
  EXPECT_LE(calls_of("execve", "run"), forked + 2);
  EXPECT_THAT(run("--verify"), Ends(1, "exact replay verified"));
}

TEST_F(Reuse, AForkedCommandIsKilledAtItsTimeout) {
  python_driver(
      "import os, time\nos.mkdir(f'/tmp/{os.getpid()}')\n"
      "if len(os.listdir('/tmp')) == 4: time.sleep(99)\n");
  EXPECT_THAT(run(), Ends(1, "did not end within"));
}

TEST_F(Reuse, AForkedCommandFlushesItsFilesAtItsExit) {
  python_driver(R"(import os, typing
class Order:
    def place(self): pass
typing.Optional[Order]
record = open("/tmp/record", "a")
print("found", os.path.getsize("/tmp/record"))
record.write("x")
)");
  run();
  EXPECT_THAT(log("c1"), HasSubstr("#6: found 5"));
}

TEST_F(Reuse, NoAnswerOutlivesAChangeThatAnotherServiceMakes) {
  write("common/file", "text");
  write("common/look.py", R"(import os, time
for step in "before", "after":
    print(step, {os.path.exists("/common/file") for _ in range(50)}, flush=True)
    time.sleep(2)
time.sleep(99)
)");
  write("compose.yaml", R"(services:
  reader: { image: a, command: python3 -SB /common/look.py, volumes: ["./common:/common"] }
  writer:
    image: a
    command: sh -c "sleep 1; rm /common/file; sleep 99"
    volumes: ["./common:/common"]
)");
  scenario(R"(compose: compose.yaml
groups: [{ name: reader, image: host }, { name: writer, image: host }]
duration: 4s
)");
  const Outcome ran = run();
  EXPECT_THAT(log("reader"), AllOf(HasSubstr("before {True}"), HasSubstr("after {False}")))
      << ran.out;
}

TEST_F(Reuse, TheUsersOwnModulesAreImportedForEachInvocation) {
  python_driver("import json\n");
  write("tests/json.py", "print('our own')");
  run();
  EXPECT_THAT(log("c1"), HasSubstr("#6: our own"));
}

TEST_F(Reuse, AReportAndWhyRunTheProgramsOnce) {
  scenario(std::string(kCallsNothing) + R"(groups: [{ name: api, command: 'sync; sleep 999' }]
duration: 3s
workload: { kind: commands, folder: tests }
)");
  command("parallel_driver_a", "true");
  command("eventually_b", "false");
  const int plain = calls_of("sync", "sweep", "--seeds 1..1");
  EXPECT_EQ(calls_of("sync", "sweep", "--seeds 1..1 --report " + other_ / "r.html"), plain + 1);
  EXPECT_THAT(slurp(other_ / "r.html"), HasSubstr("eventually_b"));
  EXPECT_EQ(calls_of("sync", "why"), 1);
}

TEST_F(Reuse, DriversDoNotWaitForAServiceThatOnlyAnEarlierAuditHasCalled) {
  SEEDBED_NEEDS("curl");
  scenario(R"(groups: [{ name: api, like: stub }, { name: books, like: stub }]
workload: { kind: commands, folder: tests, clients: 1 }
with: { audits_episodes: true }
chaos: [{ episode: 1, at: 1s, pause: api, for: 9ms }, { episode: 2, at: 1s, pause: api, for: 9ms }]
)");
  command("parallel_driver_a", "curl -s api");
  command("eventually_b", "curl -fs books");
  EXPECT_THAT(run(), Ends(0, "ended in episode 2"));
  EXPECT_LT(time_of("c1", "starting eventually", true) - time_of("c1", "starting eventually"), 12);
}

}  // namespace
}  // namespace seedbed::testing
