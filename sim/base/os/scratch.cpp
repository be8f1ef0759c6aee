#include "sim/base/os/scratch.h"

#include <fcntl.h>
#include <fmt/format.h>
#include <spawn.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cerrno>
#include <csignal>
#include <cstdint>
#include <cstdlib>
#include <cstring>
#include <filesystem>
#include <map>
#include <mutex>
#include <optional>

#include "sim/base/os/descriptor.h"
#include "sim/base/os/errors.h"
#include "sim/base/os/platform.h"

namespace seedbed::os {

namespace {

namespace fs = std::filesystem;

constexpr std::string_view kScratchPrefix = "seedbed-runs-";
constexpr std::string_view kMarker = ".seedbed-lock";

/// What the marker of this folder must contain; a user's copy or renamed folder does not match.
/// Empty for anything but a real folder of this user.
std::string marker_text(const fs::path& folder) {
  struct stat status = {};
  const bool ours =
      lstat(folder.c_str(), &status) == 0 && S_ISDIR(status.st_mode) && status.st_uid == geteuid();
  return ours ? fmt::format("{} {}\n", folder.filename().string(), status.st_ino) : "";
}

/// The marker goes last, so that a later process can finish a removal that was cut short.
void remove_scratch(const fs::path& folder) {
  std::error_code failed;
  for (fs::directory_iterator it(folder, failed), end; !failed && it != end; it.increment(failed)) {
    if (it->path().filename() == kMarker) continue;
    remove_tree(it->path());
    if (std::error_code gone; fs::exists(it->path(), gone)) return;
  }
  if (!failed) fs::remove_all(folder, failed);
}

void remove_if_abandoned(const fs::path& folder) {
  const std::string expected = marker_text(folder);
  if (expected.empty()) return;
  const int marker = open((folder / kMarker).c_str(), O_RDWR | O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC);
  if (marker < 0) return;
  std::string text(expected.size(), '\0');
  const bool ours = read(marker, text.data(), text.size()) > 0 && text == expected;
  if (ours && flock(marker, LOCK_EX | LOCK_NB) == 0) remove_scratch(folder);
  close(marker);
}

/// The marker gets its text only once it is locked, and stays open until this process ends.
std::string create_scratch(const std::string& parent) {
  std::string folder = fmt::format("{}/{}XXXXXX", parent, kScratchPrefix);
  if (mkdtemp(folder.data()) == nullptr) {
    throw ProgramFailed(
        fmt::format("cannot create a directory in {}: {}", parent, strerror(errno)));
  }
  const int marker = open((fs::path(folder) / kMarker).c_str(), O_RDWR | O_CREAT | O_CLOEXEC, 0600);
  if (marker >= 0 && flock(marker, LOCK_EX | LOCK_NB) == 0) {
    const std::string text = marker_text(folder);
    (void)!write(marker, text.data(), text.size());
  }
  return folder;
}

/// A process that removes a folder when this one dies without doing so, as after `kill -9`. It
/// waits for the end of a pipe, in a session of its own so that no signal to our group reaches it.
class Janitor {
 public:
  explicit Janitor(std::string folder) {
    int ends[2];
    if (!open_pipe(ends)) return;
    std::string shell = "sh", option = "-c", path = "PATH=/usr/bin:/bin";
    std::string script =
        R"(read -r _; rm -rf -- "$0" || { sleep 1; chmod -R u+rwx -- "$0"; rm -rf -- "$0"; })";
    char* const arguments[] = {shell.data(), option.data(), script.data(), folder.data(), nullptr};
    char* const variables[] = {path.data(), nullptr};
    posix_spawn_file_actions_t files;
    posix_spawn_file_actions_init(&files);
    posix_spawn_file_actions_adddup2(&files, ends[0], 0);
    posix_spawn_file_actions_addopen(&files, 1, "/dev/null", O_WRONLY, 0);
    posix_spawn_file_actions_adddup2(&files, 1, 2);
    posix_spawn_file_actions_addclosefrom_np(&files, 3);
    posix_spawnattr_t attributes;
    posix_spawnattr_init(&attributes);
    posix_spawnattr_setflags(&attributes, POSIX_SPAWN_SETSID);
    if (posix_spawn(&id_, "/bin/sh", &files, &attributes, arguments, variables) != 0) id_ = 0;
    posix_spawnattr_destroy(&attributes);
    posix_spawn_file_actions_destroy(&files);
    close(ends[0]);
    pipe_ = ends[1];
  }
  Janitor(const Janitor&) = delete;
  Janitor& operator=(const Janitor&) = delete;
  ~Janitor() {
    if (id_ != 0 && owner_ == getpid()) {
      kill(id_, SIGKILL);
      while (waitpid(id_, nullptr, 0) < 0 && errno == EINTR) continue;
    }
    close(pipe_);
  }
  bool is_inherited() const { return owner_ != getpid(); }

 private:
  pid_t owner_ = getpid();
  pid_t id_ = 0;
  int pipe_ = -1;
};

/// Containers often have only 64 MiB of shared memory, and forbid executing files in it.
std::string machines_parent() {
  struct statvfs shared = {};
  const bool usable = statvfs(kSharedMemory, &shared) == 0 && access(kSharedMemory, W_OK) == 0 &&
                      (shared.f_flag & ST_NOEXEC) == 0 &&
                      shared.f_blocks * shared.f_frsize >= std::uint64_t{2} << 30;
  return usable ? kSharedMemory : fs::canonical(fs::temp_directory_path()).string();
}

}  // namespace

std::string own_folder(const std::string& parent) {
  struct Created {
    pid_t owner = 0;
    std::map<std::string, std::string> folders;  // Keyed by parent.
    ~Created() {
      if (owner != getpid()) return;
      for (const auto& [unused, folder] : folders) remove_scratch(folder);
    }
  };
  static Created created;
  if (created.owner != getpid()) created.folders.clear();  // They were inherited through fork.
  created.owner = getpid();
  const auto known = created.folders.find(parent);
  if (known != created.folders.end()) return known->second;
  remove_abandoned_folders(parent);
  return created.folders.emplace(parent, create_scratch(parent)).first->second;
}

std::string new_name(const std::string& suffix) {
  static std::mutex mutex;
  static std::uint32_t last = 0;
  static std::optional<Janitor> janitor;
  static const std::string parent = machines_parent();
  const std::lock_guard lock(mutex);
  const std::string folder = own_folder(parent);
  if (!janitor || janitor->is_inherited()) janitor.emplace(folder);
  return fmt::format("{}/{:06}-{}", folder, ++last % 1'000'000, suffix);
}

void remove_abandoned_folders(const std::string& parent) {
  std::error_code failed;
  for (fs::directory_iterator it(parent, failed), end; !failed && it != end; it.increment(failed)) {
    if (it->path().filename().string().starts_with(kScratchPrefix)) remove_if_abandoned(it->path());
  }
}

void remove_abandoned_folders() {
  std::error_code failed;
  remove_abandoned_folders(fs::temp_directory_path(failed));
  remove_abandoned_folders(kSharedMemory);
}

}  // namespace seedbed::os
