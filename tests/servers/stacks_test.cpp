// Points that differ only in their stacks.
#include "sim/check/temporal/point_pattern.h"
#include "sim/servers/search/known_points.h"
#include "tests/servers/application.h"

namespace seedbed::testing {
namespace {

using ::testing::HasSubstr;
using ::testing::Not;

TEST(PointPatterns, ACallerIsAWholeFunctionOrFrame) {
  constexpr auto kName = "write /data/log @ put+0x1c @ compact+0x90";
  for (const char* pattern : {"^write /data/log$", "log$ @ compact", "write @ put+0x1c"})
    EXPECT_TRUE(matches_point(pattern, kName)) << pattern;
  for (const char* pattern : {"compact", "write @ comp", "write @ put+0x1", "sync @ put"})
    EXPECT_FALSE(matches_point(pattern, kName)) << pattern;
  EXPECT_FALSE(matches_point("write @ put", "write /data/log"));
  EXPECT_TRUE(matches_point("^request a @ b to db$", "request a @ b to db"));
}

TEST(KnownStacks, AreNamedByANewFunctionOrElseByANewFrame) {
  detail::KnownPoints known;
  const auto learn = [&](const std::string& point) {
    const auto novelty = known.novelty_of(point, false);
    known.add(point, false);
    return novelty ? novelty->name : "known";
  };
  EXPECT_EQ(learn("sync f"), "sync f");
  EXPECT_EQ(learn("sync f @ put+0x1 @ main+0x1"), "");
  const std::size_t earlier = known.size();
  EXPECT_EQ(learn("sync f @ put+0x2 @ compact+0x1 @ main+0x2"), "sync f @ compact");
  EXPECT_EQ(learn("sync f @ put+0x1 @ main+0x3"), "sync f @ main+0x3");
  EXPECT_EQ(learn("sync f @ put+0x2 @ main+0x3"), "known");
  EXPECT_TRUE(known.novelty_of("sync f @ compact+0x1", false, earlier));
  EXPECT_TRUE(known.novelty_of("sync f", true));
}

class Stacks : public ApplicationTest {
 protected:
  /// The compaction rewrites the log in place, with the same calls as an append, and only after
  /// more load than a pilot run has.
  void build(const std::string& flags) const {
    write("store.c", R"(#include <fcntl.h>
#include <netinet/in.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>
int file, count, items[9999], blank[9999];
void put(int* from, int n, int at) { if (pwrite(file, from, 4 * n, 4 * at) < 0) _exit(1); }
void compact(void) { put(blank, count, 0), put(items, count, 0); }
void append(int item) { items[count] = item + 1, put(items + count, 1, count), ++count; }
int main(void) {
  signal(SIGPIPE, SIG_IGN);
  file = open("log", O_RDWR | O_CREAT, 0600), count = read(file, items, sizeof items) / 4;
  int server = socket(AF_INET, SOCK_STREAM, 0);
  setsockopt(server, SOL_SOCKET, SO_REUSEADDR, &server, sizeof server);
  bind(server, (void*)&(struct sockaddr_in){AF_INET, htons(7000)}, 16), listen(server, 9);
  for (char line[99];;) {
    FILE* client = fdopen(accept(server, 0, 0), "r+");
    while (fgets(line, sizeof line, client)) {
      if (*line != 'r' && (append(atoi(line)), count % 70 == 0)) compact();
      for (int i = 0; *line == 'r' && i < count; ++i)
        if (items[i]) fprintf(client, "%d ", items[i] - 1);
      fputs("\n", client), fflush(client);
    }
    fclose(client);
  }
})");
    const Outcome built = shell("cc -fno-inline -fno-optimize-sibling-calls " + flags + " " +
                                folder_ / "store.c" + " -o " + folder_ / "store");
    ASSERT_EQ(built.code, 0) << built.err;
    write("adapter.py", shell("cat tests/findings/first-use/adapter.py").out);
    scenario(R"(with: { command: ./store, client: python3 -SB adapter.py, warmup: 1s }
nodes: 1
duration: 10s
workload: { kind: set, reads: 5%, think: 100ms }
promise: { faults: minority }
swarm: [{ chance: 100%, without: [crash, torn_write, reset, drop] }]
)");
  }
  const std::string one_client_ = "--set workload.clients=1 ";
};

TEST_F(Stacks, ATriggerNamesAFunctionInAnyBuildAndMustOccur) {
  SEEDBED_NEEDS("cc");
  const std::string options = one_client_ + R"(--experiment '{ occurrence: 2, wait: 30s,
      after: reaches "write /data/log @ compact", sigkill: it, for: 10ms }')";
  for (const char* flags : {"-O0", "-O2", "-O2 -static"}) {
    build(flags);
    EXPECT_THAT(run(options + " --verify"), Ends(1, "lost")) << flags;
  }
  build("-O2 -Dcompact=renamed");
  EXPECT_THAT(run(options), Ends(3, "experiment 1 did not strike: its trigger did not occur"));
  EXPECT_THAT(call("sweep", "--seeds 1..1 --experiment '{ pause: n1, for: 1s }' " + options),
              Ends(3, "carried out experiment 2"));
}

TEST_F(Stacks, ASweepFindsTheRarePathToACommonCallAlsoInAStrippedProgram) {
  SEEDBED_NEEDS("cc");
  for (const auto& [flags, caller] : {std::pair{"-O2", "@ compact"}, {"-O2 -s", "@ store+0x"}}) {
    build(flags);
    EXPECT_THAT(call("experiments", one_client_).out, Not(HasSubstr("/data/log @")));
    EXPECT_THAT(call("sweep", one_client_ + "--swarm --seeds 1..30 -j1 --until-failure"),
                Ends(1, std::string("/data/log$ ") + caller));
  }
}

}  // namespace
}  // namespace seedbed::testing
