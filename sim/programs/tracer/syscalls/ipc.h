// What System V semaphores and message queues share: keys, ids, permissions and waiting calls.
// They exist only in the tracer, so nodes never meet in them, and they end with their program.
#pragma once

#include <sys/ipc.h>

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <vector>

#include "sim/programs/tracer/syscalls/syscall.h"

namespace seedbed::tracer {

/// A call on an IPC object. As in Linux, the thread that makes it possible also completes it.
struct IpcCall {
  Task* task = nullptr;
  /// Returns the call's result, or nothing if it has to wait. It may throw Errno.
  std::function<std::optional<std::int64_t>(IpcCall&)> attempt;
  int obstacle = 0;  // `attempt` may note here what the call waits for.
};

class IpcObject {
 public:
  static constexpr Flags kRead = 0400, kWrite = 0200;

  /// Fails with EACCES unless the mode has these bits. The node's only user owns every object.
  void require(Flags access) const;
  /// Implements the common part of IPC_SET.
  void set_permissions(const Task& task, const ipc_perm& given);
  /// Completes the call, or adds it to the waiting ones and returns `blocked`.
  SyscallResult perform(IpcCall call, Blocked blocked);
  /// Completes the waiting calls that have become possible, oldest first.
  void serve();
  /// Ends all waiting calls with EIDRM.
  void dismiss();
  std::size_t count_waiting_for(int obstacle) const;

  ipc_perm permissions = {};
  time_t changed = 0;

 private:
  std::vector<std::weak_ptr<IpcCall>> waiting_;  // Each belongs to its thread's wait.
};

inline time_t ipc_time(const Task& task) { return task.clocks().wall() / os::kSecond; }

template <class Object>
class IpcTable {
 public:
  /// Returns the id for a key. `prepare` sets up a new object or checks an existing one.
  int get(const Task& task, key_t key, Flags flags,
          const std::function<void(Object&, bool is_new)>& prepare) {
    constexpr std::size_t kMostObjects = 32000;
    for (auto& [id, object] : objects_) {
      if (key == IPC_PRIVATE || object.permissions.__key != key) continue;
      if ((flags & IPC_CREAT) != 0 && (flags & IPC_EXCL) != 0) throw Errno{EEXIST};
      prepare(object, false);
      object.require((flags | flags << 3 | flags << 6) & 0700);
      return id;
    }
    if (key != IPC_PRIVATE && (flags & IPC_CREAT) == 0) throw Errno{ENOENT};
    if (objects_.size() == kMostObjects) throw Errno{ENOSPC};
    Object object;
    prepare(object, true);
    ipc_perm& owner = object.permissions;
    owner.__key = key, owner.mode = flags & 0777;
    owner.uid = owner.cuid = owner.gid = owner.cgid = kUser;
    object.changed = ipc_time(task);
    objects_.emplace(next_id_, std::move(object));
    return next_id_++;
  }

  Object& at(int id) {
    const auto found = objects_.find(id);
    if (found == objects_.end()) throw Errno{EINVAL};
    return found->second;
  }

  void remove(int id) {
    at(id).dismiss();
    objects_.erase(id);
  }

 private:
  std::map<int, Object> objects_;
  int next_id_ = 0;
};

}  // namespace seedbed::tracer
