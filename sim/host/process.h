// Other processes of this same program: a digest that two of them agree on rests on no address and
// no leftover of memory.
#pragma once

#include <cstdint>
#include <stdexcept>
#include <string>
#include <vector>

#include "sim/host/scenario_source.h"

namespace seedbed::host {

/// The same seed gave two histories: exit 1.
class NotDeterministic : public std::runtime_error {
 public:
  using std::runtime_error::runtime_error;
};

/// Starts this program with `arguments`; its stdout can be read line by line.
class ChildProcess {
 public:
  /// `errors_too`: what goes to stderr is read as well.
  explicit ChildProcess(const std::vector<std::string>& arguments, bool errors_too = false);
  ~ChildProcess();
  ChildProcess(const ChildProcess&) = delete;
  ChildProcess& operator=(const ChildProcess&) = delete;

  /// False at the end. Without the newline.
  bool read_line(std::string& line);
  /// False at the end.
  bool read_word(std::uint64_t& word);
  /// Waits for the end: the exit code, or 128 + the signal.
  int wait();

 private:
  std::FILE* output_ = nullptr;
  int pid_ = -1;
};

struct Replay {
  std::string digest;     // 16 hex digits
  std::string breakdown;  // what the protocol threw, or how it ended its process; "": neither
};
/// Throws if the process prints no digest, and BadInput for a scenario on stdin.
Replay replay_in_fresh_process(const ScenarioOptions& options, std::uint64_t seed);

}  // namespace seedbed::host
