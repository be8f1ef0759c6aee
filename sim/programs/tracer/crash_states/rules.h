// What each file system guarantees in a power failure. tests/tracer/linux compares it with Linux.
#pragma once

#include <string_view>

#include "sim/interfaces/file_system.h"

namespace seedbed::tracer::crash {

using detail::FileSystem;

struct Rules {
  FileSystem file_system;
  std::string_view name;
  /// Changes of names, sizes and status persist in order, and before any later growth of a file.
  bool has_journal = false;
  bool syncs_own_name = false;  // The sync of a file persists its name, too,
  bool syncs_exchange = false;  // even if it has that name from RENAME_EXCHANGE.
  /// No page is changed in place, and the sync of a range covers the whole file.
  bool copies_on_write = false;
  /// An append may end anywhere or hold garbage, and a file may vanish while it changes its folder.
  bool is_arbitrary = false;
  /// The sync of a size or status persists no change of names, and that of a name no truncation.
  bool syncs_apart = false;
};

// clang-format off
inline constexpr Rules kRules[] = {
    //                             journal own name exchange copies arbitrary
    {FileSystem::kExt4,  "ext4",   true,   true,    true,    false, false},
    {FileSystem::kXfs,   "xfs",    true,   true,    false,   false, false},
    {FileSystem::kBtrfs, "btrfs",  false,  true,    true,    true,  false},
    {FileSystem::kPosix, "posix",  false,  false,   false,   false, true},
};
// clang-format on

/// These permit all states of ext4. But a program must not rely on the sync of one file to commit
/// the journal for another, which Btrfs does not do.
inline constexpr Rules kGenericRules = {.file_system = FileSystem::kGeneric,
                                        .name = "generic",
                                        .has_journal = true,
                                        .syncs_own_name = true,
                                        .syncs_exchange = true,
                                        .syncs_apart = true};

constexpr const Rules& rules_of(FileSystem file_system) {
  if (file_system == FileSystem::kGeneric) return kGenericRules;
  return kRules[static_cast<std::size_t>(file_system) - 1];
}

}  // namespace seedbed::tracer::crash
