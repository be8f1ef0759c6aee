// Finds a file of a machine's disk by its name, and damages it.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

namespace seedbed::tracer {

class Machine;

struct FileDamage {
  std::uint64_t cut_bytes = 0;
  std::uint64_t flipped_bits = 0;
  std::uint64_t seed = 0;
};

/// Returns the sorted paths, as programs see them, of the regular files on the disk that match the
/// shell pattern and are not empty. A `*` also matches a slash.
std::vector<std::string> files_matching(const Machine& machine, const std::string& pattern);

/// Changes the file both in the page cache and on the disk. No program may be running.
void damage_file(Machine& machine, const std::string& path, const FileDamage& damage);

}  // namespace seedbed::tracer
