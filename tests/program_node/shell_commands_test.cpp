// Commands with shell syntax, health checks and installations.
#include "sim/base/command_line.h"
#include "sim/scenario/keys/shell_command.h"
#include "tests/program_node/project_fixture.h"

namespace seedbed::testing {
namespace {

TEST(ShellSyntax, IsRecognized) {
  for (const char* text : {"a && b",
                           "a|b",
                           "a; b",
                           "a &",
                           "a >log",
                           "a 2>&1",
                           "a <in",
                           "a $NODE",
                           "a \"${NODE}\"",
                           "a $(b)",
                           "a `b`",
                           "a\nb\n",
                           "a \\\n -b",
                           "X=1 a",
                           "rm *.pid",
                           "a ~/b",
                           "a # it's b",
                           "(a)",
                           "cd a",
                           "exec a",
                           "! a",
                           "cat <<E\nit's\nE\n",
                           "a -b|c",
                           "curl http://b/health|grep ok",
                           "a --b=c&&d",
                           "a --b=c; d",
                           "a --b=c&",
                           "a --id=n$NODE_ID",
                           "a --port=$port",
                           "a b${c}",
                           "a --b=c;d >log",
                           "a --b=c>log"}) {
    EXPECT_TRUE(has_shell_syntax(text)) << text;
  }
}

TEST(ShellSyntax, IsNotSeenInCommandsThatWorkedAsWords) {
  for (const char* text : {"sh start.sh",
                           "a --b=c\n",
                           "\na\n  --b c\n\n  -d\n",
                           "sh -c 'a && $b'",
                           "a '>' \"|\"",
                           "bash -ec \"x=1; echo $x\"",
                           "java -cp lib/* Main",
                           "redis-server --bind *",
                           "a b#c d$",
                           "python3 -c print(1)",
                           "a \"b\\nc\"",
                           "a 'unterminated && b",
                           "a --password=pa$word",
                           "a Pa$$w0rd",
                           "java Main$Inner",
                           "a --peer=n1:2888;2181;x --sync=always",
                           "a --peers n1;n2",
                           "a http://b/?c=1&d=2",
                           "a --match=b|c",
                           "a\n--b=c;d"}) {
    EXPECT_FALSE(has_shell_syntax(text)) << text;
  }
}

TEST(ShellSyntax, OnlyWordsThatAreReadNameTheScenariosFiles) {
  const auto files_in = [](const std::string& text) {
    const std::vector<std::string> words = shell_command(
        text,
        [](const std::string& word, bool is_program) { return word[0] == 'f' && !is_program; });
    return to_text({words.begin() + kFirstShellFile, words.end()});
  };
  EXPECT_EQ(files_in("a f1 >f2 2>>f3 <f4 && f5 'f6' f$x f* $(cat f7) # f8"), "f1 f4 f6 f7");
  EXPECT_EQ(files_in("cat <<f1 f2\nf3\nf1\nX=1 f4 f5; cd a; b f6"), "f2 f5");
}

class Commands : public InProject {};

TEST_F(Commands, AChainRunsInAShellAndFindsTheScenariosScript) {
  write("setup.sh", "echo $NODE >id");
  EXPECT_THAT(
      run("install: rm -rf /data/old && sh setup.sh, command: 'echo id=$(cat id); sleep 9'"),
      HasSubstr("id=n1"));
  EXPECT_EQ(slurp(path("setup.sh")), "echo $NODE >id");
}

TEST_F(Commands, AnOptionReachesTheProgramAsWritten) {
  write("args.sh", "printf '[%s]' \"$@\"; echo; sleep 99");
  EXPECT_THAT(run("command: 'sh args.sh --password=pa$word --peer=n1:2888;2181 --sync=always'"),
              HasSubstr("[--password=pa$word][--peer=n1:2888;2181][--sync=always]"));
}

TEST_F(Commands, AServerThatCannotStartSaysWhetherAShellRanIt) {
  EXPECT_THAT(run("command: 'absent a|b'"), HasSubstr("ran in /bin/sh"));
  EXPECT_THAT(run("command: absent a"),
              AllOf(HasSubstr("cannot start"), Not(HasSubstr("ran in /bin/sh"))));
}

TEST_F(Commands, ABlockIsAScript) {
  write("a b.txt", "text");
  write("s.yaml",
        "protocol: servers\nnodes: 1\nduration: 3s\nwith:\n  command: |\n"
        "    show() { cat 'a b.txt'; echo \" $#\"; }\n    show x y\n    sleep 99\n");
  EXPECT_THAT(seedbed("run " + path("s.yaml") + " --log-stderr").err, HasSubstr("n1 text 2"));
}

TEST_F(Commands, AShrunkScenarioStillFindsTheFilesOfAShellCommand) {
  write("crash.sh", "sleep 1; kill -SEGV $$");
  write_scenario("command: rm -f pid && sh crash.sh, ready: test 'a;b', writable: [out]");
  const std::string small = folder_ / "small.yaml";
  ASSERT_EQ(seedbed("shrink " + path("s.yaml") + " --seed 1 -o " + small).code, 0);
  EXPECT_THAT(slurp(small), AllOf(HasSubstr("project/crash.sh"), HasSubstr("project/out")));
  EXPECT_THAT(seedbed("run " + small).out, HasSubstr("as expected"));
}

TEST_F(Commands, AHealthCheckWithAPipeCanFailAndIsQuotedAfterALongLog) {
  EXPECT_THAT(run("command: sleep 9, ready: echo starting | grep -q serving"),
              HasSubstr("last exited with code 1, and printed nothing"));
  EXPECT_THAT(run_script("sleep 1.2; seq 50", "ready: 'echo no $ADDRESS; echo yet; exit 7'"),
              HasSubstr("last exited with code 7, and printed: no 127.0.1.1 yet"));
}

TEST_F(Commands, OneThatLinuxWouldRefuseIsRefusedByItsSize) {
  EXPECT_THAT(run("command: echo " + std::string(100'000, 'x')), HasSubstr("longer than 64 KiB"));
  EXPECT_THAT(run("command: sleep 9, env: { X: " + std::string(200'000, 'x') + " }"),
              HasSubstr("too large"));
}

TEST_F(Commands, TheProjectCanBeTheWorkingDirectory) {
  write("Makefile", "first line\n");
  EXPECT_THAT(run_script("echo $(pwd) $(head -n 1 Make*)", "workdir: /project"),
              HasSubstr("n1 /project first line"));
  EXPECT_THAT(run_script("pwd", "workdir: /data/a/b"), HasSubstr("n1 /data/a/b"));
  EXPECT_THAT(run_script("", "workdir: /absent"), HasSubstr("no working directory /absent"));
  EXPECT_THAT(run_script("", "workdir: src"), HasSubstr("expected an absolute path"));
}

TEST_F(Commands, TheAccountCanHaveAnotherName) {
  EXPECT_THAT(run_script("echo $(id -un) $(id -gn) $USER $(id -u nobody)", "user: ejabberd"),
              HasSubstr("ejabberd ejabberd ejabberd 65534"));
  EXPECT_THAT(run_script("", "user: root"), HasSubstr("cannot be root"));
}

TEST_F(Commands, AnInstallationIsLoggedAndRunsOncePerSweep) {
  write("install.sh",
        "echo $NODE >>/project/runs; echo built; mkdir d; echo data >d/f; ln -s d/f l; ln d/f h");
  const std::string with =
      "install: sh install.sh, command: 'cmp l h && grep -q data h || kill -SEGV $$; sleep 99'";
  write_scenario(with + ", writable: runs", "nodes: 2\nduration: 3s\n");
  const Outcome swept = seedbed("sweep " + path("s.yaml") + " --seeds 1..8 --jobs 4");
  EXPECT_THAT(swept.out, HasSubstr("8 unknown")) << "none may fail";
  EXPECT_EQ(slurp(path("runs")).size(), 6U) << slurp(path("runs"));
  EXPECT_THAT(run(with), HasSubstr("n1 install: built"));
}

TEST_F(Commands, ASeedThatCannotBootDoesNotEndASweep) {
  write("start.sh", "[ $(od -An -N1 -tu1 /dev/urandom) -gt 50 ] || exit 127; exec sleep 99");
  write_scenario("command: sh start.sh");
  const std::string sweep = "sweep " + path("s.yaml") + " --seeds 1..20";
  EXPECT_THAT(unwrapped(seedbed(sweep)),
              AllOf(HasSubstr("boot: the server on n1 cannot start"), HasSubstr("20 runs")));
  write("start.sh", "exit 127");
  EXPECT_EQ(seedbed(sweep).code, 2);
}

TEST_F(Commands, ASwarmsDiskDoesNotSlowTheBoot) {
  write("start.sh",
        "for i in $(seq 30); do dd if=/dev/zero of=wal bs=1M count=1 conv=fsync status=none; done\n"
        ">/run/up; exec sleep 99");
  write_scenario("command: sh start.sh, ready: test -f /run/up, warmup: 600ms");
  EXPECT_THAT(unwrapped(seedbed("sweep " + path("s.yaml") + " --swarm --seeds 1..8")),
              AllOf(HasSubstr("8 runs"), Not(HasSubstr("health check"))));
  EXPECT_EQ(seedbed("run " + path("s.yaml") + " --set disk.sync=25ms").code, 2);
}

TEST_F(Commands, WhenNothingIsServedTheAdaptersErrorIsShown) {
  ASSERT_EQ(seedbed("new server db " + path("")).code, 0);
  const Outcome o = seedbed("run " + path("scenario.yaml") + " -v --set 'with.command=sleep 999'");
  EXPECT_THAT(unwrapped(o), AllOf(HasSubstr("cannot connect to n1: ConnectionRefusedError"),
                                  HasSubstr("available 0.00%")));
}

}  // namespace
}  // namespace seedbed::testing
