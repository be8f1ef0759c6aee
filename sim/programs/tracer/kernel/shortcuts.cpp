// Lets a thread make calls without a stop (../shortcuts.md), and accounts for them afterwards. It
// may make only those before which the scheduler would do nothing, so they change no schedule.
#include <sys/syscall.h>

#include <algorithm>

#include "sim/base/assert.h"
#include "sim/programs/os/costs.h"
#include "sim/programs/tracer/kernel/kernel.h"
#include "sim/programs/tracer/kernel/shortcut_answers.h"

namespace seedbed::tracer {

namespace {

std::uint64_t watched_descriptors(TracedProcess& process) {
  if (!process.shortcuts.may_watch_reads) return 0;
  std::uint64_t bits = 0;
  for (const auto& [descriptor, file] : process.files) {
    if (file->before_read) bits |= std::uint64_t{1} << descriptor % 64;
  }
  process.shortcuts.may_watch_reads = bits != 0;
  return bits;
}

}  // namespace

bool Kernel::has_direct_sockets() const {
  return options_.go_direct_io &&
         std::ranges::any_of(processes_, [](const auto& entry) { return entry.second.is_go; });
}

void Kernel::allow_shortcuts(Task& task, std::uint64_t rest_of_slice) {
  SEEDBED_ASSERT(shortcuts_ == nullptr, "only the running thread may use shortcuts");
  TracedProcess& process = task.process;
  if (!process.shortcuts.is_installed || options_.logs_syscalls || has_direct_sockets()) return;
  if (has_closed_ || !task.point_after_call.empty() || syscalls_.needs_next_call(task)) return;
  if (holds_everywhere() || (task.shuffle && clocks_.is_far_ahead())) return;
  shortcuts::Answers& answers = shortcuts::Answers::of(machine());
  shortcuts::Page& page = *answers.page();
  page.waiter_count = 0;
  for (const auto& [number, other] : tasks_) {
    const auto* const futex = other->waits_for<Blocked::Futex>();
    if (futex == nullptr || &other->process != &process) continue;
    page.waiters[page.waiter_count++ % shortcuts::kMostWaiters] = futex->address;
  }
  std::uint64_t limit = std::min(task.pacing.calls_without_pause(), shortcuts::kMostCalls);
  if (task.shuffle) limit = task.shuffle->stops_before_hold(kAnyCall, limit);
  page.limit_after_wake = std::min(limit, rest_of_slice);
  page.limit = has_runnable_task() ? page.limit_after_wake : limit;
  page.count = 0;
  page.watched_descriptors = watched_descriptors(process);
  page.process = static_cast<std::uint32_t>(visible_id(process.number));
  page.thread = static_cast<std::uint32_t>(visible_id(task.number));
  page.user = process.account.user, page.group = process.account.group;
  page.has_answers = answers.revalidate();
  shortcuts_ = &page;
}

std::uint64_t Kernel::shortcuts_so_far() const {
  return shortcuts_ == nullptr ? 0 : std::min(shortcuts_->count, shortcuts::kMostCalls);
}

bool Kernel::is_in_shortcut() const {
  const shortcuts::Page* const page = shortcuts::Answers::of(machine()).page();
  return page != nullptr && page->program_stack != 0;
}

void Kernel::forbid_shortcuts() {
  if (shortcuts_ != nullptr) std::exchange(shortcuts_, nullptr)->limit = 0;
}

std::uint64_t Kernel::complete_shortcuts(Task& task) {
  const std::uint64_t count = shortcuts_so_far();
  for (std::uint64_t i = 0; i < count; ++i) {
    const auto& [number, a, result, has_failed, subject] = shortcuts_->calls[i];
    const os::Nanoseconds delay = task.pacing.before_call();
    SEEDBED_ASSERT(delay == 0, "a call that is due for a pause has taken a shortcut");
    if (has_failed) task.pacing.on_failure(hash_of(static_cast<std::uint64_t>(number), subject));
    else task.pacing.on_progress();
    task.spin_time = 0;
    task.call = {number, {a[0], a[1], a[2]}};
    FileTable& files = task.process.files;
    if (const auto known = files.find(static_cast<int>(a[0])); known != files.end()) {
      if (number == SYS_dup && known->second->kind == File::kOther)
        files[static_cast<int>(result)] = known->second;
      if (number == SYS_close) files.erase(known);
    }
    if (number == SYS_futex) syscalls_.handle(task);
    if (os::Costs* const costs = os::Costs::of_this_thread()) ++costs->shortcuts[number];
  }
  if (task.shuffle) task.shuffle->pass(kAnyCall, count);
  forbid_shortcuts();
  return count;
}

}  // namespace seedbed::tracer
