#include "sim/programs/tracer/ptrace/counter_trap.h"

#include <sys/prctl.h>

#include <csignal>
#include <mutex>

namespace seedbed::tracer {

namespace {

enum TrapState : std::sig_atomic_t { kUnavailable, kLifted, kSet };

volatile std::sig_atomic_t& trap_state() {
  thread_local volatile std::sig_atomic_t state = kUnavailable;
  return state;
}

struct sigaction& previous_fault_action() {
  static struct sigaction action = {};
  return action;
}

void lift_trap() {
  prctl(PR_SET_TSC, PR_TSC_ENABLE);
  trap_state() = kLifted;
}

/// Returning repeats the instruction, so a real fault occurs again and reaches the other handler.
void on_fault(int signal, siginfo_t* info, void*) {
  if (info->si_code == SI_KERNEL && trap_state() == kSet) return lift_trap();
  sigaction(signal, &previous_fault_action(), nullptr);
  if (info->si_code <= SI_USER) raise(signal);
}

}  // namespace

void CounterTrap::prepare() {
  static std::mutex mutex;
  const std::lock_guard lock(mutex);
  struct sigaction ours = {}, before = {};
  ours.sa_sigaction = on_fault;
  ours.sa_flags = SA_SIGINFO | SA_ONSTACK;
  sigaction(SIGSEGV, &ours, &before);
  if (before.sa_sigaction != on_fault) previous_fault_action() = before;
  // A sanitizer may keep its own handler, and a thread may block the signal.
  sigset_t blocked = {};
  pthread_sigmask(SIG_BLOCK, nullptr, &blocked);
  sigaction(SIGSEGV, nullptr, &before);
  const bool is_handled = before.sa_sigaction == on_fault && sigismember(&blocked, SIGSEGV) == 0;
  trap_state() = is_handled ? kLifted : kUnavailable;
}

CounterTrap::~CounterTrap() {
  if (trap_state() == kSet) lift_trap();
}

void CounterTrap::set() {
  if (trap_state() != kLifted) return;
  trap_state() = kSet;
  prctl(PR_SET_TSC, PR_TSC_SIGSEGV);
}

}  // namespace seedbed::tracer
