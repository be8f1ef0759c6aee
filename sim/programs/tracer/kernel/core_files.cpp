// Lists the processes of a program, and writes their core files. The programs notice none of this.
#include <fmt/format.h>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <iterator>

#include "sim/programs/tracer/kernel/kernel.h"
#include "sim/programs/tracer/machine/host_paths.h"
#include "sim/programs/tracer/ptrace/core_dump.h"
#include "sim/programs/tracer/ptrace/process_files.h"
#include "sim/programs/tracer/ptrace/shortcut_page.h"

namespace seedbed::tracer {

namespace {

std::string command_line_of(pid_t process) {
  std::ifstream file(fmt::format("/proc/{}/cmdline", process));
  std::string words(std::istreambuf_iterator<char>(file), {});
  std::ranges::replace(words, '\0', ' ');
  return words.substr(0, words.find_last_not_of(' ') + 1);
}

/// The core file gets a copy of each file that disappears with the run, or that gdb would look for
/// under another name.
std::string lasting_path(const Machine& machine, const std::string& real, const std::string& core) {
  namespace fs = std::filesystem;
  const bool is_renamed = real == machine.real(kRandomDeviceLibrary);
  if (!machine.owns(real) && !is_renamed) return real;
  const fs::path copy =
      fs::absolute(core + ".files") / fs::path(is_renamed ? kRandomDeviceLibrary : real).filename();
  std::error_code failed;
  fs::create_directories(copy.parent_path(), failed);
  fs::remove(copy, failed);  // An earlier one may be read-only.
  return fs::copy_file(real, copy, failed) ? copy.string() : real;
}

}  // namespace

std::vector<ProcessInfo> Kernel::list_processes() const {
  std::vector<ProcessInfo> all;
  for (const auto& [number, process] : processes_) {
    ProcessInfo info{.id = visible_id(number),
                     .parent = process.parent < 0 ? 0 : visible_id(process.parent)};
    for (const auto& [unused, task] : tasks_) {
      if (&task->process != &process || task->has_left) continue;
      if (info.command.empty()) info.command = command_line_of(task->id());
      const bool is_in_call = task->blocked && !task->waits_for<Blocked::Paused>();
      info.waits.push_back(is_in_call ? syscalls_.name_of(task->call.number) : "");
    }
    all.push_back(std::move(info));
  }
  return all;
}

CoreFile Kernel::write_core(int process, const std::string& path) const {
  for (const auto& [unused, task] : tasks_) {
    if (visible_id(task->process.number) == process && !task->has_left)
      return dump(*task, {}, path);
  }
  throw os::ProgramFailed(fmt::format("there is no process {}", process));
}

/// gdb begins with the first thread, and takes the signal for that thread's.
CoreFile Kernel::dump(const Task& first, const siginfo_t& signal, const std::string& path) const {
  CoreContents contents{.threads = {first.id()},
                        .signal = signal,
                        .command = command_line_of(first.id()),
                        .regions = regions_of(first.id())};
  std::erase_if(contents.regions, [](const MemoryRegion& region) {
    return region.start == shortcuts::kMemoryAddress;
  });
  for (const auto& [unused, task] : tasks_) {
    if (&task->process == &first.process && task.get() != &first && !task->has_left)
      contents.threads.push_back(task->id());
  }
  CoreFile core{.path = path, .is_of_image = machine().options().root.is_foreign()};
  const std::string executable = link_of(fmt::format("/proc/{}/exe", first.id()));
  std::map<std::string, std::string> code;  // The lasting path of each file with code.
  for (const MemoryRegion& region : contents.regions) {
    if (!region.is_code || !region.file.starts_with('/') || code.contains(region.file)) continue;
    const std::string& lasting = code[region.file] = lasting_path(machine(), region.file, path);
    const std::string folder = lasting.substr(0, lasting.rfind('/'));
    const bool is_of_host =
        !core.is_of_image && (lasting.starts_with("/usr/lib") || lasting.starts_with("/lib"));
    if (region.file == executable || is_of_host) continue;
    if (std::ranges::count(core.library_folders, folder) == 0)
      core.library_folders.push_back(folder);
  }
  for (MemoryRegion& region : contents.regions) {
    region.file = code.contains(region.file) ? code[region.file] : "";
  }
  core.executable = code.contains(executable) ? code[executable] : executable;
  write_core_dump(contents, path);
  return core;
}

/// A program that handles the signal may survive it, or raise it again without the handler.
void Kernel::report_if_fatal(const Task& task, const siginfo_t& signal) const {
  const CrashWatch* const watch = CrashWatch::of_this_thread();
  if (watch == nullptr || task.process.job || !indicates_bug(signal.si_signo)) return;
  const SignalSets sets = signals_of(task.id());
  if (((sets.caught | sets.ignored) >> (signal.si_signo - 1) & 1) != 0) return;
  watch->report({machine().options().name, visible_id(task.process.number), signal.si_signo,
                 [&](const std::string& path) { return dump(task, signal, path); }});
}

}  // namespace seedbed::tracer
