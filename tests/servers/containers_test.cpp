// What a container has under Compose: verified images, shared volumes, names and a fresh start.
#include "tests/servers/app_images.h"

namespace seedbed::testing {
namespace {

using ::testing::AllOf;
using ::testing::HasSubstr;
using ::testing::Not;

class Containers : public AppImages {
 protected:
  /// Both services run the same image. Each script is followed by a long sleep.
  void pair(const std::string& a, const std::string& b, const std::string& keys,
            const std::string& rest = "") const {
    write("a.sh", a + "\nexec sleep 99\n");
    write("b.sh", b + "\nexec sleep 99\n");
    service(fmt::format("image: ./image.tar, command: sh /project/a.sh, {0} }}\n"
                        "  b: {{ image: ./image.tar, command: sh /project/b.sh, {0}",
                        keys),
            rest);
  }
};

TEST_F(Containers, ADamagedImageIsRefusedAndAnIntactOneIsNamedByItsDigest) {
  const std::string config = image_config(R"({"Cmd": ["sh", "-c", "sleep 99"]})");
  write("config", config);
  write_oci_layout(folder_ / "layout", config, {base_layer(), tar_of({{"conf", "fsync=1"}})});
  service("image: ./layout");
  EXPECT_THAT(call("run", "--json"), Ends(0, external::digest_of_file(folder_ / "config")));
  ASSERT_EQ(shell("cd " + folder_ / "layout" +
                  " && sed -i s/fsync=1/fsync=0/ blobs/*/* && touch index.json")
                .code,
            0);
  EXPECT_THAT(run(), Ends(2, "it is damaged"));
}

TEST_F(Containers, OneArchiveHoldsSeveralImagesAndTheCacheIsBounded) {
  const auto config = [](const std::string& word) {
    return image_config(R"({"Cmd": ["sh", "-c", "echo )" + word + R"(; sleep 99"]})");
  };
  write("all.tar", tar_of({{"1.json", config("one")},
                           {"2.json", config("two")},
                           {"layer.tar", base_layer()},
                           {"manifest.json", R"([
{"Config": "1.json", "Layers": ["layer.tar"], "RepoTags": ["docker.io/library/one:latest"]},
{"Config": "2.json", "Layers": ["layer.tar"], "RepoTags": ["team/two:2"]}])"}}));
  setenv("SEEDBED_IMAGE_CACHE_MIB", "0", 1);
  for (const auto& [name, word] : {std::pair{"one", "one"}, {"team/two:2", "two"}}) {
    service(fmt::format("image: '{}'", name));
    EXPECT_THAT(run("--set 'compose={file: compose.yaml, images: all.tar}'"), Ends(0, "PASS"));
    EXPECT_THAT(log("app"), HasSubstr(word));
  }
  unsetenv("SEEDBED_IMAGE_CACHE_MIB");
  EXPECT_EQ(shell("ls -d " + folder_ / "cache/seedbed/images/*/root | wc -l").out, "1\n");
  service("image: ./all.tar");
  EXPECT_THAT(run(), Ends(2, "found 2: one:latest, team/two:2"));
}

TEST_F(Containers, OpenDescriptorsFollowAFileAndNoPathChangesTheImage) {
  image("{}", {base_layer({{"log", ""}, {"other", "old\n"}})});
  write("src/data", "host\n");
  const std::string script = R"(exec 3</log; echo line >>/log; cat <&3
echo new 3</other >>/dev/fd/3; echo new >>/proc/self/root/app/data; cat /other /app/data | xargs
cat /dev/own 2>/dev/null; echo own >/dev/own; cat /dev/own)";
  for (int i = 0; i < 2; ++i) {
    EXPECT_EQ(output_of(script, "volumes: ['./src:/app']"), "line\nold new host new\nown\n");
  }
  EXPECT_EQ(slurp(folder_ / "src/data"), "host\n");
}

TEST_F(Containers, ADescriptorLocksAndChangesTheFileThatHasMovedUp) {
  SEEDBED_NEEDS("flock");
  write("src/a", ""), write("src/b", ""), write("src/c", "");
  write("s.sh", R"(exec 4</app/a; flock 4; echo x >>/app/a; flock -n /app/a true || echo held
python3 -c 'import os, ctypes; os.fchmod(os.open("/app/b", 0), 0o700)
ctypes.CDLL(None).lchmod(b"/app/c", 0o711)'; stat -c %a /app/b /app/c | xargs; exec sleep 99)");
  service("image: host, command: sh /project/s.sh, volumes: ['./src:/app']");
  EXPECT_THAT(run(), Ends(0, "PASS"));
  EXPECT_THAT(log("app"), AllOf(HasSubstr("held"), HasSubstr("700 711")));
}

TEST_F(Containers, ProcessOneAndItsChildrenWaitForAnyChildAndSignalEachOther) {
  image("{}", {base_layer()});
  EXPECT_EQ(output_of("trap 'echo got' USR1; (sleep 1; kill -USR1 1) & setsid sh -c "
                      "'sleep 0.1; echo $? $PPID; :'; wait; grep PPid /proc/1/status | xargs"),
            "0 1\ngot\nPPid: 0\n");
}

TEST_F(Containers, RootIgnoresPermissions) {
  image("{}", {base_layer()});
  EXPECT_EQ(
      output_of(
          "mkdir /d; : >/d/key; chmod 400 /d/key; chmod 555 /d; echo new >/d/key\n"
          ": >/d/other; cat /d/key; stat -c %a /d /d/key; chmod 600 /d/key; stat -c %a /d/key"),
      "new\n555\n400\n600\n");
}

TEST_F(Containers, ServicesShareVolumesAndFolders) {
  image("{}", {base_layer({{"v/seed", "image\n"}})});
  write("src/seed", "host\n");
  pair("for d in /v /s; do echo a >>$d/seed; mkdir $d/d; ln -s /etc/group $d/d/link; done",
       "sleep 1; cat /v/seed /s/seed /v/d/link | head -5 | xargs; ls /s /s/own | xargs",
       "volumes: ['state:/v', './src:/s', /s/own]", "chaos: [{ at: 3s, crash: all, for: 500ms }]");
  EXPECT_THAT(run("--verify"), AllOf(Ends(0, "PASS"), Ends(0, "keeps even its unsynced data")));
  EXPECT_THAT(log("b"), AllOf(HasSubstr("image a host a root:x:0:"), HasSubstr("/s: d own seed"),
                              HasSubstr("image a a host a")));
  EXPECT_EQ(slurp(folder_ / "src/seed"), "host\n");
}

TEST_F(Containers, ALockInASharedVolumeExcludesAnotherServiceUntilItsHolderDies) {
  SEEDBED_NEEDS("flock");
  write("compose.yaml", R"(
services:
  a: { image: host, volumes: ["v:/v"], command: flock /v/lock sleep 99 }
  b: { image: host, volumes: ["v:/v"], depends_on: [a],
       command: flock /v/lock sh -c "echo got; sleep 99" }
volumes: { v: })");
  scenario(
      "compose: compose.yaml\nduration: 6s\nworkload: { kind: commands, folder: tests }\n"
      "chaos: [{ at: 3s, terminate: a, for: 1s }]\n" +
      std::string(kCallsNothing));
  EXPECT_THAT(run(), Ends(0, "PASS"));
  EXPECT_NEAR(time_of("b", "got"), 3.0, 0.01);
}

TEST_F(Containers, NamesAndFixedAddressesAreThoseOfTheFile) {
  image("{}", {base_layer()});
  write("a.sh", "exec httpd -f -p 172.28.1.2:80 -h /etc");
  write("b.sh",
        "sleep 1; nslookup a 127.0.0.11 | grep -c 172.28.1.2; nslookup none | grep -q NXDOMAIN && "
        "wget -qO- old/group | head -1; exec sleep 99");
  service(
      "image: ./image.tar, command: sh /project/a.sh, container_name: a,\n"
      "    networks: { n: { ipv4_address: 172.28.1.2 } } }\n"
      "  b: { image: ./image.tar, command: sh /project/b.sh, extra_hosts: ['old:172.28.1.2']");
  EXPECT_THAT(run(), Ends(0, "PASS"));
  EXPECT_THAT(log("b"), AllOf(HasSubstr("s 1\n"), HasSubstr("root:x:0:")));
}

TEST_F(Containers, TheCommandIsProcessOneAndARestartEmptiesTmpfs) {
  image(R"({"Entrypoint": ["missing"]})", {base_layer()});
  EXPECT_EQ(
      output_of("echo $$ $(ls /run; ls /dev/shm) >/proc/1/fd/1; touch /run/pid /dev/shm/x",
                "tmpfs: /run, entrypoint: ['']", "chaos: [{ at: 3s, terminate: app, for: 1s }]"),
      "1\n1\n");
}

TEST_F(Containers, ARestartFreesThePorts) {
  write("server.py", R"(import socket
s = socket.socket(); s.bind(("", 80)); s.listen()
while True: s.accept()[0].close())");
  command("singleton_driver_wait", "bash -c 'cat </dev/tcp/app/80'; sleep 3");
  service("image: host, command: python3 /project/server.py",
          "chaos: [{ at: 3s, terminate: app, for: 100ms }]");
  EXPECT_THAT(run(), Ends(0, "PASS"));
}

TEST_F(Containers, ADeploymentLosesWhatIsOutsideTheVolumes) {
  image(R"({"Volumes": {"/declared": {}}})", {base_layer({{"app/conf", "old\n"}})});
  const std::string script =
      "cat /app/conf /app/db /v/db /declared/db 2>/dev/null | xargs\n"
      "for f in /app/conf /app/db /v/db /declared/db; do echo $f >$f; done";
  EXPECT_EQ(output_of(script, "volumes: ['state:/v']", "chaos: [{ at: 3s, rolling_restart: app }]"),
            "old\nold /v/db /declared/db\n");
  EXPECT_THAT(run(), Ends(0, "lost the files outside its volumes: /app/conf and 1 more"));
}

TEST_F(Containers, RestartsEndAtTheirLimit) {
  image("{}", {base_layer()});
  service(
      "image: ./image.tar, restart: 'on-failure:2',\n"
      "    command: sh -c 'echo up; test -e /again || sleep 2.5; touch /again; exit 1'");
  EXPECT_EQ(run().code, 1);
  EXPECT_THAT(call("run", "--json"), Ends(1, R"("starts": 3)"));
}

TEST_F(Containers, TestCommandsRunInTheImageOfAService) {
  const std::string suite = "opt/antithesis/test/v1/main/";
  image(R"({"Cmd": ["sh", "-c", "sleep 99"]})",
        {base_layer({{suite + "parallel_driver_a", "#!/bin/sh\necho $WORD >$SHARED/word"},
                     {suite + "finally_b", "#!/bin/sh\ncat $SHARED/word /only-here; exit 1"},
                     {"only-here", "in the image\n"}})});
  service("image: ./image.tar, environment: [WORD=hello]");
  const std::string workload = "--set 'workload={kind: commands, service: app";
  EXPECT_THAT(run(workload + "}'"), Ends(1, "hello in the image"));
  command("eventually_own", "cat /only-here; exit 1");
  EXPECT_THAT(run(workload + ", folder: tests}'"), Ends(1, "its log ends with: in the image"));
  EXPECT_THAT(run(workload + "s}'"), Ends(2, "'apps' is not a service with an image"));
}

TEST_F(Containers, ABundleNamesTheImageAndHasItsLayout) {
  write_oci_layout(folder_ / "layout", image_config(R"({"Cmd": ["/bin/sh", "-c", "sleep 99"]})"),
                   {base_layer()});
  std::filesystem::create_directory(folder_ / "empty");
  write("tests/singleton_driver_wait", "#!/bin/sh\nexit 1");
  scenario(
      "groups: [{ name: app, image: ./layout, mounts: { /in: ./empty } }]\nduration: 4s\n"
      "workload: { kind: commands, folder: tests, service: app }");
  EXPECT_THAT(call("bundle", "-o " + folder_ / "out"), Ends(0, "fails in"));
  EXPECT_THAT(slurp(folder_ / "out/README.md"),
              AllOf(HasSubstr("| `layout` | `sha256:"), Not(HasSubstr("dash"))));
}

TEST_F(Containers, NewAppLeavesOutWhatNeedsTheHost) {
  write("compose.yaml", R"(
services:
  proxy: { image: traefik, volumes: ["/var/run/docker.sock:/var/run/docker.sock"] }
  web: { image: web, depends_on: [proxy], privileged: true })");
  EXPECT_THAT(seedbed("new app " + folder_ / "compose.yaml").out, HasSubstr("proxy is left out"));
  EXPECT_THAT(
      slurp(folder_ / "seedbed/scenario.yaml"),
      AllOf(HasSubstr("- proxy    # Not supported: it needs the host's /var/run/docker.sock"),
            HasSubstr("privileged: null")));
  EXPECT_EQ(seedbed("validate " + folder_ / "seedbed/scenario.yaml").code, 0);
}

}  // namespace
}  // namespace seedbed::testing
