#include "sim/programs/tracer/syscalls/moved_files.h"

#include <fcntl.h>
#include <fmt/format.h>
#include <sys/syscall.h>

#include <filesystem>
#include <set>

#include "sim/programs/tracer/kernel/shortcut_answers.h"
#include "sim/programs/tracer/ptrace/process_files.h"

namespace seedbed::tracer {

namespace {

struct KnownCopies {
  std::map<int, std::size_t> by_process;
};

}  // namespace

bool reopen(Task& task, int descriptor, const std::string& real) {
  const FileInfo old = info_of(task.id(), descriptor);
  const std::int64_t copy =
      task.execute(SYS_openat, AT_FDCWD, task.lend_string(real), old.flags, 0);
  if (copy < 0) return false;
  task.execute(SYS_lseek, copy, old.position, SEEK_SET);
  task.execute(SYS_dup3, copy, descriptor, old.flags & O_CLOEXEC);
  task.execute(SYS_close, copy);
  task.process.files.erase(descriptor);
  return true;
}

bool has_moved_files(const Task& task) {
  const Overlay* const overlay = task.machine().overlay();
  const std::size_t copies = overlay != nullptr ? overlay->copies() : 0;
  return copies != 0 && copies != task.kernel.state<KnownCopies>().by_process[task.process.number];
}

void follow_moved_files(Task& task) {
  if (!has_moved_files(task)) return;
  const Overlay* const overlay = task.machine().overlay();
  task.kernel.state<KnownCopies>().by_process[task.process.number] = overlay->copies();
  std::set<int> descriptors;
  std::error_code gone;
  for (const auto& entry :
       std::filesystem::directory_iterator(fmt::format("/proc/{}/fd", task.id()), gone))
    descriptors.insert(std::stoi(entry.path().filename()));
  for (const int descriptor : descriptors) {
    const std::string copy = overlay->copy_of(link_of(task.id(), descriptor));
    if (!copy.empty()) reopen(task, descriptor, copy);
  }
}

void move_up(Task& task, int descriptor) {
  Machine& machine = task.machine();
  if (machine.overlay() == nullptr) return;
  const std::string real = link_of(task.id(), descriptor);
  if (!machine.host_files().is_protected(real) || !S_ISREG(mode_at(real))) return;
  const auto parent = task.kernel.processes().find(task.process.parent);
  if (task.call.number == SYS_flock && parent != task.kernel.processes().end() &&
      link_of(parent->second.id, descriptor) == real)
    not_simulated("flock on an inherited descriptor of the unchanged file " + machine.seen(real));
  shortcuts::Answers::of(machine).forget(real);
  machine.overlay()->find(machine.seen(real), {.effect = PathUse::Effect::kChange});
  follow_moved_files(task);
}

}  // namespace seedbed::tracer
