// The start and end of a traced program, its timers and its random bytes.
#include "sim/programs/tracer/kernel/kernel.h"

#include <fmt/format.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <unistd.h>

#include <algorithm>
#include <cstring>

#include "sim/base/os/scratch.h"
#include "sim/programs/tracer/kernel/spawn.h"

namespace seedbed::tracer {

namespace {

/// Real processes do not start in the same nanosecond, and some seed their generators with the
/// time.
constexpr std::uint64_t kStartupJitter = os::kMillisecond;
/// This much shows in a `timeval`, and in a double that holds the date.
constexpr os::Nanoseconds kVisibleTime = 1'009;

std::unique_ptr<Machine> machine_for(ProgramOptions& options) {
  if (options.machine != nullptr) return nullptr;
  auto machine = std::make_unique<Machine>(MachineOptions{.processors = options.processors},
                                           os::new_name("n1"));
  options.machine = machine.get();
  return machine;
}

}  // namespace

void not_simulated(const std::string& what) {
  throw os::NotSimulated(fmt::format("used {}, which is not simulated", what));
}

Kernel::Kernel(ProgramOptions options, SyscallLayer syscalls)
    : own_machine_(machine_for(options)),
      options_(std::move(options)),
      syscalls_(std::move(syscalls)),
      clocks_(machine().root(), machine().options().epoch * os::kSecond),
      descriptor_channel_(socket(AF_UNIX, SOCK_DGRAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0)),
      random_state_(options_.seed) {
  begin_costs();
  if (options_.charges_computing) clocks_.page().least_wall_step = kVisibleTime;
  options_.first_id += machine().used_ids;
  prctl(PR_SET_CHILD_SUBREAPER, 1);  // See pass_on_children.
  const sockaddr_un at = os::unix_address(descriptor_channel_path());
  if (bind(*descriptor_channel_, reinterpret_cast<const sockaddr*>(&at), sizeof at) != 0) {
    os::fail(at.sun_path);
  }
}

// NOLINTNEXTLINE(bugprone-exception-escape): the check misreads the destructor of a variant.
Kernel::~Kernel() {
  for (const auto& [number, task] : tasks_) task->blocked.reset();  // None is woken.
  while (!processes_.empty()) {
    kill(processes_.begin()->second.id, SIGKILL);
    reap_process(processes_.begin()->first);
  }
  forbid_shortcuts();
  machine().network().local_delay = {};
  write_costs();
  unlink(descriptor_channel_path().c_str());
  machine().used_ids += last_number_ + 1;
}

void Kernel::start(Clocks now) {
  if (const std::string limit = low_host_limit(); !limit.empty()) note_nondeterminism(limit);
  Task& first = spawn_process(options_, 0);
  first_process_ = first.id();
  clocks_.start(now, static_cast<os::Nanoseconds>(draw() % kStartupJitter));
  if (options_.holds.hold > 0) switch_threads(options_.holds);
  await_exec(first, options_);
  run(now);
}

Task& Kernel::spawn_process(const ProgramOptions& options, int number) {
  const pid_t id = spawn(options, syscalls_.rules, streams_);
  TracedProcess& process = processes_[number];
  process.id = id, process.number = number;
  process.account = options.machine->options().root.account;
  numbers_[id] = number;
  return add_task(process, id, number);
}

/// Makes the thread of a spawned process runnable at the start of its command.
void Kernel::await_exec(Task& task, const ProgramOptions& options) {
  task.process.started = clocks_.monotonic();
  turn_ = {watchdog_->seconds()};
  try {
    while (task.tracee.wait().kind != Stop::kExec) task.tracee.resume();
  } catch (const ThreadExited& exited) {
    reap(task, exited.status);
    fail_to_spawn(options, exited.status);
  }
  on_exec(task);
  enqueue(task);
}

void Kernel::write_stdin(std::string_view bytes) {
  streams_.queue_input(bytes);
  if (streams_.refill_input()) ++generation_;
}

int Kernel::begin_sync(const SyncScope& scope) {
  options_.on_sync(scope, ++last_sync_);
  return last_sync_;
}

void Kernel::begin_sync(const SyncScope& scope, std::function<void(int)> on_done) {
  background_syncs_[begin_sync(scope)] = std::move(on_done);
}

void Kernel::synced(int sync, int error) {
  if (const auto background = background_syncs_.extract(sync)) {
    background.mapped()(error);
    ++generation_;
  }
  for (const auto& [number, task] : tasks_) {
    const auto* awaited = task->waits_for<Blocked::Sync>();
    if (awaited == nullptr || awaited->number != sync) continue;
    wake(*task, error != 0 ? -error : task->blocked->result);
  }
}

void Kernel::note_nondeterminism(const std::string& reason) {
  if (nondeterminism_.empty()) nondeterminism_ = reason;
}

void Kernel::note_refused(const std::string& address) {
  if (refused_.contains(address)) return;
  refused_ += (refused_.empty() ? "" : ", ") + address;
}

// --- Time

os::Nanoseconds Kernel::wakes() const {
  os::Nanoseconds first = os::kNever;
  const auto consider = [&](Deadline deadline) { first = std::min(first, clocks_.due(deadline)); };
  for (const auto& [number, task] : tasks_) {
    const bool waits_for_release = task->is_queued && std::ranges::count(held_, number) > 0;
    if (waits_for_release && !task->process.is_stopped) consider(task->held_until);
    if (!waits_for_release && task->blocked) consider(task->blocked->deadline);
    // Nothing tells this machine when another one releases a lock.
    constexpr os::Nanoseconds kLockPoll = 2'000'000;
    if (task->waits_for<Blocked::RecordLock>() != nullptr && options_.machine->shared() != nullptr)
      consider({clocks_.monotonic() + kLockPoll});
  }
  for (const auto& [number, process] : processes_) {
    for (const auto& [id, timer] : process.timers) consider(timer.deadline);
  }
  for (const std::weak_ptr<TimerFile>& weak : timer_files_) {
    if (const auto file = weak.lock()) consider(file->timer.deadline);
  }
  consider(deadlocks_.deadline());
  return NodeClocks::for_world(first);
}

/// Wakes the threads whose deadlines have passed, ordered by deadline and then by creation.
void Kernel::expire_waits() {
  std::vector<std::pair<os::Nanoseconds, int>> due;
  for (const auto& [number, task] : tasks_) {
    if (task->is_queued || !task->blocked || !clocks_.has_passed(task->blocked->deadline)) continue;
    due.emplace_back(clocks_.due(task->blocked->deadline), number);
  }
  std::sort(due.begin(), due.end());
  for (const auto& [time, number] : due) {
    Task& task = *tasks_.at(number);
    end_wait(task, task.blocked->result);
  }
}

void Kernel::expire_timers(bool has_jumped) {
  std::erase_if(timer_files_, [](const auto& weak) { return weak.expired(); });
  for (const std::weak_ptr<TimerFile>& weak : timer_files_) {
    TimerFile& file = *weak.lock();
    const std::uint64_t count = file.timer.expire(clocks_);
    const bool is_cancelled = has_jumped && file.cancels_on_jump;
    if (count == 0 && !is_cancelled) continue;
    file.is_cancelled |= is_cancelled;
    file.expirations += count;
    file.wake_readers();
    ++generation_;
  }
  for (auto& [number, process] : processes_) {
    for (auto& [id, timer] : process.timers) {
      const std::uint64_t count = timer.expire(clocks_);
      if (count != 0 && timer.signal != 0) signal_expiry(process, id, count);
    }
  }
}

// --- Randomness

static std::uint64_t next_random_bits(std::uint64_t& state) {
  std::uint64_t z = state += 0x9e3779b97f4a7c15;  // splitmix64
  z = (z ^ z >> 30) * 0xbf58476d1ce4e5b9;
  z = (z ^ z >> 27) * 0x94d049bb133111eb;
  return z ^ z >> 31;
}

Incidents Kernel::take_incidents() {
  incidents_.has_unwritten_report = std::ranges::any_of(
      processes_, [](const auto& entry) { return !entry.second.unwritten_report.expired(); });
  if (holding_) incidents_.calls = holding_->calls;
  incidents_.unreached = std::exchange(machine().network().failures, {});
  return std::exchange(incidents_, {});
}

std::uint64_t Kernel::draw() { return next_random_bits(random_state_); }

void Kernel::fill_with_random(const TracedProcess& reader, void* to, std::size_t size) {
  std::uint64_t& state = reader.job ? reader.job->random_state : random_state_;
  for (std::size_t i = 0; i < size; i += sizeof(std::uint64_t)) {
    const std::uint64_t bits = next_random_bits(state);
    std::memcpy(static_cast<char*>(to) + i, &bits, std::min(sizeof bits, size - i));
  }
}

}  // namespace seedbed::tracer
