#include "sim/programs/tracer/kernel/write_barrier.h"

#include <fcntl.h>
#include <sys/prctl.h>
#include <sys/stat.h>

#include <cstdint>

namespace seedbed::tracer {

namespace {

// The headers of older systems lack these definitions of landlock(7).
constexpr long kCreateRuleset = 444, kAddRule = 445, kRestrictSelf = 446;
constexpr int kAsksForVersion = 1, kPathBeneath = 1;
constexpr std::uint64_t kMayWrite = 1 << 1, kMayChangeNames = 0x3ff0, kMayTruncate = 1 << 14;
struct [[gnu::packed]] PathBeneath {
  std::uint64_t rights;
  std::int32_t descriptor;
};

}  // namespace

WriteBarrier::WriteBarrier(const std::vector<std::string>& changeable) {
  static const long version = syscall(kCreateRuleset, nullptr, 0, kAsksForVersion);
  if (version < 2) return;  // The first version forbids every move to another folder.
  const std::uint64_t of_files = kMayWrite | (version > 2 ? kMayTruncate : 0);
  const std::uint64_t all = of_files | kMayChangeNames;
  rules_ = os::Descriptor(static_cast<int>(syscall(kCreateRuleset, &all, sizeof all, 0)));
  const auto allow = [&](const char* path) {
    const os::Descriptor file(open(path, O_PATH | O_CLOEXEC));
    struct stat status = {};
    if (!file || fstat(*file, &status) != 0) return;
    const PathBeneath rule = {S_ISDIR(status.st_mode) ? all : of_files, *file};
    syscall(kAddRule, *rules_, kPathBeneath, &rule, 0);
  };
  for (const char* path : {"/dev/full", "/dev/null", "/dev/ptmx", "/dev/pts", "/dev/random",
                           "/dev/urandom", "/dev/zero", "/proc"})
    allow(path);
  for (const std::string& path : changeable) allow(path.c_str());
}

bool WriteBarrier::enter() const {
  return rules_ && prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) == 0 &&
         syscall(kRestrictSelf, *rules_, 0) == 0;
}

}  // namespace seedbed::tracer
