// `seedbed debug` with real programs and with models, from scripts and through a terminal.
#include <poll.h>
#include <pty.h>

#include <csignal>
#include <regex>

#include "sim/base/rng.h"
#include "tests/servers/application.h"

namespace seedbed::testing {
namespace {

using ::testing::AllOf;
using ::testing::ContainsRegex;
using ::testing::HasSubstr;
using ::testing::Not;

/// Appends a number to a file every 100 ms, without a sync.
constexpr const char* kCounter = R"(
import os, time
for i in range(1, 10**6):
    time.sleep(0.1)
    with open("count", "a") as file:
        print(i, file=file)
    print("counted", i, "so far", flush=True)
)";

/// Its second thread deadlocks with the first, or crashes, after a second.
constexpr const char* kBuggyServer = R"(
#include <pthread.h>
#include <stdlib.h>
#include <unistd.h>
pthread_mutex_t a = PTHREAD_MUTEX_INITIALIZER, b = PTHREAD_MUTEX_INITIALIZER;
__attribute__((noinline)) void store_order(int* row, int order) { *row = order; }
__attribute__((noinline)) void lock_b_then_a(void) {
  pthread_mutex_lock(&b), sleep(1), pthread_mutex_lock(&a);
}
__attribute__((noinline)) void lock_a_then_b(void) {
  pthread_mutex_lock(&a), sleep(1), pthread_mutex_lock(&b);
}
void* work(void* unused) {
  if (getenv("CRASH")) sleep(3), store_order(0, 4711);
  lock_b_then_a();
  return unused;
}
int main(void) {
  pthread_t worker;
  pthread_create(&worker, 0, work, 0);
  lock_a_then_b();
  pause();
}
)";

/// Runs a shell command on a pseudo-terminal.
class Terminal {
 public:
  explicit Terminal(const std::string& command) {
    winsize size = {.ws_row = 24, .ws_col = 80, .ws_xpixel = 0, .ws_ypixel = 0};
    child_ = forkpty(&master_, nullptr, nullptr, &size);
    if (child_ != 0) return;
    execl("/bin/sh", "sh", "-c", ("TERM=xterm exec " + command).c_str(), nullptr);
    _exit(127);
  }
  Terminal(const Terminal&) = delete;
  Terminal& operator=(const Terminal&) = delete;
  ~Terminal() {
    if (child_ > 0) end();
    close(master_);
  }

  void type(const std::string& keys) const {
    ASSERT_EQ(::write(master_, keys.data(), keys.size()), std::ssize(keys));
  }
  /// Returns the output up to this text, or all of it if the program ends or hangs first.
  std::string until(const std::string& text) {
    while (unread_.find(text) == std::string::npos && read_more()) continue;
    const std::size_t size = std::min(unread_.find(text), unread_.size()) + text.size();
    std::string seen = unread_.substr(0, size);
    unread_.erase(0, size);
    return seen;
  }
  /// Returns -1 if the program hangs.
  int exit_code() {
    while (read_more()) continue;
    return end();
  }

 private:
  bool read_more() {
    constexpr int kMostMilliseconds = 100'000;
    pollfd input{master_, POLLIN, 0};
    if (poll(&input, 1, kMostMilliseconds) <= 0) return false;
    char bytes[4096];
    const ssize_t count = read(master_, bytes, sizeof bytes);
    has_closed_ = count <= 0;
    if (!has_closed_) unread_.append(bytes, static_cast<std::size_t>(count));
    return !has_closed_;
  }
  int end() {
    if (!has_closed_) kill(child_, SIGKILL);
    int status = 0;
    waitpid(std::exchange(child_, 0), &status, 0);
    return WIFEXITED(status) ? WEXITSTATUS(status) : -1;
  }

  bool has_closed_ = false;
  int master_ = -1;
  pid_t child_ = 0;
  std::string unread_;
};

class Debug : public ApplicationTest {
 protected:
  void counter(const std::string& chaos = "[{ at: 4s, crash: n1, for: 1s }]") const {
    write("counter.py", kCounter);
    scenario("nodes: 1\nduration: 6s\nsettle: 1s\nwith: { command: python3 counter.py }\nchaos: " +
             chaos + "\n");
  }
  void buggy_server() const {
    write("server.c", kBuggyServer);
    scenario(
        "nodes: 1\nduration: 5s\nsettle: 1s\n"
        "with: { install: cc -g -pthread /project/server.c -o server, command: /data/server }\n");
  }
  /// Runs the lines as a script in the test's folder.
  Outcome debug(const std::string& lines, const std::string& arguments = "app.yaml") const {
    write("script", lines);
    return shell("cd " + folder_ / "" + " && timeout 100 " + binary() + " debug " + arguments +
                 " < script");
  }
  static std::string regression(const std::string& name) {
    return source_dir() + "/scenarios/regressions/" + name + ".yaml";
  }
};

TEST_F(Debug, FindsTheLostOrderOfTheShopAtAPrompt) {
  const std::string in_folder = "cd " + folder_ / "" + " && " + binary();
  ASSERT_EQ(shell(in_folder + " new app shop").code, 0);
  const std::string run =
      folder_ / "shop/scenario.yaml" + " --set with.env.OUTBOX=off --set " +
      "'chaos=[{at: 4s, after: logs \"accepted order\", terminate: it, for: 1s}]'";
  const Outcome failed = seedbed("run " + run);
  EXPECT_THAT(failed.out, ContainsRegex("\ndebug:  [^\n]* debug [^\n]*--seed 1\n$"));
  std::smatch lost;
  ASSERT_TRUE(std::regex_search(failed.out, lost, std::regex("order ([0-9]+) was accepted")));

  Terminal terminal(binary() + " debug " + run);
  EXPECT_THAT(terminal.until("s) "), AllOf(HasSubstr("FAIL"), HasSubstr("] running")));
  terminal.type("goto log accepted order " + lost.str(1) + "\r");
  const std::string accepted = terminal.until("s) ");
  std::smatch at;
  ASSERT_TRUE(std::regex_search(accepted, at, std::regex("([0-9.]+s) (api-.) accepted order")));
  terminal.type("goto fault 1\r");
  EXPECT_THAT(terminal.until("s) "), HasSubstr("just before fault 1"));

  const std::string query =
      at.str(2) + " python3 -c \"import sqlite3; print(sqlite3.connect(" +
      "'orders.db', 0).execute('select * from orders where id = " + lost.str(1) +
      "').fetchall())\"";
  terminal.type(query + "\x01on \r");  // Ctrl-A moves to the start of the line.
  EXPECT_THAT(terminal.until("s) "), HasSubstr("[(" + lost.str(1) + ", 0)]"));
  terminal.type("when " + query + "\r");
  EXPECT_THAT(terminal.until("What happened then"),
              HasSubstr("The result changes at " + at.str(1)));
  terminal.until("s) ");
  terminal.type("omit 1\r");
  EXPECT_THAT(terminal.until("s) "), HasSubstr("PASS"));
  terminal.type("\x04");
  EXPECT_EQ(terminal.exit_code(), 0);
}

TEST_F(Debug, ThePromptSurvivesMistakesAndCtrlC) {
  counter();
  Terminal terminal(binary() + " debug " + folder_ / "app.yaml" + " --at 3s");
  terminal.until("(3.000000s) ");
  terminal.type("lgo\r");
  EXPECT_THAT(terminal.until("s) "), HasSubstr("did you mean 'log'?"));
  terminal.type("on n1 while sleep 0.001; do echo $((6 * 7)); done\r");
  terminal.until("42");
  terminal.type("\x03");
  EXPECT_THAT(terminal.until("(3.000000s) "), HasSubstr("cancelled"));
  terminal.type("forward 1\r");
  terminal.until("s) ");
  terminal.type("\x1b[A\r");  // The arrow recalls the previous line.
  EXPECT_THAT(terminal.until("s) "), HasSubstr("counted 31 so far"));
  terminal.type("quit\r");
  EXPECT_EQ(terminal.exit_code(), 0);
}

// Each change of the terminal's mode is delayed, as on a busy machine. A Ctrl-D that arrives in
// canonical mode is read as a null byte afterwards.
TEST_F(Debug, TheTerminalIsReadyWhenThePromptAppears) {
  SEEDBED_NEEDS("strace");
  Terminal terminal("strace -o /dev/null -e inject=ioctl:delay_enter=20ms " + binary() + " debug " +
                    regression("raft-forgets-vote") + " --at 100ms");
  terminal.until("(0.100000s) ");
  terminal.type("nodes\r");
  EXPECT_THAT(terminal.until("(0.100000s) "), HasSubstr("n3"));
  terminal.type("\x04");
  EXPECT_EQ(terminal.exit_code(), 0);
}

TEST_F(Debug, NoSequenceOfCommandsChangesTheRun) {
  counter();
  const std::string digest = call("run", "--digest").out.substr(0, 16);
  const char* const lines[] = {"on n1 rm count",
                               "on n1 echo 0 > count; sync",
                               "on n1 kill -9 5000000",
                               "on n1 sleep 2",
                               "shell n1\nrm -r /data/*\nexit",
                               "ps n1",
                               "back 700ms",
                               "forward 900ms",
                               "goto fault 1",
                               "back 3"};
  Rng rng(7);
  std::string script = "goto 3s\n";
  for (int i = 0; i < 30; ++i) script += lines[rng.below(std::size(lines))] + std::string("\n");
  const Outcome outcome = debug(script + "goto log counted 25\non n1 wc -l count\ngoto end\n");
  EXPECT_THAT(outcome.out, ::testing::EndsWith("25 count\n"));
  EXPECT_THAT(outcome.err, AllOf(HasSubstr("digest " + digest), Not(HasSubstr("warning"))));
}

TEST_F(Debug, ACommandIsUndoneButAShellKeepsItsEffects) {
  counter();
  const Outcome outcome = debug(
      "on n1 echo one > /tmp/f\non n1 cat /tmp/f\nshell n1\ncd /tmp\necho two > f\ncat /tmp/f\n",
      "app.yaml --at 3s");
  EXPECT_EQ(outcome.code, 1);
  EXPECT_THAT(outcome.out, ContainsRegex("^cat: /tmp/f: No such file or directory\ntwo\n$"));
}

TEST_F(Debug, ANodeThatIsDownShowsWhatItsDiskHasKept) {
  counter();
  const Outcome outcome =
      debug("on n1 tail -1 count\nforward 1ms\nnodes\non n1 grep -q 39 count || echo lost\n",
            "app.yaml --at 'fault 1'");
  EXPECT_EQ(outcome.code, 0) << outcome.err;
  EXPECT_THAT(outcome.out, ContainsRegex("^39\nn1 +down\nlost\n$"));
}

TEST_F(Debug, FindsWhenACommandBeginsToFail) {
  counter();
  const Outcome outcome =
      debug("when n1 date +%N; ! grep -q 33 count\nwhen n1 true\n", "app.yaml --at 3.9s");
  EXPECT_THAT(outcome.out,
              ContainsRegex("The result changes at 3\\.3.*\n> 3\\.3[0-9]*s n1 counted 33"));
  EXPECT_THAT(outcome.out, HasSubstr("is already the present one"));
  EXPECT_EQ(outcome.code, 1);
}

TEST_F(Debug, WarnsIfAProgramDoesNotRepeatItself) {
  counter();
  write("counter.py",
        "import sys, time\nprint(open('/project/word').read(), file=sys.stderr)\n"
        "time.sleep(1000)\n");
  write("word", "first");
  Terminal terminal(binary() + " debug " + folder_ / "app.yaml" + " --at 3s");
  terminal.until("s) ");
  write("word", "another");
  terminal.type("on n1 true\r");
  EXPECT_THAT(terminal.until("s) "), HasSubstr("did not repeat"));
}

TEST_F(Debug, OmittingOneFiringLeavesTheOthersAndCanBeSaved) {
  counter("[{ every: 800ms..1200ms, pause: n1, for: 10ms..90ms }]");
  const std::string faults = debug("faults\n").out;
  std::smatch rows;
  ASSERT_TRUE(std::regex_search(faults, rows, std::regex("  1(.*\n)  2(.*\n)  3(.*\n)"))) << faults;
  const Outcome changed = debug("omit 2\ngoto 5.5s\ninject isolate: n1, for: 5ms\nsave new.yaml\n");
  EXPECT_EQ(changed.code, 0) << changed.err;
  EXPECT_THAT(debug("faults\n", "new.yaml").out,
              AllOf(HasSubstr("  1" + rows.str(1) + "  2" + rows.str(3)),
                    HasSubstr("5.500000s  isolate n1")));
  EXPECT_THAT(debug("save app.yaml\n").err, HasSubstr("an input of this command"));
}

TEST_F(Debug, ACrashLeavesACoreFileBesideTheLogs) {
  SEEDBED_NEEDS("gdb");
  SEEDBED_NEEDS("cc");
  buggy_server();
  const std::string run = "run " + folder_ / "app.yaml" + " --set with.env.CRASH=1";
  const std::string logged = run + " --logs " + folder_ / "logs";
  EXPECT_EQ(seedbed(logged + " --digest").out, seedbed(run + " --digest").out);
  const std::string out = seedbed(logged).out;  // It replaces the first file.
  std::smatch command;
  ASSERT_TRUE(std::regex_search(out, command, std::regex("core:   (gdb .*)"))) << out;
  EXPECT_THAT(shell(command.str(1) + " -batch -ex backtrace").out,
              AllOf(HasSubstr("SIGSEGV"), ContainsRegex("#0 .*store_order \\(row=0x0, order=4711"),
                    ContainsRegex("#1 .* work ")));
  EXPECT_THAT(debug("stacks n1\n", "app.yaml --set with.env.CRASH=1").out,
              HasSubstr("store_order (row=0x0"));

  write("logs/n1.core", "my notes");
  EXPECT_THAT(seedbed(logged).out, HasSubstr("is not a core file from Seedbed"));
  EXPECT_EQ(slurp(folder_ / "logs/n1.core"), "my notes");
}

TEST_F(Debug, ShowsTheStacksOfADeadlock) {
  SEEDBED_NEEDS("gdb");
  SEEDBED_NEEDS("cc");
  buggy_server();
  const Outcome outcome = debug("ps n1\nstacks n1\ncore n1\n");
  EXPECT_THAT(outcome.out, AllOf(HasSubstr("2 in futex"), HasSubstr("in lock_a_then_b ()"),
                                 HasSubstr("in lock_b_then_a ()"), HasSubstr("n1.5000000.core\n")));
  EXPECT_THAT(outcome.err, Not(HasSubstr("Could not load")));
  EXPECT_TRUE(std::filesystem::exists(folder_ / "n1.5000000.core"));
}

TEST_F(Debug, ShowsAModelsStateAndWhenItChanged) {
  const Outcome outcome = debug("state n1\nwhen n1 role\nback 1\nstate n1 role\nomit 1 2\nundo\n",
                                regression("raft-forgets-vote"));
  EXPECT_EQ(outcome.code, 0) << outcome.err;
  EXPECT_THAT(
      outcome.out,
      ContainsRegex("^role: leader\n.*Before:\n  role: candidate\n.*> [^\n]*RequestVoteReply"
                    ".*\nrole: candidate\nPASS, but .*\nFAIL  election_safety"));
}

TEST_F(Debug, StopsInGdbAtAnEventOfAModel) {
  SEEDBED_NEEDS("gdb");
  write("gdb.in", "backtrace\nkill\n");
  const Outcome outcome =
      seedbed("debug " + regression("raft-forgets-vote") + " -c 'gdb 11' < " + folder_ / "gdb.in");
  EXPECT_THAT(outcome.out, AllOf(HasSubstr("SIGTRAP"), HasSubstr("seedbed::World::")));
}

TEST_F(Debug, OmitsAFaultOfAnAdversary) {
  const std::string run = source_dir() + "/scenarios/raft/swarm.yaml --set adversary=true";
  const Outcome outcome = debug("faults\nomit 1\nsave listed.yaml\n", run);
  EXPECT_EQ(outcome.code, 0) << outcome.err;
  const auto count = [](const std::string& text) { return std::ranges::count(text, '\n'); };
  EXPECT_LT(count(debug("faults\n", "listed.yaml").out), count(outcome.out) - 2);
}

TEST_F(Debug, NamesWhatIsWrongWithALine) {
  const std::pair<const char*, const char*> cases[] = {
      {"goto noon", "expected a time such as 2.5s"},
      {"goto fault 3", "expected a fault from 1 to 2, got '3'"},
      {"goto log nothing", "no line of the log contains 'nothing'"},
      {"state n9", "expected a node (n1, n2, n3"},
      {"state n1 colour", "describes no field 'colour'"},
      {"on n1 ls", "run no programs"},
      {"inject crush: n1", "unknown fault 'crush'"},
      {"faults 2", "takes no arguments"},
      {"undo", "has not been changed"}};
  for (const auto& [line, message] : cases) {
    const Outcome outcome =
        debug(std::string(line) + "\nverdict\n", regression("raft-forgets-vote"));
    EXPECT_EQ(outcome.code, 2) << line;
    EXPECT_THAT(outcome.err, HasSubstr(message));
    EXPECT_EQ(outcome.out, "") << line;
  }
}

}  // namespace
}  // namespace seedbed::testing
