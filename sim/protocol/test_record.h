// Forwarding header that keeps the old include path working.
#pragma once

#include "sim/servers/node/test_record.h"  // IWYU pragma: export
