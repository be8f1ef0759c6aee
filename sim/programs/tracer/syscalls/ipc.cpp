#include "sim/programs/tracer/syscalls/ipc.h"

#include <algorithm>

namespace seedbed::tracer {

namespace {

std::optional<std::int64_t> attempt_ipc_call(IpcCall& call) {
  try {
    return call.attempt(call);
  } catch (const Errno& error) {
    return -error.number;
  }
}

}  // namespace

void IpcObject::require(Flags access) const {
  if ((access & ~Flags{permissions.mode}) != 0) throw Errno{EACCES};
}

void IpcObject::set_permissions(const Task& task, const ipc_perm& given) {
  permissions.uid = given.uid, permissions.gid = given.gid, permissions.mode = given.mode & 0777;
  changed = ipc_time(task);
}

SyscallResult IpcObject::perform(IpcCall call, Blocked blocked) {
  std::optional<std::int64_t> result = attempt_ipc_call(call);
  serve();
  if (!result) result = attempt_ipc_call(call);  // Those that were served may have enabled it.
  if (result) return serve(), *result;
  const auto kept = std::make_shared<IpcCall>(std::move(call));
  waiting_.push_back(kept);
  blocked.on_end = [kept] {};  // The call lives exactly as long as the wait.
  blocked.is_io = true;
  return blocked;
}

void IpcObject::serve() {
  for (std::size_t next = 0; next < waiting_.size();) {
    const std::shared_ptr<IpcCall> call = waiting_[next++].lock();
    const std::optional<std::int64_t> result = call ? attempt_ipc_call(*call) : std::nullopt;
    if (!result) continue;
    call->task->kernel.wake(*call->task, *result);
    next = 0;  // It may have made an older call possible.
  }
  std::erase_if(waiting_, [](const auto& call) { return call.expired(); });
}

void IpcObject::dismiss() {
  for (const std::weak_ptr<IpcCall>& weak : waiting_) {
    if (const auto call = weak.lock()) call->task->kernel.wake(*call->task, -EIDRM);
  }
}

std::size_t IpcObject::count_waiting_for(int obstacle) const {
  return static_cast<std::size_t>(std::ranges::count_if(waiting_, [&](const auto& weak) {
    return !weak.expired() && weak.lock()->obstacle == obstacle;
  }));
}

}  // namespace seedbed::tracer
