// Preloaded into every traced program. libstdc++'s random_device uses rdrand or rdseed, which
// cannot be intercepted. This replacement uses a system call, which the tracer emulates.
#include <sys/syscall.h>
#include <unistd.h>

#include <cstdint>

extern "C" std::uint32_t seedbed_draw(void* device) __asm__("_ZNSt13random_device9_M_getvalEv");

std::uint32_t seedbed_draw(void* /*device*/) {
  std::uint32_t value = 0;
  (void)syscall(SYS_getrandom, &value, sizeof value, 0);
  return value;
}
