// The holds that make a thread late, and the deadlocks that they can lead to.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "sim/programs/os/nanoseconds.h"

namespace seedbed::tracer {

/// The system calls that the tracer has handled in a run.
struct CallCounts {
  std::uint64_t of_boot = 0;  // Those before an interpreter opened a file in the working directory.
  std::uint64_t all = 0;
  /// Whether an interpreter with several threads has computed for long between two of them. This
  /// depends on the host, so it may only advise a later run.
  bool has_long_loop = false;
};

struct SwitchOptions {
  os::Nanoseconds hold = 0;  // The longest time for which a thread is held. With 0, the holds end.
  /// The holds to make, as ThreadSwitch::name has them. Without a number, a name stands for each
  /// occurrence. If there is no list, they are drawn.
  std::optional<std::vector<std::string>> names = {};
  std::vector<os::Nanoseconds> lengths = {};  // Of those holds. With 0 or none, `hold` applies.
  std::uint64_t odds = 4;                     // At first, one in so many stops is a hold.
  /// Otherwise only locks and channels are stops, and each hold has the longest time.
  bool is_everywhere = false;
  bool includes_jobs = false;  // On a server, jobs are health checks and actions, which are spared.
  bool is_steady = false;      // Otherwise holds become rarer as they add up.
  /// A thread in the middle of a lock inversion is held for at least this time.
  os::Nanoseconds at_inversion = 250 * os::kMillisecond;
  std::uint64_t steps = 0;  // The most instructions that are executed singly for drawn holds.
  CallCounts calls = {};    // Those of a run without holds, if they are known.

  bool has_no_holds() const { return names && names->size() == 1 && names->front() == "none"; }
  /// Whether even the calls that need no handler must stop.
  bool needs_all_calls() const { return is_everywhere && !has_no_holds(); }
};

struct ThreadSwitch {
  std::string name;  // The site and its occurrence, such as "lock in sell+0x4a #3".
  int thread = 0;    // It is kNoThread for a packet.
  std::int64_t hold = 0;
  bool is_at_followed_lock = false;     // A deadlock at such a lock can be recognised.
  std::vector<std::string> stack = {};  // Only the holds of a short list have one.
  std::string thread_name = {};         // The same applies to this.

  static constexpr int kNoThread = -1;
};

/// A system call of another thread during a hold of a short list.
struct CallDuringHold {
  std::string hold;  // Its name.
  int thread = 0;
  std::string thread_name, call, place;
};

struct DeadlockedThread {
  int thread = 0;
  std::string wants;  // "mutex stock", or "the end of thread 3".
  std::string holds;  // What the previous one wants: "lock 2 (taken in emit:app.py:5)".
  std::string place;  // The innermost frame that is no part of a lock's own code.
  std::vector<std::string> stack;
};
/// Each thread waits for the next one, and the last one for the first.
using Deadlock = std::vector<DeadlockedThread>;

}  // namespace seedbed::tracer
