// The status of files. A program sees the same inode numbers, owners and times in every run.
#include <sys/stat.h>
#include <sys/statfs.h>
#include <sys/statvfs.h>
#include <sys/syscall.h>
#include <sys/sysmacros.h>
#include <unistd.h>

#include <algorithm>
#include <filesystem>

#include "sim/programs/tracer/proc/identity.h"
#include "sim/programs/tracer/proc/processes.h"
#include "sim/programs/tracer/ptrace/process_files.h"
#include "sim/programs/tracer/syscalls/node_path.h"
#include "sim/programs/tracer/syscalls/sdk_reports.h"

namespace seedbed::tracer {

namespace {

dev_t device_of(const Task& task, const std::string& real) {
  const proc::FileSystem& system = proc::file_system_of(task.machine(), real);
  return makedev(system.major, system.minor);
}

/// Describes a file of /proc or /sys as Linux does. Only those of a program belong to its user.
void disguise_virtual(const Task& task, struct stat& status, const std::string& real) {
  const std::string path = proc::visible_target(task, real);
  const int id = path.starts_with("/proc/") ? std::atoi(&path[path.find('/', 1) + 1]) : 0;
  status.st_uid = status.st_gid = id > proc::kInitId ? kUser : 0;
  if (S_ISDIR(status.st_mode)) status.st_mode = S_IFDIR | 0555;
  if (S_ISREG(status.st_mode)) {
    const bool is_writable = (status.st_mode & S_IWUSR) != 0 || is_below(path, "/proc/sys");
    status.st_mode = S_IFREG | (is_writable || path.ends_with("/comm") ? 0644 : 0444);
  }
  // Some programs count their threads by the links of this folder.
  const auto process = path.ends_with("/task") ? proc::find_process(task, id) : std::nullopt;
  status.st_nlink = process ? proc::thread_ids(*process).size() + 2 : 1;
  status.st_dev = device_of(task, real);
  status.st_ino = proc::virtual_inode(path);
  status.st_atim = status.st_mtim = status.st_ctim = os::to_timespec(task.clocks().wall());
  status.st_size = S_ISREG(status.st_mode) && is_below(path, "/sys") ? 4096 : 0;
  status.st_blksize = 4096, status.st_blocks = 0;
}

/// Returns a time that does not depend on when a project was checked out. Sources count as newer
/// than what is built from them, so that `make` never keeps a stale program.
timespec time_in_project(const struct stat& status, const std::string& path) {
  constexpr const char* kBuilt[] = {".a", ".class", ".jar", ".o", ".so"};
  const std::string extension = std::filesystem::path(path).extension();
  const bool is_built =
      (status.st_mode & S_IXUSR) != 0 || std::ranges::count(kBuilt, extension) > 0;
  return {Inode::kLongAgo.tv_sec + (is_built ? 0 : 3'600), 0};
}

bool is_system_file(const std::string& path) {
  constexpr const char* kFolders[] = {"/bin",   "/dev", "/etc",  "/lib",
                                      "/lib64", "/opt", "/sbin", "/usr"};
  return path.rfind('/') == 0 ||
         std::ranges::any_of(kFolders, [&](const char* top) { return is_below(path, top); });
}

/// Hides what differs between machines, users and copies of a project.
void disguise_host_file(const Task& task, struct stat& status, const std::string& path) {
  Machine& machine = task.machine();
  const bool is_mounted = machine.seen(path) != path;
  const bool may_change = machine.host_files().is_allowed(path) && !is_system_file(path);
  const bool is_in_image = machine.overlay() && machine.overlay()->is_in_image(path);
  const bool is_roots = status.st_uid == 0 && is_system_file(path);
  if (is_mounted || (status.st_uid == geteuid() && !is_roots))
    status.st_uid = status.st_gid = kUser;
  if (is_mounted && !S_ISLNK(status.st_mode)) status.st_mode &= ~mode_t{S_IWGRP | S_IWOTH};
  const std::uint64_t named = proc::visible_inode(task, path, status.st_ino);
  status.st_ino = named != 0 ? named : machine.stream(status.st_ino).number;
  status.st_dev = device_of(task, path);
  if (S_ISDIR(status.st_mode)) status.st_size = 4096, status.st_nlink = 1;
  // Python's and Java's caches are valid only with the real times of the installed files.
  if (!S_ISREG(status.st_mode) || named == 0) {
    status.st_mtim = Inode::kLongAgo;
  } else if (is_mounted && !may_change && !is_in_image && !path.contains("/lib/python")) {
    status.st_mtim = time_in_project(status, path);
  }
  // Later times keep their order, within the last second before the run.
  const std::int64_t last = machine.options().epoch - 1;
  if (machine.options().callers_home && status.st_mtim.tv_sec >= last)
    status.st_mtim = {last, std::min<long>(status.st_mtim.tv_sec - last, os::kSecond - 1)};
  status.st_atim = status.st_ctim = status.st_mtim;
  status.st_blksize = 4096;
  status.st_blocks = (status.st_size + 4095) / 4096 * 8;
}

std::string visible_link(const Machine& machine, const std::string& path) {
  return machine.keeps_link_text(path) ? link_of(path) : machine.seen(link_of(path));
}

void disguise_file(const Task& task, struct stat& status, const std::string& path) {
  Machine& machine = task.machine();
  if (proc::is_virtual(machine, path)) return disguise_virtual(task, status, path);
  const bool is_own = is_in_node(task, path);
  if (!is_own && !S_ISSOCK(status.st_mode) && !S_ISFIFO(status.st_mode)) {
    return disguise_host_file(task, status, path);
  }
  status.st_uid = status.st_gid = kUser;
  const Inode& inode = is_own ? machine.inode(status.st_ino) : machine.stream(status.st_ino);
  status.st_mode &= ~inode.granted;
  status.st_dev = device_of(task, is_own ? path : "");
  if (is_on_disk(task, path)) status.st_nlink -= machine.disk_of(path).kept_links(status.st_ino);
  const std::uint64_t real = std::exchange(status.st_ino, inode.number);
  status.st_atim = inode.accessed, status.st_mtim = inode.modified, status.st_ctim = inode.changed;
  if (S_ISDIR(status.st_mode)) status.st_size = 4096;
  if (S_ISLNK(status.st_mode)) {
    status.st_size = std::ssize(inode.link.empty() ? visible_link(machine, path) : inode.link);
  }
  status.st_blksize = 4096;
  status.st_blocks = (status.st_size + 4095) / 4096 * 8;
  if (S_ISREG(status.st_mode) && is_on_disk(task, path)) {
    const auto size = static_cast<std::uint64_t>(status.st_size);
    status.st_blocks =
        static_cast<blkcnt_t>(machine.disk_of(path).allocated_bytes(real, size) / 512);
  }
}

/// In an image every file belongs to whoever looks at it, since owners are not simulated. The links
/// of a folder would count only the subfolders that have moved up, and 1 means "unknown".
void disguise(const Task& task, struct stat& status, const std::string& path) {
  disguise_file(task, status, path);
  if (task.machine().overlay() == nullptr || proc::is_virtual(task.machine(), path)) return;
  status.st_uid = task.process.account.user, status.st_gid = task.process.account.group;
  if (S_ISDIR(status.st_mode)) status.st_nlink = 1;
}

/// Returns the real path of the file that a call of the stat family has looked at. `found` is the
/// result of `look_up_for_status`, which saves resolving the links.
std::string path_examined(const Task& task, const NodePath& path, Flags flags,
                          const os::Descriptor& found = {}) {
  if (path.is_empty()) return path.start();
  std::string real = path.absolute();
  if (found && !path.generated().entry) {
    return is_in_node(task, real) ? real : link_of("/proc/self/fd/" + std::to_string(*found));
  }
  if ((flags & AT_SYMLINK_NOFOLLOW) != 0) return path.generated().entry ? real : path.entry();
  if (path.is_generated(proc::Entry::Kind::kKernelLink)) return link_of(real);
  if (path.generated().entry) return path.generated().place;
  if (real == "/dev/stdin" || real == "/dev/stdout" || real == "/dev/stderr") {
    return link_of(task.id(), real == "/dev/stdin" ? 0 : real == "/dev/stdout" ? 1 : 2);
  }
  return path.target();
}

/// See NodePath::look_up.
std::optional<os::Descriptor> look_up_for_status(const NodePath& path, Flags flags) {
  constexpr Flags kOrdinary = AT_SYMLINK_NOFOLLOW | AT_NO_AUTOMOUNT | AT_EMPTY_PATH;
  if (path.is_empty() || (flags & ~kOrdinary) != 0) return os::Descriptor();
  return path.look_up((flags & AT_SYMLINK_NOFOLLOW) == 0);
}

SyscallResult answer_missing(const NodePath& path) {
  path.remember_answer(path.absolute(), "");
  return path.checked(-ENOENT);
}

/// The host's other kinds of file are numbered by their use.
template <class Status>
SyscallResult answer_status(const Task& task, const NodePath& path, const std::string& real,
                            mode_t mode, const Status& status, UserPtr<Status> out) {
  task.write(out, status);
  if (S_ISREG(mode) || S_ISDIR(mode) || S_ISLNK(mode))
    path.remember_answer(real, {reinterpret_cast<const char*>(&status), sizeof status});
  return 0;
}

SyscallResult describe_file_system(Task& task, const std::string& real,
                                   UserPtr<struct statfs> out) {
  constexpr long kValidFlags = 0x20;  // It tells the C library that the kernel sets the flags.
  struct statfs status = task.read(out);
  status.f_type = proc::file_system_of(task.machine(), real).magic;
  status.f_bsize = status.f_frsize = 4096;
  status.f_fsid = {};
  status.f_flags = (status.f_flags & kValidFlags) | ST_RELATIME;
  status.f_blocks = status.f_files = 1 << 24, status.f_ffree = 1 << 23;
  status.f_bfree = status.f_bavail =
      is_on_disk(task, real) && task.machine().lacks_space() ? 0 : 1 << 23;
  if (proc::is_virtual(task.machine(), real)) {
    status.f_blocks = status.f_bfree = status.f_bavail = status.f_files = status.f_ffree = 0;
  }
  task.write(out, status);
  return 0;
}

}  // namespace

SyscallResult sys_fstat(Task& task, int descriptor, UserPtr<struct stat> out) {
  struct stat status = {};
  if (descriptor < 0 || stat(task.path_of(descriptor).c_str(), &status) != 0) return Errno{EBADF};
  const NodePath path(task, descriptor, "");
  disguise(task, status, path.start());
  if (is_line_buffered(task, descriptor)) status.st_mode = S_IFCHR | (status.st_mode & ALLPERMS);
  return answer_status(task, path, path.start(), status.st_mode, status, out);
}

SyscallResult sys_newfstatat(Task& task, int folder, UserString name, UserPtr<struct stat> out,
                             Flags flags) {
  const NodePath path(task, folder, name);
  if (path.is_empty() && flags == AT_EMPTY_PATH && folder >= 0) return sys_fstat(task, folder, out);
  struct stat status = {};
  const std::optional<os::Descriptor> found = look_up_for_status(path, flags);
  if (!found) return answer_missing(path);
  if (!*found || fstat(**found, &status) != 0) {
    const std::int64_t result = task.execute(SYS_newfstatat, folder, path.argument(), out, flags);
    if (result != 0) return path.checked(result);
    status = task.read(out);
  }
  const std::string real = path_examined(task, path, flags, *found);
  disguise(task, status, real);
  return answer_status(task, path, real, status.st_mode, status, out);
}

SyscallResult sys_stat(Task& task, UserString name, UserPtr<struct stat> out) {
  return sys_newfstatat(task, AT_FDCWD, name, out, 0);
}

SyscallResult sys_lstat(Task& task, UserString name, UserPtr<struct stat> out) {
  return sys_newfstatat(task, AT_FDCWD, name, out, AT_SYMLINK_NOFOLLOW);
}

SyscallResult sys_statx(Task& task, int folder, UserString name, Flags flags, Flags mask,
                        UserPtr<struct statx> out) {
  const NodePath path(task, folder, name);
  struct statx extended = {};
  const std::optional<os::Descriptor> found =
      (mask & STATX__RESERVED) == 0 ? look_up_for_status(path, flags) : os::Descriptor();
  if (!found) return answer_missing(path);
  if (!*found || statx(**found, "", AT_EMPTY_PATH, mask, &extended) != 0) {
    const std::int64_t result = task.execute(SYS_statx, folder, path.argument(), flags, mask, out);
    if (result != 0) return path.checked(result);
    extended = task.read(out);
  }
  struct stat status = {};
  status.st_uid = extended.stx_uid, status.st_gid = extended.stx_gid;
  status.st_mode = extended.stx_mode, status.st_ino = extended.stx_ino;
  status.st_size = static_cast<off_t>(extended.stx_size), status.st_nlink = extended.stx_nlink;
  status.st_dev = makedev(extended.stx_dev_major, extended.stx_dev_minor);
  status.st_mtim = {extended.stx_mtime.tv_sec, extended.stx_mtime.tv_nsec};
  const std::string real = path_examined(task, path, flags, *found);
  disguise(task, status, real);
  const auto timestamp = [](const timespec& t) {
    return statx_timestamp{t.tv_sec, static_cast<unsigned>(t.tv_nsec), 0};
  };
  extended.stx_mode = static_cast<std::uint16_t>(status.st_mode);
  extended.stx_ino = status.st_ino, extended.stx_nlink = static_cast<unsigned>(status.st_nlink);
  extended.stx_size = static_cast<std::uint64_t>(status.st_size);
  extended.stx_blocks = static_cast<std::uint64_t>(status.st_blocks);
  extended.stx_blksize = static_cast<unsigned>(status.st_blksize);
  extended.stx_atime = timestamp(status.st_atim), extended.stx_mtime = timestamp(status.st_mtim);
  extended.stx_btime = extended.stx_ctime = timestamp(status.st_ctim);
  extended.stx_dev_major = major(status.st_dev), extended.stx_dev_minor = minor(status.st_dev);
  extended.stx_mnt_id = static_cast<unsigned>(proc::file_system_of(task.machine(), real).mount_id);
  extended.stx_uid = status.st_uid, extended.stx_gid = status.st_gid;
  return answer_status(task, path, real, status.st_mode, extended, out);
}

SyscallResult sys_statfs(Task& task, UserString name, UserPtr<struct statfs> out) {
  const NodePath path(task, AT_FDCWD, name);
  const std::int64_t result = task.execute(SYS_statfs, path.argument(), out);
  return result != 0 ? path.checked(result)
                     : describe_file_system(task, path_examined(task, path, 0), out);
}

SyscallResult sys_fstatfs(Task& task, int descriptor, UserPtr<struct statfs> out) {
  const std::int64_t result = task.execute();
  return result != 0 ? result : describe_file_system(task, link_of(task.id(), descriptor), out);
}

}  // namespace seedbed::tracer
