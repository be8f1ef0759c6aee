// Keeps later writes from hiding what a crash has lost. At a crash, the registers that were written
// last become witnesses: clients read them instead of writing them, until a read shows that their
// last write has survived. A stale read proves nothing, so only the final reads establish a loss.
//
//   write x=1 ... crash ... read x -> 1      x is written again
//   write x=1 ... crash ... read x -> nil    x stays as it is, and the final reads decide
#pragma once

#include <any>
#include <cstdint>
#include <map>

#include "sim/world/history.h"

namespace seedbed::detail {

class Witnesses {
 public:
  /// `keys` is the number of keys that the workload uses.
  explicit Witnesses(std::uint32_t keys) : keys_(keys) {}

  /// Returns null if the run needs no witnesses.
  static Witnesses* of(History& history) { return std::any_cast<Witnesses>(&history.witnesses()); }

  /// Chooses new witnesses.
  void note_crash(const History& history, Time now);
  /// Servers that stop at the same instant count as one crash.
  std::uint64_t crashes() const { return crashes_; }

  /// Returns the command to invoke in place of `command`: a read if it would overwrite a witness.
  kv::Command admit(const History& history, const kv::Command& command);
  /// Whether a register that holds `value` lacks its last acknowledged write.
  bool is_stale(const History& history, kv::Key key, kv::Value value);
  /// Takes the result of a read that has replaced a write, and returns whether that write should
  /// follow at once. Otherwise, frequent crashes would leave a workload of one key without writes.
  bool resumes_write(const History& history, kv::Key key, kv::Value value);

 private:
  struct Register {
    /// When the last write of each value ended; Time::never() if it may still take effect.
    std::map<kv::Value, Time> written_until;
    Time last_write;            // The latest start of an acknowledged write.
    std::uint32_t pending = 0;  // The number of writes in flight.

    bool is_stale(kv::Value value) const;
  };

  void catch_up(const History& history);

  std::uint32_t keys_;
  std::map<kv::Key, Register> registers_;
  std::map<kv::Key, Time> witnesses_;  // Each is released by a read that starts after this time.
  std::size_t completions_ = 0;        // The number of the history's completions seen so far.
  std::uint64_t crashes_ = 0;
  Time last_crash_ = Time::never();
};

}  // namespace seedbed::detail
