// Follows the calls of the C library's lock functions, with breakpoints at their entries and at
// their returns. A process has none unless its threads are being switched.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "sim/programs/tracer/kernel/go_stops.h"
#include "sim/programs/tracer/ptrace/breakpoints.h"
#include "sim/programs/tracer/stacks/python_stack.h"

namespace seedbed::tracer {

class Task;

struct LockUse {
  enum class Kind : std::uint8_t { kMutex, kReadWriteLock, kSemaphore };
  Kind kind = Kind::kMutex;
  bool releases = false;
  std::uint64_t lock = 0;
  std::string place = {};     // See DeadlockedThread.
  std::uint64_t context = 0;  // A hash of the stack.
  bool is_internal = false;   // Python's conditions nest their locks in both orders, without harm.
};

/// What is known about the code of a process.
struct LockCode {
  explicit LockCode(pid_t thread);

  std::vector<LoadedFile> files;
  std::map<std::uint64_t, LockUse> functions;  // By their address.
  const LoadedFile* interpreter = nullptr;     // That of Python.
  std::optional<PythonStacks> python;
};

struct ProcessLocks {
  bool has_threads = false;
  Breakpoints breakpoints = {};
  std::shared_ptr<const LockCode> code = {};  // It is set while the calls are followed.
  /// The contexts in which a thread has taken a lock that it has then released itself.
  std::set<std::uint64_t> critical_sections = {};
  std::set<std::pair<std::uint64_t, std::uint64_t>> nestings = {};  // The outer and the inner lock.
  std::set<std::uint64_t> inverted = {};
  GoStops go_stops = {};
};

struct ThreadLocks {
  std::vector<LockUse> held;
  std::optional<LockUse> call;  // It has yet to return.
  Tracee::Frame caller = {};
  std::optional<std::int64_t> priority;  // It is set once a switch has lowered it.
};

void follow_locks(Task& any_thread);
void stop_following_locks(Task& any_thread);
/// Returns the call if the thread is about to acquire a lock, or has just released one.
std::optional<LockUse> on_lock_breakpoint(Task& task, const Breakpoints::Hit& hit);

/// Returns the frames of native code and of Python, from the innermost on.
std::vector<std::string> frames_of(Task& task, const LockCode& code, Tracee::Frame frame,
                                   std::size_t most);
std::string place_in(const std::vector<std::string>& frames);

}  // namespace seedbed::tracer
