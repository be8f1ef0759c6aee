// The library that Antithesis's SDKs look for as /usr/lib/libvoidstar.so. They prefer it to a file,
// whatever the environment says, and pass each record to it at once. It uses no C library, so that
// any image can load it.
#include <fcntl.h>
#include <sys/syscall.h>
#include <sys/uio.h>

#include <cstddef>
#include <cstdint>

#include "sim/programs/tracer/machine/sdk_files.h"
#include "sim/programs/tracer/ptrace/raw_call.h"

using seedbed::tracer::raw_call;

extern "C" {

/// The file is opened each time, because a daemon may close all of its descriptors.
void fuzz_json_data(char* record, std::size_t size) {
  char end = '\n';
  const iovec line[] = {{record, size}, {&end, 1}};
  const long file =
      raw_call(SYS_open, seedbed::tracer::kSdkFile, long{O_WRONLY | O_APPEND | O_CLOEXEC}, 0);
  raw_call(SYS_writev, file, &line[0], 2);
  raw_call(SYS_close, file, 0L, 0);
}

void fuzz_flush() {}

std::uint64_t fuzz_get_random() {
  std::uint64_t bits = 0;
  raw_call(SYS_getrandom, &bits, sizeof bits, 0);
  return bits;
}

// Instrumented programs report their coverage to the remaining functions, which ignore it.

std::size_t init_coverage_module(std::size_t /*edges*/, const char* /*symbols*/) { return 0; }
/// Returns whether the edge should be reported again.
bool notify_coverage(std::size_t /*edge*/) { return false; }

void ignore_guards() __asm__("__sanitizer_cov_trace_pc_guard_init");
void ignore_guards() {}
void ignore_guard() __asm__("__sanitizer_cov_trace_pc_guard");
void ignore_guard() {}
void ignore_guard_at() __asm__("__sanitizer_cov_trace_pc_guard_internal");
void ignore_guard_at() {}
}
