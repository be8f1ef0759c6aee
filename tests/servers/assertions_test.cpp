// No assertion is lost, however a program reports it, and correct tests pass.
#include "sim/base/rng.h"
#include "sim/external/machine/python_assertions.h"
#include "sim/servers/node/sdk_reader.h"
#include "tests/servers/application.h"

namespace seedbed::testing {
namespace {

using ::testing::AllOf;
using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::IsEmpty;

class AppAssertions : public ApplicationTest {
 protected:
  AppAssertions() {
    command("parallel_driver_wait", "sleep 0.2");
    write("false.json",
          R"({"antithesis_assert":{"assert_type":"always","message":"x holds","condition":false}})"
          "\n");
  }
  void service(const std::string& keys) const {
    scenario(std::string(kCallsNothing) +
             "with: { warmup: 500ms }\nduration: 2s\n"
             "workload: { kind: commands, folder: tests, clients: 1 }\ngroups: [{ name: api, " +
             keys + " }]");
  }
  /// The script has the variables `record` and `path`, and is killed at the end of the run.
  Outcome python(const std::string& script, const std::string& options = "") const {
    write("api.py",
          "import os, time\nrecord = open('/project/false.json').read()\n"
          "path = os.environ['ANTITHESIS_SDK_LOCAL_OUTPUT']\n" +
              script + "\ntime.sleep(999)");
    service("command: python3 -SB api.py");
    return run(options);
  }
  Outcome sh(const std::string& script) const {
    write("api.sh", script + "\nexec sleep 999");
    service("command: sh api.sh");
    return run();
  }
};

TEST_F(AppAssertions, ABufferIsFlushedOrNoticed) {
  EXPECT_THAT(python("f = open(path, 'w'); f.write(record)"), Ends(1, "FAIL x holds"));
  EXPECT_THAT(python("import ctypes; c = ctypes.CDLL(None); c.fopen.restype = ctypes.c_void_p\n"
                     "c.fputs(record.encode(), ctypes.c_void_p(c.fopen(path.encode(), b'w')))"),
              Ends(1, "FAIL x holds"));
  EXPECT_THAT(python("f = open(path, 'wb'); f.write(record.encode())"),
              Ends(3, "may be in a buffer"));
  EXPECT_THAT(python("if not os.path.exists('ran'): open('ran', 'w'); f = open(path, 'wb')",
                     "--set 'chaos=[{at: 1s, terminate: api, for: 100ms}]'"),
              Ends(3, "may be in a buffer"));
  EXPECT_THAT(python("with open(path, 'wb'): time.sleep(0.1)"), Ends(0, "PASS"));
}

TEST_F(AppAssertions, TheNativeLibraryReceivesRecordsAndFollowsTheSeed) {
  const std::string load = "import ctypes; lib = ctypes.CDLL('/usr/lib/libvoidstar.so')\n";
  EXPECT_THAT(python(load + "lib.fuzz_json_data(record.encode(), ctypes.c_size_t(len(record) - "
                            "1)); lib.fuzz_flush()"),
              Ends(1, "FAIL x holds"));
  const std::string draws = load + "print(lib.fuzz_get_random(), lib.init_coverage_module(1, b''))";
  EXPECT_THAT(python(draws, "--verify"), Ends(0, "PASS"));
  const std::string first = log("api").substr(log("api").find(' '));
  python(draws, "--seed 2");
  EXPECT_THAT(log("api"), ::testing::Not(HasSubstr(first)));
}

TEST_F(AppAssertions, AnyFileCanHoldOne) {
  EXPECT_THAT(python("open(path, 'w').write(record)",
                     "--set with.env.ANTITHESIS_SDK_LOCAL_OUTPUT=/dev/null"),
              Ends(1, "FAIL x holds"));
  for (const std::string file : {"$ANTITHESIS_OUTPUT_DIR/sdk.json", "$ANTITHESIS_OUTPUT_DIR/out",
                                 "/tmp/sdk.jsonl", "/data/a.json"}) {
    EXPECT_THAT(sh("cp /project/false.json " + file), Ends(1, "FAIL x holds")) << file;
  }
  EXPECT_THAT(sh("echo '[1, 2]' >$ANTITHESIS_OUTPUT_DIR/result.json"), Ends(0, "PASS"));
}

TEST_F(AppAssertions, AQuotedConditionIsNotTakenForTrue) {
  const auto with = [&](const std::string& condition) {
    return sh("sed 's/false/\"" + condition +
              "\"/' /project/false.json >>$ANTITHESIS_SDK_LOCAL_OUTPUT");
  };
  EXPECT_THAT(with("false"), Ends(1, "FAIL x holds"));
  EXPECT_THAT(with("0"), Ends(3, "expected true or false"));
  EXPECT_THAT(with("true"), Ends(0, "PASS"));
}

TEST_F(AppAssertions, ThoseOfAnInstallationCount) {
  service("command: sleep 999, install: cat /project/false.json >$ANTITHESIS_SDK_LOCAL_OUTPUT");
  EXPECT_THAT(run(), Ends(1, "FAIL x holds"));
  EXPECT_THAT(call("sweep", "--seeds 1..3 --jobs 2"), Ends(1, "3 failed"));
}

TEST_F(AppAssertions, ACommandReadsItsOwnEventsBack) {
  command("first_log",
          R"(f=$ANTITHESIS_OUTPUT_DIR/history.jsonl; echo '{"put": 7}' >>$f; grep -q put $f)");
  EXPECT_THAT(sh(":"), Ends(0, "PASS"));
  EXPECT_THAT(log("c1"), HasSubstr(R"(event: {"put":7})"));
}

TEST_F(AppAssertions, ASweepFailsOneInDeadPythonCode) {
  write(
      "dead.py",
      "def f():\n  from antithesis.assertions import sometimes\n  sometimes(True, 'it runs', {})");
  write("unused.py",
        "from antithesis.assertions import reachable\nreachable('another program', {})");
  EXPECT_THAT(python("import dead"), Ends(0, "it was not reached in this run"));
  const Outcome sweep = call("sweep", "--seeds 1..2");
  EXPECT_THAT(sweep, AllOf(Ends(1, "it runs"), ::testing::Not(Ends(1, "another program"))));
}

TEST_F(AppAssertions, EachFinalCommandIsJudgedOnItsOwn) {
  command("first_fill", "touch $SHARED/item");
  command("eventually_drain", "rm $SHARED/item");
  command("finally_look", "ls $SHARED/item");
  EXPECT_THAT(sh(":"),
              Ends(0, "finally_look failed after another final command, but passes on its own"));
  command("finally_look", "ls $SHARED/item $SHARED/other");
  EXPECT_THAT(sh(":"), Ends(1, "FAIL finally_look"));
}

TEST_F(AppAssertions, ACommandThatPrintsWithoutEndIsNamed) {
  command("parallel_driver_wait", "exec yes $(printf %0200d 1)");
  EXPECT_THAT(sh(":"),
              AllOf(Ends(1, "FAIL parallel_driver_wait"), Ends(1, "printed more than 256 MiB")));
  EXPECT_THAT(log("c1"), HasSubstr("(the log omits its further output)"));
}

TEST_F(AppAssertions, SleepsEndLateAndPollingTheClockIsCheap) {
  EXPECT_THAT(python(R"(import select
for sleep in time.sleep, lambda s: select.select([], [], [], s):
    lates = set()
    for _ in range(20):
        began = time.monotonic_ns(); sleep(0.01)
        lates.add(time.monotonic_ns() - began - 10_000_000)
    print("late", len(lates) > 10, 50_000 <= min(lates), max(lates) < 110_000)
reads, until = 0, time.monotonic() + 0.02
while time.monotonic() < until: reads += 1
print("few", reads < 20_000))"),
              Ends(0, "PASS"));
  EXPECT_THAT(log("api"), AllOf(HasSubstr("late True"), HasSubstr("few True"),
                                ::testing::Not(HasSubstr("False"))));
}

std::vector<std::string> declared_in(const std::string& source) {
  std::vector<std::string> messages;
  for (const servers::SdkRecord& record :
       servers::SdkReader().read(external::python_declarations(source))) {
    const auto& assertion = std::get<servers::SdkAssertion>(record);
    EXPECT_TRUE(assertion.must_hit && !assertion.is_hit);
    messages.push_back(assertion.message);
  }
  return messages;
}

constexpr const char* kPythonSource = R"py(
from antithesis.assertions import (always, sometimes as maybe,
    unreachable, always_or_unreachable)
from antithesis import assertions as a
import antithesis.assertions
always(f(1, "x") == [2, 3], "one", {"k": "v"})  # always(True, "comment", {})
maybe(x, details={}, message='two ' "\"parts\"")
a.reachable("""three
lines""", {}); antithesis.assertions.always(x == 1, r"fo\ur", {})
unreachable("no", {}), always_or_unreachable(x, "no", {}), other.always(x, "no", {})
always(x, f"{no}", {}), always(x, "no" + y, {}), always(x, "\x6eo", {}), "always(x, 'no', {})"
)py";

TEST(PythonAssertions, AreFoundByTheirImportsAndLiteralMessages) {
  EXPECT_THAT(declared_in(kPythonSource),
              ElementsAre("one", "two \"parts\"", "three\nlines", "fo\\ur"));
  EXPECT_THAT(declared_in("from antithesis.assertions import *\nreachable('a', {})"),
              ElementsAre("a"));
  EXPECT_THAT(declared_in("# antithesis\nfrom mine import always\nalways(x, 'a', {})"), IsEmpty());
}

TEST(PythonAssertions, DamagedSourceGivesOnlyValidRecords) {
  Rng rng(1);
  for (int i = 0; i < 2'000; ++i) {
    std::string source = kPythonSource;
    for (int k = 0; k < 4; ++k)
      source[rng.below(source.size())] = "\"'\\()#\n,\xff=*"[rng.below(11)];
    source.resize(rng.below(source.size()) + 1);
    EXPECT_LE(declared_in(source).size(), 12U);
  }
}

}  // namespace
}  // namespace seedbed::testing
