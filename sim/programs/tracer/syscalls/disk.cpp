// Calls that change the contents of files on a simulated disk. Its undo log learns of each change
// before it happens, and syncs wait for the simulated disk instead of the real one.
#include "sim/programs/tracer/syscalls/disk.h"

#include <sys/mman.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/uio.h>

#include "sim/programs/tracer/ptrace/process_files.h"
#include "sim/programs/tracer/syscalls/fresh_memory.h"
#include "sim/programs/tracer/syscalls/node_path.h"
#include "sim/programs/tracer/syscalls/observed_call.h"

namespace seedbed::tracer {

namespace {

bool is_writable_data(Task& task, int descriptor) {
  return task.file(descriptor)->kind == File::kData &&
         (task.flags_of(descriptor) & O_ACCMODE) != O_RDONLY;
}

UndoLog& disk_of(Task& task, int descriptor) {
  return *task.machine().disks()[task.file(descriptor)->disk];
}

std::uint64_t position_of(Task& task, int descriptor) {
  return static_cast<std::uint64_t>(lseek(task.duplicate_of(descriptor), 0, SEEK_CUR));
}

/// The call returns `result`, unless the sync fails.
SyscallResult wait_for_sync(Task& task, const SyncScope& scope, std::int64_t result = 0) {
  if (!task.kernel.options().on_sync) return result;
  const int sync = task.kernel.begin_sync(scope);
  guard_pages(task);
  // POSIX lets the time of a store into a mapping be that of the next sync.
  if (task.machine().disks()[scope.disk]->take_new_stores(scope.inode)) {
    task.machine().inode(scope.inode).modify(task.clocks().wall());
  }
  return Blocked{.result = result,
                 .on_signal = Blocked::OnSignal::kKeepWaiting,
                 .is_io = true,
                 .kind = Blocked::Sync{sync}};
}

SyscallResult sync_file(Task& task, int descriptor, bool data_only) {
  const std::optional<SyncScope> scope = scope_of_sync(task, descriptor, data_only);
  return scope ? wait_for_sync(task, *scope) : 0;
}

}  // namespace

std::optional<SyncScope> scope_of_sync(Task& task, int descriptor, bool data_only) {
  const std::shared_ptr<File> file = task.file(descriptor);
  if ((task.flags_of(descriptor) & O_PATH) != 0) throw Errno{EBADF};
  if (file->kind == File::kData)
    return SyncScope{.inode = file->inode, .data_only = data_only, .disk = file->disk};
  struct stat status = {};
  stat(task.path_of(descriptor).c_str(), &status);
  if (!S_ISREG(status.st_mode) && !S_ISDIR(status.st_mode)) throw Errno{EINVAL};
  return std::nullopt;
}

void touch_if_volatile(Task& task, int descriptor) {
  const std::shared_ptr<File> file = task.file(descriptor);
  if (file->is_volatile) task.machine().inode(file->inode).modify(task.clocks().wall());
}

SyscallResult write_to_disk(Task& task, int descriptor, const DiskWrite& write,
                            const std::function<SyscallResult(std::size_t, bool)>& execute) {
  if (!is_writable_data(task, descriptor) || write.size == 0) return execute(write.size, true);
  const std::uint64_t inode = task.file(descriptor)->inode;
  const int flags = task.flags_of(descriptor);
  const bool appends = (flags & O_APPEND) != 0 || (write.flags & RWF_APPEND) != 0;
  const std::uint64_t offset = appends        ? UndoLog::kAtEnd
                               : write.offset ? *write.offset
                                              : position_of(task, descriptor);
  Machine& machine = task.machine();
  const std::string path = task.path_of(descriptor);
  UndoLog& disk = disk_of(task, descriptor);
  const std::size_t size = machine.room_for(disk, path, inode, offset, write.size);
  if (size == 0) return Errno{ENOSPC};
  const std::uint64_t from = disk.before_write(path, inode, offset, size);
  machine.inode(inode).modify(task.clocks().wall());
  const bool syncs = (flags & O_DSYNC) != 0 || (write.flags & (RWF_DSYNC | RWF_SYNC)) != 0;
  SyscallResult result = execute(size, !syncs);
  const std::int64_t* const written = std::get_if<std::int64_t>(&result);
  if (!syncs || written == nullptr || *written <= 0) return result;
  const bool data_only = (flags & O_SYNC) != O_SYNC && (write.flags & RWF_SYNC) == 0;
  const SyncScope scope = {inode, from, from + static_cast<std::uint64_t>(*written), data_only,
                           task.file(descriptor)->disk};
  if (write.deferred_sync == nullptr) return wait_for_sync(task, scope, *written);
  *write.deferred_sync = scope;
  return result;
}

/// Only shared mappings stop.
SyscallResult sys_mmap(Task& task, UserPtr<std::byte>, std::size_t size, Flags protection,
                       Flags flags, int descriptor) {
  if ((flags & MAP_SHARED) == 0) return map_fresh_memory(task, size, protection, flags);
  if ((flags & MAP_ANONYMOUS) != 0 || !is_writable_data(task, descriptor)) return Native{};
  UndoLog& disk = disk_of(task, descriptor);
  const std::uint64_t inode = task.file(descriptor)->inode;
  if ((protection & PROT_WRITE) != 0) disk.before_map(task.path_of(descriptor), inode);
  else if (disk.observer != nullptr) disk.observer->has_read_only_mapping = true;
  return change_mappings(task);
}

SyscallResult sys_ftruncate(Task& task, int descriptor, off_t size) {
  if (size < 0) return Native{};
  if (task.file(descriptor)->reports == Reports::kRedirected) return 0;
  touch_if_volatile(task, descriptor);
  if (!is_writable_data(task, descriptor)) return Native{};
  const std::uint64_t inode = task.file(descriptor)->inode;
  disk_of(task, descriptor)
      .before_resize(task.path_of(descriptor), inode, static_cast<std::uint64_t>(size));
  task.machine().inode(inode).modify(task.clocks().wall());
  return Native{};
}

SyscallResult sys_fallocate(Task& task, int descriptor, Flags mode, off_t offset, off_t length) {
  if (!is_writable_data(task, descriptor)) return Native{};
  const std::uint64_t inode = task.file(descriptor)->inode;
  UndoLog& disk = disk_of(task, descriptor);
  const int error = task.machine().allocate(disk, task.path_of(descriptor), inode,
                                            static_cast<int>(mode), offset, length);
  if (error == 0) task.machine().inode(inode).modify(task.clocks().wall());
  if (disk.observer != nullptr) disk.observer->after_status(task.path_of(descriptor));
  return -error;
}

SyscallResult sys_fsync(Task& task, int descriptor) { return sync_file(task, descriptor, false); }

SyscallResult sys_fdatasync(Task& task, int descriptor) {
  return sync_file(task, descriptor, true);
}

SyscallResult sys_sync(Task& task) { return wait_for_sync(task, {}); }

SyscallResult sys_syncfs(Task& task, int descriptor) {
  return task.file(descriptor)->kind == File::kData ? sys_sync(task) : 0;
}

SyscallResult sys_msync(Task& task, UserPtr<std::byte> address, std::size_t size, Flags flags) {
  if ((flags & MS_SYNC) == 0 || (flags & MS_ASYNC) != 0) return Native{};
  // Without MS_SYNC, the kernel only checks the arguments.
  if (const std::int64_t error = task.execute(SYS_msync, address, size, flags & ~Flags{MS_SYNC}))
    return error;
  const Mapping mapping = mapping_at(task.id(), address.address);
  if (size == 0 || !mapping.shared || !is_in_node(task, mapping.path)) return 0;
  if (!is_on_disk(task, mapping.path)) {
    task.machine().inode(mapping.inode).modify(task.clocks().wall());
    return 0;
  }
  if (!mapping.is_writable && !may_write_file_at(task.id(), address.address))
    return 0;  // Linux then syncs nothing.
  return wait_for_sync(task, {mapping.inode, mapping.offset, mapping.offset + size, true,
                              task.machine().disk_index(mapping.path)});
}

}  // namespace seedbed::tracer
