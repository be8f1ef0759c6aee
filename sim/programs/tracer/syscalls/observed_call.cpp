#include "sim/programs/tracer/syscalls/observed_call.h"

#include <fmt/format.h>
#include <sys/mman.h>
#include <sys/syscall.h>

#include <algorithm>

#include "sim/programs/tracer/ptrace/trapped_store.h"
#include "sim/programs/tracer/stacks/python_stack.h"

namespace seedbed::tracer {

namespace {

struct KnownInterpreters {
  std::map<std::pair<int, std::string>, std::optional<PythonStacks>> by_process_and_program;
};

/// Returns frames such as "save (store.py:12)".
std::vector<std::string> python_sources(Task& task, const std::string& program, std::size_t most) {
  auto& known = task.kernel.state<KnownInterpreters>().by_process_and_program;
  const auto [entry, is_new] = known.try_emplace({task.process.number, program});
  std::optional<PythonStacks>& stacks = entry->second;
  if (is_new && stem_of_module(program) == "python") {
    for (const LoadedFile& file : loaded_files(task.id())) {
      if (file.stem.ends_with("python") && file.find("_PyRuntime") != 0)
        stacks.emplace(task.id(), file);
    }
  }
  if (!stacks) return {};
  std::vector<std::string> frames = stacks->stack_of(task.id(), most);
  for (std::string& frame : frames) frame.replace(frame.find(':'), 1, " (") += ')';
  return frames;
}

/// Without any symbol, the program's name stands for the stack.
std::vector<std::string> sources_at(Task& task, Tracee::Frame innermost) {
  constexpr std::size_t kMostFrames = 3;
  const std::string program = link_of(fmt::format("/proc/{}/exe", task.id()));
  std::vector<std::string> frames = task.process.unwinder.sources_of(task.id(), innermost);
  std::erase_if(frames, [](const std::string& frame) {
    constexpr std::string_view kRuntimes[] = {"_",     "std::", "core::",   "syscall.", "unix.",
                                              "poll.", "os.",   "runtime.", "linux."};
    return std::ranges::any_of(kRuntimes, [&](auto prefix) { return frame.starts_with(prefix); });
  });
  frames.resize(std::min(frames.size(), kMostFrames));
  std::ranges::move(python_sources(task, program, kMostFrames), std::back_inserter(frames));
  if (frames.empty()) frames.push_back(program.substr(program.rfind('/') + 1));
  return frames;
}

bool protects_mappings(const DiskObserver* observer) {
  return observer != nullptr && (observer->traps_stores || !observer->guarded_pages().empty());
}

bool is_trapped(Task& task, const Mapping& mapping) {
  return mapping.shared && !mapping.is_writable && task.machine().is_on_disk(mapping.path);
}

void record_store(Task& task, Tracee::Frame frame, std::uint64_t inode, os::Extent bytes) {
  DiskObserver& observer = *task.machine().disk().observer;
  observer.after_store(inode, bytes);
  observer.stack_of_store = [&] { return sources_at(task, frame); };
  observer.look_for_stores();
  observer.stack_of_store = nullptr;
}

}  // namespace

ObservedCall::ObservedCall(Task& task) : observer_(task.machine().disk().observer) {
  if (observer_ == nullptr) return;
  const auto& [call, arguments] = task.call;
  bool has_read_only_mapping = false;
  for (const UndoLog* disk : task.machine().disks()) {
    SEEDBED_ASSERT(disk->observer != nullptr, "all disks of a machine are observed, or none");
    disk->observer->now = task.clocks().wall();
    has_read_only_mapping |= disk->observer->has_read_only_mapping;
  }
  if (call == SYS_write || call == SYS_writev) observer_->look_for_stores();
  if (call == SYS_mprotect && has_read_only_mapping) {
    const Mapping mapping = mapping_at(task.id(), arguments[0]);
    if (mapping.shared && task.machine().is_on_disk(mapping.path) && S_ISREG(mode_at(mapping.path)))
      task.machine().disk_of(mapping.path).observer->before_map(mapping.path, mapping.inode);
  }
  observer_->stack = [&task] { return sources_at(task, task.tracee.frame_of_call()); };
}

void guard_pages(Task& task) {
  const DiskObserver* const observer = task.machine().disk().observer;
  if (!protects_mappings(observer)) return;
  for (const Mapping& mapping : writable_mappings(task.id())) {
    if (!task.machine().is_on_disk(mapping.path)) continue;
    const os::Extent all = mapping.addresses;
    if (observer->traps_stores) task.execute(SYS_mprotect, all.from, all.size(), PROT_READ);
    for (const auto& [inode, page] : observer->guarded_pages()) {
      if (inode == mapping.inode && page - mapping.offset < all.size())
        task.execute(SYS_mprotect, all.from + page - mapping.offset, 1, PROT_READ);
    }
  }
}

SyscallResult change_mappings(Task& task) {
  const DiskObserver* const observer = task.machine().disk().observer;
  if (!protects_mappings(observer)) return Native{};
  const auto& [call, arguments] = task.call;
  // Linux moves only a range whose pages all have the same protection.
  if (call == SYS_mremap &&
      observer->guarded_pages().contains(mapping_at(task.id(), arguments[0]).inode))
    task.execute(SYS_mprotect, arguments[0], arguments[1], PROT_READ | PROT_WRITE);
  const std::int64_t result = task.execute();
  guard_pages(task);
  return result;
}

bool traps_stores(Task& task) {
  const DiskObserver* const observer = task.machine().disk().observer;
  return observer != nullptr && observer->traps_stores;
}

SyscallResult handle_despite_traps(Task& task, const Syscall& row) {
  if ((row.number != SYS_read && row.number != SYS_pread64) || !traps_stores(task))
    return row.handler(task);
  const Mapping mapping = mapping_at(task.id(), task.call.arguments[1]);
  if (!is_trapped(task, mapping)) return row.handler(task);
  task.execute(SYS_mprotect, mapping.addresses.from, mapping.addresses.size(),
               PROT_READ | PROT_WRITE);
  // If the handler throws an error, the mapping stays writable.
  bool& has_gap = task.machine().disk().observer->has_untrapped_stores;
  const bool had_gap = std::exchange(has_gap, true);
  SyscallResult result = row.handler(task);
  if (std::holds_alternative<Native>(result)) result = task.execute();
  guard_pages(task);
  has_gap = had_gap;
  const std::uint64_t size = std::min(task.call.arguments[2], mapping.addresses.size());
  record_store(task, task.tracee.frame_of_call(), mapping.inode,
               {mapping.offset, mapping.offset + size});
  return result;
}

bool observe_store(Task& task) {
  if (!traps_stores(task)) return false;
  const siginfo_t fault = task.tracee.signal_info();
  if (fault.si_code != SEGV_ACCERR) return false;
  const Mapping mapping = mapping_at(task.id(), reinterpret_cast<std::uint64_t>(fault.si_addr));
  if (!is_trapped(task, mapping)) return false;
  constexpr std::size_t kMostTraps = 15'000;
  DiskObserver& observer = *task.machine().disk().observer;
  const Tracee::Frame frame = frame_of_store(task.id());
  const auto [outcome, reach] = complete_store(task.id(), mapping, ++observer.traps <= kMostTraps);
  observer.has_untrapped_stores |= outcome == StoreOutcome::kUnlocked;
  if (outcome == StoreOutcome::kDone)
    record_store(task, frame, mapping.inode,
                 {mapping.offset - std::min(mapping.offset, reach), mapping.offset + reach});
  return outcome != StoreOutcome::kForbidden;
}

}  // namespace seedbed::tracer
