// Forwarding header that keeps the old include path working.
#pragma once

#include "sim/servers/spec/commands.h"  // IWYU pragma: export
