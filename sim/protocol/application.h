// Forwarding header that keeps the old include path working.
#pragma once

#include "sim/servers/spec/application.h"  // IWYU pragma: export
