#include "sim/host/crashes/single_stores.h"

#include <algorithm>
#include <map>
#include <tuple>

#include "sim/base/hash.h"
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

/// Each place in the code gets an equal share, so that a loop cannot crowd out the stores around
/// it. The plain recording has most losses already, so the crashes without one come first.
std::vector<crash::Plan> plans_after_stores(const crash::Model& model) {
  constexpr std::size_t kCostOfLoss = 16;
  std::vector<crash::Plan> plans = plans_of(model).all;
  std::ranges::stable_sort(plans, {}, [](const crash::Plan& plan) { return hash_of(plan.point); });
  std::map<std::pair<std::vector<std::string>, crash::Plan::Loss>, std::size_t> counts;
  std::multimap<std::size_t, crash::Plan> ranked;
  for (const crash::Plan& plan : std::exchange(plans, {})) {
    if (plan.point == 0) continue;
    const crash::DiskCall& call = model.recording().calls[plan.point - 1];
    if (call.kind != crash::DiskCall::Kind::kStore) continue;
    const std::size_t count = ++counts[{call.stack, plan.loss}];
    ranked.emplace(plan.loss == crash::Plan::Loss::kNothing ? count : count * kCostOfLoss, plan);
  }
  for (const auto& [rank, plan] : ranked) plans.push_back(plan);
  return plans;
}

std::string gap_because(const std::string& reason) {
  return "some stores into a mapped file were seen only at the next system call, because " + reason;
}

}  // namespace

SingleStores single_stores(const crash::Model& plain, crash::Command command,
                           const crash::DiskState& disk, CrashChecker& checker) try {
  if (plain.recording().mapped.empty()) return {};
  command.traps_stores = true;
  const auto [result, model] = checker.record(command, disk);
  const bool may_fail = command.failed_sync || command.refused_allocation;
  if ((!result.failure.empty() && !may_fail) || !is_same_run(plain, *model))
    return {.gap =
                gap_because(command.name + " behaves differently if its mappings are read-only")};
  return {model, plans_after_stores(*model),
          result.may_lack_stores ? gap_because(command.name + " makes too many") : ""};
} catch (const external::NotSimulated& limit) {
  return {.gap = gap_because(limit.what())};
}

}  // namespace seedbed::host
