// Explains a read of a key's initial state by a transaction to which a write was already visible.
// Saturation finds it as a cycle through the initial state, which is no help to a reader.
//
//   T1 -wr(x)-> T2 -session-> T3 -rw(x)-> T1
#pragma once

#include "sim/check/transactions/dependencies.h"

namespace seedbed::txn {

/// Replaces the cycle of `anomaly` if it passes through the node `initial`.
void explain_missed_write(const History& history, const Dependencies& d, Id initial,
                          Anomaly& anomaly);

}  // namespace seedbed::txn
