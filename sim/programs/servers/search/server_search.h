// The answers of real servers to swarms, shrinkers and `why`.
#pragma once

#include "sim/explore/runtime_search.h"

namespace seedbed::servers {

const detail::RuntimeSearch& server_search();

}  // namespace seedbed::servers
