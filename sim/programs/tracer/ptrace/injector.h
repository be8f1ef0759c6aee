// Injects system calls into a thread that has just loaded a program, or that a signal has stopped.
#pragma once

#include <cstdint>

#include "sim/programs/tracer/ptrace/registers.h"

namespace seedbed::tracer {

class Injector {
 public:
  /// For a thread at the exec stop. Temporarily overwrites one of the program's instructions.
  explicit Injector(pid_t thread);
  /// For a thread at a signal, which it then never receives. `code` is as for `use`.
  Injector(pid_t thread, std::uintptr_t code);
  Injector(const Injector&) = delete;
  /// Restores the thread's registers from `registers`.
  ~Injector();

  /// Returns the system call's result. Throws std::runtime_error if it cannot be injected.
  long call(long number, std::uint64_t a = 0, std::uint64_t b = 0, std::uint64_t c = 0,
            std::uint64_t d = 0, std::uint64_t e = 0, std::uint64_t f = 0);
  /// Switches to the existing syscall instruction at `code`.
  void use(std::uintptr_t code);
  /// Executes the thread's own next instruction, with all repetitions. Returns false if it faults.
  bool step();

  Registers registers{};

 private:
  void give_back();

  pid_t thread_;
  std::uintptr_t code_;
  long lent_ = 0;
  bool lends_ = false;
  std::uint64_t blocked_;  // The thread's own signal mask.
};

}  // namespace seedbed::tracer
