// System V shared memory. Its keys are global to the host, where nodes would meet, so every segment
// is really private. It is marked for removal at once, and lives until the program ends.
#include <sys/shm.h>
#include <sys/syscall.h>

#include <algorithm>

#include "sim/programs/tracer/syscalls/syscall.h"

namespace seedbed::tracer {

namespace {

SharedSegment& shared_segment(const Task& task, int id) {
  std::vector<SharedSegment>& segments = task.kernel.shared_segments();
  const auto index = static_cast<std::size_t>(id - task.kernel.first_id());
  if (index >= segments.size()) throw Errno{EINVAL};
  return segments[index];
}

}  // namespace

SyscallResult sys_shmget(Task& task, int key, std::size_t size, Flags flags) {
  std::vector<SharedSegment>& segments = task.kernel.shared_segments();
  const auto known = std::ranges::find(segments, key, &SharedSegment::key);
  if (key != IPC_PRIVATE && known != segments.end()) {
    if ((flags & IPC_CREAT) != 0 && (flags & IPC_EXCL) != 0) return Errno{EEXIST};
    return task.kernel.first_id() + static_cast<int>(known - segments.begin());
  }
  if (key != IPC_PRIVATE && (flags & IPC_CREAT) == 0) return Errno{ENOENT};
  const int id = shmget(IPC_PRIVATE, size, IPC_CREAT | 0600);
  if (id < 0) return Errno{errno};
  void* const attached = shmat(id, nullptr, SHM_RDONLY);
  shmctl(id, IPC_RMID, nullptr);
  if (reinterpret_cast<std::intptr_t>(attached) == -1) return Errno{ENOMEM};
  segments.push_back({key, id, {attached, shmdt}});
  return task.kernel.first_id() + static_cast<int>(segments.size()) - 1;
}

SyscallResult sys_shmat(Task& task, int id, UserPtr<std::byte> address, Flags flags) {
  return task.execute(SYS_shmat, shared_segment(task, id).id, address, flags);
}

SyscallResult sys_shmctl(Task& task, int id, int command, UserPtr<shmid_ds> out) {
  SharedSegment& segment = shared_segment(task, id);
  if (command == IPC_RMID) segment.key = IPC_PRIVATE;
  if (shmid_ds real = {}; command == IPC_STAT && shmctl(segment.id, IPC_STAT, &real) == 0) {
    shmid_ds visible = {};
    ipc_perm& owner = visible.shm_perm;
    owner.uid = owner.cuid = owner.gid = owner.cgid = kUser;
    owner.mode = 0600;
    visible.shm_segsz = real.shm_segsz;
    visible.shm_nattch = real.shm_nattch - 1;
    task.write(out, visible);
  }
  return 0;
}

}  // namespace seedbed::tracer
