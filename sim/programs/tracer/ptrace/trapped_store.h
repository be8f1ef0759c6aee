// Completes a store that has faulted because the tracer has made its mapping read-only.
#pragma once

#include "sim/programs/tracer/ptrace/process_files.h"
#include "sim/programs/tracer/ptrace/tracee.h"

namespace seedbed::tracer {

enum class StoreOutcome : std::uint8_t {
  kDone,       // The mapping is read-only again.
  kUnlocked,   // The mapping stays writable, and the thread repeats the store when it resumes.
  kForbidden,  // The file is not open for writing, so the fault is the program's own.
};

struct CompletedStore {
  StoreOutcome outcome;
  std::uint64_t reach = 0;  // It has changed no byte that is further from the address of the fault.
};

/// Its `next_instruction` lies within the store, so that it has the same source line.
Tracee::Frame frame_of_store(pid_t thread);
/// The thread must be stopped at the SIGSEGV. Only if it `locks_again` can the outcome be kDone.
CompletedStore complete_store(pid_t thread, const Mapping& mapping, bool locks_again);

}  // namespace seedbed::tracer
