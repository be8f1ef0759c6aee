#include "sim/programs/crashes/equal_stores.h"

#include <algorithm>
#include <map>
#include <span>
#include <tuple>
#include <utility>

#include "sim/base/os/errors.h"
#include "sim/programs/crashes/steps.h"

namespace seedbed::crashes {

namespace {

using GuardedPage = crash::PageGuard::Page;

std::vector<GuardedPage> dropped_pages(const crash::Model& model, std::size_t start) {
  std::set<GuardedPage> pages;
  for (crash::EffectId id = 0; id < model.effects().size(); ++id) {
    const crash::Effect& effect = model.effects()[id];
    const crash::FileId file = model.call_of(id).file;
    if (effect.is_dropped && effect.durable_at > start && model.recording().mapped.contains(file))
      pages.emplace(file, effect.bytes.from / crash::kPage * crash::kPage);
  }
  return {pages.begin(), pages.end()};
}

class StoreProbe {
 public:
  StoreProbe(crash::Command command, crash::DiskState disk, CrashChecker& checker)
      : command_(std::move(command)),
        disk_(std::move(disk)),
        checker_(checker),
        plain_(checker.run(command_, disk_)) {}

  void bisect(std::span<const GuardedPage> pages) {
    constexpr std::size_t kMostRuns = 512;
    if (++runs_ > kMostRuns)
      throw os::NotSimulated("the run rewrote too many mapped pages after a failed sync");
    command_.guard.pages.assign(pages.begin(), pages.end());
    const crash::CommandResult guarded = checker_.run(command_, disk_);
    const auto is_same = [](const crash::DiskCall& a, const crash::DiskCall& b) {
      return std::tie(a.kind, a.file, a.printed, a.data) ==
             std::tie(b.kind, b.file, b.printed, b.data);
    };
    const auto& calls = plain_.recording.calls;
    auto point = static_cast<std::size_t>(
        std::ranges::mismatch(calls, guarded.recording.calls, is_same).in1 - calls.begin());
    // The other processes may go on as if the one that stores had not died.
    const auto& deaths = guarded.recording.fatal_signals;
    const auto death = std::ranges::mismatch(deaths, plain_.recording.fatal_signals).in1;
    if (death != deaths.end()) point = std::min(point, *death);
    if (point == calls.size()) return;
    if (pages.size() == 1) return void(stores.emplace(point, pages[0]));
    bisect(pages.first(pages.size() / 2));
    bisect(pages.subspan(pages.size() / 2));
  }

  std::multimap<std::size_t, GuardedPage, std::greater<>> stores;  // By the call that follows.

 private:
  crash::Command command_;
  crash::DiskState disk_;
  CrashChecker& checker_;
  crash::CommandResult plain_;
  std::size_t runs_ = 0;
};

void insert_call(std::vector<crash::DiskCall>& calls, std::size_t point, crash::DiskCall call) {
  call.printed = calls.at(point).printed, call.time = calls[point].time;
  for (crash::DiskCall& later : std::span(calls).subspan(point)) {
    if (later.covers >= point) ++later.covers;
    for (const std::size_t write : std::exchange(later.overtakes, {}))
      later.overtakes.insert(write >= point ? write + 1 : write);
  }
  calls.insert(calls.begin() + static_cast<std::ptrdiff_t>(point), std::move(call));
}

}  // namespace

SharedModel with_equal_stores(const SharedModel& model, std::size_t start, crash::Command command,
                              const crash::DiskState& disk, CrashChecker& checker) {
  const std::vector<GuardedPage> pages = dropped_pages(*model, start);
  if (pages.empty()) return model;
  crash::Recording recording = model->recording();
  const crash::DiskCall failed = recording.calls.at(first_fault(recording));
  command.is_recorded = true;
  command.guard.point = start == 0 ? failed.covers : 0;
  StoreProbe probe(std::move(command), disk, checker);
  probe.bisect(pages);
  for (const auto& [call, page] : probe.stores) {
    const auto [id, offset] = page;
    const auto file = model->state({start + call})[id];
    if (offset >= file->size) continue;
    std::string data = file->pages.contains(offset) ? *file->pages.at(offset) : "";
    data.resize(std::min(crash::kPage, file->size - offset));
    insert_call(recording.calls, start + call,
                {.kind = crash::DiskCall::Kind::kStore,
                 .file = id,
                 .path = failed.path,
                 .bytes = {offset, offset + data.size()},
                 .data = data});
  }
  return checker.model_of(std::move(recording));
}

}  // namespace seedbed::crashes
