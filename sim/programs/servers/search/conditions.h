// The conditions that vary between the tries of one experiment, whichever that is.
#pragma once

#include "sim/programs/servers/search/experiment_table.h"

namespace seedbed::servers {

/// `number` chooses the occurrence of the point, whether the clients are silent, a preceding action
/// or restart, and a second restart or a long load afterwards. They all become steps. The number 0
/// chooses only the second restart, if an audit can precede it.
Experiment with_conditions(const ExperimentTable& table, Experiment experiment,
                           std::uint64_t number);

}  // namespace seedbed::servers
