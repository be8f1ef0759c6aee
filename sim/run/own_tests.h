// Forwarding header that keeps the old include path working.
#pragma once

#include "sim/servers/checks/own_tests.h"  // IWYU pragma: export
