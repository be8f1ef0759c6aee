#include "sim/programs/tracer/syscalls/points.h"

#include <fmt/format.h>
#include <linux/aio_abi.h>
#include <sys/mman.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <sys/uio.h>

#include <algorithm>
#include <string_view>

#include "sim/base/known_secrets.h"
#include "sim/programs/os/point_template.h"
#include "sim/programs/tracer/machine/machine.h"
#include "sim/programs/tracer/net/socket.h"
#include "sim/programs/tracer/ptrace/process_files.h"
#include "sim/programs/tracer/syscalls/node_path.h"

namespace seedbed::tracer {

namespace {

bool is_ascii_letter(char c) { return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z'); }

std::string disk_point(const Task& task, std::string_view verb, const std::string& real) {
  if (!task.machine().is_on_disk(real)) return "";
  const std::string path = detail::with_secrets_as_wildcards(task.machine().seen(real));
  return fmt::format("{} {}", verb, os::point_template(path));
}

std::string path_point(Task& task, std::string_view verb, std::uint64_t folder,
                       std::uint64_t path) {
  const NodePath named(task, static_cast<int>(folder), UserString{{path}});
  return disk_point(task, verb, named.absolute());
}

std::string file_point(Task& task, std::string_view verb, int descriptor) {
  if (task.file(descriptor)->kind != File::kData) return "";
  return disk_point(task, verb, link_of(task.path_of(descriptor)));
}

/// The end that has opened a connection sends, and the other one replies. Both are named by the
/// port of the listener, because the other port varies.
std::string socket_point(const Task& task, const Socket& socket) {
  constexpr std::uint16_t kFirstEphemeralPort = 32'768, kLastEphemeralPort = 60'999;
  if (!socket.has_peer() && socket.type == SOCK_STREAM) return "";  // The call will fail.
  if (!socket.has_peer()) return fmt::format("send from {}", socket.local.port);
  const MachineOptions& machine = task.machine().options();
  if (socket.peer.address == machine.ip || socket.peer.address == kLocalhost) return "";
  // Linux may choose another such port after a restart.
  const auto port_text = [](std::uint16_t port) {
    return port >= kFirstEphemeralPort && port <= kLastEphemeralPort ? "*" : std::to_string(port);
  };
  if (socket.is_accepted || (socket.type != SOCK_STREAM && socket.peer.port >= kFirstEphemeralPort))
    return "reply " + (socket.has_passing_port ? "*" : std::to_string(socket.local.port));
  const std::string line = fmt::format("\n{} ", ip_text(socket.peer.address));
  const std::size_t found = machine.hosts.find(line);
  if (found == std::string::npos) return "";
  const std::string_view rest = std::string_view(machine.hosts).substr(found + line.size());
  return fmt::format("send {}:{}", os::point_template(rest.substr(0, rest.find_first_of(" \n"))),
                     port_text(socket.peer.port));
}

std::string log_point(const Task& task) {
  const auto& arguments = task.call.arguments;
  iovec part = {UserPtr<char>{arguments[1]}.raw(), arguments[2]};
  if (task.call.number == SYS_writev && arguments[2] > 0) {
    part = task.read(UserPtr<iovec>{arguments[1]});
  } else if (task.call.number != SYS_write) {
    return "";
  }
  const std::vector<char> bytes =
      task.read(UserPtr<char>::of(part.iov_base), std::min(part.iov_len, 4 * os::kLongestPoint));
  const std::string text =
      os::point_template(detail::with_secrets_as_wildcards({bytes.data(), bytes.size()}));
  return std::ranges::any_of(text, is_ascii_letter) ? "log " + text : "";
}

std::string write_point(Task& task, int descriptor) {
  const File& file = *task.file(descriptor);
  if (file.socket) return socket_point(task, *file.socket);
  return file.is_log ? log_point(task) : file_point(task, "write", descriptor);
}

/// A submission is named by the first of its requests that changes a file.
std::string submission_point(Task& task, UserPtr<std::uintptr_t> requests, std::int64_t count) {
  for (; count > 0; --count, requests = requests + 1) {
    const iocb request = task.read(UserPtr<iocb>{task.read(requests)});
    const auto command = request.aio_lio_opcode;
    const bool writes = command == IOCB_CMD_PWRITE || command == IOCB_CMD_PWRITEV;
    if (writes || command == IOCB_CMD_FSYNC || command == IOCB_CMD_FDSYNC)
      return file_point(task, writes ? "write" : "sync", static_cast<int>(request.aio_fildes));
  }
  return "";
}

}  // namespace

std::string point_of(Task& task) try {
  const auto& a = task.call.arguments;
  const int descriptor = static_cast<int>(a[0]);
  constexpr auto kHere = static_cast<std::uint64_t>(AT_FDCWD);
  switch (task.call.number) {
    case SYS_write:
    case SYS_writev:
    case SYS_pwrite64:
    case SYS_pwritev:
    case SYS_pwritev2:
    case SYS_sendfile:
    case SYS_sendto:
    case SYS_sendmsg:
    case SYS_sendmmsg: return write_point(task, descriptor);
    case SYS_fsync:
    case SYS_fdatasync: return file_point(task, "sync", descriptor);
    case SYS_io_submit: return submission_point(task, {a[2]}, static_cast<std::int64_t>(a[1]));
    case SYS_ftruncate: return file_point(task, "truncate", descriptor);
    case SYS_truncate:
    case SYS_creat: return path_point(task, "truncate", kHere, a[0]);
    case SYS_open: return (a[1] & O_TRUNC) != 0 ? path_point(task, "truncate", kHere, a[0]) : "";
    case SYS_openat: return (a[2] & O_TRUNC) != 0 ? path_point(task, "truncate", a[0], a[1]) : "";
    case SYS_rename: return path_point(task, "rename", kHere, a[1]);
    case SYS_renameat:
    case SYS_renameat2: return path_point(task, "rename", a[2], a[3]);
    case SYS_mkdir: return path_point(task, "mkdir", kHere, a[0]);
    case SYS_mkdirat: return path_point(task, "mkdir", a[0], a[1]);
    case SYS_link: return path_point(task, "link", kHere, a[1]);
    case SYS_linkat: return path_point(task, "link", a[2], a[3]);
    case SYS_fallocate: return file_point(task, "allocate", descriptor);
    case SYS_msync: return (a[2] & MS_SYNC) != 0 ? "sync mapping" : "";
    case SYS_unlink: return path_point(task, "unlink", kHere, a[0]);
    case SYS_unlinkat: return path_point(task, "unlink", a[0], a[1]);
    default: return "";
  }
} catch (const Errno&) {
  return "";  // The call will fail in the same way.
}

}  // namespace seedbed::tracer
