// The header to include in a program that runs scenarios. tools/guides/installation.md lists the
// public API.
//
//   seedbed::Run run(seedbed::open_scenario("raft.yaml"));
//   run.to_end();
//   const seedbed::Result result = judge(run);
#pragma once

#include "sim/explore/swarm.h"
#include "sim/protocol/protocol.h"
#include "sim/run/result.h"
#include "sim/run/run.h"
#include "sim/run/scenario.h"
#include "sim/scenario/inject.h"
#include "sim/scenario/scenario_reader.h"
