// Answers system calls inside a program. Like stub_code.cpp, this is copied into other
// processes as it is, so it can use no library, global or constant in memory. Each case must have
// exactly the effect of its handler in ../syscalls, and declines whatever it is not sure of.
#include <fcntl.h>
#include <linux/futex.h>
#include <sys/ioctl.h>
#include <sys/stat.h>
#include <sys/syscall.h>

#include <bit>
#include <cerrno>
#include <climits>

#include "sim/programs/tracer/ptrace/clock_page.h"
#include "sim/programs/tracer/ptrace/shortcut_page.h"

namespace seedbed::tracer::shortcuts {

/// The registers, in the order in which seedbed_shortcut_entry saves them.
struct SavedCall {
  long number;  // It becomes the result.
  std::uint64_t arguments[6];
  std::uint64_t next_instruction;  // It is the program's `syscall`, unless the call is answered.
};

namespace {

#define INLINED [[gnu::always_inline, gnu::flatten]] inline

constexpr long kDeclined = LONG_MIN;

/// The filter lets every call from this code pass.
INLINED long native(long number, auto first, auto second, auto third, std::uint64_t fourth = 0) {
  asm volatile("mov %4, %%r10; syscall"
               : "+a"(number)
               : "D"(first), "S"(second), "d"(third), "r"(fourth)
               : "rcx", "r10", "r11", "memory");
  return number;
}

INLINED void copy(void* to, const void* from, std::size_t size) {
  asm volatile("rep movsb" : "+D"(to), "+S"(from), "+c"(size) : : "memory");
}

/// A wrong address must lead to EFAULT and not to a signal, so the kernel tries it first.
INLINED long copy_out(std::uint64_t to, const void* from, std::size_t size) {
  if (to == 0 || native(SYS_getcpu, to, to + size - sizeof(int), 0L) != 0) return kDeclined;
  copy(std::bit_cast<void*>(to), from, size);
  return 0;
}

/// Returns -1 if the text cannot be read or is too long for a path.
INLINED long length_of(std::uint64_t text) {
  for (std::uint64_t at = text; at - text < PATH_MAX; ++at) {
    // The kernel reads the set before it rejects the operation.
    const bool is_new_page = at == text || at % kPageSize == 0;
    if (is_new_page && native(SYS_rt_sigprocmask, -1L, at & ~7UL, 0L, 8) != -EINVAL) break;
    if (*std::bit_cast<const char*>(at) == '\0') return static_cast<long>(at - text);
  }
  return -1;
}

class Shortcut {
 public:
  INLINED Shortcut(Page& page, ClockPage& clocks, const SavedCall& call)
      : page_(page), clocks_(clocks), number_(call.number), a_(call.arguments), subject_(a_[0]) {}

  INLINED long run() {
    const long result = answer();
    if (result == kDeclined) return result;
    page_.calls[page_.count++] = {
        number_, {a_[0], a_[1], a_[2]}, result, result < 0 && !is_native_, subject_};
    return result;
  }

 private:
  INLINED long answer() {
    switch (number_) {
      case SYS_getpid: return page_.process;
      case SYS_gettid: return page_.thread;
      case SYS_geteuid: return page_.user;
      case SYS_sysinfo: return describe_system();
      case SYS_futex: return wake();
      case SYS_read:
      case SYS_pread64:
      case SYS_write:
      case SYS_close: return is_plain_use() ? pass() : kDeclined;
      case SYS_dup: return duplicate();
      case SYS_fcntl: return lock();
      case SYS_ioctl: return control();
      case SYS_openat:
      case SYS_newfstatat:
      case SYS_statx: return page_.has_answers ? repeat_answer() : kDeclined;
      default: return kDeclined;
    }
  }

  INLINED long pass() {
    is_native_ = true;
    return native(number_, a_[0], a_[1], a_[2], a_[3]);
  }

  INLINED long describe_system() {
    if (copy_out(a_[0], &page_.system, sizeof page_.system) != 0) return kDeclined;
    count_read(clocks_);
    std::bit_cast<struct sysinfo*>(a_[0])->uptime = clocks_.monotonic / 1'000'000'000;
    return 0;
  }

  /// It only counts the waiters. The tracer wakes them at the next stop, before any could run.
  INLINED long wake() {
    if (static_cast<int>(a_[1]) != FUTEX_WAKE_PRIVATE || a_[0] % 4 != 0 || a_[0] == 0 ||
        page_.waiter_count > kMostWaiters)
      return kDeclined;
    long woken = 0;
    for (std::uint64_t i = 0; i < page_.waiter_count; ++i) {
      if (page_.waiters[i] != a_[0]) continue;
      page_.waiters[i] = 0;
      page_.limit = page_.limit_after_wake;
      if (++woken >= static_cast<int>(a_[2])) break;
    }
    return woken;
  }

  /// Whether the handler would leave this use of a descriptor to the kernel.
  INLINED bool is_plain_use() const {
    struct stat status;  // NOLINT: initializing it may call memset.
    if (native(SYS_fstat, a_[0], &status, 0L) != 0) return false;
    if (number_ == SYS_close) return !S_ISSOCK(status.st_mode);
    if ((page_.watched_descriptors >> a_[0] % 64 & 1) != 0) return false;
    if (number_ == SYS_dup) return S_ISFIFO(status.st_mode) || S_ISREG(status.st_mode);
    if ((status.st_mode & S_IFMT) == 0) return number_ != SYS_pread64 && is_nonblocking_eventfd();
    return number_ != SYS_write && S_ISREG(status.st_mode) && status.st_size > 0;
  }

  INLINED long duplicate() {
    const long copy = is_plain_use() ? pass() : kDeclined;
    return copy < 0 ? kDeclined : copy;
  }

  INLINED long open_flags() const { return native(SYS_fcntl, a_[0], long{F_GETFL}, 0L); }

  INLINED bool is_nonblocking_eventfd() const {
    constexpr std::uint64_t kEventfd = ~hash_text("anon_inode:[eventfd]");
    return a_[2] >= sizeof(std::uint64_t) && (open_flags() & O_NONBLOCK) != 0 &&
           hash_of_open_file() == kEventfd;
  }

  /// A file of an image that is open for writing has already moved to the node's disk.
  INLINED long lock() {
    const bool is_lock = static_cast<int>(a_[1]) == F_SETLK;
    return is_lock && (open_flags() & O_ACCMODE) == O_RDWR ? pass() : kDeclined;
  }

  /// Only a file that is open for writing can pass for a terminal.
  INLINED long control() {
    const auto request = static_cast<unsigned>(a_[1]);
    if (request != TCGETS && request != FIOCLEX) return kDeclined;
    const long flags = open_flags();
    if (flags < 0 || (flags & O_ACCMODE) != O_RDONLY) return kDeclined;
    return request == TCGETS ? -ENOTTY : pass();
  }

  /// The status of an open file is stored under its real path. Returns 0 if that is unknown.
  INLINED std::uint64_t hash_of_open_file() const {
    constexpr std::size_t kFolderSize = kDescriptorFolder.size();
    char link[32], path[PATH_MAX];
    char* begin = link + sizeof link;
    *--begin = '\0';
    auto descriptor = static_cast<unsigned>(a_[0]);
    do {
      *--begin = static_cast<char>('0' + descriptor % 10);
    } while ((descriptor /= 10) != 0);
    copy(begin -= kFolderSize, page_.descriptor_folder, kFolderSize);
    const long size = native(SYS_readlink, begin, &path[0], sizeof path);
    return size > 0 ? ~hash_text({path, static_cast<std::size_t>(size)}) : 0;
  }

  INLINED const Answer* find(std::uint64_t path_hash) const {
    const auto flags = static_cast<std::uint32_t>(a_[number_ == SYS_newfstatat ? 3 : 2]);
    const auto mask = static_cast<std::uint32_t>(number_ == SYS_statx ? a_[3] : 0);
    const std::uint64_t key = key_of(number_, flags, mask, path_hash, page_.user, page_.group);
    for (std::uint32_t at = page_.buckets[key / 2 % kBuckets]; at != 0;) {
      const auto* const known = std::bit_cast<const Answer*>(kMemoryAddress + at);
      if (known->key == key) return known;
      at = known->next;
    }
    return nullptr;
  }

  INLINED long repeat_answer() {
    const long length = length_of(a_[1]);
    if (length < 0) return kDeclined;
    const std::uint64_t hash =
        hash_text({std::bit_cast<const char*>(a_[1]), static_cast<std::size_t>(length)});
    const Answer* const known = find(length > 0 ? hash : hash_of_open_file());
    if (known == nullptr) return kDeclined;
    subject_ = hash_of(0, hash);
    if (number_ == SYS_openat)
      return known->size == 0 ? pass() : native(number_, a_[0], known + 1, a_[2]);
    if (known->size == 0) return -ENOENT;
    return copy_out(a_[number_ == SYS_statx ? 4 : 2], known + 1, known->size);
  }

  Page& page_;
  ClockPage& clocks_;
  long number_;
  const std::uint64_t* a_;  // The arguments.
  std::uint64_t subject_;
  bool is_native_ = false;
};

#undef INLINED

}  // namespace

extern "C"
    [[gnu::section("seedbed_shortcuts"), gnu::used, gnu::flatten, gnu::visibility("hidden")]] void
    seedbed_shortcut(SavedCall& call) {
  Page& page = *std::bit_cast<Page*>(kMemoryAddress);
  ClockPage& clocks = *std::bit_cast<ClockPage*>(kPageAddress);
  if (page.count >= page.limit || clocks.monotonic >= clocks.limit) return;
  const long result = Shortcut(page, clocks, call).run();
  if (result == kDeclined) return;
  call.number = result;
  call.next_instruction += 2;
}

static_assert(offsetof(Page, program_stack) == 0);

/// A trampoline jumps here with the address of its `syscall` in rcx. That instruction overwrites
/// rcx and r11, so both are free. They end with the same values whether or not the call stops.
extern "C" [[gnu::section("seedbed_shortcuts"), gnu::used, gnu::naked]] void
seedbed_shortcut_entry() {
  asm(R"(
      movabs %0, %%r11
      cmpq $0, (%%r11)
      jne 1f
      mov %%rsp, (%%r11)
      lea %c1(%%r11), %%rsp
      push %%rcx; push %%r9; push %%r8; push %%r10; push %%rdx; push %%rsi; push %%rdi; push %%rax
      mov %%rsp, %%rdi
      call seedbed_shortcut
      pop %%rax; pop %%rdi; pop %%rsi; pop %%rdx; pop %%r10; pop %%r8; pop %%r9; pop %%rcx
      movabs %0, %%r11
      mov (%%r11), %%rsp
      movq $0, (%%r11)
    1:
      xor %%r11d, %%r11d
      mov $0x246, %%r11d
      jmp *%%rcx)"
      :
      : "i"(kMemoryAddress), "i"(offsetof(Page, stack) + sizeof(Page::stack)));
}

}  // namespace seedbed::tracer::shortcuts
