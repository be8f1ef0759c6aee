// Calls that open files and change names. The undo log learns of each change on the disk.
#include <fmt/format.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <climits>
#include <cstdio>

#include "sim/programs/tracer/machine/sdk_files.h"
#include "sim/programs/tracer/proc/identity.h"
#include "sim/programs/tracer/ptrace/process_files.h"
#include "sim/programs/tracer/syscalls/go_runtime.h"
#include "sim/programs/tracer/syscalls/host_changes.h"
#include "sim/programs/tracer/syscalls/inotify.h"
#include "sim/programs/tracer/syscalls/named_pipe.h"
#include "sim/programs/tracer/syscalls/node_path.h"
#include "sim/programs/tracer/syscalls/sdk_reports.h"
#include "sim/programs/tracer/syscalls/trust_stores.h"

namespace seedbed::tracer {

namespace {

/// Such a path may lead to the node's log, which must not be truncated.
bool is_standard_stream(const Task& task, const std::string& real) {
  return real == "/dev/stdout" || real == "/dev/stderr" ||
         real == task.machine().real("/dev/console") ||
         (real.starts_with("/proc/") && (real.ends_with("/fd/1") || real.ends_with("/fd/2")));
}

/// Returns the inode number of a regular file, following links, or 0.
std::uint64_t regular_inode(const std::string& path) {
  struct stat status = {};
  return stat(path.c_str(), &status) == 0 && S_ISREG(status.st_mode) ? status.st_ino : 0;
}

void before_truncation(const Task& task, const std::string& real, std::uint64_t size) {
  const std::uint64_t inode = is_in_node(task, real) ? regular_inode(real) : 0;
  if (inode == 0) return;
  if (is_on_disk(task, real)) task.machine().disk_of(real).before_resize(real, inode, size);
  task.machine().inode(inode).modify(task.clocks().wall());
}

/// Handles an open that may create, truncate or write a file.
SyscallResult open_for_change(Task& task, int folder, const NodePath& path, Flags flags,
                              Flags mode) {
  const std::string name = path.absolute();
  if (name == "/dev/tty") return Errno{ENXIO};
  // O_DIRECT promises no durability, and not every file system of a host supports it.
  const bool is_direct = (flags & O_DIRECT) != 0;
  flags &= ~Flags{O_DIRECT};
  const bool writes = (flags & O_ACCMODE) != O_RDONLY;
  const bool is_new = (flags & O_CREAT) != 0 && access(name.c_str(), F_OK) != 0;
  const bool truncates = (flags & O_TRUNC) != 0 && (flags & O_EXCL) == 0;
  if (truncates && !is_new) before_truncation(task, path.target(), 0);
  const std::int64_t result = task.execute(SYS_openat, folder, path.argument(), flags, mode);
  if (result < 0) return path.checked(result);
  go::check_descriptor(task, result);
  const auto descriptor = static_cast<int>(result);
  const std::string real = link_of(task.id(), descriptor);
  if (writes && !is_in_node(task, name) && !is_below(name, "/dev") && !is_below(name, "/proc")) {
    task.kernel.note_nondeterminism(
        fmt::format("opened {} for writing, which is outside its node", task.machine().seen(name)));
  }
  // An unnamed file, such as that of memfd_create, leaves nothing behind.
  if ((writes || truncates || is_new) && regular_inode(real) != 0) note_change(task, real);
  if (is_new) note_created(task, real, true);
  if (is_direct) task.file(descriptor)->is_direct = true;
  if (writes && reports_in(task.machine().root(), real) >= Reports::kYes)
    note_opened_for_writing(task, descriptor);
  if ((flags & O_TMPFILE) == O_TMPFILE && is_in_node(task, real)) {
    task.machine().renew(info_of(task.id(), descriptor).inode, task.clocks().wall(),
                         task.machine().is_shared(real));
  }
  return result;
}

/// Monitoring tools keep a generated file open, and read it again from its start.
void renew_if_rewound(const Task& task, int descriptor) {
  if (info_of(task.id(), descriptor).position != 0) return;
  if (const auto text = proc::regenerate(task, link_of(task.id(), descriptor))) {
    os::write_at(*os::open_own(task.path_of(descriptor), O_WRONLY | O_TRUNC), 0, *text);
  }
}

/// Opens a generated file or folder that programs cannot change.
SyscallResult open_generated(Task& task, int folder, const NodePath& path, Flags flags) {
  const proc::Entry& entry = *path.generated().entry;
  if ((flags & (O_CREAT | O_EXCL)) == (O_CREAT | O_EXCL)) return Errno{EEXIST};
  if ((flags & O_PATH) == 0 && (flags & (O_ACCMODE | O_TRUNC)) != 0) {
    if (entry.kind == proc::Entry::Kind::kFolder) return Errno{EISDIR};
    if (entry.real.empty()) return Errno{EACCES};
    return task.execute(SYS_openat, folder, task.lend_string(entry.real), flags, 0);
  }
  proc::generate(path.generated());
  const std::int64_t result =
      task.execute(SYS_openat, folder, path.argument(), flags & ~Flags{O_DIRECT}, 0);
  if (result >= 0 && entry.kind == proc::Entry::Kind::kFile && (flags & O_PATH) == 0) {
    task.process.shortcuts.may_watch_reads = true;
    task.file(static_cast<int>(result))->before_read = [is_first = true](Task& reader,
                                                                         int descriptor) mutable {
      if (!std::exchange(is_first, false)) renew_if_rewound(reader, descriptor);
    };
  }
  return result;
}

/// Returns null unless the name exists in the node. A change of its links changes its status.
Inode* inode_named(const Task& task, const std::string& real) {
  struct stat status = {};
  if (!is_in_node(task, real) || lstat(real.c_str(), &status) != 0) return nullptr;
  return &task.machine().inode(status.st_ino);
}

void touch_status(const Task& task, Inode* inode) {
  if (inode != nullptr) inode->changed = os::to_timespec(task.clocks().wall());
}

/// Passes on the result of a call that has tried to create this name.
std::int64_t after_creation(const Task& task, const NodePath& path, std::int64_t result,
                            bool is_new_inode = true, const std::string& link = "") {
  if (result != 0) return result;
  const std::string entry = path.entry();
  note_change(task, entry);
  note_created(task, entry, is_new_inode, link);
  if (!is_new_inode) touch_status(task, inode_named(task, entry));
  return 0;
}

/// Linux does not link or rename across file systems.
void require_one_file_system(const Task& task, const std::string& from, const std::string& to) {
  if (!from.starts_with('/') || !to.starts_with('/')) throw Errno{EBADF};  // A folder is not open.
  const auto is_on_host = [&](const std::string& real) {
    return !is_in_node(task, real) || task.machine().host_files().is_copy(real);
  };
  const auto kind_of = [&](const std::string& real) {
    return std::tuple(is_on_disk(task, real), is_on_host(real), task.machine().disk_index(real));
  };
  if (from.starts_with("/proc/") || kind_of(from) == kind_of(to)) return;
  struct stat status = {};
  const std::string folder = to.substr(0, to.rfind('/') + 1);
  const bool both_exist = lstat(from.c_str(), &status) == 0 && stat(folder.c_str(), &status) == 0;
  throw Errno{both_exist ? EXDEV : ENOENT};
}

}  // namespace

SyscallResult sys_openat(Task& task, int folder, UserString name, Flags flags, Flags mode) {
  NodePath path(task, folder, name);
  if (path.is_generated(proc::Entry::Kind::kFile) ||
      path.is_generated(proc::Entry::Kind::kFolder)) {
    return open_generated(task, folder, path, flags);
  }
  if (auto result = open_named_pipe(task, folder, path, flags)) return *result;
  const bool may_change = (flags & (O_ACCMODE | O_CREAT | O_TRUNC | O_DIRECT)) != 0;
  if (may_change && is_standard_stream(task, path.absolute())) {
    flags = (flags & ~Flags{O_TRUNC}) | O_APPEND;
  }
  if (may_change && reports_in(task.machine().root(), path.absolute()) == Reports::kRedirected) {
    path.redirect(sdk_output_path(task.machine().root()));
    flags = (flags & ~Flags{O_TRUNC | O_EXCL}) | O_APPEND;
  }
  protect_contents(task, path, flags);
  if (may_change) return open_for_change(task, folder, path, flags, mode);
  const bool is_python = path.given().ends_with(".py") || path.given().ends_with(".pyc");
  if (is_python && !is_installed_module(path.absolute()))
    declare_python_assertions(task, path.absolute());
  else if (!redirect_trust_store(task, path)) path.remember_translation();
  if (!path.is_changed()) return Native{};
  return path.checked(task.execute(SYS_openat, folder, path.argument(), flags, mode));
}

SyscallResult sys_truncate(Task& task, UserString name, off_t size) {
  if (size < 0) return Errno{EINVAL};
  NodePath path(task, AT_FDCWD, name);
  path.require_changeable();
  protect_contents(task, path, O_WRONLY);
  before_truncation(task, path.target(), static_cast<std::uint64_t>(size));
  const std::int64_t result = task.execute(SYS_truncate, path.argument(), size);
  if (result == 0) note_change(task, path.target());
  return result;
}

SyscallResult sys_mkdirat(Task& task, int folder, UserString name, Flags mode) {
  NodePath path(task, folder, name);
  protect_from_creation(task, path);
  if (task.machine().lacks_room_for_directory(path.absolute())) return Errno{ENOSPC};
  return after_creation(task, path, task.execute(SYS_mkdirat, folder, path.argument(), mode));
}

SyscallResult sys_mknodat(Task& task, int folder, UserString name, Flags mode) {
  if (S_ISCHR(mode) || S_ISBLK(mode)) return Errno{EPERM};
  NodePath path(task, folder, name);
  protect_from_creation(task, path);
  return after_creation(task, path, task.execute(SYS_mknodat, folder, path.argument(), mode, 0));
}

SyscallResult sys_symlinkat(Task& task, UserString target, int folder, UserString name) {
  const std::string given = task.read_string(target);
  // The kernel will follow the link without the tracer, so a generated target must exist.
  if (given.starts_with('/')) proc::generate(NodePath(task, AT_FDCWD, given).generated());
  NodePath path(task, folder, name);
  protect_from_creation(task, path);
  const UserString real_target = task.lend_string(task.machine().link_target(given, path.entry()));
  return after_creation(
      task, path, task.execute(SYS_symlinkat, real_target, folder, path.argument()), true, given);
}

SyscallResult sys_linkat(Task& task, int old_folder, UserString old_name, int new_folder,
                         UserString new_name, Flags flags) {
  NodePath from(task, old_folder, old_name), to(task, new_folder, new_name);
  if (!from.is_empty()) {
    const std::string source = (flags & AT_SYMLINK_FOLLOW) != 0 ? from.target() : from.entry();
    require_one_file_system(task, source, to.entry());
  }
  protect_from_link(task, from, to, (flags & AT_SYMLINK_FOLLOW) != 0);
  const std::int64_t result =
      task.execute(SYS_linkat, old_folder, from.argument(), new_folder, to.argument(), flags);
  return after_creation(task, to, result, false);
}

SyscallResult sys_unlinkat(Task& task, int folder, UserString name, Flags flags) {
  NodePath path(task, folder, name);
  path.require_changeable();
  protect_from_removal(task, path, (flags & AT_REMOVEDIR) != 0);
  const std::string entry = path.entry();
  const std::uint64_t watched = inotify::watched_by_last_name(task, entry);
  Inode* const inode = inode_named(task, entry);
  const std::int64_t result = task.execute(SYS_unlinkat, folder, path.argument(), flags);
  if (result != 0) return result;
  touch_status(task, inode);
  note_change(task, entry);
  touch_folder_of(task, entry);
  if (is_on_disk(task, entry)) task.machine().disk_of(entry).after_name(NameChange::kRemove, entry);
  inotify::on_removal(task, watched);
  return 0;
}

SyscallResult sys_renameat2(Task& task, int old_folder, UserString old_name, int new_folder,
                            UserString new_name, Flags flags) {
  NodePath old_path(task, old_folder, old_name), new_path(task, new_folder, new_name);
  if (flags > RENAME_EXCHANGE) return Errno{EINVAL};
  require_one_file_system(task, old_path.entry(), new_path.entry());
  old_path.require_changeable();
  new_path.require_changeable();
  protect_from_rename(task, old_path, new_path);
  const std::string from = old_path.entry(), to = new_path.entry();
  const bool exchanges = flags == RENAME_EXCHANGE;
  const std::uint64_t watched =
      exchanges || from == to ? 0 : inotify::watched_by_last_name(task, to);
  const std::int64_t result = task.execute(SYS_renameat2, old_folder, old_path.argument(),
                                           new_folder, new_path.argument(), flags);
  if (result != 0) return result;
  for (const std::string& entry : {from, to}) {
    note_change(task, entry);
    touch_folder_of(task, entry);
    touch_status(task, inode_named(task, entry));
  }
  if (is_on_disk(task, to)) {
    UndoLog& disk = task.machine().disk_of(to);
    if (exchanges) disk.after_name(NameChange::kExchange, from, to);
    else disk.after_name(NameChange::kRename, to, from);
  }
  inotify::on_removal(task, watched);
  return 0;
}

SyscallResult sys_readlinkat(Task& task, int folder, UserString name, UserPtr<char> out, int room) {
  if (room <= 0) return Errno{EINVAL};
  const NodePath path(task, folder, name);
  const UserPtr<char> lent = task.lend(std::string(PATH_MAX, '\0').data(), PATH_MAX);
  const std::int64_t size = task.execute(SYS_readlinkat, folder, path.argument(), lent, PATH_MAX);
  // Landlock keeps a job from reading the links of the other processes of its node.
  const bool is_barred = size == -EACCES && path.is_generated(proc::Entry::Kind::kKernelLink);
  if (size < 0 && !is_barred) return path.checked(size);
  const std::vector<char> real = task.read(lent, is_barred ? 0 : static_cast<std::size_t>(size));
  std::string target = is_barred ? link_of(path.absolute()) : std::string(real.begin(), real.end());
  const bool is_verbatim = task.machine().keeps_link_text(path.absolute());
  if (!is_verbatim) target = proc::visible_target(task, target);
  const Inode* const inode = path.generated().entry ? nullptr : inode_named(task, path.absolute());
  if (inode != nullptr && !inode->link.empty()) target = inode->link;
  target.resize(std::min(target.size(), static_cast<std::size_t>(room)));
  task.copy_to(out.address, target.data(), target.size());
  return target.size();
}

SyscallResult sys_faccessat(Task& task, int folder, UserString name, Flags mode) {
  const NodePath path(task, folder, name);
  if ((mode & W_OK) != 0 && !path.is_generated(proc::Entry::Kind::kSetting)) {
    path.require_changeable();
  }
  if (!path.is_changed()) return Native{};
  return path.checked(task.execute(SYS_faccessat, folder, path.argument(), mode));
}

SyscallResult sys_chdir(Task& task, UserString name) {
  return task.execute(SYS_chdir, NodePath(task, AT_FDCWD, name).argument());
}

SyscallResult sys_getcwd(Task& task, UserPtr<char> out, std::size_t room) {
  const std::string own = fmt::format("/proc/{}/cwd", task.id());
  if (struct stat status = {}; stat(own.c_str(), &status) == 0 && status.st_nlink == 0) {
    return Errno{ENOENT};
  }
  const std::string path = task.machine().seen(link_of(own));
  if (path.empty()) return Errno{ENAMETOOLONG};
  if (path.size() >= room) return Errno{ERANGE};
  task.copy_to(out.address, path.c_str(), path.size() + 1);
  return path.size() + 1;
}

// --- The older forms of these calls

SyscallResult sys_open(Task& task, UserString name, Flags flags, Flags mode) {
  return sys_openat(task, AT_FDCWD, name, flags, mode);
}
SyscallResult sys_creat(Task& task, UserString name, Flags mode) {
  return sys_openat(task, AT_FDCWD, name, O_CREAT | O_TRUNC | O_WRONLY, mode);
}
SyscallResult sys_mkdir(Task& task, UserString name, Flags mode) {
  return sys_mkdirat(task, AT_FDCWD, name, mode);
}
SyscallResult sys_mknod(Task& task, UserString name, Flags mode) {
  return sys_mknodat(task, AT_FDCWD, name, mode);
}
SyscallResult sys_symlink(Task& task, UserString target, UserString name) {
  return sys_symlinkat(task, target, AT_FDCWD, name);
}
SyscallResult sys_link(Task& task, UserString from, UserString to) {
  return sys_linkat(task, AT_FDCWD, from, AT_FDCWD, to, 0);
}
SyscallResult sys_unlink(Task& task, UserString name) {
  return sys_unlinkat(task, AT_FDCWD, name, 0);
}
SyscallResult sys_rmdir(Task& task, UserString name) {
  return sys_unlinkat(task, AT_FDCWD, name, AT_REMOVEDIR);
}
SyscallResult sys_renameat(Task& task, int old_folder, UserString from, int new_folder,
                           UserString to) {
  return sys_renameat2(task, old_folder, from, new_folder, to, 0);
}
SyscallResult sys_rename(Task& task, UserString from, UserString to) {
  return sys_renameat2(task, AT_FDCWD, from, AT_FDCWD, to, 0);
}
SyscallResult sys_readlink(Task& task, UserString name, UserPtr<char> out, int room) {
  return sys_readlinkat(task, AT_FDCWD, name, out, room);
}
SyscallResult sys_access(Task& task, UserString name, Flags mode) {
  return sys_faccessat(task, AT_FDCWD, name, mode);
}

}  // namespace seedbed::tracer
