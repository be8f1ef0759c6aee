// A fixture for services that run images, which it assembles from Debian's musl and BusyBox.
#pragma once

#include "tests/servers/application.h"
#include "tests/support/images.h"
#include "tests/support/paths.h"

namespace seedbed::testing {

class AppImages : public ApplicationTest {
 protected:
  void SetUp() override {
    SEEDBED_NEEDS("busybox");
    SEEDBED_NEEDS("musl-gcc");
    setenv("XDG_CACHE_HOME", (folder_ / "cache").c_str(), 1);
    command("singleton_driver_wait", "sleep 2");
  }
  void TearDown() override { unsetenv("XDG_CACHE_HOME"); }

  static std::string base_layer(std::vector<TarEntry> entries = {}) {
    entries.insert(entries.begin(),
                   {{"usr/bin/busybox", slurp("/bin/busybox")},
                    {"bin", "usr/bin", TarEntry::kLink},
                    {"bin/sh", "/bin/busybox", TarEntry::kLink},
                    {"etc/passwd", "root:x:0:0::/root:/bin/sh\napp:x:70:71::/home/app:/bin/sh\n"},
                    {"etc/group", "root:x:0:\napp:x:71:\nstaff:x:50:\n"}});
    return tar_of(entries);
  }
  /// The host has no loader at the path that this program names.
  std::string counter_layer() const {
    const Outcome built =
        shell("musl-gcc -Wl,--dynamic-linker=/lib/only-here.so -o " + folder_ / "counter " +
              source_dir() + "/tests/servers/testdata/counter.c");
    EXPECT_EQ(built.code, 0) << built.err;
    return tar_of({{"lib/musl.so", slurp("/lib/ld-musl-x86_64.so.1")},
                   {"lib/only-here.so", "/lib/musl.so", TarEntry::kLink},
                   {"usr/local/bin/counter", slurp(folder_ / "counter")}});
  }
  void image(const std::string& config, const std::vector<std::string>& layers) const {
    write_bytes(folder_ / "image.tar", docker_archive(image_config(config), layers));
  }
  void service(const std::string& keys, const std::string& rest = "") const {
    write("compose.yaml", "services:\n  app: { " + keys + " }\nvolumes: { state: }\n");
    scenario("compose: compose.yaml\nduration: 6s\nworkload: { kind: commands, folder: tests }\n" +
             std::string(kCallsNothing) + rest);
  }
  /// Runs a script in the image, and returns its output without the times.
  std::string output_of(const std::string& script, const std::string& keys = "",
                        const std::string& rest = "") const {
    write("script.sh", script + "\nexec sleep 99\n");
    service("image: ./image.tar, command: sh /script.sh, configs: [script.sh], " + keys, rest);
    std::ofstream(folder_ / "compose.yaml", std::ios::app)
        << "configs: { script.sh: { file: script.sh } }";
    EXPECT_THAT(run(), Ends(0, "PASS"));
    std::istringstream lines(log("app"));
    std::string text;
    for (std::string line; std::getline(lines, line);) {
      if (line.find("seedbed:") == line.npos) text += line.substr(line.find(' ') + 1) + "\n";
    }
    return text;
  }
  /// Installs a stand-in for docker, podman or skopeo.
  void stand_in(const std::string& tool, const std::string& script) const {
    write("bin/" + tool,
          "#!/bin/sh\nPATH=/usr/bin:/bin; cd " + folder_ / ".\necho \"$*\" >>calls\n" + script);
    std::filesystem::permissions(folder_ / ("bin/" + tool), std::filesystem::perms::owner_all);
  }
  /// The PATH leads to no real tool, so no registry can be contacted.
  Outcome with_stand_ins(const std::string& arguments) const {
    return shell("timeout 100 env PATH=" + folder_ / "bin '" + binary() + "' " + arguments);
  }
  Outcome run_with_stand_ins() const {
    return with_stand_ins("run " + folder_ / "app.yaml --logs " + folder_ / "logs");
  }
};

}  // namespace seedbed::testing
