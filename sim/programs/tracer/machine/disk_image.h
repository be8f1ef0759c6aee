// The contents of a machine's disk as a plain value, which threads may share. It holds nothing of
// the host or of the machine that it comes from, so equal disks give equal images.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

namespace seedbed::tracer {

struct DiskImage {
  struct Entry {
    bool operator==(const Entry&) const = default;

    std::string path;        // As programs see it.
    std::uint32_t mode = 0;  // The type and the permissions, as for stat(2).
    std::uint64_t size = 0;
    std::map<std::uint64_t, std::string> data = {};  // By offset. The rest of the file is holes.
    std::string target = {};                         // Of a symbolic link.
    std::string same_as = {};                        // The earlier path, for a hard link.
    std::map<std::string, std::string> attributes = {};
  };

  bool operator==(const DiskImage&) const = default;

  /// A folder precedes its entries, which are sorted by name. Sockets are omitted.
  std::vector<Entry> entries;
};

}  // namespace seedbed::tracer
