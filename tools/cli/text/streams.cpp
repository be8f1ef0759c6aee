#include "tools/cli/text/streams.h"

#include <fcntl.h>

#include <stdexcept>

#include "sim/host/result_descriptor.h"

namespace seedbed::cli {

namespace {

std::FILE* reserved = nullptr;

bool is_sigpipe_pending() {
  sigset_t pending;
  return sigpending(&pending) == 0 && sigismember(&pending, SIGPIPE) == 1;
}

sigset_t only_sigpipe() {
  sigset_t set;
  sigemptyset(&set);
  sigaddset(&set, SIGPIPE);
  return set;
}

}  // namespace

std::FILE* result_stream() { return reserved != nullptr ? reserved : stdout; }

void reserve_result_stream() {
  if (reserved != nullptr) return;
  std::fflush(stdout);
  host::result_descriptor = fcntl(STDOUT_FILENO, F_DUPFD_CLOEXEC, STDERR_FILENO + 1);
  reserved = fdopen(host::result_descriptor, "w");
  if (reserved == nullptr) throw std::runtime_error("cannot duplicate standard output");
  dup2(STDERR_FILENO, STDOUT_FILENO);
  std::setvbuf(stdout, nullptr, _IONBF, 0);  // A process that crashes has then printed everything.
}

void write_diagnostic(std::string_view text) noexcept {
  const IgnoredSigpipe ignored;
  std::fwrite(text.data(), 1, text.size(), stderr);
}

IgnoredSigpipe::IgnoredSigpipe() : was_pending_(is_sigpipe_pending()) {}

IgnoredSigpipe::~IgnoredSigpipe() {
  const sigset_t set = only_sigpipe();
  if (int number = 0; !was_pending_ && is_sigpipe_pending()) sigwait(&set, &number);
}

PostponedSigpipe::PostponedSigpipe() {
  const sigset_t set = only_sigpipe();
  pthread_sigmask(SIG_BLOCK, &set, &before_);
}

PostponedSigpipe::~PostponedSigpipe() { pthread_sigmask(SIG_SETMASK, &before_, nullptr); }

}  // namespace seedbed::cli
