#include "sim/host/crashes/controls.h"

#include <fmt/format.h>
#include <sys/stat.h>

#include <algorithm>

#include "sim/base/hash.h"
#include "sim/host/crashes/disk_folders.h"
#include "sim/host/errors.h"

namespace seedbed::host {

namespace {

using external::DiskImage;

std::string change_outside(std::string_view who, const crash::CommandResult& result) {
  if (result.outside_paths.empty()) return "";
  const std::string& path = result.outside_paths.front();
  return fmt::format("{} has changed {}, which is not on the simulated disk; {}", who, path,
                     path.starts_with("/project/")
                         ? "the current folder is too large to copy, so let the setup create the "
                           "files in a new folder"
                         : "write below the current folder, or add --disk FOLDER");
}

/// Fills the files that the run has changed with random bytes, or empties them.
DiskImage destroyed(DiskImage disk, const DiskImage& start, bool empties) {
  for (DiskImage::Entry& entry : disk.entries) {
    if (!S_ISREG(entry.mode) || std::ranges::count(start.entries, entry) > 0) continue;
    if (empties) entry.size = 0, entry.data.clear();
    for (auto& [offset, bytes] : entry.data) {
      for (std::size_t i = 0; i < bytes.size(); ++i)
        bytes[i] = static_cast<char>(hash_of(offset, i));
    }
  }
  return disk;
}

void examine_check(CrashControls& controls, CrashChecker& checker) {
  const crash::Model& model = *controls.model;
  const std::string& output = model.recording().output;
  const DiskImage start = model.image({0}), end = model.image({model.end()});
  if (const std::string failure = checker.check(end, output); !failure.empty()) {
    controls.no_verdict = "without any crash, " + failure;
  } else if (const std::string early = checker.check(start, model.recording().printed_at(0));
             !early.empty()) {
    controls.notes.emplace_back(
        "The check fails before the run has changed anything. It must accept that state, unless "
        "--setup creates the files.");
  } else if (checker.check(start, output).empty()) {
    controls.notes.emplace_back(
        "The check also passes if all of the run's changes are lost. To test durability, let the "
        "run print "
        "what it has completed; the check gets that as its input.");
    if (checker.check(destroyed(end, start, false), output).empty() &&
        checker.check(destroyed(end, start, true), output).empty())
      controls.no_pass = "the check passes even if the run's files are empty or hold random bytes";
  } else if (std::ranges::count(output, '\n') > 1 && model.recording().calls.back().printed == 0) {
    controls.notes.emplace_back(
        "The run prints only after its last change. If it buffers its output, flush each line, so "
        "that earlier states are held to it.");
  }
}

/// A check that writes, and a run that starts from scratch, may not be meant to be repeated.
void examine_repetition(const CrashOptions& options, CrashControls& controls,
                        CrashChecker& checker) {
  const crash::Model& model = *controls.model;
  const auto skip = [&](CrashStage stage, std::string_view why) {
    controls.skipped.insert(stage);
    controls.notes.push_back(fmt::format("There are no {}, because {}.",
                                         kCrashStages.at(static_cast<std::size_t>(stage)).about,
                                         why));
  };
  if (!controls.skipped.contains(CrashStage::kRecovery)) {
    crash::Command check = checker.command(options.check);
    check.input = model.recording().output;
    const auto recovery = checker.record(check, model.image({model.end()})).second;
    if (!checker.check(recovery->image({recovery->end()}), check.input).empty())
      skip(CrashStage::kRecovery, "the check fails on the files that it has left itself");
  }
  if (controls.skipped.contains(CrashStage::kRerun)) return;
  // A program may also be killed when it has just completed something, but not yet said so.
  const auto& calls = model.recording().calls;
  std::size_t unreported = model.end();
  while (unreported > 0 && calls[unreported - 1].printed == model.recording().output.size())
    --unreported;
  for (const std::size_t point : {model.end(), unreported - std::min<std::size_t>(unreported, 1)}) {
    if (checker.passes({CrashStage::kRerun, controls.model, {point}, nullptr, false})) continue;
    return skip(CrashStage::kRerun, "a second run or its check fails even if nothing is lost");
  }
}

}  // namespace

CrashControls run_controls(const CrashOptions& options, CrashChecker& checker) {
  CrashControls controls = {.start = disk_of_folder(options.folder), .skipped = options.skipped};
  if (!options.setup.empty()) {
    const auto [result, model] = checker.record(checker.command(options.setup), controls.start);
    if (!result.failure.empty()) throw BadInput(failure_text("the setup", result));
    controls.start = model->image({model->end()});
    controls.no_verdict = change_outside("the setup", result);
    if (!controls.no_verdict.empty()) return controls;
  }
  const auto [result, model] = checker.record(checker.command(options.run), controls.start);
  if (!result.failure.empty()) throw BadInput(failure_text("without any fault, the run", result));
  controls.model = model, controls.syncs = result.syncs, controls.allocations = result.allocations;
  controls.no_verdict = change_outside("the run", result);
  if (controls.no_verdict.empty() && model->effects().empty())
    controls.no_verdict =
        "the run changes no file below the current folder; /tmp is not on the disk, and --disk "
        "adds other folders";
  if (controls.no_verdict.empty()) examine_check(controls, checker);
  if (controls.no_verdict.empty()) examine_repetition(options, controls, checker);
  return controls;
}

}  // namespace seedbed::host
