// The answers of real servers to the scenario reader.
#pragma once

#include "sim/scenario/keys/runtime_keys.h"

namespace seedbed::detail {

const RuntimeKeys& server_keys();

}  // namespace seedbed::detail
