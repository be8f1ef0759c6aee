#include "sim/host/drivers/workers.h"

#include <fmt/format.h>
#include <poll.h>
#include <signal.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <stdexcept>
#include <utility>

#include "sim/base/os/platform.h"
#include "sim/base/os/shared_record.h"
#include "sim/host/process_state.h"
#include "sim/host/seed_list.h"
#include "sim/host/worker.h"

namespace seedbed::host {

namespace {

using Clock = std::chrono::steady_clock;

constexpr std::size_t kMostWaiting = 64;            // jobs that a worker has; a pipe holds far more
constexpr std::uint64_t kEnoughWaitingUs = 50'000;  // or as many as take so long
constexpr int kTickMs = 100;

}  // namespace

struct Workers::Worker {
  int pid = -1;
  int jobs = -1;  // to it
  int rows = -1;  // from it
  std::unique_ptr<Workplace> place;
  std::deque<Job> asked;
  std::string received;     // rows, the last of them in part
  Clock::time_point since;  // when it began what it is at
  std::uint64_t answered = 0;
  SeedList seeds;                     // Those that it has answered.
  std::optional<RunRow> provisional;  // It belongs to the first job of `asked`.
  bool overdue = false;
  bool alone = false;              // has one job, for one of these reasons, and ends with it:
  std::optional<Doubt> doubtful;   // another process had this
  std::optional<Death> repeats;    // another process ended so

  bool has_provisional_failure() const { return provisional && is_failure(provisional->ending); }
  void close_ends() {
    if (jobs >= 0) close(jobs);
    if (rows >= 0) close(rows);
    jobs = rows = -1;
  }
};

/// What becomes of a run that had one history after others in their process, and another one alone.
RunRow Workers::compared(RunRow alone, const std::optional<Doubt>& doubt) {
  if (!doubt) return alone;
  const RunRow* const after_others = &doubt->row;
  const bool same_end = alone.fingerprint == after_others->fingerprint;
  const bool same_digest =
      !alone.digest || !after_others->digest || alone.digest == after_others->digest;
  if (same_end && same_digest) return alone;
  const auto end_of = [](const RunRow& row) {
    return row.check.empty() ? std::string("passes") : "fails " + row.check;
  };
  alone.ending = Ending::kFail;
  alone.message =
      fmt::format("{} after other seeds in the same process, but {} alone: {}",
                  end_of(*after_others), same_end ? "has a different digest" : end_of(alone),
                  doubt->row.ending == Ending::kMemory
                      ? "a memory leak has filled the process"
                      : "state leaks between runs, for example through a static variable");
  alone.details.after = doubt->earlier_seeds;
  alone.check = kOutlivesCheck;
  alone.fingerprint = Violation{alone.check, {}, 0, {}, "", ""}.fingerprint();
  return alone;
}

Workers::Workers(unsigned count, WorkerLimits limits, RunOne run_one, bool doubts)
    : limits_(limits), run_one_(std::move(run_one)), doubts_(doubts) {
  os::SharedRecord::share_with_children();
  for (unsigned i = 0; i < count; ++i) workers_.push_back(std::make_unique<Worker>());
}

Workers::~Workers() {
  for (const auto& worker : workers_) end(*worker);
}

void Workers::start(Worker& worker) {
  int jobs[2];
  int rows[2];
  if (!os::open_pipe(jobs)) throw std::runtime_error("cannot create a pipe");
  if (!os::open_pipe(rows)) throw std::runtime_error("cannot create a pipe");
  if (worker.place == nullptr) worker.place = std::make_unique<Workplace>();
  WorkerLimits limits = limits_;
  if (worker.repeats) {  // ends before whatever was too much
    limits.memory = 0;
    worker.place->repeat({*worker.repeats});
  }
  worker.pid = start_apart(limits, [&] {
    // An end that stays open here would keep another worker waiting for ever.
    for (const auto& other : workers_) other->close_ends();
    close(jobs[1]);
    close(rows[0]);
    work(jobs[0], rows[1], limits, *worker.place, run_one_);
  });
  close(jobs[0]);
  close(rows[1]);
  worker.jobs = jobs[1];
  worker.rows = rows[0];
}

void Workers::end(Worker& worker) {
  if (worker.pid > 0) kill(worker.pid, SIGKILL);
  worker.close_ends();
  if (worker.pid > 0) waitpid(worker.pid, nullptr, 0);
  worker = Worker{};
}

/// Few enough that all end at about the same time, enough that none waits for this process.
std::size_t Workers::most_waiting() const {
  if (answered_ == 0) return 1;
  const std::uint64_t mean_us = std::max<std::uint64_t>(answered_us_ / answered_, 1);
  return std::clamp<std::size_t>(kEnoughWaitingUs / mean_us, 1, kMostWaiting);
}

std::optional<Job> Workers::take() {
  if (!again_.empty()) {
    const Job job = again_.front();
    again_.pop_front();
    return job;
  }
  return (*next_)();
}

std::optional<std::pair<Job, Time>> Workers::oldest_run() const {
  std::optional<std::pair<Job, Time>> oldest;
  for (const auto& worker : workers_) {
    if (worker->asked.empty()) continue;
    const Job job = worker->asked.front();
    if (!oldest || job < oldest->first) oldest = {job, worker->place->now()};
  }
  return oldest;
}

void Workers::feed(Worker& worker) {
  if (worker.alone && worker.asked.empty()) end(worker);
  if (worker.alone) return;
  if (!doubtful_.empty()) {
    if (!worker.asked.empty()) return;  // soon
    end(worker);
    const Job job = doubtful_.front().row.job;
    worker.doubtful = std::move(doubtful_.front());
    doubtful_.pop_front();
    return ask_alone(worker, job);
  }
  const std::size_t most = most_waiting();
  if (worker.asked.size() > most / 2) return;
  std::vector<Job> jobs;
  while (worker.asked.size() + jobs.size() < most) {
    const std::optional<Job> job = take();
    if (!job) break;
    jobs.push_back(*job);
  }
  if (!jobs.empty()) ask(worker, jobs);
}

void Workers::ask_alone(Worker& worker, Job job) {
  worker.alone = true;
  ask(worker, {job});
}

void Workers::ask(Worker& worker, const std::vector<Job>& jobs) {
  if (worker.pid < 0) start(worker);
  if (worker.asked.empty()) worker.since = Clock::now();
  worker.asked.insert(worker.asked.end(), jobs.begin(), jobs.end());
  // Where it is dead already, its rows end, and what it was asked is asked again.
  std::string bytes;
  for (const Job job : jobs) bytes += request_for(job, dealt_ ? dealt_(job) : Dealt::result_type{});
  if (write(worker.jobs, bytes.data(), bytes.size()) < 0 && errno != EPIPE) {
    throw std::runtime_error("cannot write to a worker process");
  }
}

void Workers::answer(Worker& worker, RunRow row, const Found& found) {
  ++worker.answered;
  // Where it did not end there again, it did all the same.
  if (worker.repeats && row.ending != worker.repeats->ending) {
    row = row_of(row.job, *worker.repeats);
  }
  const bool doubtful = doubts_ && !worker.alone && worker.answered > 1 &&
                        (is_failure(row.ending) || !std::exchange(has_doubted_a_pass_, true));
  const std::uint64_t seed = row.job.seed;
  if (doubtful) doubtful_.push_back({std::move(row), worker.seeds.text()});
  else found(compared(std::move(row), worker.doubtful));
  worker.seeds.add(seed);
}

bool Workers::receive(Worker& worker, const Found& found) {
  char buffer[1 << 16];
  const ssize_t n = read(worker.rows, buffer, sizeof buffer);
  if (n < 0) return errno == EINTR;
  worker.received.append(buffer, static_cast<std::size_t>(n));
  std::string_view rest = worker.received;
  for (std::uint32_t size = 0; rest.size() >= sizeof size;) {
    std::memcpy(&size, rest.data(), sizeof size);
    const bool is_provisional = (size & kProvisionalRow) != 0;
    size &= ~kProvisionalRow;
    if (rest.size() < sizeof size + size) break;
    std::optional<RunRow> row = decode(rest.substr(sizeof size, size));
    rest.remove_prefix(sizeof size + size);
    if (!row || worker.asked.empty() || row->job != worker.asked.front()) {
      throw std::runtime_error("unexpected response from a worker process");
    }
    worker.provisional = is_provisional ? row : std::nullopt;
    if (is_provisional) continue;
    worker.asked.pop_front();
    worker.since = Clock::now();
    ++answered_;
    answered_us_ += row->wall_us;
    answer(worker, std::move(*row), found);
  }
  worker.received.erase(0, worker.received.size() - rest.size());
  return n > 0;
}

void Workers::bury(Worker& dead, const Found& found) {
  int status = 0;
  waitpid(dead.pid, &status, 0);
  dead.close_ends();
  dead.pid = -1;
  Worker worker = std::exchange(dead, Worker{});
  if (worker.asked.empty()) return;
  Death death =
      worker.overdue ? overdue(limits_, *worker.place) : death_of(status, limits_, *worker.place);
  death.tiny_seed = worker.place->tiny_seed();
  const Job job = worker.asked.front();
  if (worker.has_provisional_failure()) {
    found(std::move(*worker.provisional));
  } else if (worker.repeats) {
    found(compared(row_of(job, *worker.repeats), worker.doubtful));
  } else if (worker.answered == 0 || death.ending == Ending::kTimeout) {
    if (!death.is_worth_repeating()) {
      found(compared(row_of(job, death), worker.doubtful));
    } else {
      dead.repeats = death;
      dead.doubtful = std::move(worker.doubtful);
      ask_alone(dead, job);
    }
  } else if (doubts_ && (death.ending == Ending::kCrash || death.shape == "SIGSEGV")) {
    doubtful_.push_back({row_of(job, death), worker.seeds.text()});
  } else {
    again_.push_back(job);  // what ran before in that process may have caused it
  }
  again_.insert(again_.begin(), worker.asked.begin() + 1, worker.asked.end());
  feed(dead);
}

void Workers::stop_overdue() {
  if (limits_.timeout.count() == 0) return;
  const auto now = Clock::now();
  for (const auto& worker : workers_) {
    if (worker->pid < 0 || worker->asked.empty() || worker->overdue) continue;
    if (now - worker->since <= kWallTimeFactor * limits_.timeout) continue;
    if (is_runnable(worker->pid)) continue;
    worker->overdue = true;
    worker->place->blame_if_stuck(limits_.timeout);
    kill(worker->pid, SIGKILL);
  }
}

std::vector<Workers::Unfinished> Workers::give_up(const Found& found) {
  std::vector<Unfinished> unfinished;
  for (const auto& worker : workers_) {
    if (worker->pid > 0) kill(worker->pid, SIGKILL);
  }
  const auto now = Clock::now();
  for (const auto& worker : workers_) {
    if (worker->pid < 0) continue;
    while (receive(*worker, found)) {
    }
    const bool busy = !worker->asked.empty();
    if (worker->has_provisional_failure()) {
      found(std::move(*worker->provisional));
    } else if (busy && worker->repeats) {
      found(row_of(worker->asked.front(), *worker->repeats));
    } else if (busy && worker->doubtful) {
      found(std::move(worker->doubtful->row));
    } else if (busy && worker->since < now) {
      const auto took = std::chrono::duration_cast<std::chrono::microseconds>(now - worker->since);
      unfinished.push_back({worker->asked.front(), took, worker->place->cpu_time()});
      if (worker->provisional) unfinished.back().outcomes = worker->provisional->details.outcomes;
    }
    end(*worker);
  }
  return unfinished;
}

std::vector<Workers::Unfinished> Workers::run(const Next& next, const Found& found,
                                              const std::function<bool()>& stop, Dealt dealt) {
  // A worker's death is seen when its rows end.
  const auto before = signal(SIGPIPE, SIG_IGN);
  next_ = &next;
  dealt_ = std::move(dealt);
  std::vector<pollfd> ends(workers_.size());
  while (true) {
    bool busy = false;
    for (std::size_t i = 0; i < workers_.size(); ++i) {
      feed(*workers_[i]);
      busy |= !workers_[i]->asked.empty();
      ends[i] = {workers_[i]->rows, POLLIN, 0};
    }
    if (!busy || stop()) break;
    if (poll(ends.data(), ends.size(), kTickMs) < 0 && errno != EINTR) {
      throw std::runtime_error("cannot wait for the worker processes");
    }
    for (std::size_t i = 0; i < workers_.size(); ++i) {
      if (ends[i].revents != 0 && !receive(*workers_[i], found)) bury(*workers_[i], found);
    }
    stop_overdue();
  }
  std::vector<Unfinished> unfinished = give_up(found);
  for (Doubt& doubt : std::exchange(doubtful_, {})) found(std::move(doubt.row));  // out of time
  signal(SIGPIPE, before);
  return unfinished;
}

}  // namespace seedbed::host
