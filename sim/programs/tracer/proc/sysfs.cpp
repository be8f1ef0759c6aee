// The few files of /sys that servers read.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include "sim/programs/tracer/proc/contents.h"

namespace seedbed::tracer::proc {

namespace {

Entries processor_entries(const Machine& machine, int cpu) {
  const std::string own = std::to_string(cpu);
  return {value("online", "1"),
          value("microcode/version", "0x1"),
          value("topology/core_id", own),
          value("topology/physical_package_id", "0"),
          value("topology/thread_siblings", cpu_mask(std::uint64_t{1} << cpu)),
          value("topology/thread_siblings_list", own),
          value("topology/core_cpus", cpu_mask(std::uint64_t{1} << cpu)),
          value("topology/core_siblings", cpu_mask(machine)),
          value("topology/core_cpus_list", own),
          value("topology/core_siblings_list", cpu_list(machine))};
}

Entries system_devices(const Machine& machine) {
  const std::string cpus = cpu_list(machine);
  Entries entries = {
      value("cpu/online", cpus),
      value("cpu/possible", cpus),
      value("cpu/present", cpus),
      value("cpu/kernel_max", "63"),
      value("node/online", "0"),
      value("node/possible", "0"),
      value("node/node0/cpulist", cpus),
      value("node/node0/cpumap", cpu_mask(machine)),
      value("node/node0/distance", "10"),
      value("node/node0/meminfo",
            "Node 0 MemTotal:        8388608 kB\nNode 0 MemFree:         4194304 kB"),
      value("clocksource/clocksource0/current_clocksource", "kvm-clock")};
  for (int cpu = 0; cpu < machine.options().processors; ++cpu) {
    entries.push_back(folder(fmt::format("cpu/cpu{}", cpu),
                             [&machine, cpu] { return processor_entries(machine, cpu); }));
  }
  return entries;
}

Entries huge_page_entries() {
  return {value("enabled", "always [madvise] never"),
          value("defrag", "always defer defer+madvise [madvise] never"),
          value("shmem_enabled", "always within_size advise [never] deny force"),
          value("hpage_pmd_size", "2097152"),
          value("khugepaged/defrag", "1"),
          value("khugepaged/max_ptes_none", "511")};
}

/// One cgroup without limits holds all processes.
Entries cgroup_entries(const Machine& machine) {
  return {value("cgroup.controllers", "cpuset cpu io memory pids"),
          value("cpu.max", "max 100000"),
          value("cpu.weight", "100"),
          value("cpu.stat",
                "usage_usec 0\nuser_usec 0\nsystem_usec 0\nnr_periods 0\nnr_throttled 0\n"
                "throttled_usec 0"),
          value("cpuset.cpus", ""),
          value("cpuset.cpus.effective", cpu_list(machine)),
          value("cpuset.mems", ""),
          value("cpuset.mems.effective", "0"),
          value("memory.low", "0"),
          value("memory.max", "max"),
          value("memory.high", "max"),
          value("memory.current", "4294967296"),
          value("memory.stat",
                "anon 1879048192\nfile 2147483648\ninactive_file 1073741824\n"
                "active_file 1073741824"),
          value("memory.swap.max", "max"),
          value("memory.swap.current", "0"),
          value("pids.max", "max")};
}

Entries interface_entries(const Interface& interface) {
  Entries entries = {
      value("address", fmt::format("{:02x}", fmt::join(interface.hardware_address(), ":"))),
      value("ifindex", std::to_string(interface.index)),
      value("mtu", std::to_string(interface.mtu())),
      value("type", std::to_string(interface.hardware_type())),
      value("flags", fmt::format("{:#x}", interface.flags() & ~IFF_RUNNING)),
      value("operstate", interface.is_loopback() ? "unknown" : "up"),
      value("carrier", "1")};
  if (!interface.is_loopback()) entries.push_back(value("speed", "10000"));
  for (const char* counter : {"bytes", "packets", "errors", "dropped"}) {
    entries.push_back(value(fmt::format("statistics/rx_{}", counter), "0"));
    entries.push_back(value(fmt::format("statistics/tx_{}", counter), "0"));
  }
  return entries;
}

}  // namespace

Entries sysfs_entries(const Task& task) {
  Machine& machine = task.machine();
  Entries entries = block_entries();
  entries.push_back(folder("devices/system", [&machine] { return system_devices(machine); }));
  entries.push_back(folder("kernel/mm/transparent_hugepage", huge_page_entries));
  entries.push_back(folder("kernel/mm/hugepages"));
  entries.push_back(folder("fs/cgroup", [&machine] { return cgroup_entries(machine); }));
  for (const Interface& interface : machine.network().interfaces()) {
    const std::string device = fmt::format("devices/virtual/net/{}", interface.name);
    entries.push_back(folder(device, [interface] { return interface_entries(interface); }));
    entries.push_back(link_to(fmt::format("class/net/{}", interface.name), "../../" + device));
  }
  return entries;
}

}  // namespace seedbed::tracer::proc
