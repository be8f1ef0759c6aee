// Runs the user's commands on crash states. Forked processes share what it knows.
#pragma once

#include <atomic>
#include <memory>
#include <string>
#include <utility>

#include "sim/external/crash/model.h"
#include "sim/external/recorded_command.h"
#include "sim/host/crashes/crashes.h"
#include "sim/host/crashes/shared_array.h"

namespace seedbed::host {

namespace crash = external::crash;

struct CrashCase {
  CrashStage stage = CrashStage::kPower;
  std::shared_ptr<const crash::Model> model;
  crash::Crash crash;
  /// With kRecovery, the model is that of the check which has recovered from this crash.
  std::shared_ptr<const CrashCase> earlier = {};
  bool has_second_crash = true;  // With kRerun, it loses all that the second run has not synced.

  /// What the program has printed.
  std::string_view printed() const {
    return earlier ? earlier->printed() : model->recording().printed_at(crash.point);
  }
};

class CrashChecker {
 public:
  struct State {
    external::DiskImage disk;
    std::string input;         // That of the check.
    std::string failure = {};  // How a second run has failed, if it has.
  };

  explicit CrashChecker(const CrashOptions& options) : options_(options) {}

  crash::Command command(const std::string& text) const {
    return {text, options_.folder, options_.disk, options_.seed};
  }
  /// Runs a command, and returns its result with the model of its recording.
  std::pair<crash::CommandResult, std::shared_ptr<const crash::Model>> record(
      crash::Command command, const external::DiskImage& disk) const;

  /// Returns how the check fails, or "".
  std::string check(const external::DiskImage& disk, std::string_view input) const;
  /// Runs the check only if this disk and input are new.
  bool passes(const external::DiskImage& disk, std::string_view input);
  bool passes(const CrashCase& crashed);
  State state_of(const CrashCase& crashed) const;
  std::uint64_t states() const { return states_[0]; }

 private:
  static constexpr std::size_t kSlots = 1 << 22;

  const CrashOptions& options_;
  /// A hash table of the checked states. The lowest bit of an entry is set if the check has passed.
  SharedArray<std::atomic<std::uint64_t>> known_{kSlots}, states_{1};
};

/// Describes the failure of a command, with the end of what it has printed.
std::string failure_text(std::string_view who, const crash::CommandResult& result);

}  // namespace seedbed::host
