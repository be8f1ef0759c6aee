// What a sweep found: for people, for programs, for the pages of GitHub and GitLab.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/explore/result_store.h"
#include "tools/cli/command.h"

namespace seedbed::cli {

struct SweepReport {
  const SweepHeader* header = nullptr;
  const SweepSummary* summary = nullptr;
  std::vector<std::string> plugins;  // for the commands that have a run again
  std::string out;                   // the database, or ""
  std::uint64_t total = 0;           // runs that were asked for
  bool bounded = true;               // there is such a number
  std::uint64_t here = 0;            // runs of this process
  double wall_s = 0;
  bool interrupted = false;
  std::string missing = {};  // of joined databases: which runs are in none of them
};

/// What makes the scenario of one of its runs, but for the seed.
ScenarioOptions options_of(const SweepReport& report, const RunRow& row);
/// What has one of its runs again.
std::string command_of(const SweepReport& report, const RunRow& row);

/// `text` with U+FFFD for each byte that is no UTF-8, such as a Latin-1 file name's: for files that
/// must be text.
std::string utf8(std::string_view text);

/// Of all, or of one scenario. A sweep that was interrupted before its last seed has not passed.
Verdict verdict_of(const SweepReport& report, std::optional<std::uint32_t> scenario = {});

std::string sweep_text(const SweepReport& report);
std::string sweep_json(const SweepReport& report);
/// JUnit's XML: a suite for each scenario, a case for each way in which its seeds failed.
std::string sweep_junit(const SweepReport& report);
/// Markdown that GitHub takes: not larger than a page may be, however many ways of failing there
/// are.
std::string sweep_markdown(const SweepReport& report);
/// That as it is to be added to the page in `path`, which may have others' texts on it.
std::string markdown_to_add(const std::string& path, const SweepReport& report);

/// The contract's: 0, 1, 3 or 130.
int exit_code_of(const SweepReport& report);

}  // namespace seedbed::cli
