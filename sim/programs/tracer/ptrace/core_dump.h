// Writes the ELF core file of a stopped process, as described in core(5) and elf(5). The kernel
// could write one only by killing the process, and only where the host's settings put it.
#pragma once

#include <sys/types.h>

#include <csignal>
#include <cstdint>
#include <string>
#include <vector>

namespace seedbed::tracer {

struct MemoryRegion {
  std::uint64_t start = 0, end = 0, offset = 0;
  std::string file = {};  // It is empty, or in brackets, for anonymous memory.
  bool is_writable = false, is_code = false;
  bool has_contents = false;  // Address space that was only reserved has none.
};

std::vector<MemoryRegion> regions_of(pid_t thread);

struct CoreContents {
  std::vector<pid_t> threads;  // All of them are stopped.
  siginfo_t signal = {};       // That of the first thread, if it has one.
  std::string command;
  std::vector<MemoryRegion> regions;
};

/// Throws ProgramFailed if the file cannot be written.
void write_core_dump(const CoreContents& contents, const std::string& path);

}  // namespace seedbed::tracer
