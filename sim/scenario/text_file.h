// Forwarding header that keeps the old include path working.
#pragma once

#include "sim/scenario/yaml/text_file.h"  // IWYU pragma: export
