// The memory that the tracer shares with the code that answers calls inside a program; see
// ../shortcuts.md. One thread of a machine runs at a time, so nothing here needs a lock.
#pragma once

#include <sys/sysinfo.h>

#include <cstddef>
#include <cstdint>
#include <string_view>

#include "sim/base/hash.h"

namespace seedbed::tracer::shortcuts {

/// These lie in the range that layout.h reserves, so they displace no mapping of the
/// program. They are within the reach of a relative jump from its C library.
constexpr std::uintptr_t kCodeAddress = 0x600010000000;
constexpr std::size_t kCodeSize = 16 << 10, kTrampolinesSize = 4 << 10, kMemorySize = 8 << 20;
constexpr std::uintptr_t kTrampolinesAddress = kCodeAddress + kCodeSize;
constexpr std::uintptr_t kMemoryAddress = kTrampolinesAddress + kTrampolinesSize;

constexpr std::size_t kMostCalls = 64, kMostWaiters = 256, kBuckets = 1 << 14;

/// A call that was answered without a stop.
struct AnsweredCall {
  long number;
  std::uint64_t arguments[3];
  long result;
  bool has_failed;        // For Pacing, which takes no result of a native call for a failure.
  std::uint64_t subject;  // That of a failure: a hash of its path, or else its first argument.
};

/// What the tracer has answered to a call with a path. Its bytes follow it in the memory: the
/// status of the file, or the real path that `open` takes.
struct Answer {
  std::uint64_t key;   // It is 0 once the answer has been withdrawn.
  std::uint32_t next;  // The offset of the next one in its bucket, or 0.
  std::uint32_t size;  // It is 0 for ENOENT, and for a path that needs no translation.
};

/// The owner of a file in an image depends on who asks.
[[gnu::flatten]] constexpr std::uint64_t key_of(long call, std::uint32_t flags, std::uint32_t mask,
                                                std::uint64_t path_hash, std::uint32_t user,
                                                std::uint32_t group) {
  return hash_of(path_hash, static_cast<std::uint64_t>(call), flags, mask, user, group) | 1;
}

struct Page {
  /// The program's stack pointer while it runs on `stack`, and otherwise 0.
  std::uint64_t program_stack;
  /// The real paths and inode numbers that the code handles differ between runs, so they must not
  /// remain on a stack of the program.
  alignas(16) char stack[8 << 10];

  // --- The tracer sets these before it resumes a thread.

  std::uint64_t limit;                // The number of calls that it may make without a stop.
  std::uint64_t limit_after_wake;     // It applies once another thread can run.
  std::uint64_t watched_descriptors;  // If bit N is set, reads of the numbers N modulo 64 stop.
  std::uint32_t process, thread, user, group;
  bool has_answers;
  std::uint64_t waiter_count;           // It may exceed kMostWaiters; all wakes stop then.
  std::uint64_t waiters[kMostWaiters];  // The futex of each waiting thread of the process.

  // --- The tracer takes these at the next stop.

  std::uint64_t count;
  AnsweredCall calls[kMostCalls];

  // --- These last as long as the machine.

  char system[sizeof(struct sysinfo)];
  char descriptor_folder[16];  // The code can have no constants in memory.
  std::uint32_t buckets[kBuckets];
};

constexpr std::string_view kDescriptorFolder = "/proc/self/fd/";

}  // namespace seedbed::tracer::shortcuts
