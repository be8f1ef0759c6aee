// The exceptions that end the run of a real program.
#pragma once

#include <stdexcept>
#include <string>

namespace seedbed::os {

/// The program could not start or exceeded a limit. what() is a predicate, such as "uses more than
/// 64 MiB of memory".
class ProgramFailed : public std::runtime_error {
 public:
  using std::runtime_error::runtime_error;
};
/// The program was still computing at its limit. It might have finished on a faster host.
class OutOfCpuTime : public ProgramFailed {
 public:
  explicit OutOfCpuTime(int seconds)
      : ProgramFailed("ran for " + std::to_string(seconds) + " s without blocking") {}
};
/// This machine does not allow tracing.
class NotTraceable : public ProgramFailed {
 public:
  using ProgramFailed::ProgramFailed;
};

/// The program did something that the tracer does not simulate, so its behaviour says nothing about
/// it. what() is a predicate, such as "used the system call semop, which is not simulated".
class NotSimulated : public std::runtime_error {
 public:
  using std::runtime_error::runtime_error;
};

}  // namespace seedbed::os
