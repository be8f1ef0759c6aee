// No run changes a file of the host. Every file here is in the test's own temporary folder.
#include <fcntl.h>

#include <thread>

#include "sim/programs/tracer/kernel/write_barrier.h"
#include "tests/program_node/project_fixture.h"

namespace seedbed::testing {
namespace {

struct Destruction {
  std::string name, script;
  std::string seen;  // What the node then finds in /project/d, as `grep -r` prints it.
};

class HostFiles : public InProject, public ::testing::WithParamInterface<Destruction> {
 protected:
  std::string state_of_host() const {
    return shell("cd " + path("") +
                 " && find d -printf '%p %m\\n' -type f -printf '%T@\\n' "
                 "-exec cat {} + | sort")
        .out;
  }
};

TEST_P(HostFiles, StayIntactWhileTheNodeSeesItsChange) {
  write("d/f", "old\n");
  const std::string before = state_of_host();
  const std::string result = run_script("cd /project; " + GetParam().script +
                                        "; cd /project; echo seen $(grep -rs '' d | sort) .");
  EXPECT_EQ(state_of_host(), before);
  EXPECT_THAT(result, HasSubstr("seen " + GetParam().seen + "."));
  EXPECT_THAT(result, HasSubstr("unknown containment n1 changed /scenario/d"));
  EXPECT_THAT(result, HasSubstr("the host's files are intact unless `with.writable` lists them"));
}

std::string in_python(const std::string& code) { return "python3 -S -c 'import os\n" + code + "'"; }

INSTANTIATE_TEST_SUITE_P(
    Ways, HostFiles,
    ::testing::ValuesIn(std::vector<Destruction>{
        {"remove", "rm d/f", ""},
        {"remove_tree", "rm -rf d; ! [ -e d ] || echo >&2 seen wrongly", ""},
        {"remove_and_create", "rm -r d; mkdir d; echo new >d/g", "d/g:new "},
        {"overwrite", "echo new >d/f", "d/f:new "},
        {"append", "echo new >>d/f", "d/f:new d/f:old "},
        {"create", "echo 1 >d/a; echo 2 >d/a; mkdir -p d/c/e; mv d/a d/c/e", "d/c/e/a:2 d/f:old "},
        {"special_files", "mkfifo d/p; ln -s f d/l; test -p d/p && cat d/l >d/g",
         "d/f:old d/g:old "},
        {"hard_link", "ln d/f d/g; echo new >d/g", "d/f:new d/g:new "},
        {"dangling_link",
         "ln -s /project/d/g /data/l; echo new >/data/l; test -s /data/l || rm d/g",
         "d/f:old d/g:new "},
        {"truncate", "truncate -s 1 d/f", "d/f:o "},
        {"write_in_place", "printf n 1<>d/f", "d/f:nld "},
        {"rename", "mv d/f d/g", "d/g:old "},
        {"rename_folder", "mv d e; mkdir d; mv e d", "d/e/f:old "},
        {"replace", "sed -i s/old/new/ d/f", "d/f:new "},
        {"move_to_disk", "mv d/f /data", ""},
        {"move_from_tmp", "echo new >/tmp/f; mv /tmp/f d/f", "d/f:new "},
        {"through_link", "ln -s /project/d/f /data/l; echo new >/data/l", "d/f:new "},
        {"through_parent_of_link", "ln -s /project/d /data/l; rm /data/l/../d/f", ""},
        {"through_descriptor", "exec 3<d/f; echo new >/proc/self/fd/3", "d/f:new "},
        {"through_stdin", "{ : >/dev/stdin; } <d/f", ""},
        {"change_mode", "chmod 700 d/f d; touch d/f", "d/f:old "},
        {"fchmod", in_python("os.fchmod(os.open(\"d/f\", 0), 0)"), "d/f:old "},
        {"shorten_appended",
         in_python("os.ftruncate(os.open(\"d/f\", os.O_WRONLY | os.O_APPEND), 2)"), "d/f:ol "}}),
    [](const auto& tested) { return tested.param.name; });

class OutsideTheNode : public InProject {};

TEST_F(OutsideTheNode, OtherNodesKeepTheOriginal) {
  write("f", "old");
  EXPECT_THAT(run_script("[ $NODE = n2 ] || rm /project/f; sleep 1; echo $(cat /project/f 2>&-).",
                         "", "nodes: 2\nduration: 3s\n"),
              AllOf(HasSubstr("n1 ."), HasSubstr("n2 old.")));
}

TEST_F(OutsideTheNode, NoCommandChangesTheProjectOrTheHome) {
  write("home/log", "old\n");
  write("log", "old\n");
  write("work.sh",
        "for d in /.seedbed/home /project; do echo new >>$d/log && mkdir -p $d/.app/a && "
        "echo new >$d/.app/a/x || exit; done; sleep 999");
  write("s.yaml", "protocol: servers\nwith: { command: sh work.sh }\nnodes: 1\nduration: 3s\n");
  const std::string here = "cd " + path("") + " && ", list = here + "grep -r '' . | sort";
  const std::string before = shell(list).out;
  const auto output_of = [&](const std::string& arguments) {
    return unwrapped(
        shell(here +
              "printf 'goto 2s\\non n1 cd /.seedbed/home; echo more >>log; cat log .app/a/x' | "
              "HOME=$PWD/home XDG_CACHE_HOME=$PWD/../cache " +
              binary() + arguments));
  };
  EXPECT_THAT(output_of(" run s.yaml"), HasSubstr("files are intact"));
  EXPECT_THAT(output_of(" sweep s.yaml --seeds 1..2"), HasSubstr("files are intact"));
  EXPECT_THAT(output_of(" debug s.yaml"), HasSubstr("old new more new"));
  EXPECT_EQ(shell(list).out, before);
}

TEST_F(OutsideTheNode, TheKernelRefusesWhatTheTracerMisses) {
  write("own/f", "");
  write("other/f", "");
  bool is_offered = false;
  std::thread([&] {  // Landlock restricts only this thread.
    is_offered = tracer::WriteBarrier({path("own")}).enter();
    EXPECT_EQ(unlink(path("own/f").c_str()), 0);
    EXPECT_EQ(!os::Descriptor(open(path("other/f").c_str(), O_WRONLY)), is_offered);
    EXPECT_EQ(unlink(path("other/f").c_str()) != 0, is_offered);
  })
      .join();
  EXPECT_EQ(is_offered, syscall(444, nullptr, 0, 1) >= 2);  // It asks for Landlock's version.
}

TEST_F(OutsideTheNode, AWritablePathReallyChangesAndIsNamed) {
  write("out/a", "old");
  write("out/b", "old");
  EXPECT_THAT(run_script("echo new >/project/out/a; rm /project/out/b", "writable: out"),
              HasSubstr("pass containment n1 changed /scenario/out/a and other paths, which"));
  EXPECT_EQ(slurp(path("out/a")), "new\n");
  EXPECT_FALSE(std::filesystem::exists(path("out/b")));
}

TEST_F(OutsideTheNode, AParentOfALinkIsFoundThroughTheLink) {
  write("a/file", "");
  EXPECT_THAT(run_script("ln -s /project/a link; mkdir link/../made"),
              HasSubstr("unknown containment n1 changed /scenario/made"));
}

TEST_F(OutsideTheNode, AMaelstromProgramIsContainedToo) {
  write("state", "old");
  write("lib/module.py", "name = 'imported'");
  write("test/node.py", probe_text("importing_node"));
  write("test/s.yaml",
        "protocol: maelstrom\nwith: { command: python3 node.py, workdir: /project }\nnodes: 1\n"
        "duration: 1s\nworkload: { kind: echo }\n");
  const std::string command = "run " + path("test/s.yaml") + " --log-stderr";
  EXPECT_THAT(unwrapped(seedbed(command)),
              AllOf(HasSubstr("imported ['node.py', 's.yaml']"), HasSubstr("PASS")));
  EXPECT_THAT(unwrapped(seedbed(command + " --set 'with.command=python3 node.py ../state'")),
              AllOf(HasSubstr("project/state"), HasSubstr("UNKNOWN")));
  EXPECT_EQ(slurp(path("state")), "old");
}

}  // namespace
}  // namespace seedbed::testing
