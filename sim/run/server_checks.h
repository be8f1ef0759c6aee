// Forwarding header that keeps the old include path working.
#pragma once

#include "sim/servers/checks/server_checks.h"  // IWYU pragma: export
