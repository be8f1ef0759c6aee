#include "sim/check/transactions/missed_write.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>
#include <vector>

#include "sim/check/transactions/graph.h"
#include "sim/check/transactions/witness.h"

namespace seedbed::txn {

namespace {

/// Returns the reads and the session order that lead from the writer to the reader of `missed`.
std::vector<Step> how_it_became_visible(const Dependencies& d, const Step& missed) {
  std::vector<Step> steps = {missed};
  for (const Step& s : d.edges) {
    if (s.edge != Edge::kWw && s.edge != Edge::kRw && s.edge != Edge::kRealTime) steps.push_back(s);
  }
  const Graph graph = graph_of(steps, d.nodes, ~EdgeMask{0});
  const Components components = strong_components(graph);
  std::vector<Step> path;
  for (const Id i : PathFinder(graph, components).path(missed.to, missed.from, d.nodes)) {
    const Step& s = steps[i];
    const bool continues =
        !path.empty() && (s.edge == Edge::kThrough ||
                          (s.edge == Edge::kSession && path.back().edge == Edge::kSession));
    if (continues) {
      path.back().to = s.to;
    } else {
      path.push_back(s);
    }
  }
  // Read atomic sees the reader's own session even where the graph has no session order.
  if (path.empty()) path.push_back({missed.to, missed.from, Edge::kSession});
  return path;
}

}  // namespace

void explain_missed_write(const History& history, const Dependencies& d, Id initial,
                          Anomaly& anomaly) {
  const auto into = std::ranges::find(anomaly.cycle, initial, &Step::to);
  if (into == anomaly.cycle.end()) return;
  const Step missed{into->via, into->from, Edge::kRw, into->key};
  anomaly.found_as = std::exchange(anomaly.cycle, how_it_became_visible(d, missed));
  anomaly.cycle.push_back(missed);
  anomaly.transactions.clear();
  for (const Step& s : anomaly.cycle) anomaly.transactions.push_back(s.from);
  const bool is_list = history.options().model == Model::kList;
  anomaly.message = fmt::format("{} read key {} as {}, although the {} of {} was visible to it: {}",
                                name_of(history, missed.from), history.key_name(missed.key),
                                is_list ? "empty" : "unwritten", is_list ? "append" : "write",
                                name_of(history, missed.to), explain_cycle(history, anomaly.cycle));
}

}  // namespace seedbed::txn
