#include "sim/programs/tracer/ptrace/stubs.h"

#include <ctime>

struct timeval;

// Defined in stub_code.cpp.
extern "C" {
int seedbed_clock_gettime(int clock, timespec* out);
int seedbed_gettimeofday(timeval* out, void* zone);
long seedbed_time(long* out);
int seedbed_clock_getres(int clock, timespec* out);
long seedbed_getcpu(unsigned* cpu, unsigned* node, void* unused);
long seedbed_getrandom(void* to, unsigned long size, unsigned flags, void* state, unsigned long of);
}
// The linker defines the bounds of their section.
extern "C" const char stubs_begin[] __asm__("__start_seedbed_stubs");
extern "C" const char stubs_end[] __asm__("__stop_seedbed_stubs");

namespace seedbed::tracer {

std::span<const char> stub_code() { return {stubs_begin, stubs_end}; }

std::span<const Stub> stubs() {
  static const auto at = [](auto* function) {
    return static_cast<std::size_t>(reinterpret_cast<const char*>(function) - stubs_begin);
  };
  static const Stub all[] = {
      {"__vdso_clock_gettime", at(&seedbed_clock_gettime)},
      {"__vdso_gettimeofday", at(&seedbed_gettimeofday)},
      {"__vdso_time", at(&seedbed_time)},
      {"__vdso_clock_getres", at(&seedbed_clock_getres)},
      {"__vdso_getcpu", at(&seedbed_getcpu)},
      {"__vdso_getrandom", at(&seedbed_getrandom)},
  };
  return all;
}

}  // namespace seedbed::tracer
