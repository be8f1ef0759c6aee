// Services that run images.
#include "tests/servers/app_images.h"

namespace seedbed::testing {
namespace {

using ::testing::AllOf;
using ::testing::HasSubstr;
using ::testing::Not;

TEST_F(AppImages, MuslServiceSurvivesCrashesWithItsVolumeAndReplays) {
  write_oci_layout(folder_ / "layout",
                   image_config(R"({"Entrypoint": ["counter"], "WorkingDir": "/var/lib/counter"})"),
                   {counter_layer()});
  std::filesystem::remove(folder_ / "tests/singleton_driver_wait");
  command("serial_driver_count",
          R"(n=$(bash -c 'read -rt 1 n </dev/tcp/app/7000 && echo $n') || exit 0
! grep -qsx "$n" $SHARED/seen || { echo "$n was handed out twice"; exit 1; }
echo $n >>$SHARED/seen)");
  command("eventually_counted", "test $(wc -l <$SHARED/seen) -gt 10");
  const std::string keys = "image: ./layout, volumes: ['state:/var/lib/counter']";
  const std::string crash = "chaos: [{ at: 4s, crash: app, for: 200ms }]";
  service(keys, crash);
  EXPECT_THAT(run("--set workload.think=100ms --verify"), Ends(0, "PASS"));
  EXPECT_THAT(call("verify", "--set workload.think=100ms --seeds 2..3"), Ends(0, ""));
  service(keys + ", command: lazy", crash);
  EXPECT_THAT(run("--set workload.think=100ms"), Ends(1, "was handed out twice"));
}

TEST_F(AppImages, TheImageSuppliesWhatTheServiceOmits) {
  image(
      R"({"Entrypoint": ["start"], "Cmd": ["a b"], "Env": ["PATH=/opt:/bin", "A=image", "B=image"],
            "User": "app", "WorkingDir": "/srv/new", "StopSignal": "SIGQUIT",
            "Healthcheck": {"Test": ["CMD-SHELL", "test -e /tmp/up"]}})",
      {base_layer({{"opt/start",
                    "#!/bin/sh\necho \"[$1] $A $B $(id -u):$(id -g) $HOME $PWD\"\n"
                    "trap 'echo quit; exit' QUIT; : >/tmp/up; sleep 99 & wait"}})});
  service("image: ./image.tar, environment: [B=own]", "chaos: [{ at: 2.5s, stop: app, for: 1s }]");
  EXPECT_THAT(run(), Ends(0, "PASS"));
  EXPECT_THAT(log("app"), AllOf(HasSubstr("[a b] image own 70:71 /home/app /srv/new"),
                                HasSubstr("health check has passed"), HasSubstr("quit")));
  service("image: ./image.tar, entrypoint: /opt/start, user: '5:staff', working_dir: /etc");
  EXPECT_THAT(run(), Ends(0, "PASS"));
  EXPECT_THAT(log("app"), HasSubstr("[] image image 5:50 / /etc"));
  service("image: ./image.tar, user: ghost");
  EXPECT_THAT(run(), Ends(2, "/etc/passwd has no entry for ghost"));
  EXPECT_THAT(call("sweep", "--seeds 1..2"), Ends(2, "/etc/passwd has no entry for ghost"));
  service("image: ./image.tar, entrypoint: python3");
  EXPECT_THAT(run(), Ends(2, "python3: not found"));
}

TEST_F(AppImages, RootCanBecomeAnotherUserButNotReturn) {
  image("{}", {base_layer()});
  EXPECT_EQ(
      output_of(
          "id -u; start-stop-daemon -S -c app -n none -a /bin/sh -- -c "
          "'id -u; start-stop-daemon -S -c root -n none -a /bin/sh 2>/dev/null || echo refused'"),
      "0\n70\nrefused\n");
}

TEST_F(AppImages, ChangesBehaveAsInOneTreeAndNeverReachTheImage) {
  image("{}", {base_layer({{"a/one", "1\n"},
                           {"a/two", "2\n"},
                           {"a/sub/three", "3\n"},
                           {"b/x", "x\n"},
                           {"link", "/a/one", TarEntry::kLink},
                           {"host", "/usr/lib", TarEntry::kLink}})});
  const std::string script = R"(cat /link; echo more >>/link; cat /a/one; readlink /link
rm /a/two; rmdir /b 2>/dev/null || echo full; mv /a /moved; find /moved /b | sort | xargs
test -e /a || test -e /host/. || echo gone; rm -r /b; mkdir /b; ls /b
cd /moved/sub; cat ../one ../../../etc/../moved/sub/three | xargs)";
  const std::string expected =
      "1\n1\nmore\n/a/one\nfull\n/b /b/x /moved /moved/one /moved/sub /moved/sub/three\ngone\n1 "
      "more 3\n";
  EXPECT_EQ(output_of(script), expected);
  EXPECT_EQ(output_of(script), expected);
  EXPECT_EQ(std::distance(
                std::filesystem::directory_iterator(folder_ / "cache/seedbed/images/known"), {}),
            1);
}

TEST_F(AppImages, ACrashUndoesWhatIsNotSyncedAndEmptiesTmpfs) {
  image("{}", {base_layer({{"a/kept", "old\n"}, {"a/changed", "old\n"}, {"a/removed", "old\n"}})});
  EXPECT_EQ(
      output_of(
          "grep -r . /a /scratch | sort | xargs; echo new >/scratch/x; echo new >/a/kept; sync\n"
          "sleep 3; echo new >/a/changed; rm /a/removed",
          "tmpfs: /scratch", "disk: { torn: 0% }\nchaos: [{ at: 3.1s, crash: app, for: 1s }]"),
      "/a/changed:old /a/kept:old /a/removed:old\n/a/changed:old /a/kept:new /a/removed:old\n");
}

TEST_F(AppImages, MountsAreCopiesAndVolumesBeginWithTheImagesFiles) {
  image("{}", {base_layer({{"app/hidden", "image\n"},
                           {"app/modules/m", "image\n"},
                           {"var/run", "/run", TarEntry::kLink}})});
  write("src/main", "host\n");
  write("src/modules/m", "host\n");
  EXPECT_EQ(output_of("ls /app | xargs; cat /app/main /app/modules/m /run/f; echo lost >/app/main; "
                      "echo lost >/app/new; hostname; grep -c 'box.* alias' /etc/hosts",
                      "volumes: ['./src:/app', /app/modules, './src/main:/var/run/f'], hostname: "
                      "box, container_name: alias"),
            "main modules\nhost\nimage\nhost\nbox\n1\n");
  EXPECT_EQ(slurp(folder_ / "src/main"), "host\n");
  EXPECT_FALSE(std::filesystem::exists(folder_ / "src/new"));
}

TEST_F(AppImages, AMissingImageIsPulledOnceAndSavedAgainAfterARebuild) {
  stand_in("docker", R"(case $1 in
image) cat id ;; pull) echo first >id ;; save) cp image.tar "$3" ;; esac)");
  service("image: team/app");
  for (const std::string version : {"first", "first", "second"}) {
    image(R"({"Cmd": ["sh", "-c", "echo )" + version + R"(; sleep 99"]})", {base_layer()});
    if (version == "second") write("id", version);
    const Outcome outcome = run_with_stand_ins();
    EXPECT_EQ(outcome.code, 0) << outcome.out << outcome.err;
    EXPECT_THAT(log("app"), HasSubstr(version));
  }
  EXPECT_EQ(
      shell("cd " + folder_ / "." + " && grep -v inspect calls | sed 's/ .* / /' | xargs").out,
      "pull team/app:latest save team/app:latest save team/app:latest\n");
  stand_in("docker", "echo the daemon is down; exit 1");
  EXPECT_THAT(run_with_stand_ins().err, HasSubstr("has failed:\n  docker: the daemon is down"));
  std::filesystem::remove(folder_ / "bin/docker");
  EXPECT_EQ(run_with_stand_ins().code, 0);  // The archive is enough.
}

TEST_F(AppImages, SkopeoIsUsedWithoutAnEngineButNeverForAnImageThatIsBuiltLocally) {
  image(R"({"Cmd": ["sh", "-c", "sleep 99"]})", {base_layer()});
  service("image: 'redis:7' }\n  other: { image: nats");
  EXPECT_THAT(run_with_stand_ins().err, HasSubstr("docker save -o images.tar nats:latest redis:7"));
  service("image: 'redis:7@sha256:00'");
  stand_in("skopeo", R"(for last; do :; done; cp image.tar "${last#docker-archive:}")");
  EXPECT_EQ(run_with_stand_ins().code, 0);
  service("build: ., image: mine");
  stand_in("podman", "echo no such image; exit 1");
  const Outcome built = run_with_stand_ins();
  EXPECT_EQ(built.code, 2);
  EXPECT_THAT(built.err,
              AllOf(HasSubstr("podman: no such image"), HasSubstr("docker compose build")));
  EXPECT_THAT(slurp(folder_ / "calls"),
              AllOf(HasSubstr("copy docker://redis@sha256:00"), Not(HasSubstr("pull")),
                    Not(HasSubstr("docker://mine"))));
}

TEST_F(AppImages, ASweepDoesNotRepeatADownloadThatHasFailed) {
  service("image: 'redis:7'");
  stand_in("skopeo", R"([ "$1" = --version ] || { echo no such host; exit 1; })");
  // A swarm's pilot run is a process of its own.
  for (const auto& [options, downloads] : {std::pair("", "1\n"), std::pair(" --swarm", "2\n")}) {
    write("calls", "");
    const Outcome sweep =
        with_stand_ins("sweep " + folder_ / "app.yaml" + " --seeds 1..20 --jobs 1" + options);
    EXPECT_EQ(sweep.code, 2) << options;
    EXPECT_THAT(sweep.out + sweep.err, HasSubstr("skopeo: no such host"));
    EXPECT_EQ(shell("grep -c copy " + folder_ / "calls").out, downloads) << options;
  }
}

TEST_F(AppImages, CommandsPrintTheWarningsOfAComposeFileOnce) {
  service("image: host, command: sleep 99$NO_SUCH");
  for (const std::string command : {"run", "sweep --seeds 1..2", "validate"}) {
    const std::string err = seedbed(command + " " + folder_ / "app.yaml").err;
    EXPECT_THAT(err, AllOf(HasSubstr("warning:"), HasSubstr("compose.yaml:2:"))) << command;
    EXPECT_EQ(err.find("NO_SUCH"), err.rfind("NO_SUCH")) << err;
  }
}

TEST_F(AppImages, StarterTestOfAProcfileFailsIfThePortStaysClosed) {
  SEEDBED_NEEDS("python3");
  write("Procfile", "release: echo ready\nweb: $SERVER\n");
  write(".env", "SERVER=\"busybox httpd -f -p 0.0.0.0:5000\"");
  ASSERT_EQ(seedbed("new app " + folder_ / "Procfile").code, 0);
  const std::string run =
      "run " + folder_ / "seedbed/scenario.yaml --set with.warmup=2s --set duration=8s";
  const Outcome good = seedbed(run, "PATH=/usr/bin:/bin");
  EXPECT_EQ(good.code, 0) << good.out << good.err;
  const Outcome bad =
      seedbed(run + " --set 'groups[1].env.SERVER=sleep 999'", "PATH=/usr/bin:/bin");
  EXPECT_THAT(bad.out, HasSubstr("cannot connect to web:5000"));
  EXPECT_EQ(bad.code, 1);
}

}  // namespace
}  // namespace seedbed::testing
