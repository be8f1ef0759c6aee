// A thread of a traced program, as the handlers of system calls see it. Its functions throw Errno
// where Linux fails a call, such as EFAULT for an address that is not mapped.
#pragma once

#include <bit>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <type_traits>
#include <vector>

#include "sim/base/os/gap.h"
#include "sim/programs/tracer/kernel/hold_rule.h"
#include "sim/programs/tracer/kernel/pacing.h"
#include "sim/programs/tracer/kernel/process.h"
#include "sim/programs/tracer/kernel/syscall_result.h"
#include "sim/programs/tracer/ptrace/tracee.h"

namespace seedbed::tracer {

class Kernel;
class Machine;

/// An address in a program's memory.
template <class T>
struct UserPtr {
  explicit operator bool() const { return address != 0; }
  UserPtr operator+(std::size_t count) const { return {address + count * sizeof(T)}; }
  /// Returns the address of the member at this offset.
  template <class Member>
  UserPtr<Member> at(std::size_t offset) const {
    return {address + offset};
  }
  /// The address as the program's own structures hold it. The tracer must not dereference it.
  T* raw() const { return std::bit_cast<T*>(address); }
  static UserPtr of(const void* raw) { return {reinterpret_cast<std::uintptr_t>(raw)}; }

  std::uintptr_t address = 0;
};
/// The address of a C string.
struct UserString : UserPtr<char> {};

class Task {
 public:
  Task(Kernel& owner, TracedProcess& group, pid_t id, int ordinal);
  Task(const Task&) = delete;
  Task& operator=(const Task&) = delete;

  pid_t id() const { return tracee.id(); }
  bool is_leader() const { return number == process.number; }
  Machine& machine() const;
  NodeClocks& clocks() const;
  void record_gap(external::Gap::Kind kind, std::string name) const;

  // --- Memory.

  template <class T>
  T read(UserPtr<T> from) const {
    T value{};
    copy_from(from.address, &value, sizeof value);
    return value;
  }
  template <class T>
  std::vector<T> read(UserPtr<T> from, std::size_t count) const {
    std::vector<T> values(count);
    copy_from(from.address, values.data(), count * sizeof(T));
    return values;
  }
  template <class T>
  void write(UserPtr<T> to, const std::type_identity_t<T>& value) const {
    copy_to(to.address, &value, sizeof value);
  }
  /// Does nothing for a null pointer.
  template <class T>
  void write_if_set(UserPtr<T> to, const std::type_identity_t<T>& value) const {
    if (to) write(to, value);
  }
  /// Fails with ENAMETOOLONG if it has PATH_MAX bytes or more.
  std::string read_string(UserString from) const;
  void copy_from(std::uintptr_t from, void* to, std::size_t size) const;
  void copy_to(std::uintptr_t to, const void* from, std::size_t size) const;
  /// Copies values into the program's memory, where they stay until the handler returns.
  template <class T>
  UserPtr<T> lend(const T* values, std::size_t count) {
    return {lend_bytes(values, count * sizeof(T))};
  }
  template <class T>
  UserPtr<T> lend(const T& value) {
    return lend(&value, 1);
  }
  UserString lend_string(const std::string& text) { return {lend(text.c_str(), text.size() + 1)}; }

  // --- The kernel. These return a negative errno instead of throwing it.

  /// Executes the call as the program has made it.
  std::int64_t execute() { return tracee.execute(call); }
  /// Executes another call. It must not block.
  template <class... Argument>
  std::int64_t execute(long other, Argument... arguments) {
    return tracee.execute({other, {word_of(arguments)...}});
  }

  // --- Files.

  /// Returns null if the descriptor is not open.
  std::shared_ptr<File> find_file(int descriptor);
  std::shared_ptr<File> file(int descriptor);
  /// Registers a new descriptor whose file the tracer simulates.
  File& add_simulated(int descriptor, File::Kind kind, std::shared_ptr<os::Pollable> simulated);
  void close(int descriptor);
  /// Keeps the file open, and lets later attempts of this call find it.
  void hold_file(int descriptor);
  /// Whether the descriptor of the file that this call holds has been closed or replaced.
  bool has_lost(int descriptor) const;
  int flags_of(int descriptor);
  /// Returns the tracer's own descriptor of the same open file.
  int duplicate_of(int descriptor);
  /// Returns a path by which the tracer can open the file.
  std::string path_of(int descriptor) const;

  // --- Waiting.

  /// Returns the deadline of a timeout that began at the first attempt of this call.
  Deadline deadline_after(os::Nanoseconds timeout);
  /// Returns how long a thread must wait that polls without blocking, so that time passes. After a
  /// while each poll takes longer, up to a millisecond.
  os::Nanoseconds polling_delay();

  Kernel& kernel;
  TracedProcess& process;
  const int number;  // In creation order.
  Tracee tracee;
  Call call;
  /// What a handler keeps from one attempt of a call to the next.
  struct Progress {
    bool is_retry = false;
    std::optional<Deadline> deadline;
    std::size_t transferred = 0;  // Once it is positive, a timeout or a signal makes it the result.
    unsigned messages = 0;        // Those that recvmmsg has received.
    /// The file that it waits for stays open, even if another thread closes the descriptor.
    int descriptor = -1;
    std::shared_ptr<File> file;
  } progress;
  int idle_polls = 0, idle_sleeps = 0;  // Consecutive ones during which nothing else happened.
  int short_sleeps = 0;                 // Since the last long one.
  Pacing pacing;
  ThreadLocks locks;
  bool owes_clone = false;  // Its `clone3` was refused, and it has yet to call `clone` instead.
  mutable std::uint64_t strings_read = 0;  // A hash of those that the present call has named.

  // --- The scheduler's state.

  /// What must happen before the thread continues.
  enum class Next : std::uint8_t { kRun, kRetry, kReturn, kUnmask, kFinishFork };
  /// Returns null unless it is blocked in this kind of wait.
  template <class Kind>
  const Kind* waits_for() const {
    return blocked ? blocked->as<Kind>() : nullptr;
  }

  std::optional<Blocked> blocked;
  Next next = Next::kRun;
  std::uint64_t next_value = 0;  // The result, the signal mask or the child's id.
  int signal = 0;                // The signal to deliver.
  std::optional<Stop> deferred;  // A stop that is handled when the thread runs again.
  os::Nanoseconds spin_time =
      0;                         // The CPU time that it has been preempted for since its last call.
  std::uint64_t spin_holds = 0;  // How often it has been held in a loop.
  bool is_queued = false;
  Deadline held_until = {0};          // It does not run before then, even if it is queued.
  os::Nanoseconds demoted_until = 0;  // The end of its latest hold at a lock of the C library.
  std::optional<HoldRule> shuffle;
  std::optional<HoldRule::Stretch> stretch;
  std::string explained_hold;           // The name of its latest hold, if that is in a short list.
  std::uint64_t calls_during_hold = 0;  // Those of other threads.
  std::string creator;  // With such a list, the place at which this thread was created.
  bool has_called = false;
  bool has_cloned = false;       // Its latest call has created a thread or a process.
  bool has_passed_call = false;  // The kernel executes that call only when the thread resumes.
  bool is_returning = true;  // It has yet to pass the stop after its latest call, or its first one.
  bool was_held = false;     // The hold at the stop in `deferred` has been decided.
  bool has_reported_point = false;  // That of the call in `deferred`.
  bool is_after_call = false;       // That point belongs to its previous call.
  std::string point_after_call;     // It has yet to report this one.
  std::string stack;                // That of the latest call that was a point.
  bool has_left = false;  // An exited main thread, which the kernel reports only after all others.
  std::uint64_t seen_generation = 0;  // When it last blocked or tested `is_ready`.
  std::uint64_t signals_cleared = 0;  // `process.signals_sent` when none was last seen pending.
  std::size_t lent = 0;               // The bytes of the scratch area that are in use.

 private:
  template <class T>
  static std::uint64_t word_of(T argument) {
    if constexpr (requires { argument.address; }) return argument.address;
    else return static_cast<std::uint64_t>(argument);
  }
  std::uintptr_t lend_bytes(const void* bytes, std::size_t size);
  std::shared_ptr<File> inspect(int descriptor) const;
  os::Descriptor receive_duplicate(int descriptor);
};

}  // namespace seedbed::tracer
