// Finds cycles of threads that wait for each other without a timeout.
//
// glibc keeps the owner in a mutex, so those cycles show in any run. The holders of other locks are
// known only while their calls are followed. A third thread may still post a semaphore, so a cycle
// counts only once it has lasted.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <vector>

#include "sim/programs/tracer/kernel/syscall_result.h"
#include "sim/programs/tracer/thread_switches.h"

namespace seedbed::tracer {

class Kernel;
class Task;

class DeadlockWatch {
 public:
  /// The thread has just begun to wait.
  void on_wait(Task& task);
  /// Another thread has ended its wait, which a signal does not.
  void on_wake(const Task& task);
  /// Returns a cycle that has lasted until its deadline, and forgets those that have ended.
  std::optional<Deadlock> take_confirmed(Kernel& kernel);
  Deadline deadline() const { return suspects_.empty() ? Deadline{} : suspects_.front().deadline; }

 private:
  struct Suspect {
    Deadlock description;
    std::map<int, std::uint64_t> futexes;  // By the number of the thread.
    Deadline deadline;
  };

  std::vector<Suspect> suspects_;  // By their deadlines.
};

}  // namespace seedbed::tracer
