#include "sim/host/crashes/single_stores.h"

#include <algorithm>
#include <tuple>

#include "sim/external/base/errors.h"

namespace seedbed::host {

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

}  // namespace

SingleStores single_stores(const crash::Model& plain, crash::Command command,
                           const crash::DiskState& disk, CrashChecker& checker) try {
  if (plain.recording().mapped.empty()) return {};
  command.traps_stores = true;
  const auto [result, model] = checker.record(command, disk);
  if (!result.failure.empty() || !is_same_run(plain, *model))
    return {.gap = command.name + " behaves differently if its mappings are read-only"};
  SingleStores stores = {model, plans_of(*model).all};
  std::erase_if(stores.plans, [&calls = model->recording().calls](const crash::Plan& plan) {
    return plan.point == 0 || calls[plan.point - 1].kind != crash::DiskCall::Kind::kStore;
  });
  if (result.may_lack_stores) stores.gap = command.name + " makes too many";
  return stores;
} catch (const external::NotSimulated& limit) {
  return {.gap = limit.what()};
}

}  // namespace seedbed::host
