// Runs a real program on a machine that does not allow tracing. It delivers one message at a time
// and waits until the program looks idle: all threads are asleep, and none ran between two polls.
// Clocks and randomness are real, so simulated time cannot run faster than real time.
#pragma once

#include <sys/types.h>

#include <cstdint>
#include <optional>
#include <string>

#include "sim/tracer/running_program.h"

namespace seedbed::external {

class WatchedProgram : public RunningProgram {
 public:
  explicit WatchedProgram(ProgramOptions options) : options_(std::move(options)) {}
  ~WatchedProgram() override;

  void start(Clocks now) override;
  void write_stdin(std::string_view bytes) override { pending_ += bytes; }
  void synced(int /*sync*/, int /*error*/) override {}
  void run(Clocks now) override;
  std::int64_t wakes() const override;
  std::string take_output() override;
  bool alive() const override { return process_ > 0; }
  std::optional<int> ended() const override { return ended_; }
  const std::string& nondeterminism() const override { return nothing_; }
  const std::string& refused() const override { return nothing_; }

 private:
  void wait_for_real_time() const;
  bool hand_over();
  void drain();

  ProgramOptions options_;
  pid_t process_ = -1;
  int input_ = -1;
  int input_there_ = -1;
  int output_ = -1;
  std::string pending_;
  std::string written_;
  std::optional<int> ended_;
  std::int64_t started_ = 0;       // Simulated time.
  std::int64_t started_real_ = 0;  // Real time, in nanoseconds.
  std::int64_t now_ = 0;
  std::string nothing_;
};

}  // namespace seedbed::external
