// Starting a program costs several times as much as a round. So this process forks for each one,
// and the tracer makes each child a job: see `JobOptions::parent` in
// sim/programs/tracer/running_program.h.
#include <fcntl.h>
#include <netdb.h>
#include <unistd.h>

#include <csignal>
#include <cstdio>
#include <stdexcept>

#include "tools/http/client/commands.h"

namespace seedbed::http {

void fork_for_each_job() {
  // The first lookup reads the resolver's configuration. Each later one reads /etc/hosts again.
  if (addrinfo* found = nullptr; getaddrinfo("localhost", nullptr, nullptr, &found) == 0)
    freeaddrinfo(found);
  sigset_t requests;
  sigemptyset(&requests);
  sigaddset(&requests, SIGRTMIN);
  sigprocmask(SIG_BLOCK, &requests, nullptr);
  std::signal(SIGCHLD, SIG_IGN);
  std::puts("seedbed: the template is ready");
  std::fflush(stdout);
  siginfo_t request = {};
  for (pid_t child = 1; child != 0;) {
    if (sigwaitinfo(&requests, &request) == SIGRTMIN) child = fork();
    if (child < 0) throw std::runtime_error("cannot fork for a round");
  }
  const std::string name = "/.seedbed/job-" + std::to_string(request.si_errno);
  const int log = open(name.c_str(), O_WRONLY | O_APPEND);
  if (log < 0 || dup2(log, STDOUT_FILENO) < 0 || dup2(log, STDERR_FILENO) < 0)
    throw std::runtime_error("cannot open the log of a round");
}

}  // namespace seedbed::http
