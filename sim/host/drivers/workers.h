// Processes that run the jobs of a sweep, forked from this one, so that scenarios and plugins are
// loaded once and a crash of one run is a result and not the end. A worker answers in the order in
// which it is asked, so the first question without an answer is the one that it died of. That run
// is repeated up to the event in which the process ended, so that the verdict can name it.
//
//   Workers workers(4, {timeout, memory}, run_one);           // run_one is called in the workers
//   workers.run([&] { return plan.next(); }, [&](RunRow row) { store.add(row); },
//               [&] { return interrupted; });
#pragma once

#include <chrono>
#include <cstdint>
#include <deque>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/explore/run_row.h"
#include "sim/host/worker.h"

namespace seedbed::host {

/// The check that fails where a run has another history after others than alone.
inline constexpr std::string_view kOutlivesCheck = "outlives_a_run";

class Workers {
 public:
  using Next = std::function<std::optional<Job>()>;
  using Found = std::function<void(RunRow)>;
  using Dealt = std::function<std::vector<std::string>(Job)>;
  struct Unfinished {
    Job job;
    std::chrono::microseconds wall_time, cpu_time;
    /// Those of its latest provisional pass, which is no verdict on the whole run.
    std::vector<ExperimentRecord> outcomes = {};
  };

  /// `doubts`: the runs have code in them that may leave something behind, such as a static
  /// variable. What fails is then run again in a fresh process, and so is one that does not; where
  /// that has another history, the row says so.
  Workers(unsigned count, WorkerLimits limits, RunOne run_one, bool doubts = false);
  ~Workers();
  Workers(const Workers&) = delete;
  Workers& operator=(const Workers&) = delete;

  /// Until `next` has nothing more and all is answered, or `stop`, which is asked at least ten
  /// times a second, says so: then what is under way is given up, and what was answered is handed
  /// out. Returns the runs that were given up. `next` is asked again after each answer, so a job
  /// can wait for an earlier one. `dealt` supplies Workplace::experiments.
  std::vector<Unfinished> run(const Next& next, const Found& found,
                              const std::function<bool()>& stop, Dealt dealt = {});
  /// The oldest run that is in progress, and its simulated time.
  std::optional<std::pair<Job, Time>> oldest_run() const;

 private:
  struct Worker;
  /// A run that followed others in its process, and is compared with one that is alone.
  struct Doubt {
    RunRow row;
    std::string earlier_seeds;
  };

  static RunRow compared(RunRow alone, const std::optional<Doubt>& doubt);

  void start(Worker& worker);
  void end(Worker& worker);
  void feed(Worker& worker);
  void ask(Worker& worker, const std::vector<Job>& jobs);
  /// In a process that has nothing else to do, before or after.
  void ask_alone(Worker& worker, Job job);
  std::optional<Job> take();
  std::size_t most_waiting() const;
  /// False when the worker has closed its end.
  bool receive(Worker& worker, const Found& found);
  void bury(Worker& worker, const Found& found);
  void answer(Worker& worker, RunRow row, const Found& found);
  void stop_overdue();
  std::vector<Unfinished> give_up(const Found& found);

  WorkerLimits limits_;
  RunOne run_one_;
  bool doubts_;
  bool has_doubted_a_pass_ = false;
  std::deque<Doubt> doubtful_;  // to be asked again
  const Next* next_ = nullptr;
  Dealt dealt_;
  std::deque<Job> again_;  // asked of a worker that died of another one
  std::vector<std::unique_ptr<Worker>> workers_;
  std::uint64_t answered_ = 0;
  std::uint64_t answered_us_ = 0;  // how long those took
};

}  // namespace seedbed::host
