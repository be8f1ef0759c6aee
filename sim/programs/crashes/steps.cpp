#include "sim/programs/crashes/steps.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "sim/host/format.h"
#include "sim/programs/os/point_template.h"

namespace seedbed::crashes {

namespace {

using crash::DiskCall;
using CallKind = DiskCall::Kind;

std::string_view verb_of(const DiskCall& call) {
  constexpr std::string_view kVerbs[] = {
      "write",    "store", "resize", "punch", "create",  "link", "remove", "rename",
      "exchange", "chmod", "utime",  "xattr", "restart", "sync", "sync",   "write"};
  return kVerbs[static_cast<std::size_t>(call.kind)];
}

std::string paths_of(const DiskCall& call) {
  if (call.kind == CallKind::kRestart) return "the program, without a reboot";
  if (call.file == crash::kWholeDisk) return "all files";
  return (call.source.empty() ? "" : short_path(call.source) + " to ") + short_path(call.path);
}

std::string fate_of(const CrashCase& crashed, std::size_t index) {
  const crash::Model& model = *crashed.model;
  const crash::Crash& crash = crashed.crash;
  const DiskCall& call = model.recording().calls[index];
  if (call.kind == CallKind::kFailedSync) return "EIO";
  if (call.kind == CallKind::kRefusedWrite) return "ENOSPC";
  const crash::EffectId first = model.effects_before(index), end = model.effects_before(index + 1);
  if (first == end) return "";
  bool has_lost = false,
       has_kept = crash.tear && crash.tear->effect >= first && crash.tear->effect < end,
       has_gap = false;
  for (crash::EffectId id = first; id < end; ++id) {
    if (model.effects()[id].kind == crash::Effect::Kind::kTime) continue;
    const bool appends = model.effects()[id].appends;
    const bool is_lost = crash.lost.contains(id), is_cut = appends && crash.lost.contains(id + 1);
    (is_lost || is_cut ? has_lost : has_kept) = true;
    has_gap |= appends && is_lost && !is_cut;
    if (appends) ++id;
  }
  if (!has_lost) return crash.lost.contains(first) ? "undated" : "kept";
  if (has_kept) return "torn";
  return !has_gap ? "lost" : crash.has_garbage ? "garbage" : "zeros";
}

/// Says which bytes of a torn write are missing.
std::string lost_bytes(const CrashCase& crashed, std::size_t index) {
  const crash::Model& model = *crashed.model;
  const auto& lost = crashed.crash.lost;
  const auto first = lost.lower_bound(model.effects_before(index) + 1),  // After its time.

      end = lost.lower_bound(model.effects_before(index + 1));
  os::Extent bytes = {model.effects()[*first].bytes.from,
                      model.effects()[*std::prev(end)].bytes.to};
  if (const auto& tear = crashed.crash.tear; tear && tear->effect == *first) {
    if (tear->kept.from == bytes.from) bytes.from = tear->kept.to;
    else if (tear->kept.to == bytes.to) bytes.to = tear->kept.from;
  }
  return fmt::format(", lost within {}..{}", bytes.from, bytes.to);
}

/// Returns the bytes of each call. A store is recorded as its whole page, of which only the changed
/// part tells the reader anything.
std::vector<os::Extent> bytes_of_calls(const crash::Recording& recording) {
  std::vector<os::Extent> extents;
  crash::DiskState disk = recording.files;
  for (const DiskCall& call : recording.calls) {
    os::Extent& bytes = extents.emplace_back(call.bytes);
    const auto is_unchanged = [&](std::uint64_t from, std::size_t size) {
      return disk[call.file]->holds(
          from, std::string_view(call.data).substr(from - call.bytes.from, size));
    };
    if (call.kind == CallKind::kStore && !is_unchanged(bytes.from, bytes.size())) {
      while (is_unchanged(bytes.from, 1)) ++bytes.from;
      while (is_unchanged(bytes.to - 1, 1)) --bytes.to;
    }
    apply_call(call, disk);
  }
  return extents;
}

void add_output(std::string_view text, std::vector<CrashStep>& steps) {
  constexpr std::size_t kLongest = 60;
  text = text.substr(0, text.find_last_not_of('\n') + 1);
  if (text.empty()) return;
  steps.push_back({"print", std::string(text.substr(text.rfind('\n') + 1, kLongest)), ""});
}

/// Returns the first call that may explain the failure.
std::size_t first_relevant_call(const CrashCase& crashed) {
  const auto& calls = crashed.model->recording().calls;
  const auto before = [](std::size_t call, std::size_t count) {
    return call - std::min(call, count);
  };
  const std::size_t fault = first_fault(crashed.model->recording());
  if (!crashed.crash.lost.empty())
    return before(std::min(crashed.model->effects()[*crashed.crash.lost.begin()].call, fault), 1);
  if (crashed.earlier) return 0;
  std::size_t first = before(std::min(before(crashed.crash.point, 4), fault), 1);
  // A second run may stumble over any part of the interrupted operation.
  while (crashed.stage >= CrashStage::kRerun && first > 0 &&
         calls[first - 1].printed == calls[first].printed)
    --first;
  return first;
}

void add_calls(const CrashCase& crashed, std::vector<CrashStep>& steps) {
  const crash::Recording& recording = crashed.model->recording();
  const std::size_t point = crashed.crash.point;
  const std::size_t first = first_relevant_call(crashed);
  // After a restart, the broken promise may be older than all of these calls.
  if (crashed.stage == CrashStage::kRestart) add_output(recording.printed_at(first), steps);
  const std::vector<os::Extent> extents = bytes_of_calls(recording);
  // If nothing is lost, the last call is the cause, and gets a row of its own.
  const bool interrupts = crashed.crash.lost.empty() && point < recording.calls.size();
  for (std::size_t i = first; i < point; ++i) {
    const DiskCall& call = recording.calls[i];
    CrashStep step = {std::string(verb_of(call)), paths_of(call), fate_of(crashed, i)};
    const bool is_write = call.writes();
    const std::size_t begin = i;
    os::Extent bytes = extents[i];
    for (; is_write && step.fate != "torn" && i + (interrupts ? 2 : 1) < point; ++i) {
      const DiskCall& next = recording.calls[i + 1];
      if (next.kind != call.kind || next.file != call.file || next.printed != call.printed ||
          fate_of(crashed, i + 1) != step.fate)
        break;
      bytes = {std::min(bytes.from, extents[i + 1].from), std::max(bytes.to, extents[i + 1].to)};
    }
    if (i > begin) step.what += fmt::format(", {} times within", i - begin + 1);
    else if (is_write || call.kind == CallKind::kPunch) step.what += ", bytes";
    if (is_write || call.kind == CallKind::kPunch)
      step.what += fmt::format(" {}..{}", bytes.from, bytes.to);
    const bool is_last =
        i + 1 == point ? interrupts : recording.calls[i + 1].kind == CallKind::kRestart;
    if (is_last || (!step.fate.empty() && step.fate != "kept"))
      step.source = fmt::to_string(fmt::join(call.stack, ", from "));
    if (is_write && step.fate == "torn") step.what += lost_bytes(crashed, i);
    if (call.data_only) step.what += ", only the data";
    if (call.kind == CallKind::kResize) step.what += " to " + host::count_of(bytes.to, "byte");
    steps.push_back(std::move(step));
    if (crashed.stage != CrashStage::kRecovery)
      add_output(recording.printed_at(i + 1).substr(recording.calls[i].printed), steps);
  }
  steps.push_back({"crash", "the power fails", ""});
}

}  // namespace

std::string short_path(const std::string& path) {
  return path == "/data" ? "." : path.starts_with("/data/") ? path.substr(6) : path;
}

std::string call_text(const DiskCall& call) {
  constexpr std::string_view kNouns[] = {
      "write to",    "store to",    "resize of",      "hole in",
      "creation of", "link from",   "removal of",     "rename of",
      "exchange of", "new mode of", "new time of",    "new attributes of",
      "restart of",  "sync of",     "failed sync of", "failed write to"};
  return fmt::format("{} {}", kNouns[static_cast<std::size_t>(call.kind)], paths_of(call));
}

std::string kind_of_call(const DiskCall& call) {
  // Only one of the two recordings of a run knows the code of its stores.
  const bool has_code = !call.stack.empty() && call.kind != CallKind::kStore;
  return os::point_template(call_text(call)) + (has_code ? " " + call.stack[0] : "");
}

std::size_t first_fault(const crash::Recording& recording) {
  const auto fault = std::ranges::find_if(recording.calls, [](const DiskCall& call) {
    return call.kind == CallKind::kRestart || call.kind >= CallKind::kFailedSync;
  });
  return static_cast<std::size_t>(fault - recording.calls.begin());
}

std::vector<CrashStep> steps_of(const CrashCase& crashed, const CrashChecker::State& state) {
  std::vector<CrashStep> steps;
  if (crashed.earlier) {
    add_calls(*crashed.earlier, steps);
    const bool recovers = crashed.stage == CrashStage::kRecovery;
    steps.push_back({"start", recovers ? "the check recovers" : "the program runs again", ""});
  }
  add_calls(crashed, steps);
  if (!state.second_run) return steps;
  steps.push_back({"start", "the program runs again", ""});
  add_calls(*state.second_run, steps);
  steps.pop_back();  // The power stays on.
  return steps;
}

}  // namespace seedbed::crashes
