// Helpers that query the kernel about another process.
#pragma once

#include <sys/types.h>

#include <cstdint>
#include <optional>
#include <string>
#include <tuple>
#include <vector>

#include "sim/base/os/descriptor.h"
#include "sim/programs/os/nanoseconds.h"

namespace seedbed::tracer {

std::string link_of(const std::string& path);
/// Returns a file descriptor's target: a path, "pipe:[17]", or "" if it is not open.
std::string link_of(pid_t process, int file);
struct FileInfo {
  std::uint64_t position = 0;
  int flags = 0;  // As for open(2).
  std::uint64_t inode = 0;
};
FileInfo info_of(pid_t process, int file);
/// Duplicates one of the process's file descriptors, if that is permitted.
os::Descriptor borrow_file(pid_t process, int file);
/// Returns the real id of the process that a pidfd refers to, which is -1 once that is gone.
std::optional<pid_t> process_of_pidfd(pid_t process, int file);
/// Whether the process has this socket open.
bool has_socket(pid_t process, std::uint64_t inode);

struct SignalSets {
  std::uint64_t pending = 0, blocked = 0, ignored = 0, caught = 0;
};
SignalSets signals_of(pid_t thread);

/// What an address refers to. The inode is 0 for private anonymous memory.
struct Mapping {
  std::uint64_t inode = 0, offset = 0;
  bool shared = false;
  std::string path;
  bool is_writable = false;
  os::Extent addresses = {};
  bool operator==(const Mapping& o) const {
    return std::tie(inode, offset, shared, path) == std::tie(o.inode, o.offset, o.shared, o.path);
  }
};
Mapping mapping_at(pid_t process, std::uint64_t address);
/// Whether the mapping is shared, and its file was opened for writing.
bool may_write_file_at(pid_t process, std::uint64_t address);
/// Returns the shared mappings that the process can write to, each with the offset of its start.
std::vector<Mapping> writable_mappings(pid_t process);

/// Returns the thread's state as in proc(5), such as R for runnable, or X if it is gone.
char state_letter(pid_t thread);
/// Returns the system call in which the thread sleeps, or -1 if it does not.
long sleeping_call(pid_t thread);
/// Returns the most memory that the thread's process has had since its last exec.
std::uint64_t peak_resident_bytes(pid_t thread);
/// Returns the nanoseconds of CPU time of a process and the children that it has waited for.
std::int64_t family_cpu_time(pid_t process);
/// Returns the names of the sections of the process's executable, each with its terminator.
std::string section_names(pid_t process);
/// Returns "" if the executable has no section of this name.
std::string section_contents(pid_t process, const std::string& name);

}  // namespace seedbed::tracer
