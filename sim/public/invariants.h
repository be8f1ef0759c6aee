// The header to include for the ready-made invariants of leader-based replication.
//
//   #include "sim/public/invariants.h"
//
//   define_protocol<Server>(...).invariant<seedbed::OneLeaderPerTerm<Server>>()
#pragma once

#include "sim/protocol/library/invariants.h"
#include "sim/public/protocol.h"
