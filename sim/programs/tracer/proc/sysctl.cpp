// /proc/sys. The values are Linux's defaults, and agree with what the tracer simulates.
#include <fmt/format.h>

#include <bit>
#include <span>

#include "sim/base/hash.h"
#include "sim/programs/tracer/proc/contents.h"

namespace seedbed::tracer::proc {

namespace {

using Setting = std::pair<const char*, const char*>;

// clang-format off
constexpr Setting kKernelSettings[] = {
    {"ostype", "Linux"}, {"osrelease", kKernelRelease}, {"version", "#1"}, {"domainname", ""},
    {"threads-max", "65536"}, {"ngroups_max", "65536"}, {"cap_last_cap", "40"},
    {"core_pattern", "core"}, {"core_uses_pid", "0"}, {"randomize_va_space", "0"},
    {"numa_balancing", "0"}, {"perf_event_paranoid", "3"}, {"overflowuid", "65534"},
    {"overflowgid", "65534"}, {"panic", "0"}, {"tainted", "0"}, {"shmmni", "4096"},
    {"shmmax", "18446744073692774399"}, {"shmall", "18446744073692774399"},
    {"sem", "32000\t1024000000\t500\t32000"}, {"msgmax", "8192"}, {"msgmnb", "16384"},
    {"msgmni", "32000"}, {"random/entropy_avail", "256"}, {"random/poolsize", "256"}};

/// Search engines refuse to start with the kernel's default for max_map_count.
constexpr Setting kMemorySettings[] = {
    {"overcommit_memory", "0"}, {"overcommit_ratio", "50"}, {"overcommit_kbytes", "0"},
    {"max_map_count", "1048576"}, {"swappiness", "60"}, {"dirty_ratio", "20"},
    {"dirty_background_ratio", "10"}, {"dirty_bytes", "0"}, {"dirty_background_bytes", "0"},
    {"dirty_expire_centisecs", "3000"}, {"dirty_writeback_centisecs", "500"},
    {"min_free_kbytes", "67584"}, {"mmap_min_addr", "65536"}, {"nr_hugepages", "0"},
    {"nr_overcommit_hugepages", "0"}, {"panic_on_oom", "0"}, {"vfs_cache_pressure", "100"},
    {"zone_reclaim_mode", "0"}};

constexpr Setting kFileSettings[] = {
    {"file-max", "9223372036854775807"}, {"file-nr", "1024\t0\t9223372036854775807"},
    {"nr_open", "1048576"}, {"aio-max-nr", "65536"}, {"aio-nr", "0"}, {"pipe-max-size", "1048576"},
    {"suid_dumpable", "0"}, {"epoll/max_user_watches", "1048576"},
    {"inotify/max_queued_events", "16384"}, {"inotify/max_user_instances", "128"},
    {"inotify/max_user_watches", "65536"}};

constexpr Setting kNetworkSettings[] = {
    {"core/somaxconn", "4096"}, {"core/netdev_max_backlog", "1000"}, {"core/optmem_max", "20480"},
    {"core/rmem_default", "212992"}, {"core/rmem_max", "212992"},
    {"core/wmem_default", "212992"}, {"core/wmem_max", "212992"},
    {"ipv4/ip_local_port_range", "32768\t60999"}, {"ipv4/ip_local_reserved_ports", ""},
    {"ipv4/ip_default_ttl", "64"}, {"ipv4/ip_forward", "0"}, {"ipv4/ip_nonlocal_bind", "0"},
    {"ipv4/tcp_rmem", "4096\t131072\t6291456"}, {"ipv4/tcp_wmem", "4096\t16384\t4194304"},
    {"ipv4/tcp_keepalive_time", "7200"}, {"ipv4/tcp_keepalive_intvl", "75"},
    {"ipv4/tcp_keepalive_probes", "9"}, {"ipv4/tcp_syn_retries", "6"},
    {"ipv4/tcp_synack_retries", "5"}, {"ipv4/tcp_retries2", "15"}, {"ipv4/tcp_fin_timeout", "60"},
    {"ipv4/tcp_max_syn_backlog", "4096"}, {"ipv4/tcp_syncookies", "1"}, {"ipv4/tcp_tw_reuse", "2"},
    {"ipv4/tcp_fastopen", "0"}, {"ipv4/tcp_congestion_control", "cubic"},
    {"ipv4/tcp_abort_on_overflow", "0"}, {"ipv6/bindv6only", "0"},
    {"ipv6/conf/all/disable_ipv6", "0"}, {"ipv6/conf/default/disable_ipv6", "0"},
    {"ipv6/conf/lo/disable_ipv6", "0"}, {"unix/max_dgram_qlen", "512"}};
// clang-format on

Entries entries_of(std::span<const Setting> settings) {
  Entries entries;
  for (const auto& [name, line] : settings) entries.push_back(value(name, line));
  return entries;
}

/// Number 0 is the id of the boot.
std::string random_uuid(const Machine& machine, std::uint64_t number) {
  const MachineOptions& options = machine.options();
  const std::uint64_t high = hash_of(options.seed, options.ip, options.life, number);
  const std::uint64_t low = hash_of(high);
  return fmt::format("{:08x}-{:04x}-4{:03x}-8{:03x}-{:012x}\n", high >> 32, high >> 16 & 0xffff,
                     high & 0xfff, low >> 52, low & 0xffffffffffff);
}

Entries kernel_settings(const Task& task) {
  constexpr unsigned kMostIds = 1'000'000;
  Machine& machine = task.machine();
  const auto first_id = static_cast<unsigned>(task.kernel.first_id());
  Entries entries = entries_of(kKernelSettings);
  entries.push_back(value("hostname", machine.options().name));
  entries.push_back(value("pid_max", std::to_string(std::bit_ceil(first_id + kMostIds))));
  entries.push_back(file("random/boot_id", [&machine] { return random_uuid(machine, 0); }));
  entries.push_back(
      file("random/uuid", [&machine] { return random_uuid(machine, ++machine.uuids); }));
  return entries;
}

}  // namespace

Entries sysctl_entries(const Task& task) {
  return {folder("kernel", [&task] { return kernel_settings(task); }),
          folder("vm", [] { return entries_of(kMemorySettings); }),
          folder("fs", [] { return entries_of(kFileSettings); }),
          folder("net", [] { return entries_of(kNetworkSettings); }),
          value("crypto/fips_enabled", "0")};
}

}  // namespace seedbed::tracer::proc
