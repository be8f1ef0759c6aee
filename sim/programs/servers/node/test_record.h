// What the user's own tests have reported during a run of real servers: the assertions of any
// program, and the outcomes of test commands.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "sim/base/ids.h"
#include "sim/base/time.h"

namespace seedbed::servers {

/// sim/programs/servers/audit/phases.h describes them.
enum class Phase : std::uint8_t { kBoot, kSetUp, kFaults, kRecover, kAudit, kDone };

/// Tells the machine of the test commands to do its part of a phase.
struct BeginPhase {
  Phase phase = Phase::kBoot;
  Time drivers_stop;
};

struct AssertionRecord {
  enum class Kind : std::uint8_t { kAlways, kSometimes, kReachable, kUnreachable };
  Kind kind = Kind::kAlways;
  bool must_hit = false;  // Some run of a sweep must satisfy it.
  bool was_hit = false;
  bool has_held = false;
  bool has_failed = false;
};

struct CommandRecord {
  std::uint64_t started = 0, finished = 0;
  bool has_hung = false;  // It was killed at its timeout, or after half of the drivers' time.
  std::string why_not_run = "the seed did not choose it";
  std::string why_undecided = {};  // Only a built-in check can end so.

  /// Returns "" if it has finished.
  std::string why_unfinished() const {
    if (finished > 0) return "";
    return started > 0 ? "it was killed before it finished; if it is meant to run until then, list "
                         "it under `with.waive`"
                       : why_not_run;
  }
};

struct ActionRecord {
  std::uint64_t started = 0;
  bool has_succeeded = false;
  std::string last_end;  // "exited with code 1: no such file", or "" if none has ended.
};

/// A violation that the run has yet to learn of.
struct TestFailure {
  std::string check, message, shape;
  NodeId node;
  /// The start of a command that did not end in time. A fault since then excuses it.
  std::optional<Time> hangs_since = {};
  /// The final command that was running, unless it was the first of its audit.
  std::string later_final_command = {};
};

struct TestRecord {
  std::map<std::string, AssertionRecord> assertions;  // By the name of their check.
  std::string malformed;  // Describes the first output of an SDK that could not be read.
  std::map<NodeId, std::string> incomplete;  // The output of an SDK that lacks its end so far.
  /// The programs, by their node and start, that have opened an SDK's file and written nothing.
  std::set<std::pair<NodeId, Time>> unwritten;
  std::vector<TestFailure> failures;
  /// These are judged again after the faults, some of which may turn out to have had no effect.
  std::vector<TestFailure> excused_hangs;
  std::map<std::string, ActionRecord> actions;  // Those that a fault has asked for, by name.

  std::map<std::string, CommandRecord> commands;  // Those of the run's template, by name.
  std::set<std::string> guesses;  // The notes of the workload `http`, as about those it has used.
  bool has_finished_a_driver = false;
  bool has_driver_reached_a_service = false;
  bool has_passed_final_check = false;
  std::string missing_final_check;  // Why the template's final commands did not run, or "".
  std::string later_final_command;  // See TestFailure.
  std::string only_final_command;   // If it is set, the audit omits the others.
  std::set<std::string> disturbed;  // The final commands that have failed only after another one.
  Time last_command_end;
  std::set<std::string> symptoms;  // Those of `with.symptoms` that the test has printed.
  bool has_test_ended = false;     // That of `with.test`.
  Phase finished = Phase::kBoot;   // The latest phase whose commands have all ended.
  Time quiet_until;                // A program has asked for no faults before this time.
  Duration quiet_time;             // The length of all such periods.
};

}  // namespace seedbed::servers
