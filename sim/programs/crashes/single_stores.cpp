#include "sim/programs/crashes/single_stores.h"

#include <algorithm>
#include <tuple>

#include "sim/base/os/errors.h"

namespace seedbed::crashes {

namespace {

auto system_calls_of(const crash::Model& model) {
  std::vector<std::tuple<crash::DiskCall::Kind, crash::FileId, std::string_view>> calls;
  for (const crash::DiskCall& call : model.recording().calls) {
    if (call.kind != crash::DiskCall::Kind::kStore)
      calls.emplace_back(call.kind, call.file, call.data);
  }
  return calls;
}

bool has_pages_of(const crash::DiskFile& file, const crash::DiskFile& other) {
  return std::ranges::all_of(
      other.pages, [&](const auto& page) { return file.holds(page.first, *page.second); });
}

/// A program notices the traps if a system call writes into a mapping, or if it expects a fault.
bool is_same_run(const crash::Model& a, const crash::Model& b) {
  const auto is_same_file = [](const auto& x, const auto& y) {
    return x.is(y) || (has_pages_of(*x, *y) && has_pages_of(*y, *x));
  };
  return a.recording().output == b.recording().output && system_calls_of(a) == system_calls_of(b) &&
         std::ranges::equal(a.state({a.end()}), b.state({b.end()}), is_same_file);
}

std::string gap_because(const std::string& reason) {
  return "some stores into a mapped file were seen only at the next system call, because " +
         reason + "; if that suffices, add --skip " + std::string(kSingleStores);
}

}  // namespace

SingleStores single_stores(const RecordedRun& plain, crash::Command command,
                           const crash::DiskState& disk, CrashChecker& checker) try {
  if (plain.model->recording().mapped.empty() || checker.options().skips_single_stores) return {};
  command.traps_stores = true;
  const auto [result, model] = checker.record(command, disk);
  if (result.failure != plain.result.failure || !is_same_run(*plain.model, *model))
    return {.gap =
                gap_because(command.name + " behaves differently if its mappings are read-only")};
  return {model, result.may_lack_stores ? gap_because(command.name + " makes too many") : ""};
} catch (const os::NotSimulated& limit) {
  return {.gap = gap_because(limit.what())};
}

}  // namespace seedbed::crashes
