// One run of a sweep as a row: how it ended and what it cost. What is stored, grouped, and sent
// from one process to another.
//
//   const RunRow row = row_of(job, judge(run));
//   const std::string bytes = encode(row);            // to the parent process
//   std::optional<RunRow> again = decode(bytes);
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "sim/explore/run_details.h"
#include "sim/explore/sweep_plan.h"
#include "sim/run/result.h"

namespace seedbed {

/// A verdict, or why there is none: the process that ran the seed ended with it, took longer than
/// it may, or wanted more memory than it may have.
enum class Ending : std::uint8_t { kPass, kFail, kUnknown, kCrash, kTimeout, kMemory };
std::string_view name_of(Ending ending);
std::optional<Ending> ending_named(std::string_view name);
/// A verdict of fail, or no verdict at all.
constexpr bool is_failure(Ending e) { return e != Ending::kPass && e != Ending::kUnknown; }

struct RunRow {
  Job job;
  Ending ending = Ending::kPass;
  std::optional<std::uint64_t> digest;       // none where the run has no end
  std::optional<std::uint64_t> fingerprint;  // of a failure
  std::string check;  // the first that was violated, or is undecided; "crash", "timeout", "memory"
  std::string message;   // what it says
  std::string settings;  // what swarm drew for the seed: PATH=VALUE, a line each
  std::uint64_t events = 0;
  std::int64_t simulated_ns = 0;
  std::uint64_t ok = 0, fail = 0, info = 0;  // operations
  std::uint64_t wall_us = 0;
  std::string figures;  // of a comparison: run_figures.h
  std::string coverage;  // which checks it evaluated: coverage.h
  /// Of a swarm run: exercised.h. A store keeps the union of these records, and not each one.
  std::string exercised;
  RunDetails details;

  bool operator==(const RunRow&) const = default;
};

RunRow row_of(Job job, const Result& result);
/// Ends the message of a run that violated some of the checks that its scenario lists, but not all.
inline constexpr std::string_view kPartlyAsExpected = " (another expected violation is missing)";
/// Whether the run was stopped as a message storm. Recording or copying it takes gigabytes.
bool is_storm(const RunRow& row);

/// Is in the message of a run that exceeded a limit, but did not when it was repeated.
inline constexpr std::string_view kLimitOfHost = "this limit depends on the host";
/// Whether the run hit a limit of its host, so that any finished run replaces it.
bool is_provisional(const RunRow& row);
/// Of two rows of one job, whether the first is the one to keep, in whichever order they come.
bool supersedes(const RunRow& row, const RunRow& other);

/// A run that took its process with it. `shape` tells ways of ending apart: "SIGSEGV".
RunRow row_without_end(Job job, Ending ending, std::string_view shape, std::string message);

/// For another process of the same program. Long messages lose their end.
std::string encode(const RunRow& row);
/// Nothing where `bytes` is no row.
std::optional<RunRow> decode(std::string_view bytes);

}  // namespace seedbed
