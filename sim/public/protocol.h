// The header to include when writing a protocol. tools/guides/api.md lists the public API.
//
//   #include "sim/public/protocol.h"
//
//   class Server : public seedbed::Process<Server, seedbed::kv::Request> { ... };
#pragma once

#include "sim/base/assert.h"
#include "sim/base/flat_map.h"
#include "sim/base/parameters.h"
#include "sim/base/server_set.h"
#include "sim/base/shared_log.h"
#include "sim/check/invariant.h"
#include "sim/check/measure.h"
#include "sim/check/per_node.h"
#include "sim/interfaces/broadcast.h"
#include "sim/interfaces/kv.h"
#include "sim/interfaces/kv_store.h"
#include "sim/interfaces/lookup.h"
#include "sim/interfaces/membership.h"
#include "sim/interfaces/txn.h"
#include "sim/interfaces/values.h"
#include "sim/protocol/builder.h"
#include "sim/protocol/calls.h"
#include "sim/protocol/log_view.h"
#include "sim/protocol/protocol.h"
#include "sim/protocol/tolerance.h"
#include "sim/world/context.h"
#include "sim/world/process.h"
