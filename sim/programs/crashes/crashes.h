// Checks the states in which a power failure, a failed sync or a full disk can leave the files of a
// program. tools/guides/crashes.md describes it for users.
#pragma once

#include <array>
#include <chrono>
#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "sim/base/rng.h"
#include "sim/check/verdict/verdict.h"
#include "sim/host/listener.h"
#include "sim/interfaces/file_system.h"
#include "sim/programs/tracer/crash_states/disk_state.h"

namespace seedbed::crashes {

enum class CrashStage : std::uint8_t {
  kPower,
  kFailedSync,
  kFullDisk,
  kRecovery,
  kRerun,
  kRestart
};
struct CrashStageInfo {
  std::string_view name, about;
};
inline constexpr std::array<CrashStageInfo, 6> kCrashStages = {{
    {"power", "power failures"},
    {"failed-sync", "runs with a failed sync"},
    {"full-disk", "runs with a full disk"},
    {"recovery", "recoveries with power failures"},
    {"rerun", "second runs after a power failure"},
    {"restart", "restarts before a power failure"},
}};

/// `--skip` also takes this name, for the repetitions of a command with a trap on each store.
inline constexpr std::string_view kSingleStores = "single-stores";

struct CrashOptions {
  std::string setup, run, check;       // Shell commands.
  std::string folder;                  // The disk begins as a copy of it.
  std::vector<std::string> disk = {};  // Further folders on the disk.
  detail::FileSystem file_system = detail::FileSystem::kExt4;
  std::set<CrashStage> skipped = {};
  bool skips_single_stores = false;
  std::optional<std::chrono::nanoseconds> budget = {};
  bool until_failure = false;
  unsigned jobs = 1;
  std::uint64_t seed = 1;
  Probability accepted_share = Probability::percent(100);  // Of the search, for a pass.
};

/// A row of the calls that precede a crash. It may stand for several calls of one kind.
struct CrashStep {
  std::string call;         // Such as "write", "sync" or "print".
  std::string what;         // Its path and bytes, or the text.
  std::string fate;         // Such as "kept" or "lost". Syncs and output have none.
  std::string source = {};  // The stack of a call that is a cause of the failure.
};

/// The failures that lose the same kinds of calls, with the simplest as an example.
struct CrashFailure {
  CrashStage stage = CrashStage::kPower;
  std::uint64_t count = 0;
  std::string title;
  std::string message;  // How the check has ended, and the end of its output.
  std::vector<CrashStep> steps;
  std::vector<std::string> file_systems;  // Those that permit the state.
  std::string missing_sync;               // It is empty unless one sync would prevent the failure.
  tracer::crash::DiskState disk;          // Without the files that no command has used.
  std::string input;                      // That of the check.
};

struct CrashResult {
  struct Tally {
    std::uint64_t planned = 0, done = 0;
    std::string share() const;  // Such as "40%".
  };

  Verdict verdict = Verdict::kUnknown;
  std::string reason;  // Why the verdict is unknown.
  std::uint64_t calls = 0, syncs = 0;
  std::uint64_t states = 0;  // The distinct ones on which the check ran.
  std::array<Tally, kCrashStages.size()> stages = {};
  std::vector<CrashFailure> failures;
  std::vector<std::string> notes;
  std::vector<std::string> gaps;  // What the commands have used, and Seedbed does not simulate.
  bool is_sample = false;         // Its stages permit states that it has not tried.

  Tally total() const {
    Tally sum;
    for (const Tally& stage : stages) sum.planned += stage.planned, sum.done += stage.done;
    return sum;
  }
};

/// Throws BadInput if the setup or the run fails without any fault.
CrashResult check_crashes(const CrashOptions& options, host::Listener& listener);

}  // namespace seedbed::crashes
