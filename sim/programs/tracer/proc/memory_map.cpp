// /proc/PID/maps and smaps: the kernel's list of mappings, without what differs between runs.
#include <fmt/format.h>

#include <algorithm>
#include <cstdio>
#include <sstream>

#include "sim/programs/tracer/proc/contents.h"
#include "sim/programs/tracer/proc/identity.h"
#include "sim/programs/tracer/ptrace/clock_page.h"
#include "sim/programs/tracer/ptrace/layout.h"

namespace seedbed::tracer::proc {

namespace {

struct Region {
  std::uint64_t kibibytes() const { return (to - from) / 1024; }

  unsigned long from = 0, to = 0, offset = 0, inode = 0;
  std::string rights, device = "00:00", name;
};

std::vector<Region> regions_of(const Process& process) {
  const Task& caller = *process.caller;
  std::vector<Region> regions;
  std::istringstream lines(process.read("maps"));
  for (std::string line; std::getline(lines, line);) {
    Region region;
    char rights[5] = {};
    int name = 0;
    std::sscanf(line.c_str(), "%lx-%lx %4s %lx %*s %lu %n", &region.from, &region.to, rights,
                &region.offset, &region.inode, &name);
    if (region.from >= kReservedFrom) break;
    region.rights = rights;
    const std::string real =
        region.from == kPageAddress ? "" : line.substr(static_cast<std::size_t>(name));
    region.name = visible_target(caller, real);
    region.inode = visible_inode(caller, real, region.inode);
    if (region.inode != 0) {
      const FileSystem& system = file_system_of(caller.machine(), real);
      region.device = fmt::format("{:02x}:{:02x}", system.major, system.minor);
    }
    regions.push_back(std::move(region));
  }
  return regions;
}

std::string heading_of(const Region& region) {
  const std::string start = fmt::format("{:08x}-{:08x} {} {:08x} {} {} ", region.from, region.to,
                                        region.rights, region.offset, region.device, region.inode);
  return region.name.empty() ? start + "\n" : fmt::format("{:72} {}\n", start, region.name);
}

std::string size_line(const std::string& name, std::uint64_t size) {
  return fmt::format("{:16}{:8} kB\n", name + ":", size);
}

/// Resident pages count as private, and as dirty unless they come from a file.
std::string usage_lines(std::uint64_t clean, std::uint64_t dirty) {
  std::string text = size_line("Rss", clean + dirty) + size_line("Pss", clean + dirty) +
                     size_line("Pss_Dirty", dirty) + size_line("Shared_Clean", 0) +
                     size_line("Shared_Dirty", 0) + size_line("Private_Clean", clean) +
                     size_line("Private_Dirty", dirty) + size_line("Referenced", clean + dirty) +
                     size_line("Anonymous", dirty);
  for (const char* unused : {"LazyFree", "AnonHugePages", "ShmemPmdMapped", "FilePmdMapped",
                             "Shared_Hugetlb", "Private_Hugetlb", "Swap", "SwapPss", "Locked"}) {
    text += size_line(unused, 0);
  }
  return text;
}

/// Gives the fixed resident size to the first readable regions, and calls `use` for each region
/// with its clean and dirty parts.
template <class Use>
void for_each_usage(const std::vector<Region>& regions, Use use) {
  std::uint64_t left = kResidentSize;
  for (const Region& region : regions) {
    const std::uint64_t resident = region.rights[0] == 'r' ? std::min(left, region.kibibytes()) : 0;
    left -= resident;
    use(region, region.inode != 0 ? resident : 0, region.inode != 0 ? 0 : resident);
  }
}

}  // namespace

std::string process_maps(const Process& process) {
  std::string text;
  for (const Region& region : regions_of(process)) text += heading_of(region);
  return text;
}

std::string process_smaps(const Process& process) {
  std::string text;
  const auto add = [&](const Region& region, std::uint64_t clean, std::uint64_t dirty) {
    const std::string& rights = region.rights;
    text += heading_of(region) + size_line("Size", region.kibibytes()) +
            size_line("KernelPageSize", 4) + size_line("MMUPageSize", 4) +
            usage_lines(clean, dirty) +
            fmt::format("THPeligible:    0\nVmFlags: {}{}{}{}mr mw me \n",
                        rights[0] == 'r' ? "rd " : "", rights[1] == 'w' ? "wr " : "",
                        rights[2] == 'x' ? "ex " : "", rights[3] == 's' ? "sh " : "");
  };
  for_each_usage(regions_of(process), add);
  return text;
}

std::string process_smaps_rollup(const Process& process) {
  const std::vector<Region> regions = regions_of(process);
  if (regions.empty()) return "";
  std::uint64_t all_clean = 0, all_dirty = 0;
  for_each_usage(regions, [&](const Region&, std::uint64_t clean, std::uint64_t dirty) {
    all_clean += clean;
    all_dirty += dirty;
  });
  return heading_of({regions.front().from, regions.back().to, 0, 0, "---p", "00:00", "[rollup]"}) +
         usage_lines(all_clean, all_dirty);
}

}  // namespace seedbed::tracer::proc
