// An application's command in a log entry, or its state in a snapshot.
//
//   const AppData data = AppData::of(Add{.amount = 2});
//   if (const Add* add = data.get_if<Add>()) sum += add->amount;
#pragma once

#include "sim/kernel/boxed.h"

namespace seedbed::raft {

using AppData = seedbed::detail::Boxed;

}  // namespace seedbed::raft
