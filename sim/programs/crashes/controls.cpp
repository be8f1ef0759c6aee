#include "sim/programs/crashes/controls.h"

#include <fmt/format.h>
#include <sys/stat.h>

#include <algorithm>

#include "sim/base/hash.h"
#include "sim/host/errors.h"
#include "sim/programs/crashes/disk_folders.h"
#include "sim/programs/crashes/second_run.h"

namespace seedbed::crashes {

namespace {

/// Fills the files that the run has changed with random bytes, or empties them and resets their
/// times.
crash::DiskState destroyed(crash::DiskState disk, const crash::DiskState& start, bool empties) {
  for (crash::FileId id = 0; id < disk.size(); ++id) {
    if (!S_ISREG(disk[id]->mode) || disk[id].is(start[id])) continue;
    crash::DiskFile& file = disk[id].edit();
    if (empties) file.resize(0), file.inode.modified = {};
    for (auto& [offset, page] : file.pages) {
      for (std::size_t i = 0; i < page->size(); ++i)
        page.edit()[i] = static_cast<char>(hash_of(offset, i));
    }
  }
  return disk;
}

void examine_check(CrashControls& controls, CrashChecker& checker) {
  const crash::Model& model = *controls.model;
  const std::string& output = model.recording().output;
  const crash::DiskState start = model.state({0}), end = model.state({model.end()});
  const auto check = [&](const crash::DiskState& disk, std::string_view input) {
    return checker.check({disk, std::string(input), model.recording().ended_at});
  };
  if (const std::string failure = check(end, output); !failure.empty()) {
    controls.no_verdict = "without any crash, " + failure;
  } else if (const std::string early = check(start, model.recording().printed_at(0));
             !early.empty()) {
    controls.no_pass.emplace_back(
        "the check fails before the run has changed anything; it must accept that state, unless "
        "--setup creates the files");
  } else if (check(start, output).empty()) {
    controls.notes.emplace_back(
        "The check also passes if all of the run's changes are lost. To test durability, let the "
        "run print "
        "what it has completed; the check gets that as its input.");
    if (check(destroyed(end, start, false), output).empty() &&
        check(destroyed(end, start, true), output).empty())
      controls.no_pass.emplace_back(
          "the check passes even if the run's files are empty or hold random bytes");
  } else if (std::ranges::count(output, '\n') > 1 && model.recording().calls.back().printed == 0) {
    controls.notes.emplace_back(
        "The run prints only after its last change. If it buffers its output, flush each line, so "
        "that earlier states are held to it.");
  }
}

/// A check that writes, and a run that starts from scratch, may not be meant to be repeated. Only
/// the user can say so, but the other stages may still find a failure.
void examine_repetition(CrashControls& controls, CrashChecker& checker) {
  const crash::Model& model = *controls.model;
  if (!controls.skipped.contains(CrashStage::kRecovery)) {
    const CrashChecker::State end =
        checker.state_of({CrashStage::kPower, controls.model, {model.end()}});
    crash::Command command = checker.command(CrashRole::kRecovery, end.time);
    command.input = end.input;
    const SharedModel recovery = checker.record(command, end.disk).model;
    if (!checker
             .check({recovery->state({recovery->end()}), end.input, recovery->recording().ended_at})
             .empty()) {
      controls.skipped.insert(CrashStage::kRecovery);
      controls.no_pass.emplace_back(
          "even without a fault, the check fails on the files that it has left itself; correct it, "
          "or add --skip recovery if it is meant to run only once");
    }
  }
  if (controls.skipped.contains(CrashStage::kRerun) &&
      controls.skipped.contains(CrashStage::kRestart))
    return;
  examine_second_run(controls, checker);
  if (checker.traits.starts_over)
    controls.notes.emplace_back(
        "A second run undoes the work of the first and repeats it. So until its end, the files "
        "need only agree with its own output.");
}

CrashControls controls_on(const tracer::DiskImage& image, const CrashOptions& options,
                          CrashChecker& checker) {
  CrashControls controls = {.start = {checker.workbench().state_of(image)},
                            .repeats_finished_run = !options.skipped.contains(CrashStage::kRerun),
                            .skipped = options.skipped};
  relate_copies(controls.start.disk, options.folder);
  checker.outside_paths.clear();
  const auto succeeds = [&](std::string_view who, const crash::CommandResult& result) {
    if (!result.failure.empty())
      controls.failure = "without any fault, " + failure_text(who, result);
    controls.no_verdict = change_outside(who, checker.outside_paths);
    return controls.failure.empty() && controls.no_verdict.empty();
  };
  if (!options.setup.empty()) {
    const crash::CommandResult setup =
        checker.run(checker.command(CrashRole::kSetup, 0), controls.start.disk);
    if (!succeeds("the setup", setup)) return controls;
    controls.start = {setup.disk, "", setup.recording.ended_at};
  }
  const crash::Command command = checker.command(CrashRole::kRun, controls.start.time);
  const RecordedRun recorded = checker.record(command, controls.start.disk);
  const auto& [run, model] = recorded;
  controls.model = model, controls.syncs = run.syncs, controls.allocations = run.allocations;
  if (!succeeds("the run", run)) return controls;
  controls.stores = single_stores(recorded, command, controls.start.disk, checker);
  for (const SharedModel& searched : {model, controls.stores.model}) {
    if (!searched) continue;
    for (const CrashSituation situation : situations_of(*searched))
      controls.situations.insert(situation);
  }
  if (model->effects().empty())
    controls.no_verdict =
        "the run changes no file below the current folder; /tmp is not on the disk, and --disk "
        "adds other folders";
  if (controls.no_verdict.empty()) examine_check(controls, checker);
  if (const std::string change = change_outside("The check", checker.outside_paths);
      !change.empty())
    controls.notes.push_back(change + ".");
  return controls;
}

std::ptrdiff_t links_in(const tracer::DiskImage& image) {
  return std::ranges::count_if(
      image.entries, [](const auto& entry) { return entry.target.starts_with("/project/"); });
}

}  // namespace

std::string change_outside(std::string_view who, const std::set<std::string>& paths) {
  if (paths.empty()) return "";
  const std::string& path = *paths.begin();
  return fmt::format(
      "{} has changed a private copy of {}, which is not on the simulated disk; {}", who, path,
      path.starts_with("/project/") ? "use a relative path, in a folder of less than 256 MiB"
                                    : "write below the current folder, or add --disk FOLDER");
}

/// A linked entry is copied after all if a command changes it, or uses it and then goes wrong.
CrashControls run_controls(const CrashOptions& options, CrashChecker& checker) {
  std::set<std::string> needed;
  for (tracer::DiskImage image = disk_of_folder(options.folder, needed);;) {
    CrashControls controls = controls_on(image, options, checker);
    needed.merge(entries_with(checker.outside_paths, "/project/"));
    if (checker.outside_paths.empty() && !(controls.failure + controls.no_verdict).empty())
      needed.merge(entries_with(checker.used_paths, "/data/"));
    if (tracer::DiskImage next = disk_of_folder(options.folder, needed);
        links_in(next) < links_in(image)) {
      image = std::move(next);
      continue;
    }
    if (!controls.failure.empty()) throw host::BadInput(controls.failure);
    if (controls.no_verdict.empty()) examine_repetition(controls, checker);
    return controls;
  }
}

}  // namespace seedbed::crashes
