#include "sim/host/worker.h"

#include <fmt/format.h>
#include <poll.h>
#include <signal.h>
#include <sys/resource.h>
#include <sys/time.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstdio>
#include <cstring>
#include <new>
#include <stdexcept>
#include <utility>

#include "sim/base/assert.h"
#include "sim/base/os/platform.h"
#include "sim/base/text.h"
#include "sim/host/process_state.h"
#include "sim/host/result_descriptor.h"

namespace seedbed::host {

namespace {

constexpr int kOutOfMemory = 86, kCrashedWithoutMemory = 87;  // Nothing else uses these codes.
constexpr std::string_view kInDestructor = " in a destructor";

/// Exits instead of throwing, because a catch block or noexcept function would hide the cause.
[[noreturn]] void out_of_memory() { _exit(kOutOfMemory); }

/// Code that ignores the failure of `malloc` crashes at once.
void on_segmentation_fault(int number) {
  if (errno == ENOMEM) _exit(kCrashedWithoutMemory);
  signal(number, SIG_DFL);
  raise(number);
}

bool read_all(int from, void* to, std::size_t size) {
  auto* bytes = static_cast<char*>(to);
  while (size > 0) {
    const ssize_t n = read(from, bytes, size);
    if (n < 0 && errno == EINTR) continue;
    if (n <= 0) return false;
    bytes += n;
    size -= static_cast<std::size_t>(n);
  }
  return true;
}

struct JobHeader {
  std::uint64_t seed;
  std::uint32_t scenario;
  std::uint32_t size;  // That of the experiments, which follow on a line each.
};

bool read_job(int from, Job& job, std::vector<std::string>& experiments) {
  JobHeader header{};
  if (!read_all(from, &header, sizeof header)) return false;
  job = {header.seed, header.scenario};
  std::string lines(header.size, '\0');
  if (!read_all(from, lines.data(), lines.size())) return false;
  experiments.clear();
  for (std::size_t at = 0; at < lines.size(); at += experiments.back().size() + 1)
    experiments.push_back(lines.substr(at, lines.find('\n', at) - at));
  return true;
}

bool write_all(int to, std::string_view bytes) {
  while (!bytes.empty()) {
    const ssize_t n = write(to, bytes.data(), bytes.size());
    if (n < 0 && errno == EINTR) continue;
    if (n <= 0) return false;
    bytes.remove_prefix(static_cast<std::size_t>(n));
  }
  return true;
}

void limit(decltype(RLIMIT_AS) what, std::uint64_t most) {
  rlimit now{};
  getrlimit(what, &now);
  now.rlim_cur = std::min<rlim_t>(most, now.rlim_max);
  setrlimit(what, &now);
}

void set_up_child(const WorkerLimits& limits) {
  // Ctrl-C reaches the whole process group; only the parent handles it.
  signal(SIGINT, SIG_IGN);
  signal(SIGTERM, SIG_DFL);
  signal(SIGPIPE, SIG_DFL);
  os::die_with_parent();
  limit(RLIMIT_CORE, 0);
  if (limits.memory > 0) limit(RLIMIT_AS, limits.memory);
  std::set_new_handler(out_of_memory);
  errno = 0;
  // The tracer and the sanitizers need their own handlers, which take the signal's details.
  struct sigaction now = {};
  sigaction(SIGSEGV, nullptr, &now);
  if (limits.memory > 0 && (now.sa_flags & SA_SIGINFO) == 0) signal(SIGSEGV, on_segmentation_fault);
}

/// Terminates the process with SIGPROF when the run or a single event exceeds its CPU time limit.
class Alarm {
 public:
  static void set(const WorkerLimits& limits, Workplace& place) {
    using std::chrono::microseconds;
    const auto all = std::chrono::duration_cast<microseconds>(limits.timeout);
    const auto often = all.count() == 0 ? kTick : std::clamp(all / 4, microseconds(1), kTick);
    now_ = {&place, all, limits.event, often, {}, {}, 0};
    place.note_cpu_time(kNone);
    signal(SIGPROF, tick);
    const timeval every{often / std::chrono::seconds(1), often.count() % 1'000'000};
    const itimerval alarm{every, every};
    setitimer(ITIMER_PROF, &alarm, nullptr);
  }
  static void restart() {
    if (now_.place == nullptr) return;  // This process is no worker, and has no limit.
    now_.passed = kNone;
    now_.place->count_run();
  }
  static void begin_output(const char* name) {
    if (now_.place == nullptr) return;
    if (now_.place->output() == nullptr) now_.timeout *= kOutputTimeFactor;
    now_.passed = kNone;
    now_.place->note_output(name);
  }
  static void stop() {
    const itimerval none{};
    setitimer(ITIMER_PROF, &none, nullptr);
  }

 private:
  static constexpr std::chrono::microseconds kNone{0};
  static constexpr std::chrono::microseconds kTick{100'000};
  struct State {
    Workplace* place;
    std::chrono::microseconds timeout, longest_event, tick, passed, in_event;
    std::uint64_t event;
  };

  static void tick(int) {
    const std::uint64_t event = now_.place->progress();
    now_.passed += now_.tick;
    now_.place->note_cpu_time(now_.passed);
    now_.in_event = event == now_.event && event != 0 ? now_.in_event + now_.tick : kNone;
    now_.event = event;
    const auto over = [](auto time, auto limit) { return limit != kNone && time >= limit; };
    const auto longest_event = now_.place->longest_event(now_.longest_event);
    if (!over(now_.passed, now_.timeout) && !over(now_.in_event, longest_event)) return;
    if (now_.in_event > kNone) now_.place->blame_event(now_.in_event);
    signal(SIGPROF, SIG_DFL);
    raise(SIGPROF);
  }

  static State now_;
};
Alarm::State Alarm::now_;

RunRow run_guarded(Job job, Workplace& place, const RunOne& run_one) {
  try {
    return run_one(job, place);
  } catch (const std::bad_alloc&) {
    return row_without_end(job, Ending::kMemory, "", "out of memory");
  } catch (const AssertionFailed& e) {  // Thrown outside any event.
    return row_without_end(job, Ending::kCrash, e.shape(), e.what());
  } catch (const std::exception& e) {
    return row_without_end(job, Ending::kCrash, "exception", e.what());
  } catch (...) {
    return row_without_end(job, Ending::kCrash, "exception", "exception of unknown type");
  }
}

/// Waits until `end`, a pipe that only the child can write to, is closed. Returns false if a run
/// blocks for too long. Time during which this process is stopped or stdout is blocked does not
/// count.
bool ends_in_time(int pid, int end, const WorkerLimits& limits, const Workplace& place) {
  constexpr std::chrono::milliseconds kPollInterval{100};
  std::chrono::nanoseconds waited{0};
  std::uint32_t run = 0;
  while (limits.timeout.count() == 0 || waited / kWallTimeFactor <= limits.timeout ||
         place.output() != nullptr || is_runnable(pid)) {
    pollfd closed{end, POLLIN, 0};
    if (poll(&closed, 1, static_cast<int>(kPollInterval.count())) > 0) return true;
    pollfd writable{result_descriptor, POLLOUT, 0};
    if (poll(&writable, 1, 0) > 0) waited += kPollInterval;
    if (std::exchange(run, place.earlier_runs()) != place.earlier_runs()) waited = {};
  }
  return false;
}

}  // namespace

std::uint64_t within_inherited_limit(std::uint64_t memory) {
  rlimit inherited{};
  getrlimit(RLIMIT_AS, &inherited);
  if (inherited.rlim_cur == RLIM_INFINITY) return memory;
  return memory == 0 ? inherited.rlim_cur : std::min<std::uint64_t>(memory, inherited.rlim_cur);
}

int start_apart(const WorkerLimits& limits, const std::function<void()>& body) {
  std::fflush(nullptr);  // Otherwise both processes would write the buffered output.
  const int parent = getpid();
  const int pid = fork();
  if (pid < 0) throw std::runtime_error("cannot start a subprocess");
  if (pid > 0) return pid;
  set_up_child(limits);
  if (getppid() == parent) body();
  _exit(0);
}

std::string request_for(Job job, const std::vector<std::string>& experiments) {
  std::string lines;
  for (const std::string& experiment : experiments) lines += experiment + '\n';
  const JobHeader header = {job.seed, job.scenario, static_cast<std::uint32_t>(lines.size())};
  return std::string(reinterpret_cast<const char*>(&header), sizeof header) + lines;
}

void work(int jobs, int rows, const WorkerLimits& limits, Workplace& place, const RunOne& run_one) {
  const auto now = [] { return std::chrono::steady_clock::now(); };
  const auto send = [rows](const RunRow& row, std::uint32_t flags) {
    const std::string bytes = encode(row);
    const auto size = static_cast<std::uint32_t>(bytes.size()) | flags;
    std::string framed(reinterpret_cast<const char*>(&size), sizeof size);
    if (!write_all(rows, framed + bytes)) _exit(4);  // The result is lost.
  };
  place.send_provisional = [send](const RunRow& row) { send(row, kProvisionalRow); };
  for (Job job; read_job(jobs, job, place.experiments);) {
    Alarm::set(limits, place);
    const auto start = now();
    place.note_tiny_seed(std::nullopt);
    RunRow row = run_guarded(job, place, run_one);
    if (place.tiny_seed()) row.details.tiny_seed = place.tiny_seed();  // It may have thrown.
    const auto took = std::chrono::duration_cast<std::chrono::microseconds>(now() - start);
    // A worker is killed in the end, and the CPU time of programs that still ran would be lost.
    if (is_failure(row.ending) && place.has_foreign_run()) send(row, kProvisionalRow);
    place.end_run();
    Alarm::stop();
    row.wall_us = static_cast<std::uint64_t>(took.count());
    send(row, 0);
  }
}

Death overdue(const WorkerLimits& limits, const Workplace& place) {
  const auto blamed = place.blamed();
  const bool by_itself = blamed && limits.event.count() != 0 && *blamed >= limits.event;
  const std::chrono::nanoseconds limit = by_itself ? limits.event : limits.timeout;
  Death death{Ending::kTimeout, "",
              fmt::format("{}exceeded the time limit of {}", by_itself ? "a single event " : "",
                          to_text(Duration(limit.count()))),
              blamed ? place.event() : 0};
  if (!by_itself) place.describe(death);
  return death;
}

Death death_of(int wait_status, const WorkerLimits& limits, const Workplace& place) {
  const int signal = WIFSIGNALED(wait_status) ? WTERMSIG(wait_status) : 0;
  const std::uint64_t event = place.event();
  if (signal == SIGPROF) return overdue(limits, place);
  const int code = WIFEXITED(wait_status) ? WEXITSTATUS(wait_status) : 0;
  if (code == kOutOfMemory || code == kCrashedWithoutMemory) {
    const std::string most = limits.memory == 0
                                 ? "the available memory"
                                 : fmt::format("the memory limit of {} MiB", limits.memory >> 20);
    Death death{Ending::kMemory, "", "exceeded " + most, event};
    if (code == kCrashedWithoutMemory)
      death.shape = "SIGSEGV", death.message += ", and then crashed with SIGSEGV";
    place.describe(death);
    return death;
  }
  if (signal == SIGKILL) {
    return {Ending::kMemory, "killed", "killed by SIGKILL, possibly by the kernel's OOM killer"};
  }
  if (signal != 0) {
    const char* name = os::signal_name(signal);
    const std::string shape = name == nullptr ? std::to_string(signal) : std::string("SIG") + name;
    return {Ending::kCrash, shape,
            fmt::format("the process was terminated by {} ({}){}", shape, strsignal(signal),
                        place.is_ending_run() ? kInDestructor : ""),
            event};
  }
  const std::string how = fmt::format("exit({})", WEXITSTATUS(wait_status));
  return {Ending::kCrash, how, "the process called " + how, event};
}

RunRow row_of(Job job, const Death& death) {
  RunRow row = row_without_end(job, death.ending, death.shape, death.message);
  row.details.tiny_seed = death.tiny_seed;
  return row;
}

Outcome run_apart(const WorkerLimits& limits, Workplace& place, const std::function<int()>& body) {
  int ends[2];
  if (!os::open_pipe(ends)) throw std::runtime_error("cannot create a pipe");
  const int pid = start_apart(limits, [&] {
    Alarm::set(limits, place);
    const int code = body();
    std::fflush(nullptr);
    place.finish(code);
    place.end_run();  // This shuts down real programs cleanly.
  });
  close(ends[1]);
  const bool in_time = ends_in_time(pid, ends[0], limits, place);
  close(ends[0]);
  if (!in_time) {
    place.blame_if_stuck(limits.timeout);
    kill(pid, SIGKILL);
  }
  int status = 0;
  while (waitpid(pid, &status, 0) < 0 && errno == EINTR) {
  }
  if (const auto code = place.exit_code()) return {code, {}};
  if (WIFSIGNALED(status) && WTERMSIG(status) == SIGPIPE) {  // The reader closed stdout.
    signal(SIGPIPE, SIG_DFL);
    raise(SIGPIPE);
  }
  Death death = in_time ? death_of(status, limits, place) : overdue(limits, place);
  death.run = place.earlier_runs();
  death.output = place.output();
  return {std::nullopt, std::move(death)};
}

void begin_next_run() { Alarm::restart(); }

void begin_output(const char* name) { Alarm::begin_output(name); }

std::optional<Death> death_at_teardown(const WorkerLimits& limits, Workplace& place) {
  if (!place.has_foreign_run()) return std::nullopt;
  Workplace trial;
  Outcome outcome = run_apart(limits, trial, [&] { return place.detach(), place.end_run(), 0; });
  if (outcome.exit_code) return std::nullopt;
  outcome.death.message += kInDestructor;
  return std::move(outcome.death);
}

}  // namespace seedbed::host
