// Forwarding header that keeps the old include path working.
#pragma once

#include "sim/scenario/yaml/yaml_text.h"  // IWYU pragma: export
