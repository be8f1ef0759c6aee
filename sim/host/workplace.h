// Memory that a child process shares with its parent. The Run lives in it, so the parent can read
// the event in which the child died.
//
//   Workplace place;
//   if (fork() == 0) place.begin(scenario).to_end();
//   ... = place.event()                              // after the run killed its process
//
// The Run's heap allocations are lost with the child, so the parent may read only plain values.
#pragma once

#include <atomic>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <new>
#include <optional>
#include <string>
#include <vector>

#include "sim/explore/run_row.h"
#include "sim/run/run.h"

namespace seedbed::host {

/// Describes the abnormal termination of a process.
struct Death {
  Ending ending = Ending::kCrash;
  std::string shape;          // Distinguishes kinds of termination: "SIGSEGV".
  std::string message;        // "the process was terminated by SIGSEGV (...)"
  std::uint64_t event = 0;    // The event in progress, or 0 if none.
  std::uint32_t run = 0;      // Index of the run among those that the process started.
  std::uint64_t storm = 0;    // Messages in flight if they indicate a storm, else 0.
  std::uint64_t reached = 0;  // Events executed, or 0 if no run was in progress.
  Time at = {};               // The run's simulated time.
  std::optional<std::uint64_t> tiny_seed = {};  // The tiny world that the job was running.
  const char* output = nullptr;  // What it was writing after its verdict, if anything.

  /// Whether repeating the run can identify the event or the multiplying message.
  bool is_worth_repeating() const { return event != 0 || storm != 0; }
};

class Workplace {
 public:
  Workplace();
  ~Workplace();
  Workplace(const Workplace&) = delete;
  Workplace& operator=(const Workplace&) = delete;

  /// Makes these runs stop with a verdict at the events in which they killed earlier processes.
  void repeat(std::vector<Death> deaths) { deaths_ = std::move(deaths); }

  /// The experiments that the worker's present job has been dealt.
  std::vector<std::string> experiments;
  /// In a worker, this hands in a row that counts if the job never gets to return a better one.
  std::function<void(const RunRow&)> send_provisional = [](const RunRow&) {};

  /// Records which tiny world the job runs now, if any, so that it gets the blame for a death.
  void note_tiny_seed(std::optional<std::uint64_t> seed) { shared_->tiny_seed = seed.value_or(0); }
  std::optional<std::uint64_t> tiny_seed() const {
    return shared_->tiny_seed == 0 ? std::nullopt : std::optional(shared_->tiny_seed.load());
  }
  /// The tiny world that has killed an earlier process with this job, if any.
  std::optional<std::uint64_t> deadly_tiny_seed() const {
    return deaths_.empty() ? std::nullopt : deaths_.front().tiny_seed;
  }

  /// Starts a run, replacing the previous one.
  Run& begin(std::shared_ptr<const Scenario> scenario);
  void end_run();
  bool is_ending_run() const { return shared_->is_ending_run; }
  /// Whether it holds a run whose protocol is not built in.
  bool has_foreign_run() const { return shared_->runs && !is_built_in(*shared_->protocol); }
  /// Counts a run that this process executes outside the shared memory.
  void count_run() { ++shared_->begun; }

  /// Returns the event in progress, or 0 if the run has not started or has finished.
  std::uint64_t event() const;
  /// Returns a number that stays the same only while one event is stuck, or 0 like `event`.
  std::uint64_t progress() const { return event() == 0 ? 0 : run().progress(); }
  /// The simulated time of the run in progress, if any.
  Time now() const { return event() == 0 ? Time{} : run().world().now(); }
  /// Adapts a limit for one event to the latest run.
  std::chrono::microseconds longest_event(std::chrono::microseconds usual) const;
  /// Fills in the run's progress, and whether it was in a message storm.
  void describe(Death& death) const;
  /// Returns the number of runs before the current one.
  std::uint32_t earlier_runs() const { return shared_->begun == 0 ? 0 : shared_->begun - 1; }

  /// Records the approximate CPU time that the current job has used.
  void note_cpu_time(std::chrono::microseconds used) { shared_->cpu_us = used.count(); }
  std::chrono::microseconds cpu_time() const { return std::chrono::microseconds(shared_->cpu_us); }

  /// Records that the verdict stands, and that this output follows. `name` must be a literal.
  void note_output(const char* name) { shared_->output = name; }
  const char* output() const { return shared_->output; }
  /// From now on, what this process does here stays unknown to the others.
  void detach();

  /// Records that the process exited normally with this code.
  void finish(int code) { shared_->exit_code = code; }
  std::optional<int> exit_code() const;
  /// Records that the process is being terminated because the current event did not finish.
  void blame_event(std::chrono::nanoseconds took) { shared_->blamed = took.count(); }
  /// Calls blame_event if the run stays in one event for another second; it may merely be slow.
  void blame_if_stuck(std::chrono::nanoseconds took);
  std::optional<std::chrono::nanoseconds> blamed() const;

 private:
  struct Shared {
    alignas(Run) std::byte run[sizeof(Run)];
    std::atomic<bool> runs = false, is_ending_run = false;
    std::atomic<std::uint32_t> begun = 0;
    std::atomic<std::int64_t> blamed = 0;
    std::atomic<std::int64_t> cpu_us = 0;
    std::atomic<int> exit_code = -1;
    std::atomic<const Protocol*> protocol = nullptr;  // That of the latest run.
    std::atomic<std::uint64_t> tiny_seed = 0;
    std::atomic<const char*> output = nullptr;
  };
  Run& run() const { return *std::launder(reinterpret_cast<Run*>(shared_->run)); }

  /// Cleans up after the runs of the previous protocol.
  void change_protocol(const Protocol* next);

  Shared* shared_;
  bool begun_ = false;  // Whether this process has started a run.
  std::vector<Death> deaths_;
};

}  // namespace seedbed::host
