// What a worker process does: reads jobs, runs each within its limits, and writes a row for each.
//
//   const int pid = start_apart(limits, [&] { work(jobs, rows, limits, place, run_one); });
//   ... = death_of(status, limits, place)                            // why it is no more
#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <optional>

#include "sim/explore/run_row.h"
#include "sim/host/workplace.h"

namespace seedbed::host {

/// What one run may take.
struct WorkerLimits {
  std::chrono::nanoseconds timeout{0};  // of processor time; ten times as much on the clock. 0: all
  std::uint64_t memory = 0;             // bytes of address space; 0: all
  std::chrono::seconds event{10};       // of processor time: one that takes longer never ends
};
/// `memory`, or the limit that this process has inherited (`ulimit -v`) if that is lower.
std::uint64_t within_inherited_limit(std::uint64_t memory);
/// How many times the limit on CPU time a run may take on the clock.
inline constexpr int kWallTimeFactor = 10;

/// How many times the limit on CPU time an explanation or an output may take.
inline constexpr int kOutputTimeFactor = 10;

/// Runs a job in that place.
using RunOne = std::function<RunRow(Job, Workplace&)>;

/// Calls `body` in a process of its own, which ends with it, and with this one. Returns its id.
int start_apart(const WorkerLimits& limits, const std::function<void()>& body);

/// Returns what asks a worker for this job.
std::string request_for(Job job, const std::vector<std::string>& experiments);
/// A row follows its size, which has this bit if the row is provisional.
inline constexpr std::uint32_t kProvisionalRow = 1U << 31;
/// Until `jobs` is closed.
void work(int jobs, int rows, const WorkerLimits& limits, Workplace& place, const RunOne& run_one);

/// Why a process ended that should not have.
Death death_of(int wait_status, const WorkerLimits& limits, const Workplace& place);
/// The same of one that was killed for taking too long.
Death overdue(const WorkerLimits& limits, const Workplace& place);
/// The row for what it was running.
RunRow row_of(Job job, const Death& death);

/// What `body` returns, which runs in a process of its own, in that place; or why it does not.
struct Outcome {
  std::optional<int> exit_code;
  Death death;
};
Outcome run_apart(const WorkerLimits& limits, Workplace& place, const std::function<int()>& body);
/// For a `body` that has many runs outside of its place: the next one begins, with the whole limit.
void begin_next_run();
/// The verdict stands, and this output follows with a time limit of its own. `name` must be a
/// literal, and becomes Death::output.
void begin_output(const char* name);
/// Destroys the run of `place` in a copy of this process, and returns how that died, if it did.
/// It trusts the built-in protocols.
std::optional<Death> death_at_teardown(const WorkerLimits& limits, Workplace& place);

}  // namespace seedbed::host
