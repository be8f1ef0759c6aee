// The header to include when a protocol has its own workload: typed operations, a client, and
// checks of the history. tools/guides/workloads.md shows how to use it.
#pragma once

#include "sim/protocol/sequential_model.h"
#include "sim/public/protocol.h"
#include "sim/workload/typed_client.h"
#include "sim/workload/typed_history.h"
#include "sim/workload/workload.h"
