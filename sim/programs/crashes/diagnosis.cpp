#include "sim/programs/crashes/diagnosis.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <filesystem>
#include <set>

#include "sim/programs/crashes/disk_folders.h"
#include "sim/programs/crashes/steps.h"
#include "sim/programs/os/point_template.h"

namespace seedbed::crashes {

namespace {

using crash::EffectId;
using Labels = std::set<std::string>;

Labels labels_of(const CrashCase& crashed, const auto& effects) {
  std::set<std::size_t> calls;
  for (const EffectId id : effects) calls.insert(crashed.model->effects()[id].call);
  Labels labels;
  for (const std::size_t call : calls)
    labels.insert(kind_of_call(crashed.model->recording().calls[call]));
  return labels;
}

bool has_fault(const CrashCase& crashed) {
  return first_fault(crashed.model->recording()) < crashed.model->end();
}

/// What has happened besides the loss.
std::string circumstance_of(const CrashCase& crashed) {
  if (crashed.stage == CrashStage::kRecovery) return "During the recovery, ";
  if (crashed.precedes_second_run()) return "Before a second run, ";
  if (crashed.stage == CrashStage::kRerun) return "During a second run, ";
  if (!has_fault(crashed)) return "";
  const crash::DiskCall& fault =
      crashed.model->recording().calls[first_fault(crashed.model->recording())];
  return fmt::format("After a {}{}, ",
                     fault.kind == crash::DiskCall::Kind::kRestart ? "kill" : call_text(fault),
                     crashed.stage == CrashStage::kRestart ? " and a restart"
                     : crashed.earlier                     ? " in a second run"
                                                           : "");
}

class Reducer {
 public:
  Reducer(CrashCase crashed, CrashChecker& checker)
      : case_(std::move(crashed)), model_(*case_.model), checker_(checker) {}

  CrashCase reduce() {
    keep_what_does_not_matter();
    lose_whole_calls();
    if (case_.stage < CrashStage::kRerun || case_.earlier) crash_earlier();
    return case_;
  }

  /// Returns "" unless the state is harmless until the program's next step after the lost calls.
  std::string missing_sync() {
    const std::vector<EffectId> causes = model_.causes_of(case_.crash);
    if (causes.empty() || case_.precedes_second_run()) return "";
    std::set<std::string> targets;
    for (const EffectId id : causes) {
      const crash::DiskCall& call = model_.call_of(id);
      if (model_.effects()[id].is_dropped) return "";
      const bool departs = model_.effects()[id].kind == crash::Effect::Kind::kDeparture;
      const std::string folder =
          short_path(std::filesystem::path(departs ? call.source : call.path).parent_path());
      targets.insert(!call.changes_names() ? short_path(call.path)
                     : folder == "."       ? "the current folder"
                                           : "the folder " + folder);
    }
    const crash::DiskCall& last = model_.call_of(causes.back());
    const CrashCase early = at(model_.effects()[causes.back()].call + 1);
    const std::string input = early.printed_at(early.crash.point - 1);
    const auto passes = [&](const crash::Crash& crash) {
      return checker_.accepts({model_.state(crash), input, model_.recording().ended_at});
    };
    if (targets.size() > 1 || !passes(early.crash)) return "";
    if (case_.stage == CrashStage::kRestart && early.crash.point <= first_fault(model_.recording()))
      return fmt::format("sync {} at each start, before the program relies on it",
                         *targets.begin());
    const bool has_printed = case_.printed().size() > input.size() && passes(case_.crash);
    // Only trapped stores, which have a stack, are in their real order.
    const auto& all = model_.recording().calls;
    if (!has_printed && last.kind == crash::DiskCall::Kind::kStore && last.stack.empty() &&
        all[case_.crash.point - 1].kind == last.kind)
      return "";
    const bool is_status = model_.effects()[causes.back()].kind >= crash::Effect::Kind::kStatus;
    const auto text_of = [](const crash::DiskCall& call) {
      return "the " + call_text(call) +
             (call.data.empty() ? "" : fmt::format(" at byte {}", call.bytes.from));
    };
    return fmt::format("sync {}{} after {}, and before {}", *targets.begin(),
                       is_status ? " with fsync, and not fdatasync," : "", text_of(last),
                       has_printed ? "the program prints that it is done"
                                   : text_of(model_.recording().calls[case_.crash.point - 1]));
  }

 private:
  bool adopt_if_failing(CrashCase other) {
    if (checker_.passes(other)) return false;
    case_ = std::move(other);
    return true;
  }

  /// Tries to keep all lost calls, then halves of them, and so on.
  void keep_what_does_not_matter() {
    constexpr int kMostTries = 48;
    std::vector<std::size_t> calls;
    calls.reserve(case_.crash.lost.size());
    for (const EffectId id : case_.crash.lost) calls.push_back(model_.effects()[id].call);
    calls.erase(std::unique(calls.begin(), calls.end()), calls.end());
    int tries = 0;
    for (std::size_t size = calls.size(); size > 0; size = size == 1 ? 0 : (size + 1) / 2) {
      for (std::size_t from = 0; from < calls.size() && tries < kMostTries; from += size) {
        const std::size_t first = calls[from],
                          last = calls[std::min(from + size, calls.size()) - 1];
        CrashCase other = case_;
        other.crash = model_.keeping(case_.crash, [&](EffectId id) {
          return model_.effects()[id].call >= first && model_.effects()[id].call <= last;
        });
        if (other.crash.lost.size() == case_.crash.lost.size()) continue;
        ++tries;
        adopt_if_failing(std::move(other));
      }
    }
  }

  /// More file systems permit that than a tear or zeros.
  void lose_whole_calls() {
    std::set<std::size_t> calls;
    for (const EffectId id : case_.crash.lost) calls.insert(model_.effects()[id].call);
    CrashCase other = case_;
    other.crash = model_.losing(
        case_.crash.point, [&](EffectId id) { return calls.contains(model_.effects()[id].call); });
    adopt_if_failing(std::move(other));
  }

  CrashCase at(std::size_t point) const {
    CrashCase early = case_;
    early.crash.point = point;
    std::erase_if(early.crash.lost,
                  [&](EffectId id) { return model_.effects()[id].call >= point; });
    return early;
  }

  /// Finds by bisection a call after which the same loss begins to matter.
  void crash_earlier() {
    const std::vector<EffectId> causes = model_.causes_of(case_.crash);
    if (causes.empty()) return;
    std::size_t low = model_.effects()[causes.back()].call + 1;
    if (has_fault(case_)) low = std::max(low, first_fault(model_.recording()) + 1);
    while (low < case_.crash.point) {
      const std::size_t middle = (low + case_.crash.point) / 2;
      if (!adopt_if_failing(at(middle))) low = middle + 1;
    }
  }

  CrashCase case_;
  const crash::Model& model_;
  CrashChecker& checker_;
};

/// Returns the kind of the last call, or "" if the crash does not interrupt the command.
std::string moment_of(const CrashCase& crashed) {
  const std::size_t point = crashed.crash.point;
  if (point == 0 || point == crashed.model->end()) return "";
  return kind_of_call(crashed.model->recording().calls[point - 1]);
}

struct Group {
  std::string circumstance;
  Labels causes;
  Labels moments;  // They tell the failures apart that lose nothing.
  bool is_within_second_run = false;
  CrashFailure failure = {};

  /// A fault that comes on top of a known failure is no new failure.
  bool explains(const CrashCase& other, const Labels& lost) const {
    if (causes.empty() ? !lost.empty() : !std::ranges::includes(lost, causes)) return false;
    const auto has_circumstance_of = [&](const CrashCase& crashed) {
      return os::point_template(circumstance) == os::point_template(circumstance_of(crashed));
    };
    if (has_circumstance_of(other)) return true;
    if (has_fault(other) && (other.earlier || !causes.empty()) &&
        has_circumstance_of({CrashStage::kFailedSync, other.model, {}}))
      return true;
    const bool is_simpler =
        circumstance.empty() ? other.stage != CrashStage::kRecovery && !other.precedes_second_run()
                             : is_within_second_run && has_fault(other);
    const std::string moment = moment_of(other);
    return is_simpler && (!causes.empty() || (!moment.empty() && moments.contains(moment)));
  }
};

std::string title_of(const CrashCase& crashed, const Group& group, bool run_fails) {
  const auto& calls = crashed.model->recording().calls;
  std::string title = group.circumstance.empty() ? "A" : group.circumstance + "a";
  std::vector<std::string> losses;
  Labels named;
  for (const EffectId id : crashed.model->causes_of(crashed.crash)) {
    const bool is_time = crashed.model->effects()[id].kind == crash::Effect::Kind::kTime;
    const std::string text =
        (is_time ? "time of the " : "") + call_text(crashed.model->call_of(id));
    if (named.insert(os::point_template(text)).second) losses.push_back(text);
  }
  if (!losses.empty())
    return fmt::format("{} power failure loses the {}", title, fmt::join(losses, " and the "));
  if (has_fault(crashed) && crashed.crash.point == calls.size())
    return group.circumstance + "the check fails although nothing is lost";
  const std::size_t point = crashed.crash.point;
  return fmt::format(
      "{} crash {} loses nothing, but the {} fails", title,
      point == 0 ? "before the first call" : "after the " + call_text(calls[point - 1]),
      run_fails ? "second run" : "check");
}

void describe(const CrashCase& reduced, Reducer& reducer, CrashChecker& checker, Group& group) {
  CrashChecker::State state = checker.state_of(reduced);
  std::vector<CrashStep> steps = steps_of(reduced, state);
  std::string title = title_of(reduced, group, !state.failure.empty());
  if (state.failure.empty()) state.failure = checker.check(state);
  group.failure = {reduced.stage,         1,  std::move(title),       std::move(state.failure),
                   std::move(steps),      {}, reducer.missing_sync(), std::move(state.disk),
                   std::move(state.input)};
  for (const crash::Rules& rules : crash::kRules) {
    const auto is_permitted = [&](const CrashCase& c) {
      return c.model->under(rules).permits(c.crash);
    };
    if (is_permitted(reduced) && (!reduced.earlier || is_permitted(*reduced.earlier)))
      group.failure.file_systems.emplace_back(rules.name);
  }
}

/// Up to its error or kill, a run is the same as the one without faults. So a plain power failure
/// at that moment may show the same bug, and is a better report.
CrashCase without_needless_fault(const CrashCase& crashed, const SharedModel& plain,
                                 CrashChecker& checker) {
  const std::size_t point = std::min(first_fault(crashed.model->recording()), plain->end());
  const CrashCase simpler = {CrashStage::kPower, plain, plain->losing(point, [&](EffectId id) {
                               return crashed.crash.lost.contains(id);
                             })};
  return checker.passes(simpler) ? crashed : simpler;
}

/// The evidence is meant for others, who should not get the rest of the user's folder.
void remove_unused_files(crash::DiskState& disk, const std::set<std::string>& used) {
  const auto data = disk[crash::kWholeDisk]->entries.find("data");
  if (data == disk[crash::kWholeDisk]->entries.end()) return;
  const std::set<std::string> names = entries_with(used, "/data/");
  std::erase_if(disk[data->second].edit().entries,
                [&](const auto& entry) { return !names.contains(entry.first); });
}

}  // namespace

std::vector<CrashFailure> diagnose(const std::vector<CrashCase>& failing,
                                   const CrashControls& controls, CrashChecker& checker,
                                   const std::function<bool()>& should_stop) {
  constexpr std::size_t kMostGroups = 10;
  std::vector<Group> groups;
  CrashFailure rest = {.title = "Other failures, which were not examined"};
  const auto joins = [&](const CrashCase& crashed, const Labels& lost) {
    const auto group =
        std::ranges::find_if(groups, [&](const Group& g) { return g.explains(crashed, lost); });
    if (group == groups.end()) return false;
    ++group->failure.count;
    group->moments.insert(moment_of(crashed));
    return true;
  };
  for (CrashCase crashed : failing) {
    for (const SharedModel& plain : {controls.stores.model, controls.model}) {
      if (plain && has_fault(crashed) && !crashed.earlier && (groups.empty() || !should_stop()))
        crashed = without_needless_fault(crashed, plain, checker);
    }
    if (joins(crashed, labels_of(crashed, crashed.crash.lost))) continue;
    if (groups.size() == kMostGroups || (!groups.empty() && should_stop())) {
      ++rest.count;
      continue;
    }
    Reducer reducer(crashed, checker);
    const CrashCase reduced = reducer.reduce();
    const Labels causes = labels_of(reduced, reduced.model->causes_of(reduced.crash));
    if (joins(reduced, causes)) continue;
    groups.push_back({circumstance_of(reduced),
                      causes,
                      {moment_of(reduced)},
                      reduced.stage == CrashStage::kRerun && reduced.earlier});
    describe(reduced, reducer, checker, groups.back());
  }
  std::vector<CrashFailure> failures;
  failures.reserve(groups.size() + 1);
  for (Group& group : groups) {
    remove_unused_files(group.failure.disk, checker.used_paths);
    failures.push_back(std::move(group.failure));
  }
  if (rest.count > 0) failures.push_back(std::move(rest));
  return failures;
}

}  // namespace seedbed::crashes
