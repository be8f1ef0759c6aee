// The files of /etc that belong to a node. Machine's list of mounts names the same ones.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "sim/base/hash.h"
#include "sim/programs/tracer/machine/host_paths.h"
#include "sim/programs/tracer/proc/contents.h"

namespace seedbed::tracer::proc {

static std::string hosts_text(const Task& task) {
  const MachineOptions& options = task.machine().options();
  if (options.hosts.empty()) return "127.0.0.1 localhost " + options.name + "\n";
  const auto now = static_cast<std::uint64_t>(task.clocks().monotonic());
  std::vector<std::string> lines = options.shuffled_hosts;
  std::ranges::sort(lines, {}, [&](const std::string& line) {
    return hash_of(options.seed, now, hash_text(line));
  });
  return fmt::format("{}{}", options.hosts, fmt::join(lines, ""));
}

Entries etc_entries(const Task& task) {
  const MachineOptions& options = task.machine().options();
  const std::string& name = options.name;
  const std::uint64_t id = hash_of(hash_text(name), options.ip);
  const bool can_preload =
      !is_below(task.machine().real(kRandomDeviceLibrary), task.machine().root());
  const auto setting = [](const char* path, std::string text) {
    return fixed(path, std::move(text), Entry::Kind::kSetting);
  };
  return {
      fixed("hosts", hosts_text(task),
            options.shuffled_hosts.empty() ? Entry::Kind::kSetting : Entry::Kind::kFile),
      setting("hostname", name + "\n"),
      setting("machine-id", fmt::format("{:016x}{:016x}\n", id, hash_of(id))),
      setting("resolv.conf", fmt::format("nameserver 127.0.0.{}\noptions timeout:1 attempts:1\n",
                                         options.root.is_set() ? 11 : 1)),
      setting("nsswitch.conf", fmt::format("passwd: files\ngroup: files\nhosts: files{}\n",
                                           options.uses_name_server ? " dns" : "")),
      setting("passwd", fmt::format("root:x:0:0::/root:/bin/sh\n{0}:x:{1}:{1}::{2}:/bin/sh\n"
                                    "nobody:x:65534:65534::/nonexistent:/bin/false\n",
                                    options.user, kUser, options.callers_home.value_or("/data"))),
      setting("group", fmt::format("root:x:0:\n{}:x:{}:\nnogroup:x:65534:\n", options.user, kUser)),
      // Unlike LD_PRELOAD, this survives a script that sets the variable or clears the environment.
      setting("ld.so.preload", can_preload ? std::string(kRandomDeviceLibrary) + "\n" : ""),
      link_to("mtab", "../proc/self/mounts")};
}

}  // namespace seedbed::tracer::proc
