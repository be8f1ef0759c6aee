// System V message queues, with the default limits of Linux.
#include <sys/msg.h>

#include <algorithm>
#include <climits>
#include <list>

#include "sim/programs/tracer/syscalls/ipc.h"

namespace seedbed::tracer {

namespace {

constexpr std::size_t kLongestQueuedMessage = 8192, kLargestQueue = 16384;

struct QueuedMessage {
  long type = 0;
  std::vector<char> text;
};

struct MessageQueue : IpcObject {
  std::list<QueuedMessage> messages;
  std::size_t bytes = 0, capacity = kLargestQueue;
  int last_sender = 0, last_receiver = 0;
  time_t sent = 0, received = 0;
};

IpcTable<MessageQueue>& message_queues(const Task& task) {
  return task.kernel.state<IpcTable<MessageQueue>>();
}

/// A negative `type` selects the lowest type up to its magnitude.
auto select_message(std::list<QueuedMessage>& messages, long type, Flags flags) {
  if (type < 0) {
    const auto lowest = std::ranges::min_element(messages, {}, &QueuedMessage::type);
    return lowest != messages.end() && -lowest->type >= type ? lowest : messages.end();
  }
  return std::ranges::find_if(messages, [&](const QueuedMessage& message) {
    return type == 0 || (message.type == type) != ((flags & MSG_EXCEPT) != 0);
  });
}

}  // namespace

SyscallResult sys_msgget(Task& task, int key, Flags flags) {
  return message_queues(task).get(task, key, flags, [](MessageQueue&, bool) {});
}

SyscallResult sys_msgsnd(Task& task, int id, UserPtr<long> from, std::size_t size, Flags flags) {
  const long type = task.read(from);
  if (size > kLongestQueuedMessage || type < 1) return Errno{EINVAL};
  const QueuedMessage message = {type, task.read(from.at<char>(sizeof type), size)};
  MessageQueue& queue = message_queues(task).at(id);
  const auto attempt = [&task, &queue, message, flags](IpcCall&) -> std::optional<std::int64_t> {
    queue.require(IpcObject::kWrite);
    if (std::max(queue.bytes + message.text.size(), queue.messages.size() + 1) > queue.capacity) {
      if ((flags & IPC_NOWAIT) != 0) return -EAGAIN;
      return std::nullopt;
    }
    queue.messages.push_back(message);
    queue.bytes += message.text.size();
    queue.last_sender = task.kernel.visible_id(task.process.number), queue.sent = ipc_time(task);
    return 0;
  };
  return queue.perform({&task, attempt}, {});
}

SyscallResult sys_msgrcv(Task& task, int id, UserPtr<long> out, std::size_t room, long type,
                         Flags flags) {
  if (room > SSIZE_MAX) return Errno{EINVAL};
  if ((flags & MSG_COPY) != 0) return decline(task, "MSG_COPY", ENOSYS);
  MessageQueue& queue = message_queues(task).at(id);
  const auto attempt = [=, &task, &queue](IpcCall&) -> std::optional<std::int64_t> {
    queue.require(IpcObject::kRead);
    const auto found = select_message(queue.messages, type, flags);
    if (found == queue.messages.end()) {
      if ((flags & IPC_NOWAIT) != 0) return -ENOMSG;
      return std::nullopt;
    }
    if (found->text.size() > room && (flags & MSG_NOERROR) == 0) return -E2BIG;
    const QueuedMessage message = std::move(*found);
    queue.messages.erase(found);
    queue.bytes -= message.text.size();
    queue.last_receiver = task.kernel.visible_id(task.process.number);
    queue.received = ipc_time(task);
    const std::size_t size = std::min(room, message.text.size());
    task.write(out, message.type);
    task.copy_to((out + 1).address, message.text.data(), size);
    return size;
  };
  return queue.perform({&task, attempt}, {});
}

SyscallResult sys_msgctl(Task& task, int id, int command, UserPtr<msqid_ds> argument) {
  if (command == IPC_INFO || command == MSG_INFO || command == MSG_STAT) {
    return decline(task, "listing System V message queues", EINVAL);
  }
  MessageQueue& queue = message_queues(task).at(id);
  if (command == IPC_RMID) return message_queues(task).remove(id), 0;
  if (command == IPC_SET) {
    const msqid_ds given = task.read(argument);
    if (given.msg_qbytes > kLargestQueue) return Errno{EPERM};
    queue.set_permissions(task, given.msg_perm);
    queue.capacity = given.msg_qbytes;
    return queue.serve(), 0;
  }
  if (command != IPC_STAT) return Errno{EINVAL};
  queue.require(IpcObject::kRead);
  msqid_ds status = {};
  status.msg_perm = queue.permissions, status.msg_ctime = queue.changed;
  status.msg_stime = queue.sent, status.msg_lspid = queue.last_sender;
  status.msg_rtime = queue.received, status.msg_lrpid = queue.last_receiver;
  status.msg_cbytes = queue.bytes, status.msg_qbytes = queue.capacity;
  status.msg_qnum = queue.messages.size();
  return task.write(argument, status), 0;
}

}  // namespace seedbed::tracer
