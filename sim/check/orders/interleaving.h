// Searches for a sequentially consistent order by values, without matching reads to writes. This
// decides most histories in which one value, such as that of a deletion, is written many times.
#pragma once

#include "sim/check/orders/orders.h"

namespace seedbed::orders {

/// True proves that the history is sequentially consistent. False proves nothing.
bool finds_interleaving(const History& history, Meter& meter);

}  // namespace seedbed::orders
