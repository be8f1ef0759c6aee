// Completes the record of disturbances with what the journal of real servers knows.
#pragma once

#include <string>
#include <vector>

#include "sim/run/evaluation/disturbances.h"

namespace seedbed::servers {

void add_server_disturbances(const Run& run, verdict::Disturbances& record);

/// A fault, together with the time in which the cluster may still be recovering from it.
struct Impairment {
  Time from, until;
  std::vector<NodeId> nodes;
  bool concerns_all = false;  // An action or a change of the members may, wherever it runs.
  std::string name;
};

std::vector<Impairment> impairments_of(const Run& run, const verdict::Disturbances& record);

}  // namespace seedbed::servers
