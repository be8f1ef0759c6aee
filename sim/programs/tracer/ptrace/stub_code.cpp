// The code that replaces the vDSO's. It is copied into other processes as it is: no calls, no
// globals, no tables; compiled with -O2 -fno-stack-protector -fcf-protection=none -fno-jump-tables
// -mno-sse (no constants from memory).
#include <sys/syscall.h>
#include <sys/time.h>
#include <cerrno>
#include <ctime>

#include "sim/programs/tracer/ptrace/clock_page.h"
#include "sim/programs/tracer/ptrace/raw_call.h"

#define STUB extern "C" __attribute__((section("seedbed_stubs"), noinline, used))

namespace {

using seedbed::tracer::ClockKind;
using seedbed::tracer::ClockPage;
using seedbed::tracer::kind_of_clock;
using seedbed::tracer::raw_call;

/// Returns null if the tracer must handle this read. One thread of a node runs at a time, so this
/// needs no lock.
__attribute__((always_inline)) inline const ClockPage* read_page(bool is_wall) {
  // NOLINTNEXTLINE(performance-no-int-to-ptr): the tracer maps the page at this address.
  auto* page = reinterpret_cast<ClockPage*>(seedbed::tracer::kPageAddress);
  if (page->monotonic >= page->limit) return nullptr;
  count_read(*page, is_wall);
  return page;
}

}  // namespace

STUB int seedbed_clock_gettime(int clock, timespec* out) {
  const ClockKind kind = kind_of_clock(clock);
  const ClockPage* page =
      kind == ClockKind::kInvalid ? nullptr : read_page(kind == ClockKind::kWall);
  if (page == nullptr) return static_cast<int>(raw_call(SYS_clock_gettime, clock, out));
  const std::int64_t ns = time_of(*page, kind);
  out->tv_sec = ns / 1'000'000'000;
  out->tv_nsec = ns % 1'000'000'000;
  return 0;
}

STUB int seedbed_gettimeofday(timeval* out, void* zone) {
  const ClockPage* page = read_page(true);
  if (page == nullptr) return static_cast<int>(raw_call(SYS_gettimeofday, out, zone));
  if (out != nullptr) {
    out->tv_sec = page->wall / 1'000'000'000;
    out->tv_usec = page->wall % 1'000'000'000 / 1'000;
  }
  return 0;
}

STUB long seedbed_time(long* out) {
  const ClockPage* page = read_page(false);
  if (page == nullptr) return raw_call(SYS_time, out, 0);
  const long seconds = page->wall / 1'000'000'000;
  if (out != nullptr) *out = seconds;
  return seconds;
}

STUB int seedbed_clock_getres(int clock, timespec* out) {
  if (kind_of_clock(clock) == ClockKind::kInvalid) return -EINVAL;
  if (out != nullptr) {
    out->tv_sec = 0;
    out->tv_nsec = 1;
  }
  return 0;
}

STUB long seedbed_getcpu(unsigned* cpu, unsigned* node, void*) {
  if (cpu != nullptr) *cpu = 0;
  if (node != nullptr) *node = 0;
  return 0;
}

/// Makes callers fall back on the getrandom system call, which the tracer emulates.
STUB long seedbed_getrandom(void*, unsigned long, unsigned, void*, unsigned long) {
  return -ENOSYS;
}
