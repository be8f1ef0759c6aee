#include "sim/programs/tracer/ptrace/thread_state.h"

#include <elf.h>
#include <fcntl.h>
#include <fmt/format.h>
#include <sys/ptrace.h>
#include <sys/uio.h>
#include <unistd.h>

#include <array>

#include "sim/base/hash.h"
#include "sim/base/os/descriptor.h"
#include "sim/programs/tracer/ptrace/clock_page.h"
#include "sim/programs/tracer/ptrace/core_dump.h"
#include "sim/programs/tracer/ptrace/memory.h"

namespace seedbed::tracer {

namespace {

using PageOfWords = std::array<std::uint64_t, kPageSize / sizeof(std::uint64_t)>;

std::uint64_t hash_of_page(std::uint64_t hash, const PageOfWords& page) {
  for (const std::uint64_t word : page) hash = hash_on(hash, word);
  return hash;
}

/// Reading a page that was never used would add it to the process's memory, so those are omitted.
std::uint64_t hash_of_region(pid_t thread, int page_map, const MemoryRegion& region) {
  constexpr std::uint64_t kPresentOrSwapped = std::uint64_t{3} << 62;  // See proc(5).
  std::uint64_t hash = 0;
  PageOfWords entries = {}, page = {};
  for (std::uint64_t at = region.start, i = 0; at < region.end; at += kPageSize, ++i) {
    const auto offset = static_cast<off_t>(at / kPageSize * sizeof entries[0]);
    if (i % entries.size() == 0 && pread(page_map, entries.data(), sizeof entries, offset) <= 0)
      entries.fill(kPresentOrSwapped);
    if ((entries[i % entries.size()] & kPresentOrSwapped) == 0) continue;
    read_memory(thread, at, page.data(), sizeof page);
    hash = hash_of_page(hash, page);
  }
  return hash;
}

}  // namespace

std::uint64_t hash_of_data(pid_t thread) {
  PageOfWords registers = {};
  iovec buffer = {registers.data(), sizeof registers};
  ptrace(PTRACE_GETREGSET, thread, NT_X86_XSTATE, &buffer);
  std::uint64_t hash = hash_of_page(0, registers);
  const std::string path = fmt::format("/proc/{}/pagemap", thread);
  const os::Descriptor page_map(open(path.c_str(), O_RDONLY | O_CLOEXEC));
  for (const MemoryRegion& region : regions_of(thread)) {
    if (region.is_writable && region.has_contents)
      hash = hash_of(hash, hash_of_region(thread, *page_map, region));
  }
  return hash;
}

}  // namespace seedbed::tracer
