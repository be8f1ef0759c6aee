// Reads the call stacks of a traced process.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "sim/programs/tracer/ptrace/tracee.h"

namespace seedbed::tracer {

class Unwinder {
 public:
  /// Returns the innermost callers of a thread that is stopped at a system call, as in
  /// " @ append+0x1c @ main+0x90". A function without a name is called after its file. The frames
  /// of the C library are left out. The stack ends at an interpreter or at generated code, whose
  /// frames say nothing about the program. The result contains no address of the process.
  std::string stack_of(const Tracee& thread);
  /// Returns those frames one by one, from any frame on.
  std::vector<std::string> frames_of(pid_t thread, Tracee::Frame innermost);
  /// Returns those that have a name, with their line if it is known: "append (log.c:12)".
  std::vector<std::string> sources_of(pid_t thread, Tracee::Frame innermost);
  /// Returns the best description of each frame: its source, its name and file, or its offset. This
  /// includes the frames of an interpreter.
  static std::vector<std::string> places_of(pid_t thread, Tracee::Frame innermost);

 private:
  enum class Detail : std::uint8_t { kOffsets, kSources, kPlaces };
  class Module;
  struct Code {
    std::uint64_t start = 0, offset = 0;
    std::string path;
    std::shared_ptr<Module> module = {};  // It is opened when a stack first leads into it.
  };

  std::vector<std::string> walk(pid_t thread, Tracee::Frame innermost, Detail detail);
  /// Returns null if the address is in no executable mapping.
  Code* code_at(pid_t thread, std::uint64_t address);

  std::map<std::uint64_t, Code> code_;  // By the end of the mapping.
};

}  // namespace seedbed::tracer
