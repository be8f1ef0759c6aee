// Turns what a random schedule has discovered into rows of the table of experiments. The faults
// that preceded a new point become an experiment, and the point counts as its discovery.
#pragma once

#include <optional>
#include <vector>

#include "sim/explore/experiment_record.h"
#include "sim/programs/servers/search/experiments.h"
#include "sim/run/run.h"

namespace seedbed::servers {

/// `Discovery::faults` counts all faults of the run that selected a node. The records are untried,
/// because these faults have had no audit of their own, and their names spell out their steps.
std::vector<ExperimentRecord> records_of_schedule(const Run& run, std::vector<Discovery> points);
/// Returns nothing unless the record is one of those.
std::optional<Experiment> experiment_of_schedule(const ExperimentRecord& record);

}  // namespace seedbed::servers
