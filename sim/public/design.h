// The header to include when building a design from components, services and sequential code.
//
//   #include "sim/public/design.h"
//
//   SEEDBED_PLUGIN(seedbed::define_design({.name = "orders", .workload = "kv"}).component<...
#pragma once

#include "sim/protocol/design/builder.h"
#include "sim/protocol/design/txn_sessions.h"
#include "sim/protocol/stock/key_value_store.h"
#include "sim/protocol/stock/leases.h"
#include "sim/protocol/stock/log.h"
#include "sim/protocol/stock/object_store.h"
#include "sim/protocol/stock/timestamp_oracle.h"
#include "sim/public/protocol.h"
