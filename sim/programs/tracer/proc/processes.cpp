#include "sim/programs/tracer/proc/processes.h"

#include <fcntl.h>
#include <fmt/format.h>

#include <algorithm>
#include <filesystem>
#include <sstream>

#include "sim/programs/tracer/kernel/kernel.h"

namespace seedbed::tracer::proc {

namespace {

Process running(const Task& caller, const Task& task) {
  Kernel& kernel = caller.kernel;
  const TracedProcess& process = task.process;
  const bool has_parent = kernel.processes().contains(process.parent);
  return {&caller,
          &task,
          kernel.visible_id(process.number),
          kernel.visible_id(task.number),
          has_parent                                     ? kernel.visible_id(process.parent)
          : kernel.visible_id(process.number) == kInitId ? 0
                                                         : kInitId,
          process.id,
          task.id(),
          process.started};
}

/// The tracer forgets a process when it exits, but the kernel keeps it until its parent has waited.
std::optional<Process> zombie(const Task& caller, int id) {
  const pid_t real = caller.kernel.former_id(id);
  const std::vector<std::string> fields = kernel_stat(real);
  if (fields[3] != "Z") return {};
  const Task* const parent = caller.kernel.find_task(std::stoi(fields[4]));
  if (parent == nullptr) return {};
  // Programs recognize a process by its start time, so one that was shown must keep it.
  const auto& shown = caller.kernel.state<ShownProcesses>().started;
  const auto known = shown.find(id);
  const bool was_shown = known != shown.end();
  return Process{&caller,
                 nullptr,
                 id,
                 id,
                 caller.kernel.visible_id(parent->process.number),
                 real,
                 real,
                 was_shown ? known->second : parent->process.started};
}

}  // namespace

std::string read_kernel_file(const std::string& path) {
  const os::Descriptor source(open(path.c_str(), O_RDONLY | O_CLOEXEC));
  std::string text;
  char bytes[16384];
  for (ssize_t n = 0; (n = ::read(*source, bytes, sizeof bytes)) > 0;) {
    text.append(bytes, static_cast<std::size_t>(n));
  }
  return text;
}

std::vector<std::string> words_of(const std::string& line) {
  std::vector<std::string> words;
  constexpr const char* kSpaces = " \t\n";
  for (std::size_t at = 0; (at = line.find_first_not_of(kSpaces, at)) != line.npos;)
    at += words.emplace_back(line, at, line.find_first_of(kSpaces, at) - at).size();
  return words;
}

std::vector<std::string> kernel_stat(pid_t real) {
  constexpr std::size_t kLastField = 52;
  const std::string line = read_kernel_file(fmt::format("/proc/{0}/task/{0}/stat", real));
  std::vector<std::string> fields = words_of(line.substr(line.rfind(')') + 1));
  fields.insert(fields.begin(), 3, "");
  fields.resize(kLastField + 1);
  return fields;
}

std::string Process::real_path(std::string_view name) const {
  return fmt::format("/proc/{}/{}", real_thread, name);
}

std::string Process::read(std::string_view name) const {
  return is_init() ? "" : read_kernel_file(real_path(name));
}

std::optional<Process> find_process(const Task& caller, int id) {
  const int number = id == kInitId ? 0 : id - caller.kernel.first_id();
  if (number < 0 || caller.kernel.visible_id(number) != id)
    return id == kInitId ? std::optional(Process{.caller = &caller, .id = id, .thread = id})
                         : std::nullopt;
  const auto& tasks = caller.kernel.tasks();
  const auto found = tasks.find(number);
  if (found == tasks.end()) return zombie(caller, id);
  Process process = running(caller, *found->second);
  // The kernel shows no memory or descriptors for a main thread that has exited.
  for (auto other = found; found->second->has_left && other != tasks.end(); ++other) {
    if (&other->second->process == &found->second->process) {
      process.real_thread = other->second->id();
    }
  }
  return process;
}

std::vector<int> process_ids(const Task& caller) {
  Kernel& kernel = caller.kernel;
  std::vector<int> ids = {kInitId};
  for (const auto& [number, task] : kernel.tasks()) {
    if (task->is_leader()) ids.push_back(kernel.visible_id(number));
    const std::string children = fmt::format("/proc/{0}/task/{0}/children", task->id());
    for (const std::string& child : words_of(read_kernel_file(children))) {
      if (const int id = kernel.visible_id_of(std::stoi(child))) ids.push_back(id);
    }
  }
  std::sort(ids.begin(), ids.end());
  ids.erase(std::unique(ids.begin(), ids.end()), ids.end());
  return ids;
}

std::vector<int> thread_ids(const Process& process) {
  if (process.task == nullptr) return {process.id};
  const Kernel& kernel = process.caller->kernel;
  std::vector<int> ids;
  for (const auto& [number, task] : kernel.tasks()) {
    if (&task->process == &process.task->process) ids.push_back(kernel.visible_id(number));
  }
  return ids;
}

std::vector<int> descriptors_of(const Process& process) {
  if (process.task == nullptr) return {};
  std::vector<int> numbers;
  std::error_code gone;
  for (const auto& entry : std::filesystem::directory_iterator(process.real_path("fd"), gone)) {
    numbers.push_back(std::stoi(entry.path().filename()));
  }
  std::sort(numbers.begin(), numbers.end());
  return numbers;
}

}  // namespace seedbed::tracer::proc
