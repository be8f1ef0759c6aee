// The answers of real servers to swarms, shrinkers and `why`.
#pragma once

#include "sim/explore/runtime_search.h"

namespace seedbed::detail {

const RuntimeSearch& server_search();

}  // namespace seedbed::detail
