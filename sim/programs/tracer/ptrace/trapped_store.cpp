#include "sim/programs/tracer/ptrace/trapped_store.h"

#include <sys/mman.h>
#include <sys/syscall.h>

#include <algorithm>

#include "sim/programs/tracer/ptrace/clock_page.h"
#include "sim/programs/tracer/ptrace/injector.h"

namespace seedbed::tracer {

Tracee::Frame frame_of_store(pid_t thread) {
  const Registers r = get_registers(thread);
  return {r.rip + 1, r.rsp, r.rbp};
}

CompletedStore complete_store(pid_t thread, const Mapping& mapping, bool locks_again) {
  Injector injector(thread, kSyscallAddress);
  const auto protect = [&](std::uint64_t rights) {
    return injector.call(SYS_mprotect, mapping.addresses.from, mapping.addresses.size(), rights) ==
           0;
  };
  if (!protect(PROT_READ | PROT_WRITE)) return {StoreOutcome::kForbidden};
  const std::uint64_t before = injector.registers.rdi;  // A string instruction advances it.
  if (!locks_again || !injector.step() || !protect(PROT_READ)) return {StoreOutcome::kUnlocked};
  constexpr std::uint64_t kWidestRegister = 64;
  const std::uint64_t after = injector.registers.rdi;
  return {StoreOutcome::kDone,
          kWidestRegister + std::min({after - before, before - after, mapping.addresses.size()})};
}

}  // namespace seedbed::tracer
