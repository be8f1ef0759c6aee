// The files at the top of /proc. The machine is idle, because computing takes no simulated time.
#include <fmt/format.h>

#include <fstream>

#include "sim/programs/tracer/proc/contents.h"

namespace seedbed::tracer::proc {

namespace {

/// Keeps the host's vendor and feature flags, which `cpuid` reveals anyway.
std::string cpu_info(int processors) {
  const auto host_line = [](const char* name) {
    std::ifstream host("/proc/cpuinfo");
    std::string line;
    while (std::getline(host, line) && !line.starts_with(name)) continue;
    return line;
  };
  static const std::string vendor = host_line("vendor_id"), flags = host_line("flags");
  std::string text;
  for (int i = 0; i < processors; ++i) {
    text += fmt::format(
        "processor\t: {0}\n{2}\ncpu family\t: 6\nmodel\t\t: 0\nmodel name\t: Seedbed\n"
        "stepping\t: 0\ncpu MHz\t\t: 1000.000\ncache size\t: 8192 KB\nphysical id\t: 0\n"
        "siblings\t: {1}\ncore id\t\t: {0}\ncpu cores\t: {1}\n{3}\nbogomips\t: 2000.00\n"
        "clflush size\t: 64\ncache_alignment\t: 64\n\n",
        i, processors, vendor, flags);
  }
  return text;
}

/// The total and the free memory are those of sysinfo(2).
std::string memory_info() {
  constexpr std::int64_t kMiB = 1 << 10, kGiB = 1 << 20;
  // clang-format off
  constexpr std::pair<const char*, std::int64_t> kSizes[] = {
      {"MemTotal", 8 * kGiB}, {"MemFree", 4 * kGiB}, {"MemAvailable", 6 * kGiB}, {"Buffers", 0},
      {"Cached", 2 * kGiB}, {"SwapCached", 0}, {"Active", 2'816 * kMiB}, {"Inactive", kGiB},
      {"Active(anon)", 1'792 * kMiB}, {"Inactive(anon)", 0}, {"Active(file)", kGiB},
      {"Inactive(file)", kGiB}, {"Unevictable", 0}, {"Mlocked", 0}, {"SwapTotal", 0},
      {"SwapFree", 0}, {"Zswap", 0}, {"Zswapped", 0}, {"Dirty", 0}, {"Writeback", 0},
      {"AnonPages", 1'792 * kMiB}, {"Mapped", 256 * kMiB}, {"Shmem", 0},
      {"KReclaimable", 128 * kMiB}, {"Slab", 192 * kMiB}, {"SReclaimable", 128 * kMiB},
      {"SUnreclaim", 64 * kMiB}, {"KernelStack", 4 * kMiB}, {"PageTables", 16 * kMiB},
      {"SecPageTables", 0}, {"NFS_Unstable", 0}, {"Bounce", 0}, {"WritebackTmp", 0},
      {"CommitLimit", 4 * kGiB}, {"Committed_AS", 2 * kGiB}, {"VmallocTotal", 34'359'738'367},
      {"VmallocUsed", 16 * kMiB}, {"VmallocChunk", 0}, {"Percpu", kMiB}, {"AnonHugePages", 0},
      {"ShmemHugePages", 0}, {"ShmemPmdMapped", 0}, {"FileHugePages", 0}, {"FilePmdMapped", 0}};
  // clang-format on
  std::string text;
  for (const auto& [name, size] : kSizes) {
    text += fmt::format("{:16}{:8} kB\n", std::string(name) + ":", size);
  }
  return text +
         "HugePages_Total:       0\nHugePages_Free:        0\nHugePages_Rsvd:        0\n"
         "HugePages_Surp:        0\nHugepagesize:       2048 kB\nHugetlb:               0 kB\n";
}

std::string paging_statistics() {
  std::string text =
      "nr_free_pages 1048576\nnr_inactive_anon 0\nnr_active_anon 458752\nnr_inactive_file 262144\n"
      "nr_active_file 262144\nnr_anon_pages 458752\nnr_mapped 65536\nnr_file_pages 524288\n";
  for (const char* counter : {"nr_dirty", "nr_writeback", "nr_shmem", "pgpgin", "pgpgout", "pswpin",
                              "pswpout", "pgfree", "pgfault", "pgmajfault", "oom_kill"}) {
    text += fmt::format("{} 0\n", counter);
  }
  return text;
}

std::int64_t idle_ticks(const Task& task) {
  return task.clocks().monotonic() / kTick * task.machine().options().processors;
}

std::string kernel_statistics(const Task& task) {
  const NodeClocks& clocks = task.clocks();
  std::string text = fmt::format("cpu  0 0 0 {} 0 0 0 0 0 0\n", idle_ticks(task));
  for (int i = 0; i < task.machine().options().processors; ++i) {
    text += fmt::format("cpu{} 0 0 0 {} 0 0 0 0 0 0\n", i, clocks.monotonic() / kTick);
  }
  return text + fmt::format(
                    "intr 0\nctxt 0\nbtime {}\nprocesses {}\nprocs_running 1\nprocs_blocked 0\n"
                    "softirq 0 0 0 0 0 0 0 0 0 0 0\n",
                    (clocks.wall() - clocks.monotonic()) / os::kSecond,
                    task.kernel.tasks().rbegin()->first + 2);
}

std::string uptime(const Task& task) {
  const std::int64_t up = task.clocks().monotonic() / kTick, idle = idle_ticks(task);
  return fmt::format("{}.{:02} {}.{:02}\n", up / 100, up % 100, idle / 100, idle % 100);
}

std::string load_average(const Task& task) {
  const auto& tasks = task.kernel.tasks();
  return fmt::format("0.00 0.00 0.00 1/{} {}\n", tasks.size() + 1,
                     task.kernel.visible_id(tasks.rbegin()->first));
}

Entries system_entries(const Task& task) {
  const int own = task.kernel.visible_id(task.process.number);
  return {
      link_to("self", std::to_string(own)),
      link_to("thread-self", fmt::format("{}/task/{}", own, task.kernel.visible_id(task.number))),
      link_to("mounts", "self/mounts"), link_to("net", "self/net"),
      folder("sys", [&task] { return sysctl_entries(task); }),
      file("cpuinfo", [&task] { return cpu_info(task.machine().options().processors); }),
      file("stat", [&task] { return kernel_statistics(task); }),
      file("uptime", [&task] { return uptime(task); }),
      file("loadavg", [&task] { return load_average(task); }), file("meminfo", memory_info),
      file("vmstat", paging_statistics), file("partitions", partitions),
      file("diskstats", disk_statistics),
      value("version", fmt::format("Linux version {} (seedbed@seedbed) (gcc) #1", kKernelRelease)),
      value("cmdline", "root=/dev/nvme0n1 ro"),
      value("swaps", "Filename\t\t\t\tType\t\tSize\t\tUsed\t\tPriority"),
      value("filesystems",
            "nodev\tsysfs\nnodev\ttmpfs\nnodev\tproc\nnodev\tcgroup2\nnodev\tdevtmpfs\n\text4"),
      // The JVM polls the limits of its cgroup every 20 ms if this lists the CPU and the memory.
      value("cgroups", "#subsys_name\thierarchy\tnum_cgroups\tenabled\npids\t0\t1\t1"),
      value("tty/drivers", "/dev/tty             /dev/tty        5       0 system:/dev/tty"),
      fixed("modules", "")};
}

}  // namespace

std::string cpu_list(const Machine& machine) {
  const int processors = machine.options().processors;
  return processors == 1 ? "0" : fmt::format("0-{}", processors - 1);
}

std::string cpu_mask(const Machine& machine) {
  return cpu_mask(~std::uint64_t{0} >> (64 - machine.options().processors));
}

std::string cpu_mask(std::uint64_t mask) {
  if (mask >> 32 == 0) return fmt::format("{:x}", mask);
  return fmt::format("{:x},{:08x}", mask >> 32, mask & 0xffffffff);
}

Entry proc_folder(const Task& task) {
  Entry entry = folder("proc", [&task] { return system_entries(task); });
  entry.numbers = [&task] { return process_ids(task); };
  entry.numbered = [&task](int id) -> std::optional<Entry> {
    const std::optional<Process> process = find_process(task, id);
    if (!process) return {};
    return process_folder(*process);
  };
  return entry;
}

}  // namespace seedbed::tracer::proc
