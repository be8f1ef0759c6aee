#include "sim/programs/tracer/syscalls/unix_socket.h"

#include <fmt/format.h>
#include <sys/syscall.h>
#include <sys/un.h>
#include <unistd.h>

#include <algorithm>
#include <cstring>

#include "sim/base/hash.h"
#include "sim/programs/tracer/ptrace/process_files.h"
#include "sim/programs/tracer/syscalls/host_changes.h"
#include "sim/programs/tracer/syscalls/node_path.h"
#include "sim/programs/tracer/syscalls/readiness.h"

namespace seedbed::tracer::unix_socket {

namespace {

constexpr std::size_t kFamilySize = offsetof(sockaddr_un, sun_path);

/// An address as the program gives it, and the file that stands for it.
struct SocketName {
  bool is_abstract() const { return given.starts_with('\0'); }

  std::string given;
  std::string file;
  std::string path;  // A way to that file that is short enough for an address.
};

int type_of(Task& task, int descriptor) {
  int type = 0;
  socklen_t size = sizeof type;
  getsockopt(task.duplicate_of(descriptor), SOL_SOCKET, SO_TYPE, &type, &size);
  return type;
}

/// Abstract names are global to the host, so they become files. Each type of socket has its own.
SocketName abstract_name(Task& task, int descriptor, const std::string& given) {
  const std::string file = fmt::format("{}/sockets/{}@{:x}", task.machine().root(),
                                       type_of(task, descriptor), hash_text(given));
  return {given, file, file};
}

SocketName read_name(Task& task, int descriptor, UserPtr<sockaddr> from, socklen_t size,
                     bool creates = false) {
  if (size <= kFamilySize || size > sizeof(sockaddr_un)) throw Errno{EINVAL};
  sockaddr_un address = {};
  task.copy_from(from.address, &address, size);
  if (address.sun_family != AF_UNIX) throw Errno{EINVAL};
  std::string given(address.sun_path, size - kFamilySize);
  if (given[0] == '\0') return abstract_name(task, descriptor, given);
  given = given.substr(0, given.find('\0'));
  NodePath named(task, AT_FDCWD, given);
  if (creates) protect_from_creation(task, named);
  const std::string file = named.entry();
  if (file.size() < sizeof address.sun_path) return {given, file, file};
  const std::string folder = file.substr(0, file.rfind('/'));
  const std::string link = fmt::format("{}/sockets/{:x}", task.machine().root(), hash_text(folder));
  if (is_in_node(task, file)) (void)!symlink(folder.c_str(), link.c_str());
  const std::string path = link + file.substr(folder.size());
  if (path.size() >= sizeof address.sun_path) not_simulated("the long socket path " + given);
  return {given, file, path};
}

/// Reads an address to connect or send to, which must lie in the node's own folders.
SocketName read_destination(Task& task, int descriptor, UserPtr<sockaddr> from, socklen_t size) {
  SocketName name = read_name(task, descriptor, from, size);
  const std::string target =
      name.is_abstract() ? name.file : NodePath(task, AT_FDCWD, name.file).target();
  if (!is_in_node(task, target)) task.kernel.note_refused(name.given);
  const bool is_missing = name.is_abstract() && access(name.file.c_str(), F_OK) != 0;
  if (!name.is_abstract() && access(target.c_str(), F_OK) != 0 && errno == ENOENT)
    throw Errno{ENOENT};
  if (is_missing || !is_in_node(task, target)) throw Errno{ECONNREFUSED};
  if (const SharedVolumes* const shared = task.machine().shared()) {
    const auto owner = shared->socket_owners.find(target);
    if (owner != shared->socket_owners.end() && owner->second != task.machine().root())
      not_simulated("the Unix socket of another service at " + name.given);
  }
  return name;
}

/// Translates an address that the kernel has returned.
std::string visible_name(const Task& task, const sockaddr_un& real, socklen_t size) {
  if (size == 0) return "";
  const auto& names = task.machine().socket_names;
  const auto known = size > kFamilySize ? names.find(real.sun_path) : names.end();
  const std::string given = known == names.end() ? "" : known->second.given;
  const bool has_terminator = !given.empty() && given[0] != '\0';
  return bytes_of(sa_family_t{AF_UNIX}) + given + std::string(has_terminator ? 1 : 0, '\0');
}

/// Executes a call that returns an address, and passes that on.
SyscallResult with_name(Task& task, long call, int descriptor, UserPtr<sockaddr> out,
                        UserPtr<socklen_t> size, Flags flags = 0) {
  const UserPtr<sockaddr_un> real = task.lend(sockaddr_un{});
  const UserPtr<socklen_t> real_size = task.lend(socklen_t{sizeof(sockaddr_un)});
  const std::int64_t result = task.execute(call, descriptor, real, real_size, flags);
  if (result < 0) return result;
  write_socket_name(task, visible_name(task, task.read(real), task.read(real_size)), out, size);
  return result;
}

/// Applies `change` to the credentials among these control messages.
void change_credentials(std::vector<char>& control, const std::function<void(ucred&)>& change) {
  cmsghdr header = {};
  for (std::size_t at = 0; at + CMSG_LEN(sizeof(ucred)) <= control.size();
       at += CMSG_ALIGN(header.cmsg_len)) {
    std::memcpy(&header, &control[at], sizeof header);
    if (header.cmsg_len < sizeof header || header.cmsg_len > control.size()) return;
    if (header.cmsg_level != SOL_SOCKET || header.cmsg_type != SCM_CREDENTIALS) continue;
    ucred credentials = {};
    std::memcpy(&credentials, &control[at + sizeof header], sizeof credentials);
    change(credentials);
    std::memcpy(&control[at + sizeof header], &credentials, sizeof credentials);
  }
}

ucred visible_credentials(const Task& task, const ucred& real) {
  if (real.pid == 0) return real;
  const Task* const peer = task.kernel.find_task(real.pid);
  const Account& account = (peer != nullptr ? *peer : task).process.account;
  return {task.kernel.visible_id_of(real.pid), account.user, account.group};
}

/// Returns a header for the part of the message that has not been transferred.
msghdr remainder_of(Task& task, const Message& message) {
  const std::vector<iovec> part = message.buffers.slice(task.progress.transferred, SIZE_MAX);
  return {nullptr, 0, task.lend(part.data(), part.size()).raw(), part.size(), nullptr, 0, 0};
}

}  // namespace

SyscallResult bind(Task& task, int descriptor, UserPtr<sockaddr> from, socklen_t size) {
  auto& names = task.machine().socket_names;
  const SocketName name =
      size == kFamilySize
          ? abstract_name(task, descriptor, '\0' + fmt::format("{:05x}", names.size()))
          : read_name(task, descriptor, from, size, /*creates=*/true);
  if (!is_in_node(task, name.file)) return decline(task, "a socket at " + name.given, EACCES);
  if (const auto old = names.find(name.path); name.is_abstract() && old != names.end()) {
    const auto holds_it = [&](const auto& p) { return has_socket(p.second.id, old->second.inode); };
    if (std::ranges::none_of(task.kernel.processes(), holds_it)) unlink(name.file.c_str());
  }
  const std::int64_t result = task.execute(
      SYS_bind, descriptor, task.lend(os::unix_address(name.path)), sizeof(sockaddr_un));
  if (result != 0) return result;
  names[name.path] = {name.given, task.file(descriptor)->inode};
  if (task.machine().is_shared(name.file))
    task.machine().shared()->socket_owners[name.file] = task.machine().root();
  note_created(task, name.file, true);
  return 0;
}

/// It is made without blocking, because the listener's backlog may be full.
SyscallResult connect(Task& task, int descriptor, UserPtr<sockaddr> to, socklen_t size) {
  if (size >= kFamilySize && task.read(to.at<sa_family_t>(0)) == AF_UNSPEC) return Native{};
  const sockaddr_un address = os::unix_address(read_destination(task, descriptor, to, size).path);
  const int flags = task.flags_of(descriptor);
  const bool waits = (flags & O_NONBLOCK) == 0;
  if (waits) fcntl(task.duplicate_of(descriptor), F_SETFL, flags | O_NONBLOCK);
  const std::int64_t result =
      task.execute(SYS_connect, descriptor, task.lend(address), sizeof address);
  if (waits) fcntl(task.duplicate_of(descriptor), F_SETFL, flags);
  if (result != -EAGAIN || !waits) return result;
  Blocked blocked =
      wait_for_file(task, descriptor, POLLOUT, stream_timeout(task, descriptor, POLLOUT));
  blocked.is_ready = [] { return true; };
  return blocked;
}

SyscallResult accept(Task& task, int descriptor, UserPtr<sockaddr> out, UserPtr<socklen_t> size,
                     Flags flags) {
  if (task.has_lost(descriptor)) return Errno{EBADF};
  int listens = 0;
  socklen_t room = sizeof listens;
  getsockopt(task.duplicate_of(descriptor), SOL_SOCKET, SO_ACCEPTCONN, &listens, &room);
  if (listens == 0) return Native{};
  if (auto blocked = wait_unless_ready(task, descriptor, POLLIN, 0)) return *blocked;
  return out ? with_name(task, SYS_accept4, descriptor, out, size, flags) : Native{};
}

SyscallResult get_name(Task& task, int descriptor, UserPtr<sockaddr> out, UserPtr<socklen_t> size) {
  return with_name(task, task.call.number, descriptor, out, size);
}

SyscallResult get_option(Task& task, int level, int name, UserPtr<char> out,
                         UserPtr<socklen_t> size) {
  if (level != SOL_SOCKET || name != SO_PEERCRED) return Native{};
  if (const std::int64_t result = task.execute(); result != 0) return result;
  ucred peer = {};
  const std::size_t filled = std::min<std::size_t>(task.read(size), sizeof peer);
  task.copy_from(out.address, &peer, filled);
  peer = visible_credentials(task, peer);
  task.copy_to(out.address, &peer, filled);
  return 0;
}

SyscallResult send(Task& task, int descriptor, const Message& message) {
  constexpr std::size_t kRoomIfWritable = 2048;
  if (task.has_lost(descriptor))
    return transfer_after_close(task, descriptor, message.buffers, POLLOUT);
  std::size_t& done = task.progress.transferred;
  const bool waits = may_wait(task, descriptor, message.flags);
  if (message.may_be_native && message.name_size == 0 && message.control_size == 0 && done == 0) {
    if (!waits) return Native{};
    const bool is_short = message.buffers.size() <= kRoomIfWritable;
    if (is_short && WatchedFile(task, descriptor, POLLOUT).events() != 0) return Native{};
  }
  msghdr header = remainder_of(task, message);
  if (message.name_size != 0) {
    const SocketName to = read_destination(task, descriptor, message.name, message.name_size);
    header.msg_name = task.lend(os::unix_address(to.path)).raw();
    header.msg_namelen = sizeof(sockaddr_un);
  }
  if (done == 0 && message.control_size != 0) {
    if (message.control_size > kSharedSize) return Errno{ENOBUFS};
    std::vector<char> control = task.read(message.control.at<char>(0), message.control_size);
    change_credentials(control, [&](ucred& claimed) {
      const int own = task.kernel.visible_id(task.process.number);
      const auto [user, group, may_switch] = task.process.account;
      if (claimed.pid != own || claimed.uid != user || claimed.gid != group) throw Errno{EPERM};
      claimed = {task.process.id, getuid(), getgid()};
    });
    header.msg_control = task.lend(control.data(), control.size()).raw();
    header.msg_controllen = control.size();
  }
  const std::int64_t sent =
      task.execute(SYS_sendmsg, descriptor, task.lend(header), message.flags | MSG_DONTWAIT);
  if (sent < 0 && (sent != -EAGAIN || !waits)) throw Errno{static_cast<int>(-sent)};
  done += static_cast<std::size_t>(std::max<std::int64_t>(sent, 0));
  if (sent >= 0 && (!waits || done == message.buffers.size())) return done;
  return wait_for_file(task, descriptor, POLLOUT, stream_timeout(task, descriptor, POLLOUT));
}

SyscallResult receive(Task& task, int descriptor, Message& message) {
  if (task.has_lost(descriptor))
    return transfer_after_close(task, descriptor, message.buffers, POLLIN);
  const bool waits = may_wait(task, descriptor, message.flags);
  const bool wants_all = waits && (message.flags & (MSG_WAITALL | MSG_PEEK)) == MSG_WAITALL &&
                         type_of(task, descriptor) == SOCK_STREAM;
  if (message.may_be_native && !message.name && message.control_size == 0 && !wants_all &&
      (message.flags & MSG_WAITALL) == 0) {
    if (!waits || (WatchedFile(task, descriptor, POLLIN).events() & POLLIN) != 0) return Native{};
  }
  const UserPtr<sockaddr_un> source = task.lend(sockaddr_un{});
  msghdr header = remainder_of(task, message);
  header.msg_name = source.raw(), header.msg_namelen = sizeof(sockaddr_un);
  header.msg_control = message.control.raw(), header.msg_controllen = message.control_size;
  const UserPtr<msghdr> lent = task.lend(header);
  const std::int64_t got =
      task.execute(SYS_recvmsg, descriptor, lent, message.flags | MSG_DONTWAIT);
  if (got < 0 && (got != -EAGAIN || !waits)) throw Errno{static_cast<int>(-got)};
  std::size_t& done = task.progress.transferred;
  header = task.read(lent);
  if (got >= 0) {
    done += static_cast<std::size_t>(got);
    const std::string name = visible_name(task, task.read(source), header.msg_namelen);
    if (message.name) {
      task.copy_to(message.name.address, name.data(),
                   std::min<std::size_t>(name.size(), message.name_size));
    }
    std::vector<char> control = task.read(message.control.at<char>(0), header.msg_controllen);
    change_credentials(control, [&](ucred& sender) { sender = visible_credentials(task, sender); });
    task.copy_to(message.control.address, control.data(), control.size());
    message.received = {static_cast<socklen_t>(name.size()), control.size(), header.msg_flags};
    if (!wants_all || got == 0 || done == message.buffers.size() || !control.empty()) return done;
  }
  return wait_for_file(task, descriptor, POLLIN, stream_timeout(task, descriptor, POLLIN));
}

}  // namespace seedbed::tracer::unix_socket
