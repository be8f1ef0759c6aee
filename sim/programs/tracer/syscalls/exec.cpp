// execve. The kernel would look for a script's interpreter on the host, so the tracer does that.
#include <elf.h>
#include <fcntl.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <algorithm>
#include <string>
#include <vector>

#include "sim/programs/tracer/machine/executable.h"
#include "sim/programs/tracer/machine/host_paths.h"
#include "sim/programs/tracer/syscalls/node_path.h"

namespace seedbed::tracer {

namespace {

/// Returns an argument vector in which `words` replace the first word of `given`.
std::uintptr_t with_first_words(Task& task, UserPtr<char*> given,
                                const std::vector<std::string>& words) {
  std::vector<char*> pointers(words.size());
  std::ranges::transform(words, pointers.begin(),
                         [&](const std::string& word) { return task.lend_string(word).raw(); });
  for (std::size_t i = 0; given && task.read(given + i) != nullptr; ++i) {
    if (i > 0) pointers.push_back(task.read(given + i));
  }
  pointers.push_back(nullptr);
  return task.lend(pointers.data(), pointers.size()).address;
}

}  // namespace

SyscallResult sys_execve(Task& task, UserString name, UserPtr<char*> arguments, UserPtr<char*>) {
  if (!task.is_leader()) not_simulated("execve in a thread other than the first");
  const std::string given = task.read_string(name);
  NodePath path(task, AT_FDCWD, name);
  // A program such as Python finds its own folder by its first argument.
  const bool is_callers = is_callers_program(given);
  std::vector<std::string> words = {is_callers ? task.machine().seen(path.absolute()) : given};
  Call call = task.call;
  call.arguments[0] = path.argument().address;
  bool changes_words = false;
  for (int depth = 0;; ++depth) {
    const std::string head = head_of(path.absolute());
    if (head.starts_with(ELFMAG) && head.size() > EI_CLASS && head[EI_CLASS] == ELFCLASS32) {
      return decline(task, "32-bit programs", ENOEXEC);
    }
    const std::vector<std::string> interpreter = interpreter_in(head);
    if (interpreter.empty() || access(path.absolute().c_str(), X_OK) != 0) break;
    if (depth == kMostInterpreters) return Errno{ELOOP};
    words.insert(words.begin(), interpreter.begin(), interpreter.end());
    path = NodePath(task, AT_FDCWD, interpreter[0]);
    changes_words |= path.is_changed();
  }
  if (changes_words) call.arguments[0] = task.lend_string(path.absolute()).address;
  if (Overlay* const overlay = task.machine().overlay(); overlay && !path.generated().entry) {
    call.arguments[0] = task.lend_string(overlay->executable_for(path.absolute())).address;
  }
  if (changes_words ||
      (is_callers && words.size() == 1 && access(path.absolute().c_str(), X_OK) == 0)) {
    call.arguments[1] = with_first_words(task, arguments, words);
  }
  return Native{call};
}

}  // namespace seedbed::tracer
