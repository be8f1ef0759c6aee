#include "sim/programs/tracer/syscalls/host_changes.h"

#include <fmt/format.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <algorithm>
#include <filesystem>

#include "sim/programs/tracer/kernel/shortcut_answers.h"
#include "sim/programs/tracer/machine/host_paths.h"
#include "sim/programs/tracer/ptrace/process_files.h"
#include "sim/programs/tracer/syscalls/listing.h"
#include "sim/programs/tracer/syscalls/moved_files.h"

namespace seedbed::tracer {

namespace {

/// The name by which the user knows the file.
std::string reported_name(const Task& task, const std::string& real) {
  const std::string seen = task.machine().seen(real);
  return is_below(seen, kNestedProject) ? real : seen;
}

void record_change(const Task& task, const std::string& real, os::HostChange change) {
  constexpr std::ptrdiff_t kMostPaths = 16;
  auto& paths = task.kernel.incidents().outside_paths;
  const auto is_same_kind = [&](const auto& entry) { return entry.second == change; };
  if (std::ranges::count_if(paths, is_same_kind) < kMostPaths) {
    paths.emplace(reported_name(task, real), change);
  }
}

/// Returns 0 if the file does not exist.
mode_t mode_of(const std::string& real) {
  struct stat status = {};
  return lstat(real.c_str(), &status) == 0 ? status.st_mode : 0;
}

/// The program asks for itself, because the tracer may have more rights.
void require_access(Task& task, const std::string& real, int mode) {
  const std::int64_t result = task.execute(SYS_faccessat, AT_FDCWD, task.lend_string(real), mode);
  if (result < 0) throw Errno{static_cast<int>(-result)};
}

void require_changeable_folder_of(Task& task, const std::string& entry) {
  require_access(task, std::filesystem::path(entry).parent_path(), W_OK | X_OK);
}

std::string private_copy(const Task& task, const std::string& real, bool with_contents) {
  record_change(task, real, os::HostChange::kPrivate);
  return task.machine().host_files().make_private(real, with_contents);
}

/// Returns the file that the call acts on, and follows a final link to an earlier copy.
std::string file_behind(const Task& task, NodePath& path, bool follows) {
  std::string real = follows ? path.target() : path.entry();
  const std::optional<std::string> copy = task.machine().host_files().copy_of(real);
  if (copy) path.redirect(*copy);
  return copy.value_or(std::move(real));
}

void create_privately(Task& task, NodePath& path, const std::string& entry) {
  const HostFiles& host = task.machine().host_files();
  if (!host.is_foreign(entry) || host.leads_to_allowed(entry) || mode_of(entry) != 0) return;
  require_changeable_folder_of(task, entry);
  path.redirect(private_copy(task, entry, false));
}

}  // namespace

void note_change(const Task& task, const std::string& real) {
  shortcuts::Answers::of(task.machine()).forget(real);
  if (is_in_node(task, real) || is_below(real, "/proc") || real.starts_with("/dev/std")) return;
  shortcuts::Answers::forget_host();
  const bool is_allowed = task.machine().host_files().is_allowed(real) ||
                          task.machine().host_files().leads_to_allowed(real);
  record_change(task, real, is_allowed ? os::HostChange::kAllowed : os::HostChange::kMade);
  task.kernel.note_nondeterminism(
      fmt::format("changed {}, which is outside its node", reported_name(task, real)));
}

void protect_contents(Task& task, NodePath& path, Flags open_flags) {
  constexpr Flags kCreatesNew = O_CREAT | O_EXCL;
  const bool writes = (open_flags & (O_ACCMODE | O_TRUNC)) != 0;
  if ((open_flags & kCreatesNew) == kCreatesNew) return protect_from_creation(task, path);
  if (path.is_empty() || (!writes && (open_flags & O_CREAT) == 0)) return;
  const std::string real = file_behind(task, path, (open_flags & O_NOFOLLOW) == 0);
  if (!task.machine().host_files().is_foreign(real)) return;
  if ((open_flags & O_CREAT) != 0) create_privately(task, path, real);
  const bool is_unnamed = (open_flags & O_TMPFILE) == O_TMPFILE;
  if (!writes || (mode_of(real) & S_IFMT) != (is_unnamed ? S_IFDIR : S_IFREG)) return;
  require_access(task, real, W_OK);
  path.redirect(is_unnamed ? task.machine().root() + "/tmp"
                           : private_copy(task, real, (open_flags & O_TRUNC) == 0));
}

void protect_from_creation(Task& task, NodePath& path) {
  if (!path.is_empty()) create_privately(task, path, path.entry());
}

/// A new name for a file of the host would let a program change that file.
void protect_from_link(Task& task, NodePath& from, NodePath& to, bool follows) {
  protect_from_creation(task, to);
  if (!from.is_empty()) protect_status(task, from, follows);
}

bool protect_status(Task& task, NodePath& path, bool follows) {
  const std::string real = file_behind(task, path, follows);
  if (!task.machine().host_files().is_protected(real)) return true;
  if (!S_ISREG(mode_of(real))) return record_change(task, real, os::HostChange::kPrivate), false;
  path.redirect(private_copy(task, real, true));
  return true;
}

bool protect_status(Task& task, int descriptor) {
  move_up(task, descriptor);
  const std::string real = link_of(task.id(), descriptor);
  if (!task.machine().host_files().is_protected(real)) return true;
  record_change(task, real, os::HostChange::kPrivate);
  return false;
}

void protect_from_removal(Task& task, NodePath& path, bool is_rmdir) {
  const std::string entry = path.entry();
  if (path.is_empty() || !task.machine().host_files().is_protected(entry)) return;
  require_changeable_folder_of(task, entry);
  if (S_ISDIR(mode_of(entry)) != is_rmdir) throw Errno{is_rmdir ? ENOTDIR : EISDIR};
  if (is_rmdir) {
    const os::Descriptor folder(open(entry.c_str(), O_RDONLY | O_CLOEXEC));
    if (!folder || list_folder(task, *folder, entry).size() > 2) throw Errno{ENOTEMPTY};
  }
  path.redirect(private_copy(task, entry, false));
}

/// Both names become private, because a file cannot move between the host and the copies.
void protect_from_rename(Task& task, NodePath& from, NodePath& to) {
  const HostFiles& host = task.machine().host_files();
  const std::string source = from.entry(), target = to.entry();
  const auto is_guarded = [&](const std::string& entry) {
    return host.is_foreign(entry) || host.is_copy(entry);
  };
  if (from.is_empty() || to.is_empty() || (!is_guarded(source) && !is_guarded(target))) return;
  if (mode_of(source) == 0) throw Errno{ENOENT};
  for (const std::string& entry : {source, target}) require_changeable_folder_of(task, entry);
  // Programs then copy the file, as they do between two file systems.
  if (host.is_allowed(target)) throw Errno{EXDEV};
  if (!host.is_copy(target)) to.redirect(private_copy(task, target, true));
  if (!host.is_copy(source)) from.redirect(private_copy(task, source, true));
}

}  // namespace seedbed::tracer
