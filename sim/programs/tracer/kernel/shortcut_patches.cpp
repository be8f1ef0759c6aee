#include "sim/programs/tracer/kernel/shortcut_patches.h"

#include <sys/mman.h>
#include <sys/syscall.h>

#include <algorithm>

#include "sim/base/assert.h"
#include "sim/programs/tracer/kernel/shortcut_answers.h"
#include "sim/programs/tracer/ptrace/layout.h"
#include "sim/programs/tracer/ptrace/memory.h"
#include "sim/programs/tracer/ptrace/process_files.h"
#include "sim/programs/tracer/ptrace/trampoline.h"

namespace seedbed::tracer::shortcuts {

namespace {

/// Maps the code and the machine's memory into the process. It may lack a free descriptor for that.
bool install_code(Task& task) {
  const Answers* const answers = Answers::create_for(task.machine());
  if (answers == nullptr) return false;
  task.lent = 0;
  const std::int64_t file =
      task.execute(SYS_openat, AT_FDCWD, task.lend_string(answers->path()), O_RDWR);
  if (file < 0) return false;
  const bool is_mapped =
      task.execute(SYS_mmap, kMemoryAddress, kMemorySize, PROT_READ | PROT_WRITE,
                   MAP_SHARED | MAP_FIXED, file, 0) > 0 &&
      task.execute(SYS_mmap, kCodeAddress, kCodeSize + kTrampolinesSize, PROT_READ | PROT_EXEC,
                   MAP_PRIVATE | MAP_ANONYMOUS | MAP_FIXED, -1, 0) > 0;
  task.execute(SYS_close, file);
  const std::string_view code = shortcut_code();
  SEEDBED_ASSERT(code.size() <= kCodeSize, "the shortcuts fit into their pages");
  return is_mapped && force_memory(task.id(), kCodeAddress, code.data(), code.size());
}

/// Returns 0 if there is none. Only the memory itself can tell, because a child of vfork shares it.
std::uint64_t free_slot(Task& task) {
  char first = 0, slots[kTrampolinesSize] = {};
  if (read_memory(task.id(), kCodeAddress, &first, 1) == 0)
    return install_code(task) ? kTrampolinesAddress : 0;
  if (!task.process.shortcuts.is_installed) return 0;  // The mapping may be the program's own.
  read_memory(task.id(), kTrampolinesAddress, slots, sizeof slots);
  for (std::size_t at = 0; at < sizeof slots; at += kTrampolineSize) {
    if (slots[at] == 0) return kTrampolinesAddress + at;
  }
  return 0;
}

/// Other code may be unloaded, generated or checked against a hash.
bool is_in_c_library(const Task& task, std::uint64_t address) {
  constexpr std::uint64_t kReach = 1 << 30;
  static_assert(kCodeAddress > kReservedFrom && kMemoryAddress - kReservedFrom < kReach / 2);
  if (kReservedFrom - address > kReach) return false;
  const Mapping mapping = mapping_at(task.id(), address);
  const std::string name = mapping.path.substr(mapping.path.rfind('/') + 1);
  return !mapping.shared && (name.starts_with("libc.so") || name.starts_with("ld-musl"));
}

}  // namespace

void patch_if_frequent(Task& task) {
  constexpr long kCalls[] = {SYS_close,  SYS_dup,   SYS_futex,      SYS_geteuid, SYS_getpid,
                             SYS_gettid, SYS_ioctl, SYS_newfstatat, SYS_openat,  SYS_pread64,
                             SYS_read,   SYS_statx, SYS_sysinfo,    SYS_write,   SYS_fcntl};
  constexpr std::uint64_t kStopsPerPatch = 16;  // They cost about as much as the first patch.
  TracedProcess& process = task.process;
  // A sanitizer has its heap where the code would be.
  if (process.is_sanitized || process.is_go || std::ranges::count(kCalls, task.call.number) == 0)
    return;
  const std::uint64_t site = task.tracee.frame_of_call().next_instruction;
  if (++process.shortcuts.stops[site] != kStopsPerPatch) return;
  redirect_call(task.tracee, task.call.number, [&] {
    const std::uint64_t slot = is_in_c_library(task, site) ? free_slot(task) : 0;
    process.shortcuts.is_installed |= slot != 0;
    return slot;
  });
}

}  // namespace seedbed::tracer::shortcuts
