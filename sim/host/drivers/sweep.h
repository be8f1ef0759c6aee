// The sweep driver: runs the seeds of some scenario files in worker processes.
//
//   Listener silent;
//   const Swept swept = run_sweep({.files = {"raft.yaml"}, .seeds = "1..1000"}, silent);
#pragma once

#include <functional>

#include "sim/host/drivers/stored_runs.h"

namespace seedbed::host {

struct Swept {
  ResultStore store;
  SweepSummary summary;
  Completed completed;
};

/// Throws BadInput for invalid options or scenarios. `on_loaded` is called once the scenarios are
/// read, before anything runs or is written.
Swept run_sweep(const SweepOptions& options, Listener& listener,
                const std::function<void(const SweepHeader&)>& on_loaded = {});

}  // namespace seedbed::host
