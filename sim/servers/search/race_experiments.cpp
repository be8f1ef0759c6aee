// The experiments that look for races. They need no fault and no restart.
#include <fmt/format.h>

#include "sim/servers/search/experiment_table.h"
#include "sim/servers/spec/http_workload.h"

namespace seedbed::detail {

namespace {

/// Returns how many pairs a row orders. The workload `http` chooses its identifiers itself, whereas
/// the requests of test commands concern the same data only now and then.
const char* pairs_for(ExperimentTable& table, const Pilot::Order& order) {
  if (order.first.find('/') == std::string::npos || order.second.find('/') == std::string::npos)
    return "3";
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
  using enum Experiment::Rank;
  constexpr std::size_t kMostUrgent = 8;
  if (!runs_commands(table.scenario.workload)) return;
  if (table.pilot.orders.size() >= Pilot::kMostOrders)
    table.omissions.insert(fmt::format("interleavings beyond {}", Pilot::kMostOrders));
  // A scenario that promises serial orders has asked for these rows.
  const bool is_promised = std::ranges::any_of(table.scenario.workload->suite->round,
                                               &TestSuite::Request::is_serializable);
  const Experiment::Rank urgent = is_promised ? kSuspect : kBasic;
  std::size_t count = 0;
  for (const Pilot::Order& order : table.pilot.orders) {
    ExperimentStep step("interleave", order.first);
    if (order.second != order.first) step = step.with("with", order.second);
    step = step.with("before", order.call).with("on", order.callee);
    if (order.nth > 1) step = step.with("nth", std::to_string(order.nth));
    if (order.within > 1_s) step = step.with("within", order.within);
    if (const std::string times = pairs_for(table, order); times != "1")
      step = step.with("times", times);
    Experiment::Rank rank = order.chance == Pilot::Order::Chance::kLow ? kLeast : kOther;
    if (order.chance == Pilot::Order::Chance::kHigh)
      rank = ++count <= kMostUrgent ? urgent : kPromising;
    table.rows.push_back(
        {Experiment::Family::kInterleaving,
         rank,
         fmt::format("{} before {}{} to {}", order.first, order.call,
                     order.nth > 1 ? fmt::format(" #{}", order.nth) : "", order.callee),
         "interleave with " + order.second,
         {step},
         {},
         order.first + order.second});
  }
}

void add_thread_switches(ExperimentTable& table) {
  using enum Experiment::Rank;
  const auto& application = table.scenario.application;
  std::set<std::string> services;
  for (const NodeId n : table.pilot.threaded) {
    if (!n || n.value > table.scenario.nodes) continue;
    if (!application) services.insert("all");
    else if (!table.is_dependency(*application->of(n))) services.insert(application->of(n)->name);
  }
  for (const std::string& service : services) {
    const auto add = [&](Experiment::Rank rank, const char* name, const ExperimentStep& step,
                         Duration length) {
      const std::string trigger = "the locks of " + (application ? service : "all servers");
      table.rows.push_back({Experiment::Family::kThreads, rank, trigger, name, {step}, length});
    };
    // The load of adapters is heavy, so each second of it costs much.
    const ExperimentStep step("switch_threads", service);
    add(application ? kBasic : kLeast, "switch threads", step.with("for", 3_s),
        application ? 0_s : 3_s);
    // The other thread may wait for a timer, or for a slow network.
    add(application ? kOther : kLeast, "switch threads for long",
        step.with("for", 8_s).with("by", 300_ms), 8_s);
  }
}

}  // namespace seedbed::detail
