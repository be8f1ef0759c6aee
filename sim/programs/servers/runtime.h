// The only way in which the engine reaches real servers.
#pragma once

#include "sim/run/runtime.h"

namespace seedbed::servers {

const detail::Runtime& runtime();

}  // namespace seedbed::servers
