// The data of a report's view of the cluster, which tools/report/cluster_state.js reads.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "sim/report/cluster_history.h"

namespace seedbed::host {

/// Returns all servers, or of a very large cluster those that have a lane.
std::vector<NodeId> servers_in_view(const Scenario& scenario, const std::vector<NodeId>& lanes);

/// It thins the samples until they fit in `bytes_of_samples`.
std::string cluster_json(const Run& run, const ClusterHistory& history,
                         std::size_t bytes_of_samples);

}  // namespace seedbed::host
