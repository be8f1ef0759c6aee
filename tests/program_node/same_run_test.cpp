// One seed is one run, whatever the shell, the user and the folders of the host.
#include <unistd.h>

#include "sim/base/sanitizers.h"
#include "tests/program_node/project_fixture.h"

namespace seedbed::testing {
namespace {

class SameRun : public InProject, public ::testing::WithParamInterface<std::string> {
 protected:
  /// Returns the log and the digest.
  std::string run_with(const std::string& before, const std::string& program = binary(),
                       const std::string& project = "project") const {
    const Outcome o = shell("cd '" + folder_ / project + "' && (" + before + " '" + program +
                            "' run s.yaml --digest --log-stderr)");
    return o.err + o.out;
  }
};

TEST_P(SameRun, OnEveryHost) {
  SEEDBED_NEEDS("/usr/bin/python3");
  write("node.py", probe_text("inquisitive"));
  const bool is_server = GetParam() == "servers";
  write(
      "s.yaml",
      "protocol: " + GetParam() + "\nnodes: 1\nduration: 3s\nwith:\n" +
          "  command: env /usr/bin/python3 -S node.py\n" +
          (is_server ? "  client: /usr/bin/python3 -S node.py\nworkload: { kind: kv, clients: 1 }\n"
                     : ""));
  // The copy has other inodes, times, modes and a different order in its folders.
  ASSERT_EQ(
      shell("cd " + folder_ / "" + " && chmod 755 . && mkdir project/many && touch " +
            "project/many/a project/many/b && umask 002 && mkdir -p 'a longer/name/many' && "
            "cd 'a longer/name' && touch many/b many/a && cat ../../project/s.yaml >s.yaml && "
            "cat ../../project/node.py >node.py && touch -d 2001-01-01 node.py && cd ../.. && "
            "mkdir -p opt/bin opt/lib/seedbed opt/share/seedbed && from=$(dirname '" +
            binary() +
            "') && cp $from/seedbed opt/bin && cp $from/*.so opt/lib/seedbed && "
            "cp -r $from/python opt/share/seedbed")
          .code,
      0);
  const std::string expected = run_with("");
  ASSERT_THAT(expected, HasSubstr("random_device.so"));
  std::vector<std::string> shells = {"PATH=/usr/bin:/bin",
                                     "PATH=/home/user/.venv/bin:/usr/local/bin:/usr/bin:/opt/bin",
                                     "HOME=/ TZ=Asia/Tokyo LANG=de_DE USER=other",
                                     "umask 077;",
                                     "ulimit -S -n 512;",
                                     "ulimit -n 1024;",
                                     "ulimit -S -s $(ulimit -H -s);",
                                     "ulimit -S -s 4096;",
                                     "ulimit -S -f 100000;",
                                     "TMPDIR=" + folder_ / "opt"};
  if (shell("setarch -R true").code == 0) shells.insert(shells.end(), {"setarch -R", "setarch -L"});
  for (const std::string& other : shells) EXPECT_EQ(run_with(other), expected) << other;
  const std::string installed = folder_ / "opt/bin/seedbed";
  EXPECT_EQ(run_with("", installed, "a longer/name"), expected);
  if (geteuid() != 0 || !is_installed("setpriv")) return;
  EXPECT_EQ(run_with("setpriv --reuid 65534 --regid 65534 --clear-groups", installed), expected);
}

INSTANTIATE_TEST_SUITE_P(Protocols, SameRun, ::testing::Values("servers", "maelstrom"),
                         [](const auto& tested) { return tested.param; });

class CallersShell : public InProject {
 protected:
  std::string run_in(const std::string& before, const std::string& script) const {
    write("start.sh", script + "\nexec sleep 99\n");
    write_scenario("command: sh start.sh");
    return unwrapped(shell(before + " '" + binary() + "' run " + path("s.yaml") + " --log-stderr"));
  }
};

TEST_F(CallersShell, ItsPathStillSuppliesProgramsInItsOrder) {
  write("early/bin/cat", "#!/bin/sh\necho early $(head -n 1 $(dirname $0)/../share)\n");
  write("early/share", "own file");
  write("late/bin/head", "#!/bin/sh\necho late head\n");
  write("late/bin/unusual", "#!/bin/sh\necho unusual\n");
  EXPECT_THAT(run_in("PATH=" + path("early/bin") + ":/usr/bin:/bin:" + path("late/bin"),
                     "echo $(cat) $(unusual) $($(dirname $(command -v unusual))/head)"),
              HasSubstr("n1 early own file unusual late head"));
}

TEST_F(CallersShell, ItsVirtualEnvironmentWorks) {
  ASSERT_EQ(shell("python3 -m venv --without-pip " + path("venv") + " && cd " + path("venv") +
                  "/lib/python*/site-packages && echo 'print(\"in the venv\")' >only_here.py")
                .code,
            0);
  EXPECT_THAT(run_in("PATH=" + path("venv/bin") + ":$PATH", "python3 -c 'import only_here'"),
              HasSubstr("n1 in the venv"));
}

TEST_F(CallersShell, WhatCannotBeHiddenIsNamed) {
  EXPECT_THAT(run_in("JAVA_HOME=/opt/java", ""), HasSubstr("the programs inherit JAVA_HOME"));
  EXPECT_THAT(run_in("ulimit -n 1024;", ""), HasSubstr("replay may differ"));
}

TEST_F(CallersShell, ALimitedAddressSpaceIsRefusedByName) {
  if (detail::has_address_sanitizer()) GTEST_SKIP() << "the sanitizer takes all addresses";
  EXPECT_THAT(run_in("ulimit -v 8000000;", ""), HasSubstr("(ulimit -Hv)"));
}

}  // namespace
}  // namespace seedbed::testing
