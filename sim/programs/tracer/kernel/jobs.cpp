// What a supervisor does to a running program: it signals it, and runs further commands beside it.
#include <sys/syscall.h>
#include <unistd.h>

#include <algorithm>
#include <csignal>

#include "sim/programs/tracer/kernel/kernel.h"

namespace seedbed::tracer {

void Kernel::send_signal(int signal) {
  const bool has_first = processes_.contains(0);
  for (auto& [number, process] : processes_) {
    if (has_first ? number != 0 : process.parent >= 0 || process.job) continue;
    kill(process.id, signal);
    notice_signals(process);
  }
}

void Kernel::start_job(const JobOptions& job) {
  for (auto& [number, process] : processes_) {
    if (job.parent == 0 || !process.job || process.job->number != job.parent) continue;
    process.job->requested.push_back({.number = job.number, .random_state = job.seed});
    siginfo_t request = {};
    request.si_signo = SIGRTMIN, request.si_code = SI_QUEUE, request.si_errno = job.number;
    syscall(SYS_rt_sigqueueinfo, process.id, SIGRTMIN, &request);
    return notice_signals(process);
  }
  ProgramOptions options = options_;
  options.command = job.command;
  options.environment = job.environment;
  options.directory = job.directory;
  options.log = job.log;
  options.output_to_log = true;
  Task& first = spawn_process(options, ++last_number_);
  first.process.job = std::make_shared<TracedJob>(
      TracedJob{.number = job.number, .first_process = first.number, .random_state = job.seed});
  await_exec(first, options);
}

std::shared_ptr<TracedJob> Kernel::job_of_child(const TracedProcess& parent, int child) {
  if (!parent.job || parent.job->requested.empty()) return parent.job;
  auto job = std::make_shared<TracedJob>(parent.job->requested.front());
  parent.job->requested.erase(parent.job->requested.begin());
  job->first_process = child;
  return job;
}

void Kernel::kill_job(int number) {
  const auto is_part = [number](const auto& entry) {
    // A job that has not been forked yet ends with its parent.
    const std::shared_ptr<TracedJob>& job = entry.second.job;
    return job && (job->number == number ||
                   std::ranges::count(job->requested, number, &TracedJob::number) > 0);
  };
  for (auto part = std::ranges::find_if(processes_, is_part); part != processes_.end();
       part = std::ranges::find_if(processes_, is_part)) {
    kill(part->second.id, SIGKILL);
    reap_process(part->first);
  }
}

}  // namespace seedbed::tracer
