// The runtime of `protocol: maelstrom`, whose workloads and figures are those of that tool.
#include "sim/programs/nodes/runtime.h"

#include <algorithm>

#include "sim/programs/program_runtime.h"
#include "sim/run/figures/measured.h"
#include "sim/scenario/keys/draft.h"
#include "sim/workload/workload.h"

namespace seedbed::maelstrom {

namespace {

/// The polls of a log never overlap.
bool has_open_loop(const Scenario& s) {
  const auto& parameters = s.protocol->parameters;
  const auto found = std::ranges::find(parameters, "open_loop", &Parameter::name);
  const Value& value = s.parameters.at(static_cast<std::size_t>(found - parameters.begin()));
  return value != Value{} && s.workload->kind != &kLogWorkload;
}

/// Gives the keys that the scenario omits the values that Maelstrom's generators use.
void choose_generator(const Cursor& root, Scenario& s) {
  if (!s.workload) return;
  const Cursor workload = root.nearest("workload");
  const auto has = [&](std::string_view key) { return workload.node().find(key) != nullptr; };
  WorkloadConfig& w = *s.workload;
  w.maelstrom.is_used = true;
  w.maelstrom.allows_duplicates = !s.names("no_duplication");
  w.maelstrom.open_loop = has_open_loop(s);
  if (!has("arrivals") && !w.maelstrom.open_loop) w.arrivals = Arrivals::kUniform;
  // A grow-only counter is a counter whose decrements are omitted, so reads outnumber adds.
  const bool only_grows = w.kind == &kCounterWorkload && !w.counter.decrements;
  if (!has("reads")) w.broadcast.reads = {only_grows ? 666'666'667U : 500'000'000U};
  if (w.kind == &kTxnWorkload || w.kind == &kLogWorkload) {
    if (!has("keys")) w.keys = 10;
    if (!has("distribution")) w.distribution = KeyDistribution::kExponential;
    if (has("key_lifetime") && !has("max_writes_per_key")) w.maelstrom.writes_per_key = 0;
  }
  if (w.kind != &kKvWorkload) return;
  w.maelstrom.unique_values = std::ranges::any_of(w.kind->checks, [&](const WorkloadCheck& check) {
    return check.only_if_listed && s.names(check.name);
  });
  w.maelstrom.groups = !has("keys") && !has("mix") && !has("distribution") &&
                       !w.maelstrom.unique_values && w.clients % (2 * s.nodes) == 0;
  if (!has("mix")) w.mix = {{500'000'000}, {166'666'667}, {333'333'333}, {}};
}

MaelstromFigures figures_of(const Run& run, const std::vector<Operation>& operations) {
  MaelstromFigures figures;
  figures.operations = operations.size();
  figures.ok = metrics::count_outcomes(operations).succeeded;
  for (const auto& [name, count] : run.world().metrics()) {
    if (name == "server_messages") figures.server_messages = count;
    if (name == "client_messages") figures.client_messages = count;
  }
  const std::string_view service = run.scenario().workload->kind->service;
  if (service == "broadcast" || service == "set") {
    figures.stable_latencies = metrics::stable_quantiles(metrics::stable_latencies(operations));
  }
  return figures;
}

class MaelstromKeys : public programs::ProgramKeys {
 public:
  void settle(const Cursor& root, Draft& draft) const override {
    ProgramKeys::settle(root, draft);
    choose_generator(root, draft.scenario);
  }
  std::span<const std::string_view> replies_of(const Workload&) const override { return {}; }
};

class MaelstromRuntime : public programs::ProgramRuntime {
 public:
  const detail::RuntimeKeys* keys() const override {
    static const MaelstromKeys kKeys;
    return &kKeys;
  }
  void add_results(const Run& run, Result& result) const override {
    ProgramRuntime::add_results(run, result);
    const std::vector<Operation> operations = measured_operations(run);
    if (!operations.empty()) result.maelstrom = figures_of(run.as_planned(), operations);
  }
};

}  // namespace
}  // namespace seedbed::maelstrom

const seedbed::detail::Runtime& seedbed::nodes::runtime() {
  static const maelstrom::MaelstromRuntime kRuntime;
  return kRuntime;
}
