// Access to the memory of a traced thread.
#pragma once

#include <sys/types.h>

#include <cstdint>
#include <string>

namespace seedbed::tracer {

/// These return the number of bytes transferred, which is short if the mapping ends.
std::size_t read_memory(pid_t thread, std::uintptr_t from, void* to, std::size_t size);
std::size_t write_memory(pid_t thread, std::uintptr_t to, const void* from, std::size_t size);
/// Writes even to read-only memory.
bool force_memory(pid_t thread, std::uintptr_t to, const void* from, std::size_t size);
/// Reads a C string with its terminator, or at most `most` bytes, or up to the end of the mapping.
std::string read_terminated(pid_t thread, std::uintptr_t from, std::size_t most);

}  // namespace seedbed::tracer
