// Finds out what became of each experiment of a run, and which points it has led to.
#pragma once

#include <memory>
#include <span>
#include <string>

#include "sim/explore/experiment_journal.h"
#include "sim/run/run.h"

namespace seedbed::servers {

/// `run` has not begun, and a swarm has given it these experiments. Without any, it returns null.
std::unique_ptr<detail::ExperimentWatch> watch_experiments(
    Run& run, std::span<const std::string> experiments);

}  // namespace seedbed::servers
