// The experiments that look for races. They need no fault and no restart.
#include <fmt/format.h>

#include "sim/programs/servers/search/experiment_table.h"
#include "sim/programs/servers/spec/http_workload.h"

namespace seedbed::servers {

namespace {

/// Returns how many pairs a row orders. The workload `http` chooses its identifiers itself, whereas
/// the requests of test commands concern the same data only now and then.
const char* pairs_for(ExperimentTable& table, const Pilot::Order& order) {
  if (!order.first.contains('/') || !order.second.contains('/')) return "3";
  const TestSuite& suite = *table.scenario.workload->suite;
  const std::vector<RequestPair> pairs = pairs_of_requests(suite, order.first, order.second);
  for (const RequestPair& pair : pairs) {
    if (!pair.lacks_promise) continue;
    table.omissions.insert(
        "interleaving two requests with one identifier (it needs `workload.serializable` for both "
        "routes)");
  }
  return pairs.empty() ? "8" : "1";
}

}  // namespace

void add_interleavings(ExperimentTable& table) {
  constexpr std::size_t kMostLikely = 8;
  if (!runs_commands(table.scenario.workload)) return;
  if (table.pilot.orders.size() >= Pilot::kMostOrders)
    table.omissions.insert(fmt::format("interleavings beyond {}", Pilot::kMostOrders));
  // A scenario that promises serial orders has asked for these rows.
  const bool is_promised = std::ranges::any_of(table.scenario.workload->suite->round,
                                               &TestSuite::Request::is_serializable);
  std::size_t count = 0;
  for (const Pilot::Order& order : table.pilot.orders) {
    ExperimentStep step("interleave", order.first);
    if (order.second != order.first) step = step.with("with", order.second);
    step = step.with("before", order.call).with("on", order.callee);
    if (order.nth > 1) step = step.with("nth", std::to_string(order.nth));
    if (order.within > 1_s) step = step.with("within", order.within);
    if (const std::string times = pairs_for(table, order); times != "1")
      step = step.with("times", times);
    const bool is_likely = order.chance == Pilot::Order::Chance::kHigh && ++count <= kMostLikely;
    table.rows.push_back(
        {ExperimentTable::main_path_if(is_likely),
         fmt::format("{} before {}{} to {}", order.first, order.call,
                     order.nth > 1 ? fmt::format(" #{}", order.nth) : "", order.callee),
         "interleave with " + order.second,
         {step},
         Experiment::Place::kEarly,
         fmt::format("interleave {}", static_cast<int>(order.chance))});
    table.rows.back().is_required =
        is_promised && (is_likely || &order == table.pilot.orders.data());
  }
}

void add_thread_switches(ExperimentTable& table) {
  const auto& application = table.scenario.application;
  std::set<std::string> services;
  for (const NodeId n : table.pilot.threaded) {
    if (!n || n.value > table.scenario.nodes) continue;
    if (!application) services.insert("all");
    else if (!table.is_dependency(*application->of(n))) services.insert(application->of(n)->name);
  }
  for (const std::string& service : services) {
    const auto add = [&](Experiment::List list, const char* name, const ExperimentStep& step) {
      const std::string trigger = "the locks of " + (application ? service : "all servers");
      table.rows.push_back({list, trigger, name, {step}, Experiment::Place::kEarly, "switch"});
    };
    // The load of adapters is heavy, so each second of it costs much.
    const ExperimentStep step = ExperimentStep("switch_threads", service).with("for", 3_s);
    add(ExperimentTable::main_path_if(application != nullptr), "switch threads", step);
    // The other thread may wait for a timer, or for a slow network.
    add(Experiment::List::kOthers, "switch threads for long",
        step.with("for", 8_s).with("by", 300_ms));
    add(Experiment::List::kOthers, "hold threads",
        ExperimentStep("hold_threads", service).with("for", 3_s).with("by", 20_ms));
  }
}

}  // namespace seedbed::servers
