// The experiments with a slow start, and with requests that are abandoned or sent twice.
#include <fmt/format.h>

#include "sim/base/list_text.h"
#include "sim/programs/servers/search/experiment_table.h"
#include "sim/programs/servers/spec/http_workload.h"

namespace seedbed::servers {

void add_slow_starts(ExperimentTable& table) {
  using enum Dependency::Condition;
  const auto& application = table.scenario.application;
  if (!application || !application->is_awaited || application->services.size() < 2) return;
  for (const ServiceSpec& service : application->services) {
    if (service.is_stub()) continue;  // It stands for a service that is always there.
    // The health checks of the catalogue pass only when their servers are ready.
    const bool is_likely =
        application->awaiting(service.name, kStarted) != nullptr ||
        (application->awaiting(service.name, kHealthy) != nullptr && service.like.empty());
    table.rows.push_back({ExperimentTable::main_path_if(is_likely),
                          "the boot of " + service.name,
                          "slow start",
                          {ExperimentStep(kSlowStartKey, service.name)},
                          Experiment::Place::kFirst});
  }
}

void add_repeated_requests(ExperimentTable& table) {
  using enum Experiment::Place;
  if (!sends_rounds(table.scenario)) return;
  for (const TestSuite::Request& request : table.scenario.workload->suite->round) {
    const std::string& route = request.route;
    if (request.has_body) {
      const auto step = ExperimentStep("abandon_request", route).with("times", "20");
      table.rows.push_back({Experiment::List::kMainPath,
                            route,
                            "repeated abandon_request",
                            {step.with("confirm", "160")},
                            kLate});
    }
    if (!request.is_idempotent) {
      if (!list_contains("GET, HEAD", route.substr(0, route.find(' '))))
        table.omissions.insert(
            fmt::format("sending {} twice (it needs `workload.idempotent`)", route));
      continue;
    }
    const auto add = [&](Experiment::Place place, const char* name,
                         std::vector<ExperimentStep> steps) {
      const std::string trigger = (place == kFirst ? "without faults: " : "") + route;
      table.rows.push_back({Experiment::List::kMainPath, trigger, name, std::move(steps), place});
    };
    const ExperimentStep repeat("repeat_request", route);
    const ExperimentStep at_once = repeat.with("times", "20");
    const ExperimentStep later = repeat.with("times", "3").with("later", Range<Duration>{1_s, 3_s});
    add(kEarly, "twice at once", {at_once});
    add(kEarly, "again later", {later});
    // An earlier experiment of the boot would excuse a server error.
    add(kFirst, "twice at once and again later", {at_once, later});
    if (request.servers.empty()) continue;
    std::vector<std::string> servers;
    servers.reserve(request.servers.size());
    for (const NodeId n : request.servers) servers.push_back(table.scenario.node_names()(n));
    if (!table.is_promised(std::vector{ExperimentStep("sigkill", servers)})) servers.resize(1);
    const Duration first = table.scenario.workload->think * 2 + 1_s;
    add(kAny, "again after a restart",
        {later.with("later", first + table.boot + 2_s),
         ExperimentTable::step("sigkill", servers, ExperimentTable::kBlink).at(first)});
  }
}

}  // namespace seedbed::servers
