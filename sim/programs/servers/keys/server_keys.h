// The answers of real servers to the scenario reader.
#pragma once

#include "sim/scenario/keys/runtime_keys.h"

namespace seedbed::servers {

const detail::RuntimeKeys& server_keys();

}  // namespace seedbed::servers
