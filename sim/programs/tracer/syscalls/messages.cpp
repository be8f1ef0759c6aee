// The calls that send and receive. They differ only in how they pass a `Message`.
#include <algorithm>
#include <climits>

#include "sim/programs/tracer/syscalls/sockets.h"

namespace seedbed::tracer {

namespace {

void require_socket(Task& task, int descriptor) {
  if (task.file(descriptor)->kind != File::kSocket) throw Errno{ENOTSOCK};
}

socklen_t checked_name_size(int size) {
  if (size < 0) throw Errno{EINVAL};
  return std::min<socklen_t>(static_cast<socklen_t>(size), sizeof(sockaddr_storage));
}

Message read_header(Task& task, UserPtr<msghdr> from, Flags flags) {
  const msghdr header = task.read(from);
  const auto name = UserPtr<sockaddr>::of(header.msg_name);
  const socklen_t name_size = name ? checked_name_size(static_cast<int>(header.msg_namelen)) : 0;
  if (header.msg_iovlen > IOV_MAX) throw Errno{EMSGSIZE};
  return {{task, UserPtr<iovec>::of(header.msg_iov), header.msg_iovlen},
          flags,
          name,
          name_size,
          UserPtr<cmsghdr>::of(header.msg_control),
          header.msg_controllen};
}

bool has_succeeded(const SyscallResult& result) {
  const std::int64_t* const value = std::get_if<std::int64_t>(&result);
  return value != nullptr && *value >= 0;
}

SyscallResult receive_into_header(Task& task, int descriptor, UserPtr<msghdr> out, Flags flags,
                                  bool may_be_native) {
  Message message = read_header(task, out, flags);
  message.may_be_native = may_be_native;
  SyscallResult result = receive_message(task, descriptor, message);
  if (!has_succeeded(result)) return result;
  msghdr header = task.read(out);
  if (message.name) header.msg_namelen = message.received.name_size;
  header.msg_controllen = message.received.control_size;
  header.msg_flags = message.received.flags;
  task.write(out, header);
  return result;
}

/// Transfers messages until one fails. Later ones than the first get `later_flags`.
SyscallResult transfer_many(Task& task, UserPtr<mmsghdr> list, Flags count, Flags flags,
                            Flags later_flags,
                            const std::function<SyscallResult(UserPtr<msghdr>, Flags)>& transfer) {
  Flags& done = task.progress.messages;
  if (done != 0) task.progress.transferred = 0;
  for (; done < std::min<Flags>(count, IOV_MAX); ++done) {
    SyscallResult result = 0;
    try {
      result = transfer((list + done).at<msghdr>(0), done == 0 ? flags : flags | later_flags);
    } catch (const Errno& error) {
      result = task.progress.transferred != 0 ? SyscallResult(task.progress.transferred) : error;
    }
    if (done != 0 && std::holds_alternative<Blocked>(result))
      return task.progress.transferred = done, result;
    if (!has_succeeded(result)) return done == 0 ? result : done;
    task.write((list + done).at<unsigned>(offsetof(mmsghdr, msg_len)),
               static_cast<unsigned>(std::get<std::int64_t>(result)));
    task.progress.transferred = task.lent = 0;
  }
  return done;
}

}  // namespace

void write_socket_name(const Task& task, std::string_view name, UserPtr<sockaddr> out,
                       UserPtr<socklen_t> size) {
  const socklen_t room = checked_name_size(static_cast<int>(task.read(size)));
  task.copy_to(out.address, name.data(), std::min<std::size_t>(room, name.size()));
  task.write(size, static_cast<socklen_t>(name.size()));
}

SyscallResult sys_sendto(Task& task, int descriptor, UserPtr<char> bytes, std::size_t size,
                         Flags flags, UserPtr<sockaddr> to, int to_size) {
  require_socket(task, descriptor);
  if (to && to_size > int{sizeof(sockaddr_storage)}) return Errno{EINVAL};
  return send_message(task, descriptor,
                      {{task, bytes, size}, flags, to, to ? checked_name_size(to_size) : 0});
}

SyscallResult sys_sendmsg(Task& task, int descriptor, UserPtr<msghdr> header, Flags flags) {
  require_socket(task, descriptor);
  return send_message(task, descriptor, read_header(task, header, flags));
}

SyscallResult sys_sendmmsg(Task& task, int descriptor, UserPtr<mmsghdr> list, Flags count,
                           Flags flags) {
  require_socket(task, descriptor);
  return transfer_many(task, list, count, flags, MSG_DONTWAIT,
                       [&](UserPtr<msghdr> header, Flags own_flags) {
                         Message message = read_header(task, header, own_flags);
                         message.may_be_native = false;
                         return send_message(task, descriptor, message);
                       });
}

SyscallResult sys_recvfrom(Task& task, int descriptor, UserPtr<char> out, std::size_t size,
                           Flags flags, UserPtr<sockaddr> from, UserPtr<socklen_t> from_size) {
  require_socket(task, descriptor);
  const socklen_t room = from ? checked_name_size(static_cast<int>(task.read(from_size))) : 0;
  Message message = {{task, out, size}, flags, from, room};
  SyscallResult result = receive_message(task, descriptor, message);
  if (from && has_succeeded(result)) task.write(from_size, message.received.name_size);
  return result;
}

SyscallResult sys_recvmsg(Task& task, int descriptor, UserPtr<msghdr> header, Flags flags) {
  require_socket(task, descriptor);
  return receive_into_header(task, descriptor, header, flags, true);
}

/// Linux looks at the timeout only when a message has arrived, so it is taken as MSG_WAITFORONE.
SyscallResult sys_recvmmsg(Task& task, int descriptor, UserPtr<mmsghdr> list, Flags count,
                           Flags flags, UserPtr<timespec> timeout) {
  if (timeout) read_time(task, timeout);
  require_socket(task, descriptor);
  return transfer_many(task, list, count, flags & ~Flags{MSG_WAITFORONE},
                       (flags & MSG_WAITFORONE) != 0 || timeout ? MSG_DONTWAIT : 0,
                       [&](UserPtr<msghdr> header, Flags own_flags) {
                         return receive_into_header(task, descriptor, header, own_flags, false);
                       });
}

}  // namespace seedbed::tracer
