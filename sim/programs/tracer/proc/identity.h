// The names, devices and inode numbers by which programs know files, in place of the real ones.
#pragma once

#include <sys/types.h>

#include <cstdint>
#include <string>

#include "sim/programs/tracer/kernel/task.h"

namespace seedbed::tracer::proc {

struct FileSystem {
  int mount_id = 0;
  const char* path = "";
  const char* source = "";
  const char* type = "";
  unsigned major = 0, minor = 0;
  long magic = 0;  // The type for statfs.
};

/// Returns the file system that a real path appears to be on.
const FileSystem& file_system_of(const Machine& machine, const std::string& real);  // mounts.cpp

/// Translates the target of a kernel's link, or a path in the kernel's list of mappings.
std::string visible_target(const Task& task, const std::string& real);

/// Whether the real path is in the node's /proc or /sys, or in the kernel's folder for a process.
bool is_virtual(const Machine& machine, const std::string& real);
/// Returns the inode number of such a file. It follows from the name, as the file may be replaced.
std::uint64_t virtual_inode(const std::string& visible);
/// Returns the inode number that `stat` reports for a file with this real path and inode.
std::uint64_t visible_inode(const Task& task, const std::string& real, std::uint64_t inode);

}  // namespace seedbed::tracer::proc
