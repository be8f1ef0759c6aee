#include "sim/tracer/watched_program.h"

#include <fcntl.h>
#include <sys/ioctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cerrno>
#include <csignal>
#include <map>
#include <utility>

#include "sim/os/platform.h"

namespace seedbed::external {

namespace {

constexpr std::int64_t kTick = 10'000'000;  // The polling interval while no input arrives.

}  // namespace

WatchedProgram::~WatchedProgram() {
  if (process_ > 0) {
    kill(-process_, SIGKILL);
    while (waitpid(process_, nullptr, 0) < 0 && errno == EINTR) continue;
  }
  for (const int file : {input_, input_there_, output_}) {
    if (file >= 0) close(file);
  }
}

void WatchedProgram::start(Clocks now) {
  int in[2];
  int out[2];
  if (!open_pipe(in) || !open_pipe(out)) throw ProgramFailed("cannot create pipes");
  const int log = open(options_.log.empty() ? "/dev/null" : options_.log.c_str(),
                       O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, 0644);
  // The child must not allocate memory, because another thread may hold the allocator's lock.
  std::vector<char*> arguments;
  std::vector<char*> environment;
  for (std::string& a : options_.command) arguments.push_back(a.data());
  for (std::string& e : options_.environment) environment.push_back(e.data());
  arguments.push_back(nullptr);
  environment.push_back(nullptr);
  process_ = fork();
  if (process_ == 0) {
    setpgid(0, 0);
    die_with_parent();  // The parent may be killed for exceeding a limit.
    for (int s = 1; s < 32; ++s) signal(s, SIG_DFL);
    dup2(in[0], 0), dup2(options_.output_to_log ? log : out[1], 1), dup2(log, 2);
    if (!options_.directory.empty() && chdir(options_.directory.c_str()) != 0) _exit(126);
    execute(arguments.data(), environment.data());
    _exit(127);
  }
  setpgid(process_, process_);
  close(out[1]);
  close(log);
  input_ = in[1], input_there_ = in[0], output_ = out[0];
  fcntl(input_, F_SETFL, O_NONBLOCK);
  fcntl(output_, F_SETFL, O_NONBLOCK);
  started_ = now.monotonic;
  started_real_ = real_time();
  run(now);
  if (ended_ && WIFEXITED(*ended_) && WEXITSTATUS(*ended_) == 127) {
    throw ProgramFailed(options_.command[0] + ": not found or not executable");
  }
}

/// The program's timers use real time, so simulated time must not run ahead of it.
void WatchedProgram::wait_for_real_time() const {
  const std::int64_t ahead = (now_ - started_) - (real_time() - started_real_);
  if (ahead > 0) usleep(static_cast<useconds_t>(ahead / 1'000));
}

void WatchedProgram::drain() {
  char bytes[65536];
  for (ssize_t n = 0; (n = read(output_, bytes, sizeof bytes)) > 0;) {
    written_.append(bytes, static_cast<std::size_t>(n));
  }
}

/// Returns false while some input is still unread.
bool WatchedProgram::hand_over() {
  if (!pending_.empty()) {
    const ssize_t n = write(input_, pending_.data(), pending_.size());
    if (n > 0) pending_.erase(0, static_cast<std::size_t>(n));
  }
  int left = 0;
  ioctl(input_there_, FIONREAD, &left);
  return pending_.empty() && left == 0;
}

void WatchedProgram::run(Clocks now) {
  now_ = now.monotonic;
  if (process_ <= 0) return;
  wait_for_real_time();
  // Polling costs CPU time too, which bounds the wait for a program that is stuck in the kernel.
  const auto used = [this] { return cpu_time_of(process_) + cpu_time_of(getpid()) / 10; };
  const std::int64_t begun = used();
  for (std::map<std::string, std::string> before;;) {
    drain();
    int status = 0;
    if (waitpid(process_, &status, WNOHANG) == process_) {
      drain();
      ended_ = status;
      kill(-process_, SIGKILL);  // Its children must not outlive the run.
      process_ = -1;
      return;
    }
    auto after = hand_over() ? sleeping_threads(process_) : std::map<std::string, std::string>();
    if (!after.empty() && after == before) break;
    before = std::move(after);
    if (used() - begun > options_.cpu_limit * std::int64_t{1'000'000'000}) {
      throw OutOfCpuTime(options_.cpu_limit);
    }
  }
  drain();
}

std::int64_t WatchedProgram::wakes() const { return process_ > 0 ? now_ + kTick : kNever; }

std::string WatchedProgram::take_output() { return std::exchange(written_, {}); }

}  // namespace seedbed::external
