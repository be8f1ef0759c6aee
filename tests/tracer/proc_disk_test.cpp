// The further folders of a node's disk, and images of the disk.
#include <fcntl.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <sys/stat.h>

#include <filesystem>
#include <fstream>

#include "sim/base/os/scratch.h"
#include "sim/programs/tracer/crash_states/node_disk.h"
#include "sim/programs/tracer/machine/disk_folder.h"
#include "sim/programs/tracer/machine/machine.h"
#include "tests/tracer/node_driver.h"

namespace seedbed::tracer {
namespace {

class DiskFolders : public ::testing::Test {
 protected:
  using Lines = testing::NodeDriver::Lines;

  void SetUp() override { SEEDBED_NEEDS("sh"); }

  /// The host has files in the first, and lacks the parent of the second.
  const std::vector<std::string> folders_ = {"/usr/include", "/var/lib/seedbed-test/db/",
                                             "/tmp/seedbed-test", "/var/run/seedbed-test"};
  testing::NodeDriver driver_{{.disk = folders_}};
};

TEST_F(DiskFolders, StartEmptyAndAppearInTheirParents) {
  EXPECT_EQ(driver_.shell("find /data /usr/include /var/lib/seedbed-test /tmp /run -mindepth 1; "
                          "ls /var/lib | grep seedbed-test"),
            (Lines{"/var/lib/seedbed-test/db", "/tmp/seedbed-test", "/run/seedbed-test",
                   "seedbed-test"}));
}

TEST_F(DiskFolders, ProgramsSeeTheirPaths) {
  EXPECT_EQ(driver_.shell(R"(cd /usr; echo text > include/f; cd include; env pwd -P
readlink /proc/self/fd/0 < f; ln -s /usr/include/f /data/l; readlink /data/l; cat /data/l
cat ../include/f ../../etc/hostname; env -C .. pwd -P; awk '/include/ { print $2, $3 }' /proc/mounts
stat -c %d /data /usr/include | uniq | wc -l)"),
            (Lines{"/usr/include", "/usr/include/f", "/usr/include/f", "text", "text", "n1", "/usr",
                   "/usr/include ext4", "1"}));
  EXPECT_TRUE(driver_.node.incidents().outside_paths.empty());
  EXPECT_FALSE(std::filesystem::exists("/usr/include/f"));
}

TEST_F(DiskFolders, ACrashKeepsOnlyWhatWasSynced) {
  for (const std::string& folder : folders_) {
    driver_.shell("cd " + folder + "; echo synced > f; sync f; echo lost >> f; echo lost > g");
    driver_.lose_power();
    EXPECT_EQ(driver_.shell("cat " + folder + "/*"), Lines{"synced"}) << folder;
  }
  EXPECT_EQ(driver_.node.sectors(), folders_.size());
  EXPECT_EQ(driver_.shell("cd /run; cat seedbed-test/f /run/seedbed-test/f"),
            (Lines{"synced", "synced"}));
}

TEST_F(DiskFolders, AFullDiskAppliesToThem) {
  driver_.now.disk_full = true;
  EXPECT_EQ(driver_.shell("cd /usr/include; mkdir d || echo no folder; echo x > f || echo no data"),
            (Lines{"no folder", "no data"}));
}

TEST_F(DiskFolders, SomeCannotBeOnTheDisk) {
  for (const char* folder : {"", "var/lib", "/", "/etc", "/var/../proc/x", "/dev/shm", "/sys"}) {
    EXPECT_NE(disk_folder_problem(folder), "") << folder;
    EXPECT_THROW(Machine({.disk = {folder}}, os::new_name("n1")), std::invalid_argument);
  }
  for (const char* folder : {"/etc/app", "/process", "/data/db", "/tmp"}) {
    EXPECT_EQ(disk_folder_problem(folder), "") << folder;
  }
}

/// Runs a script that does not wait, and returns its output.
std::string run_on(Machine& machine, const std::string& script) {
  const auto program = traced_program(
      {.command = {"sh", "-c", script}, .environment = environment(), .machine = &machine});
  program->start({});
  return program->take_output();
}

TEST_F(DiskFolders, AnImageRestoresTheDiskDurablyOnAnotherMachine) {
  Machine source({.disk = folders_}, os::new_name("n1"));
  run_on(source, R"(mkdir d; echo text > d/f; chmod 400 d/f; ln d/f /usr/include/hard; mkfifo pipe
ln -s /usr/include/hard soft; truncate -s 1G sparse; echo end >> sparse; chmod 500 d
echo temporary > /tmp/t)");
  const DiskImage image = source.save_disk();
  std::size_t bytes = 0;
  for (const DiskImage::Entry& entry : image.entries) {
    EXPECT_THAT(entry.path + entry.target, ::testing::Not(::testing::HasSubstr(source.root())));
    for (const auto& [offset, piece] : entry.data) bytes += piece.size();
  }
  EXPECT_LT(bytes, 4U << 20);

  Machine copy({.disk = folders_}, os::new_name("n2")),
      twin({.disk = folders_}, os::new_name("n3"));
  run_on(copy, "echo replaced > old");
  copy.load_disk(image);
  crash::NodeDisk disk(copy);
  disk.record();
  disk.lose_power(0, 0, false);
  EXPECT_TRUE(copy.save_disk() == image);
  EXPECT_EQ(run_on(copy,
                   "stat -c '%n %A %h %s' d/f pipe sparse; stat -c %A d; cat soft; "
                   "tail -c 4 sparse; ls /data /tmp | xargs"),
            "d/f -r-------- 2 5\npipe prw-r--r-- 1 0\nsparse -rw-r--r-- 1 1073741828\ndr-x------\n"
            "text\nend\n/data: d pipe soft sparse /tmp: seedbed-test\n");

  Machine fresh({.disk = folders_}, os::new_name("n4"));
  twin.load_disk(image);
  fresh.load_disk(image);
  const std::string identities = "stat -c '%i %Y' /data/*";
  EXPECT_EQ(run_on(twin, identities), run_on(fresh, identities));
  EXPECT_THROW(Machine({}, os::new_name("n5")).load_disk(image), std::invalid_argument);
}

}  // namespace
}  // namespace seedbed::tracer
