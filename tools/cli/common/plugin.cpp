// Reports a plugin that crashes, hangs or exits while it is being loaded.
#include "sim/run/plugin.h"

#include <signal.h>
#include <sys/time.h>
#include <unistd.h>

#include <array>
#include <cstdlib>
#include <cstring>

#include "sim/base/os/platform.h"
#include "sim/host/errors.h"
#include "tools/cli/common/main.h"
#include "tools/cli/text/streams.h"

namespace seedbed::cli {

namespace {

constexpr std::array kSignalsOfALoad = {SIGSEGV, SIGBUS,  SIGILL, SIGFPE,
                                        SIGABRT, SIGTRAP, SIGSYS, SIGVTALRM};
constexpr int kSecondsToLoad = 10;  // of CPU time

const char* volatile plugin_being_loaded = nullptr;

/// It may be called from a signal handler.
[[noreturn]] void fail_to_load(const char* what, const char* detail) {
  const char* const path = plugin_being_loaded;
  for (const char* part : {path, ": the plugin ", what, detail, " while loading\n"}) {
    (void)!write(STDERR_FILENO, part, std::strlen(part));
  }
  _exit(host::kBadInput);
}

void on_signal_in_load(int number) {
  if (plugin_being_loaded == nullptr) {  // a handler of the plugin's own has passed it on
    signal(number, SIG_DFL);
    raise(number);
    return;
  }
  if (number == SIGVTALRM) fail_to_load("took more than 10 s of CPU time", "");
  fail_to_load("crashed with SIG", os::signal_name(number));
}

pid_t own_process = 0;

/// Runs have processes of their own. But this one boots a server to learn the names of its fields
/// and timers, and it runs the plugin's static destructors.
void on_signal_outside_runs(int number) {
  if (getpid() == own_process) {
    for (const char* part : {"crashed with SIG", os::signal_name(number),
                             ", probably in a plugin's constructor, `start`, `describe` or static "
                             "destructor; run this command under gdb\n"})
      (void)!write(STDERR_FILENO, part, std::strlen(part));
  }
  signal(number, SIG_DFL);
  raise(number);
}

/// Before a plugin is loaded, and with null afterwards.
void guard_load(const char* path) {
  static std::array<struct sigaction, kSignalsOfALoad.size()> before;
  static std::array<char, 1 << 16> stack;  // for a plugin that overflows the usual one
  static stack_t stack_before;
  reserve_result_stream();
  plugin_being_loaded = path;
  const itimerval limit{{}, {path != nullptr ? kSecondsToLoad : 0, 0}};
  setitimer(ITIMER_VIRTUAL, &limit, nullptr);
  if (path != nullptr) {
    const stack_t ours{.ss_sp = stack.data(), .ss_flags = 0, .ss_size = stack.size()};
    sigaltstack(&ours, &stack_before);
  } else {
    sigaltstack(&stack_before, nullptr);
  }
  for (std::size_t i = 0; i < kSignalsOfALoad.size(); ++i) {
    struct sigaction action = {};
    if (path != nullptr) {
      action.sa_handler = on_signal_in_load;
      action.sa_flags = SA_ONSTACK;
      sigaction(kSignalsOfALoad[i], &action, &before[i]);
    } else if (sigaction(kSignalsOfALoad[i], nullptr, &action) == 0 &&
               action.sa_handler == on_signal_in_load) {
      sigaction(kSignalsOfALoad[i], &before[i], nullptr);
      if (before[i].sa_handler == SIG_DFL && kSignalsOfALoad[i] != SIGTRAP)
        signal(kSignalsOfALoad[i], on_signal_outside_runs);
    }
  }
}

}  // namespace

void report_plugins_that_crash() {
  own_process = getpid();
  on_plugin_load(guard_load);
  std::atexit([] {
    if (plugin_being_loaded != nullptr) fail_to_load("called exit", "");
  });
}

}  // namespace seedbed::cli
