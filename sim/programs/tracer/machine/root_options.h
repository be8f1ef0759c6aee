// The root file system of a machine that runs a container's image.
#pragma once

#include <algorithm>
#include <cstdint>
#include <string>
#include <vector>

namespace seedbed::tracer {

/// The user and group id that programs see, whoever runs Seedbed, unless an image has its own.
constexpr std::uint32_t kUser = 1000;

struct Account {
  std::uint32_t user = kUser, group = kUser;
  bool may_switch = false;  // It is root, or can become root again.
};

struct Mount {
  enum class Kind : std::uint8_t {
    kBind,    // It begins as a copy of the host's file or folder `source`, or as an empty folder.
    kVolume,  // It begins with what the image has at this path, even below another mount.
    kTmpfs,   // It is empty after each boot.
    kText,    // It is a file whose contents are `source`.
    kShared,  // Like kBind if `source` is a path, and else like kVolume, but one for all machines.
  };
  Kind kind = Kind::kBind;
  std::string target;
  std::string source = {};
};

struct RootOptions {
  bool is_set() const { return !image.empty(); }
  /// Whether the programs are other ones than the host's.
  bool is_foreign() const { return is_set() && image != "/"; }

  bool has_shared_volume() const {
    return std::ranges::count(mounts, Mount::Kind::kShared, &Mount::kind) > 0;
  }

  std::string image;  // The real folder of the unpacked image, or "/" for the host's files.
  std::vector<Mount> mounts;
  Account account;  // Of the first process.
  /// The real folder of the shared volumes. The machines of one run have the same.
  std::string shared = {};
};

}  // namespace seedbed::tracer
