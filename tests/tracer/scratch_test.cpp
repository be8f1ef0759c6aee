// Seedbed removes the temporary folders of its dead processes, and nothing else.
#include "sim/base/os/scratch.h"

#include <gtest/gtest.h>
#include <sys/wait.h>
#include <unistd.h>

#include <filesystem>
#include <fstream>

#include "tests/support/temporary_folder.h"

namespace seedbed::tracer {
namespace {

class Scratch : public ::testing::Test {
 protected:
  /// The folder of a process that ended without cleaning up.
  std::filesystem::path abandon() const {
    const pid_t child = fork();
    if (child == 0) {
      std::ofstream(os::own_folder(parent_ / "") + "/data") << "of a node";
      _exit(0);
    }
    waitpid(child, nullptr, 0);
    return std::filesystem::directory_iterator(parent_ / "")->path();
  }

  testing::TemporaryFolder parent_;
};

TEST_F(Scratch, AnAbandonedFolderIsRemoved) {
  ASSERT_TRUE(std::filesystem::exists(abandon() / "data"));
  os::remove_abandoned_folders(parent_ / "");
  EXPECT_TRUE(std::filesystem::is_empty(parent_ / ""));
}

TEST_F(Scratch, AFolderInUseStays) {
  const std::string folder = os::own_folder(parent_ / "");
  os::remove_abandoned_folders(parent_ / "");
  EXPECT_TRUE(std::filesystem::exists(folder));
}

TEST_F(Scratch, FilesOfTheUserStayWhateverTheirNames) {
  namespace fs = std::filesystem;
  const fs::path abandoned = abandon();
  fs::copy(abandoned, parent_ / "seedbed-runs-copied", fs::copy_options::recursive);
  fs::rename(abandoned, parent_ / "seedbed-runs-rename");
  fs::create_directory_symlink(parent_ / "seedbed-runs-rename", abandoned);
  fs::create_directory(parent_ / "seedbed-run-2026-12-25");
  fs::create_directory(parent_ / "seedbed-runs-Ab12Cd");
  const char* const kept[] = {"seedbed-run-20261225.html", "seedbed-runs-abcdef",
                              "seedbed-run-2026-12-25/data", "seedbed-runs-Ab12Cd/data"};
  for (const char* name : kept) std::ofstream(parent_ / name) << "keep";
  os::own_folder(parent_ / "");
  for (const char* name : kept) EXPECT_TRUE(fs::exists(parent_ / name)) << name;
  EXPECT_TRUE(fs::exists(parent_ / "seedbed-runs-copied/data"));
  EXPECT_TRUE(fs::exists(abandoned / "data")) << "through the link";
}

}  // namespace
}  // namespace seedbed::tracer
