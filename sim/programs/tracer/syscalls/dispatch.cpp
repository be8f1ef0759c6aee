// Connects the table of system calls to the kernel, and derives the seccomp filter from it.
#include <fmt/format.h>
#include <sys/mman.h>
#include <sys/syscall.h>

#include <algorithm>
#include <memory>
#include <vector>

#include "sim/programs/tracer/kernel/spawn.h"
#include "sim/programs/tracer/syscalls/fresh_memory.h"
#include "sim/programs/tracer/syscalls/go_runtime.h"
#include "sim/programs/tracer/syscalls/inotify.h"
#include "sim/programs/tracer/syscalls/moved_files.h"
#include "sim/programs/tracer/syscalls/observed_call.h"
#include "sim/programs/tracer/syscalls/points.h"
#include "sim/programs/tracer/syscalls/syscall.h"

namespace seedbed::tracer {

namespace {

using Treatment = Syscall::Treatment;

/// Most turns consist of these calls, and the tracer then need not look for new lines in the logs.
bool writes_no_file(long call) {
  constexpr long kCalls[] = {SYS_futex,     SYS_epoll_pwait, SYS_epoll_wait, SYS_epoll_ctl,
                             SYS_poll,      SYS_pselect6,    SYS_nanosleep,  SYS_clock_nanosleep,
                             SYS_read,      SYS_recvfrom,    SYS_sendto,     SYS_fsync,
                             SYS_fdatasync, SYS_close,       SYS_wait4};
  return std::ranges::find(kCalls, call) != std::end(kCalls);
}

SyscallResult dispatch(Task& task) {
  task.machine().may_have_output |= !writes_no_file(task.call.number);
  if (std::exchange(task.owes_clone, false))
    task.record_gap(external::Gap::Kind::kRefusedCall, "clone3");
  const ObservedCall observed(task);
  const Syscall* const row = find_syscall(task.call.number);
  switch (row == nullptr ? Treatment::kDeclined : row->treatment) {
    case Treatment::kEmulated: {
      follow_moved_files(task);
      SyscallResult result = handle_despite_traps(task, *row);
      const Blocked* const blocked = std::get_if<Blocked>(&result);
      if (blocked != nullptr && blocked->is_io) go::wake_monitor(task);
      return result;
    }
    case Treatment::kNative:
      if (row->number == SYS_mprotect || row->number == SYS_mremap) return change_mappings(task);
      return Native{};
    case Treatment::kFixed:
      if (row->result >= 0) return row->result;
      return decline(task, std::string(row->name), static_cast<int>(-row->result));
    case Treatment::kDeclined: return decline(task, syscall_name(task.call.number), ENOSYS);
    case Treatment::kUnsupported: break;
  }
  not_simulated("the system call " + syscall_name(task.call.number));
}

bool needs_next_call(Task& task) {
  return task.owes_clone || inotify::awaits_close(task) || has_moved_files(task) ||
         traps_stores(task);
}

std::vector<FilterRule> filter_rules(const ProgramOptions& options) {
  std::vector<FilterRule> rules = go::filter_rules(options);
  const bool is_observed =
      options.machine != nullptr && options.machine->disk().observer != nullptr;
  const std::size_t of_go = rules.size();
  for (const Syscall& row : syscall_table()) {
    if (is_observed && row.number == SYS_mremap) continue;
    if (is_observed && row.number == SYS_mprotect)
      rules.push_back({row.number, {lacks_bits(2, PROT_WRITE)}});
    else if (row.treatment == Treatment::kNative) rules.push_back({row.number});
    if (row.is_native_if) rules.push_back({row.number, {*row.is_native_if}});
    if (row.number == SYS_mmap && options.charges_computing)
      rules.back().tests.push_back(is_between(1, 0, kChargedMapping - 1));
  }
  for (FilterRule& rule : std::span(rules).subspan(of_go))
    rule.is_reported = options.holds.needs_all_calls();
  return rules;
}

}  // namespace

const Syscall* find_syscall(long number) {
  static const std::vector<const Syscall*> by_number = [] {
    std::vector<const Syscall*> rows;
    for (const Syscall& row : syscall_table()) {
      const auto index = static_cast<std::size_t>(row.number);
      rows.resize(std::max(rows.size(), index + 1));
      rows[index] = &row;
    }
    return rows;
  }();
  const auto index = static_cast<std::size_t>(number);
  return index < by_number.size() ? by_number[index] : nullptr;
}

std::string syscall_name(long number) {
  const Syscall* const row = find_syscall(number);
  return row != nullptr ? std::string(row->name) : fmt::format("syscall_{}", number);
}

std::unique_ptr<RunningProgram> traced_program(const ProgramOptions& given) {
  ProgramOptions options = given;
  options.go_direct_io &= descriptor_limit() == kMostFiles;
  SyscallLayer layer = {filter_rules(options), dispatch,        describe_call,
                        syscall_name,          go::on_exec,     point_of,
                        go::wake_monitor,      needs_next_call, observe_store};
  return std::make_unique<Kernel>(std::move(options), std::move(layer));
}

}  // namespace seedbed::tracer
