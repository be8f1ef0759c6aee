#include "sim/programs/tracer/ptrace/breakpoints.h"

#include <cerrno>
#include <utility>

#include "sim/programs/tracer/ptrace/registers.h"

namespace seedbed::tracer {

namespace {

constexpr std::uint8_t kTrapInstruction = 0xcc;

/// Returns the old byte. With `expected`, no other byte is replaced, since code can be unloaded.
std::optional<std::uint8_t> replace_byte(pid_t thread, std::uint64_t address, std::uint8_t byte,
                                         std::optional<std::uint8_t> expected = {}) {
  const std::uint64_t aligned = address / 8 * 8, shift = address % 8 * 8;
  errno = 0;
  auto word = static_cast<std::uint64_t>(ptrace(PTRACE_PEEKTEXT, thread, aligned, nullptr));
  const auto old = static_cast<std::uint8_t>(word >> shift);
  if (errno != 0 || old != expected.value_or(old)) return std::nullopt;
  word ^= static_cast<std::uint64_t>(old ^ byte) << shift;
  return ptrace(PTRACE_POKETEXT, thread, aligned, word) == 0 ? std::optional(old) : std::nullopt;
}

}  // namespace

bool Breakpoints::insert(pid_t thread, std::uint64_t address) {
  std::optional<std::uint8_t>& old = replaced_[address];
  if (!old) old = replace_byte(thread, address, kTrapInstruction);
  if (old && old != kTrapInstruction) return true;
  replaced_.erase(address);
  return false;
}

void Breakpoints::remove(pid_t thread, std::uint64_t address) {
  if (const auto old = std::exchange(replaced_.at(address), std::nullopt))
    replace_byte(thread, address, *old, kTrapInstruction);
}

void Breakpoints::remove_all(pid_t thread) {
  for (const auto& [address, old] : replaced_) remove(thread, address);
}

std::optional<Breakpoints::Hit> Breakpoints::step_over(const Tracee& thread) {
  if (replaced_.empty()) return std::nullopt;
  Registers r = get_registers(thread.id());
  const auto known = replaced_.find(--r.rip);
  if (known == replaced_.end() || thread.signal_info().si_code != SI_KERNEL) return std::nullopt;
  set_registers(thread.id(), r);
  Hit hit = {{r.rip, r.rsp, r.rbp}, r.rdi, r.rax};
  std::optional<std::uint8_t>& old = known->second;
  if (!old) return hit;
  replace_byte(thread.id(), r.rip, *old);
  Stop stop = {Stop::kInterrupt};
  while (stop.kind == Stop::kInterrupt) {
    ptrace(PTRACE_SINGLESTEP, thread.id(), nullptr, nullptr);
    stop = thread.wait();
  }
  hit.has_passed = stop.signal == SIGTRAP;
  if (!hit.has_passed) hit.interruption = stop;
  // The tracer may have to emulate the instruction itself, so it must stay in place.
  if (stop.kind != Stop::kSignal || stop.signal == SIGSEGV || stop.signal == SIGILL) old.reset();
  else replace_byte(thread.id(), r.rip, kTrapInstruction);
  return hit;
}

Tracee::Frame frame_before_trap(pid_t thread) {
  const Registers r = get_registers(thread);
  return {r.rip - 1, r.rsp, r.rbp};
}

std::uint64_t thread_pointer_of(pid_t thread) { return get_registers(thread).fs_base; }

}  // namespace seedbed::tracer
