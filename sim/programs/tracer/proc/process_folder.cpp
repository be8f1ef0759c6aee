// The entries of /proc/PID and /proc/PID/task/TID.
#include <fmt/format.h>

#include "sim/programs/tracer/kernel/resource_limits.h"
#include "sim/programs/tracer/proc/contents.h"
#include "sim/programs/tracer/proc/identity.h"
#include "sim/programs/tracer/ptrace/process_files.h"

namespace seedbed::tracer::proc {

namespace {

std::string process_limits(const Process& process) {
  // In the order of their numbers.
  constexpr std::pair<const char*, const char*> kLimits[RLIMIT_NLIMITS] = {
      {"cpu time", "seconds"},    {"file size", "bytes"},      {"data size", "bytes"},
      {"stack size", "bytes"},    {"core file size", "bytes"}, {"resident set", "bytes"},
      {"processes", "processes"}, {"open files", "files"},     {"locked memory", "bytes"},
      {"address space", "bytes"}, {"file locks", "locks"},     {"pending signals", "signals"},
      {"msgqueue size", "bytes"}, {"nice priority", ""},       {"realtime priority", ""},
      {"realtime timeout", "us"}};
  const auto text_of = [](rlim_t limit) {
    return limit == RLIM_INFINITY ? "unlimited" : std::to_string(limit);
  };
  const TracedProcess initial;
  std::string text =
      fmt::format("{:25} {:20} {:20} {:10}\n", "Limit", "Soft Limit", "Hard Limit", "Units");
  for (int resource = 0; resource < RLIMIT_NLIMITS; ++resource) {
    const auto [name, unit] = kLimits[resource];
    const rlimit limit =
        resource_limit(process.task != nullptr ? process.task->process : initial, resource);
    text += fmt::format("Max {:21} {:20} {:20} {:{}}\n", name, text_of(limit.rlim_cur),
                        text_of(limit.rlim_max), unit, *unit == '\0' ? 0 : 10);
  }
  return text;
}

std::string process_children(const Process& process) {
  if (process.is_zombie()) return "";
  std::string text;
  for (const int id : process_ids(*process.caller)) {
    const std::optional<Process> other = find_process(*process.caller, id);
    if (other && other->parent == process.thread) text += fmt::format("{} ", id);
  }
  return text;
}

std::string descriptor_info(const Process& process, int descriptor) {
  const FileInfo info = info_of(process.real_thread, descriptor);
  const std::string real = link_of(process.real_thread, descriptor);
  return fmt::format("pos:\t{}\nflags:\t0{:o}\nmnt_id:\t{}\nino:\t{}\n", info.position, info.flags,
                     file_system_of(process.caller->machine(), real).mount_id,
                     visible_inode(*process.caller, real, info.inode));
}

Entry kernel_link(std::string name, std::string real) {
  return {.name = std::move(name), .kind = Entry::Kind::kKernelLink, .real = std::move(real)};
}

Entry descriptor_folder(const Process& process, bool has_links) {
  Entry entry = folder(has_links ? "fd" : "fdinfo");
  entry.numbers = [process] { return descriptors_of(process); };
  entry.numbered = [process, has_links](int number) -> std::optional<Entry> {
    if (process.task == nullptr || link_of(process.real_thread, number).empty()) return {};
    const std::string name = std::to_string(number);
    if (has_links) return kernel_link(name, process.real_path("fd/" + name));
    return file(name, [process, number] { return descriptor_info(process, number); });
  };
  return entry;
}

Entry task_folder(const Process& process) {
  Entry entry = folder("task");
  entry.numbers = [process] { return thread_ids(process); };
  entry.numbered = [process](int id) -> std::optional<Entry> {
    // The C library names a thread by the real id that it keeps.
    const Kernel& kernel = process.caller->kernel;
    const Task* const task = process.task != nullptr ? kernel.find_task(id) : nullptr;
    const int visible = task != nullptr ? kernel.visible_id(task->number) : id;
    const std::optional<Process> thread = find_process(*process.caller, visible);
    if (!thread || thread->id != process.id) return {};
    if (visible != id) return link_to(std::to_string(id), std::to_string(visible));
    return process_folder(*thread, true);
  };
  return entry;
}

Entries process_entries(const Process& process, bool is_in_task_folder) {
  const Task& caller = *process.caller;
  const auto from = [&](const char* name, std::string (*text)(const Process&)) {
    return file(name, [process, text] { return text(process); });
  };
  const auto copied = [&](const char* name) {
    return file(name, [process, name] { return process.read(name); });
  };
  Entry name = file("comm", [process] { return process_name(process) + "\n"; });
  if (process.task != nullptr) {
    name.real = fmt::format("/proc/{}/task/{}/comm", process.real_id, process.task->id());
  }
  Entry usual[] = {
      from("stat", process_stat),
      from("statm", process_statm),
      from("status", process_status),
      from("limits", process_limits),
      from("maps", process_maps),
      from("smaps", process_smaps),
      from("smaps_rollup", process_smaps_rollup),
      process.is_init() ? fixed("cmdline", std::string("/sbin/init") + '\0') : copied("cmdline"),
      copied("environ"),
      copied("auxv"),
      std::move(name),
      descriptor_folder(process, true),
      descriptor_folder(process, false),
      is_in_task_folder ? from("children", process_children) : task_folder(process),
      folder("net", [&caller] { return network_entries(caller); }),
      file("mounts", [&caller] { return mount_table(caller.machine()); }),
      file("mountinfo", [&caller] { return mount_info(caller.machine()); }),
      fixed("io",
            "rchar: 0\nwchar: 0\nsyscr: 0\nsyscw: 0\nread_bytes: 0\nwrite_bytes: 0\n"
            "cancelled_write_bytes: 0\n"),
      value("cgroup", "0::/"),
      value("cpuset", "/"),
      value("attr/current", "unconfined"),
      value("schedstat", "0 0 0"),
      value("oom_score", "0"),
      value("uid_map", "         0          0 4294967295"),
      value("gid_map", "         0          0 4294967295"),
      fixed("loginuid", "4294967295"),
      fixed("wchan", "0"),
      fixed("oom_score_adj", "0\n", Entry::Kind::kSetting),
      fixed("coredump_filter", "00000033\n", Entry::Kind::kSetting)};
  Entries entries;
  entries.reserve(std::size(usual) + 3);
  std::ranges::move(usual, std::back_inserter(entries));
  const std::string top = fmt::format("/proc/{}/root", caller.id());
  for (const char* link : {"cwd", "root"}) {
    entries.push_back(kernel_link(link, process.is_init() ? top : process.real_path(link)));
  }
  entries.push_back(process.is_init() ? link_to("exe", "/.seedbed/init")
                                      : kernel_link("exe", process.real_path("exe")));
  return entries;
}

/// When a process is first shown, this removes the real files of those that are gone, and any that
/// an earlier program with the same id has left.
void note_shown(const Process& process) {
  const Task& caller = *process.caller;
  auto& shown = caller.kernel.state<ShownProcesses>().started;
  if (!shown.try_emplace(process.id, process.started).second) return;
  std::erase_if(shown, [&](const auto& entry) {
    const bool is_gone = !find_process(caller, entry.first);
    if (is_gone || entry.first == process.id) {
      os::remove_tree(fmt::format("{}/proc/{}", caller.machine().root(), entry.first));
    }
    return is_gone;
  });
}

}  // namespace

Entry process_folder(const Process& process, bool is_in_task_folder) {
  note_shown(process);
  return folder(std::to_string(process.thread), [process, is_in_task_folder] {
    return process_entries(process, is_in_task_folder);
  });
}

}  // namespace seedbed::tracer::proc
