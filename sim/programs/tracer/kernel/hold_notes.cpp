// What the tracer notes for later runs and for `why`: where the boot of a runtime ends, where a
// thread was held, and what the other threads did meanwhile.
#include <fcntl.h>
#include <fmt/format.h>
#include <sys/syscall.h>

#include <algorithm>
#include <climits>
#include <filesystem>
#include <fstream>

#include "sim/programs/tracer/kernel/kernel.h"
#include "sim/programs/tracer/ptrace/memory.h"
#include "sim/programs/tracer/ptrace/process_files.h"
#include "sim/programs/tracer/ptrace/stepper.h"

namespace seedbed::tracer {

namespace {

std::string program_of(const Task& task) {
  return stem_of_module(link_of(fmt::format("/proc/{}/exe", task.id())));
}

std::string name_of_thread(const Task& task) {
  std::string name;
  std::getline(std::ifstream(fmt::format("/proc/{}/comm", task.id())), name);
  return name;
}

/// Python's own frames say more than those of its interpreter.
std::vector<std::string> stack_at(const Task& task, Tracee::Frame frame) {
  constexpr std::size_t kMostFrames = 8;
  std::vector<std::string> frames;
  if (program_of(task) == "python") {
    if (const LockCode code(task.id()); code.python)
      frames = code.python->stack_of(task.id(), kMostFrames);
  }
  if (frames.empty()) frames = Unwinder::places_of(task.id(), frame);
  if (frames.empty() && task.creator.empty()) return {program_of(task)};
  if (frames.empty()) return {"a thread that was created in " + task.creator};
  frames.resize(std::min(frames.size(), kMostFrames));
  return frames;
}

/// Whether an interpreter is about to read a file in or below the program's working directory.
bool opens_own_file(const Task& task, const std::filesystem::path& folder) {
  const auto& [number, arguments] = task.call;
  if (number != SYS_openat || (arguments[2] & O_ACCMODE) != O_RDONLY) return false;
  const std::string file = folder / read_terminated(task.id(), arguments[1], PATH_MAX).c_str();
  std::error_code missing;
  return is_below(file, folder) && std::filesystem::is_regular_file(file, missing) &&
         is_interpreter(program_of(task));
}

}  // namespace

/// Stacks take time, and `why` shows only those of a short list.
bool Kernel::explains_holds() const {
  constexpr std::size_t kLongestList = 32;
  if (!holding_) return false;
  const auto& names = holding_->rule.options().names;
  return names && names->size() <= kLongestList && !holding_->rule.options().has_no_holds();
}

void Kernel::note_creator(const Task& parent, Task& child) const {
  if (!explains_holds()) return;
  // The C library's `clone` has no unwind table at its call, and no frame of its own.
  Tracee::Frame frame = present_frame(parent.id());
  read_memory(parent.id(), frame.stack_pointer, &frame.next_instruction, sizeof(std::uint64_t));
  frame.stack_pointer += sizeof(std::uint64_t);
  child.creator = place_in(stack_at(parent, frame));
}

void Kernel::explain_hold(Task& task, ThreadSwitch& made,
                          const std::function<Tracee::Frame()>& frame) {
  if (!explains_holds()) return;
  made.stack = stack_at(task, frame());
  made.thread_name = name_of_thread(task);
  task.explained_hold = made.name, task.calls_during_hold = 0;
}

void Kernel::measure_call(Task& task) {
  constexpr os::Nanoseconds kLongLoop = 500 * os::kMicrosecond;
  CallCounts& calls = holding_->calls;
  TracedProcess& process = task.process;
  if (calls.of_boot == 0 && opens_own_file(task, options_.directory)) calls.of_boot = calls.all;
  if (process.interpreter.empty() || calls.has_long_loop) return;
  const os::Nanoseconds now = watchdog_->cpu_time(CpuClock::kProcess, process.id);
  const os::Nanoseconds before = std::exchange(process.time_at_last_call, now);
  const auto is_own = [&](const auto& entry) { return &entry.second->process == &process; };
  calls.has_long_loop =
      before != 0 && now - before > kLongLoop && std::ranges::count_if(tasks_, is_own) > 1;
}

void Kernel::note_call(Task& task) {
  constexpr std::uint64_t kMostCallsDuringHold = 40;
  holding_->rule.count_call();
  ++holding_->calls.all;
  if (holding_->rule.options().has_no_holds()) measure_call(task);
  if (!explains_holds()) return;
  for (const auto& [number, other] : tasks_) {
    if (!is_held(*other)) other->explained_hold.clear();
    if (other->explained_hold.empty() || ++other->calls_during_hold > kMostCallsDuringHold)
      continue;
    incidents_.calls_during_holds.push_back(
        {other->explained_hold, task.number, name_of_thread(task),
         syscalls_.name_of(task.call.number),
         place_in(stack_at(task, task.tracee.frame_of_call()))});
  }
}

}  // namespace seedbed::tracer
