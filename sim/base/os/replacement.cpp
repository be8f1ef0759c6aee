#include "sim/base/os/replacement.h"

#include <fcntl.h>
#include <fmt/format.h>
#include <sys/stat.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <csignal>
#include <filesystem>

namespace seedbed::os {

namespace {

constexpr std::array kEndingSignals = {SIGHUP, SIGINT, SIGTERM};

/// The outermost draft, and the files that SQLite keeps beside it.
std::array<std::string, 4> files_of_draft;

void remove_files_of_draft() {
  for (const std::string& file : files_of_draft) unlink(file.c_str());
}

void remove_draft_and_end(int number) {
  remove_files_of_draft();
  signal(number, SIG_DFL);
  raise(number);
}

void exchange_handlers(void (*from)(int), void (*to)(int)) {
  for (const int number : kEndingSignals) {
    struct sigaction now = {};
    if (sigaction(number, nullptr, &now) == 0 && now.sa_handler == from) signal(number, to);
  }
}

bool can_be_replaced(const std::filesystem::path& file, const struct stat& old) {
#ifdef STATX_ATTR_MOUNT_ROOT
  struct statx mount = {};
  statx(AT_FDCWD, file.c_str(), 0, 0, &mount);
  if ((mount.stx_attributes & STATX_ATTR_MOUNT_ROOT) != 0) return false;
#endif
  return S_ISREG(old.st_mode) && old.st_uid == geteuid() && access(file.c_str(), W_OK) == 0;
}

}  // namespace

Replacement::Replacement(const std::string& path) : file_(path), draft_(path) {
  if (path.starts_with("/dev/std") || path.starts_with("/dev/fd/") || path.starts_with("/proc/"))
    return;
  std::error_code failed;
  const auto file = std::filesystem::weakly_canonical(std::filesystem::absolute(path), failed);
  struct stat old = {};
  const bool exists = lstat(file.c_str(), &old) == 0;
  if (failed || (exists && !can_be_replaced(file, old))) return;
  if (access(file.parent_path().c_str(), W_OK) != 0) return;
  file_ = file;
  const mode_t mode = exists ? old.st_mode & 0777 : 0666;
  int created = -1;
  for (int i = 0; i == 0 || (created < 0 && errno == EEXIST); ++i) {
    draft_ = file.parent_path() / fmt::format(".seedbed-{}-{}", getpid(), i);
    created = open(draft_.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, mode);
  }
  if (created >= 0) {  // Otherwise the writer meets the same error, and reports it.
    if (exists) fchmod(created, mode);
    close(created);
  }
  handles_signals_ = files_of_draft[0].empty();
  if (!handles_signals_) return;
  files_of_draft = {draft_, draft_ + "-wal", draft_ + "-shm", draft_ + "-journal"};
  exchange_handlers(SIG_DFL, remove_draft_and_end);
}

Replacement::~Replacement() {
  const int error = errno;
  if (draft_ != file_) unlink(draft_.c_str());
  if (handles_signals_) {
    remove_files_of_draft();
    exchange_handlers(remove_draft_and_end, SIG_DFL);
    files_of_draft = {};
  }
  errno = error;
}

bool Replacement::commit() const {
  return draft_ == file_ || rename(draft_.c_str(), file_.c_str()) == 0 || errno == ENOENT;
}

}  // namespace seedbed::os
