// Forwarding header that keeps the old include path working.
#pragma once

#include "sim/host/drivers/shard.h"  // IWYU pragma: export
