// The creation and exit of a traced program's threads and processes, and their ids.
#include <fmt/format.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>

#include "sim/programs/tracer/kernel/kernel.h"
#include "sim/programs/tracer/ptrace/image.h"
#include "sim/programs/tracer/ptrace/memory.h"
#include "sim/programs/tracer/ptrace/process_files.h"
#include "sim/programs/tracer/ptrace/sanitizers.h"

namespace seedbed::tracer {

// --- Ids

int Kernel::visible_id_of(pid_t real) const {
  const auto at = numbers_.find(real);
  return at == numbers_.end() ? 0 : visible_id(at->second);
}

Task* Kernel::find_task(std::int64_t id) const {
  for (const auto& [number, task] : tasks_) {
    if (id == task->id() || id == visible_id(number)) return task.get();
  }
  return nullptr;
}

pid_t Kernel::former_id(std::int64_t id) const {
  for (const auto& [real, number] : numbers_) {
    if (id == visible_id(number)) return real;
  }
  return 0;
}

// --- Creation

Task& Kernel::add_task(TracedProcess& process, pid_t id, int number) {
  Task& task = *(tasks_[number] = std::make_unique<Task>(*this, process, id, number));
  task.shuffle = rule_of_shuffle(number);
  return task;
}

void Kernel::on_clone(Task& parent, Stop::Kind kind) {
  const pid_t id = parent.tracee.child();
  parent.owes_clone = false;
  if (tasks_.size() >= options_.threads) {
    kill(id, SIGKILL);
    while (waitpid(id, nullptr, __WALL) < 0 && errno == EINTR) continue;
    throw os::ProgramFailed(
        fmt::format("reached the limit of {} threads and processes", tasks_.size()));
  }
  const int number = ++last_number_;
  if (kind != Stop::kNewThread) {
    TracedProcess& process = processes_[number];
    process.id = id, process.number = number, process.parent = parent.process.number;
    process.started = clocks_.monotonic();
    process.parent_thread = parent.number;
    process.is_sanitized = parent.process.is_sanitized;
    parent.pacing.on_fork();
    process.nice = parent.process.nice;
    process.account = parent.process.account;
    process.files = parent.process.files;
    process.shortcuts = parent.process.shortcuts;
    process.locks.breakpoints = parent.process.locks.breakpoints;  // It inherits the memory.
    process.limits = parent.process.limits;
    process.job = job_of_child(parent.process, number);
    numbers_[id] = number;
    parent.next = Task::Next::kFinishFork;
    parent.next_value = static_cast<std::uint64_t>(visible_id(number));
  }
  Task& child =
      add_task(kind == Stop::kNewThread ? parent.process : processes_[number], id, number);
  await(child);  // Its first stop.
  enqueue(child);
  if (kind == Stop::kNewThread) on_new_thread(parent), note_creator(parent, child);
  if (options_.logs_syscalls) {
    log_.push_back(fmt::format("{} {}() = {}", visible_id(parent.number),
                               kind == Stop::kNewThread ? "clone" : "fork", visible_id(number)));
  }
  if (kind != Stop::kVfork) return;
  parent.blocked = {.on_signal = Blocked::OnSignal::kKeepWaiting, .kind = Blocked::Vfork{number}};
  parent.seen_generation = generation_;
}

void Kernel::on_exec(Task& task) {
  TracedProcess& process = task.process;
  std::erase_if(tasks_, [&](const auto& other) {
    return &other.second->process == &process && other.second.get() != &task;
  });
  std::erase_if(process.files,
                [&](const auto& file) { return link_of(task.id(), file.first).empty(); });
  std::erase_if(process.timers, [](const auto& timer) { return timer.first >= 0; });
  process.unwinder = {}, process.interpreter = {};
  process.may_probe_rseq = true;
  process.locks = {}, task.locks = {};
  process.shortcuts = {process.shortcuts.may_watch_reads};
  note_close();
  syscalls_.on_exec(task);
  release_vfork_parent(process.number);
  std::uint8_t random[16];
  fill_with_random(process, random, sizeof random);
  process.is_sanitized = has_supported_sanitizer(task.id());
  if (process.is_sanitized)
    task.record_gap(external::Gap::Kind::kIgnoredOption, "the check for memory leaks");
  prepare_image(task.id(), clocks_.file(), machine(), random, process.is_sanitized);
  set_breakpoints(task);
}

void Kernel::release_vfork_parent(int child) {
  for (const auto& [number, task] : tasks_) {
    const auto* vfork = task->waits_for<Blocked::Vfork>();
    if (vfork == nullptr || vfork->child != child) continue;
    task->blocked.reset();
    enqueue(*task);
  }
}

// --- Exit

void Kernel::on_process_end(int number) {
  const TracedProcess& ended = processes_.at(number);
  const auto parent = processes_.find(ended.parent);
  if (parent != processes_.end()) parent->second.former_children.push_back(ended.id);
  if (ended.job && ended.job->first_process == number) {
    ended_jobs_[ended.job->number] = ended.job->status;
    for (const TracedJob& unborn : ended.job->requested) ended_jobs_[unborn.number] = SIGKILL;
  }
  pass_on_children(ended);
  processes_.erase(number);
  note_close();
  release_vfork_parent(number);
  wake_released_futexes(number);
  if (parent == processes_.end()) return;
  ++parent->second.children_ended;
  notice_signals(parent->second);  // It has received SIGCHLD.
}

/// Orphans go to the nearest subreaper. Without one they go to the tracer, which collects the
/// zombies among them, so that their CPU time counts as that of its children.
void Kernel::pass_on_children(const TracedProcess& ended) {
  auto heir = processes_.find(ended.parent);
  while (heir != processes_.end() && !heir->second.is_subreaper) {
    heir = processes_.find(heir->second.parent);
  }
  for (auto& [number, child] : processes_) {
    if (child.parent == ended.number) child.parent = heir == processes_.end() ? -1 : heir->first;
  }
  for (const pid_t zombie : ended.former_children) {
    if (heir == processes_.end()) waitpid(zombie, nullptr, WNOHANG);
    else heir->second.former_children.push_back(zombie);
  }
  if (heir == processes_.end() || ended.former_children.empty()) return;
  ++heir->second.children_ended;
  notice_signals(heir->second);
}

void Kernel::send_death_signals() {
  const auto is_due = [this](const auto& entry) {
    const TracedProcess& process = entry.second;
    return process.death_signal != 0 && process.parent_thread >= 0 &&
           !tasks_.contains(process.parent_thread);
  };
  for (auto due = std::ranges::find_if(processes_, is_due); due != processes_.end();
       due = std::ranges::find_if(processes_, is_due)) {
    TracedProcess& process = due->second;
    process.parent_thread = tasks_.contains(process.parent) ? process.parent : -1;
    kill(process.id, process.death_signal);
    if (process.death_signal == SIGKILL) reap_process(process.number);
    else notice_signals(process);
  }
}

/// A process killed by a signal reports its main thread last, and the tracer may be waiting for it.
void Kernel::reap_siblings(const Task& task) {
  std::erase_if(tasks_, [&](const auto& entry) {
    const Task& other = *entry.second;
    int status = 0;
    return &other.process == &task.process && &other != &task && !other.has_left &&
           waitpid(other.id(), &status, __WALL | WNOHANG) == other.id() && !WIFSTOPPED(status);
  });
}

/// The status of a process is that of its main thread.
void Kernel::record_end(const Task& task, int status) {
  if (task.number == 0) ended_ = status;
  if (const std::shared_ptr<TracedJob>& job = task.process.job) {
    if (task.number == job->first_process) job->status = status;
    return;  // A job's crash is not the program's.
  }
  if (!task.is_leader()) return;
  if (task.process.is_sanitized && WIFEXITED(status) && WEXITSTATUS(status) == kSanitizerExitCode) {
    incidents_.fatal_signals.push_back({0, task.number != 0});
  }
  if (!WIFSIGNALED(status) || !indicates_bug(WTERMSIG(status))) return;
  if (DiskObserver* const observer = machine().disk().observer) observer->on_fatal_signal();
  incidents_.fatal_signals.push_back({WTERMSIG(status), task.number != 0});
}

/// Removes a thread that has exited. `task` is invalid afterwards.
void Kernel::reap(Task& task, int status) {
  const int process = task.process.number;
  record_end(task, status);
  tasks_.erase(int{task.number});
  ++generation_;
  std::vector<Task*> others;
  for (const auto& [number, other] : tasks_) {
    if (other->process.number == process) others.push_back(other.get());
  }
  if (others.empty()) return on_process_end(process);
  if (WIFSIGNALED(status) || (others.size() == 1 && others[0]->has_left)) {
    return reap_process(process);
  }
  wake_released_futexes(process);
}

/// When a thread exits, the kernel itself changes its id and its robust mutexes, and would wake
/// their waiters. Those of a shared futex may be in any process.
void Kernel::wake_released_futexes(int process) {
  for (const auto& [number, task] : tasks_) {
    const auto* futex = task->waits_for<Blocked::Futex>();
    if (futex == nullptr || (futex->is_private && task->process.number != process)) continue;
    std::uint32_t value = 0;
    read_memory(task->id(), futex->address, &value, sizeof value);
    if (value != futex->value) wake(*task, 0);
  }
}

/// The kernel reports this exit only after all others, but no thread may run while it is under way.
void Kernel::retire_main_thread(Task& task) {
  task.tracee.resume();
  task.has_left = true;
  for (char state = 'R'; state != 'Z' && state != 'X'; state = state_letter(task.id())) usleep(50);
  wake_released_futexes(task.process.number);
}

void Kernel::reap_process(int number) {
  std::vector<Task*> all;
  for (const auto& [unused, task] : tasks_) {
    if (task->process.number == number) all.push_back(task.get());
  }
  // The kernel reports the main thread last.
  std::stable_partition(all.begin(), all.end(),
                        [](const Task* task) { return !task->is_leader(); });
  for (Task* const task : all) {
    int status = 0;
    for (;;) {
      const pid_t got = waitpid(task->id(), &status, __WALL);
      if (got == task->id() && WIFSTOPPED(status)) task->tracee.resume();
      else if (got >= 0 || errno != EINTR) break;
    }
    record_end(*task, status);
    tasks_.erase(int{task->number});
  }
  ++generation_;
  on_process_end(number);
}

}  // namespace seedbed::tracer
