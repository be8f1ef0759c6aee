#include "sim/programs/tracer/ptrace/memory.h"

#include <fcntl.h>
#include <sys/uio.h>
#include <unistd.h>

#include <algorithm>
#include <bit>

#include "sim/programs/tracer/ptrace/clock_page.h"

namespace seedbed::tracer {

std::size_t read_memory(pid_t thread, std::uintptr_t from, void* to, std::size_t size) {
  const iovec here = {to, size};
  const iovec there = {std::bit_cast<void*>(from), size};
  const ssize_t n = process_vm_readv(thread, &here, 1, &there, 1, 0);
  return n < 0 ? 0 : static_cast<std::size_t>(n);
}

std::size_t write_memory(pid_t thread, std::uintptr_t to, const void* from, std::size_t size) {
  const iovec here = {const_cast<void*>(from), size};
  const iovec there = {std::bit_cast<void*>(to), size};
  const ssize_t n = process_vm_writev(thread, &here, 1, &there, 1, 0);
  return n < 0 ? 0 : static_cast<std::size_t>(n);
}

bool force_memory(pid_t thread, std::uintptr_t to, const void* from, std::size_t size) {
  const int memory = open(("/proc/" + std::to_string(thread) + "/mem").c_str(), O_RDWR | O_CLOEXEC);
  if (memory < 0) return false;
  const ssize_t n = pwrite(memory, from, size, static_cast<off_t>(to));
  close(memory);
  return n == static_cast<ssize_t>(size);
}

std::string read_terminated(pid_t thread, std::uintptr_t from, std::size_t most) {
  std::string text;
  while (text.size() < most) {  // One page at a time, because the next one may be unmapped.
    char page[kPageSize];
    const std::uintptr_t at = from + text.size();
    const std::size_t size =
        read_memory(thread, at, page, std::min(most - text.size(), kPageSize - at % kPageSize));
    char* const end = std::find(page, page + size, '\0');
    const bool is_complete = end != page + size;
    text.append(page, is_complete ? end + 1 : end);
    if (is_complete || size == 0) break;
  }
  return text;
}

}  // namespace seedbed::tracer
