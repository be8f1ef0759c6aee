// Tells the observer of a machine's disk, if there is one, about the system call in progress.
#pragma once

#include "sim/programs/tracer/syscalls/syscall.h"

namespace seedbed::tracer {

class ObservedCall {
 public:
  explicit ObservedCall(Task& task);
  ObservedCall(const ObservedCall&) = delete;
  ObservedCall& operator=(const ObservedCall&) = delete;
  ~ObservedCall() {
    if (observer_ != nullptr) observer_->stack = nullptr;
  }

 private:
  DiskObserver* observer_;
};

/// Makes the observer's guarded pages read-only in this process.
void guard_pages(Task& task);
/// Carries out an mmap, mremap or mprotect, after which those pages are guarded too.
SyscallResult change_mappings(Task& task);
bool traps_stores(Task& task);
/// Runs the handler of a call, which may read into a mapping even while its stores are trapped.
SyscallResult handle_despite_traps(Task& task, const Syscall& row);
/// Completes the store that has caused a SIGSEGV. Returns false unless the observer has trapped it.
bool observe_store(Task& task);

}  // namespace seedbed::tracer
