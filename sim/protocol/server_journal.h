// Forwarding header that keeps the old include path working.
#pragma once

#include "sim/servers/node/server_journal.h"  // IWYU pragma: export
